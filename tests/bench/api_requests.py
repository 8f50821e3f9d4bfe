"""Compare 1,000 calls of the Python API with 100: `python tests/bench/api_requests.py`.

Each figure is the CPU time of a new game's calls, on three Raft nodes with a little background traffic. Faults and
moves are measured with a tenth as many calls. The exit code is 1 if 1,000 writes or reads take over 15
times as long as 100.
"""

import gc
import sys
import time
from collections.abc import Callable
from pathlib import Path
from statistics import mean

sys.path.insert(0, str(Path(__file__).parents[2]))

import capgame

LEVEL = """
capgame: 1
id: many-requests
cluster: {regions: {us: {nodes: n1 n2 n3, clients: 1/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 300s
moves: {allow: [route], budget: 9, refill: 1s}
score: {uptime: 75%}
"""
FIRST_VALUE = 10_000  # above those that the background traffic writes
RATIO_MAX = 15
ROUNDS = 2

Call = Callable[[capgame.Game, int], None]


def write(game: capgame.Game, number: int) -> None:
    assert game.write("n1", "price", FIRST_VALUE + number).ok


def read(game: capgame.Game, _number: int) -> None:
    assert game.read("n1", "price").ok


def write_and_observe(game: capgame.Game, number: int) -> None:
    write(game, number)
    game.observe()


def inject_write_heal(game: capgame.Game, number: int) -> None:
    fault = game.inject("crash: n3")
    write(game, number)
    game.heal(fault)
    game.advance("100ms")


def move(game: capgame.Game, number: int) -> None:
    game.move("route us n3" if number % 2 else "route us n2")
    game.advance("2s")


def measure(call: Call, count: int) -> float:
    """Return the seconds of CPU time for `count` calls."""
    with capgame.start(LEVEL) as game:
        game.advance("2s")
        gc.collect()
        started_at = time.process_time()
        for number in range(count):
            call(game, number)
        return time.process_time() - started_at


def compare(call: Call, count: int) -> float:
    """Print the best of several rounds, and return how many times as long ten times the calls take."""
    rounds = []
    for _ in range(ROUNDS):
        short_games = [measure(call, count) for _ in range(10)]  # as long in all, so a busy machine slows both alike
        rounds.append((mean(short_games), measure(call, 10 * count)))
    few, many = map(min, zip(*rounds, strict=True))
    print(f"{call.__name__}: {count} in {few:.3f} s, {10 * count:,} in {many:.3f} s; ratio {many / few:.1f}")
    return many / few


if __name__ == "__main__":
    ratios = [compare(call, 100) for call in (write, read)]
    compare(write_and_observe, 100)
    compare(inject_write_heal, 10)
    compare(move, 10)
    sys.exit(max(ratios) > RATIO_MAX)
