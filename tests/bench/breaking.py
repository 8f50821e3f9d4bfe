"""Compare the guided fault search with random fault scripts, and measure how long one script takes to run.

    python tests/bench/breaking.py [MAX_SCRIPTS]

For six puzzles, it counts the scripts run until one violates the claim. `capgame break` is guided, and accounts for the
price of its faults. The random scripts come from `capgame soak`'s generator, with 5 to 16 faults of the same kinds at
any price; their count is the median of five searches.

It then prints the CPU time of one script at par in every puzzle, which is how long a player waits after a key press.
"""

from __future__ import annotations

import statistics
import sys
import time
from dataclasses import replace

from capgame.game.config import build_topology
from capgame.levels.catalogue import find_level, load_all_puzzles
from capgame.nemesis.swarm import FAULT_MAKERS, FaultMix, fault_keyword, generate_faults
from capgame.puzzles.puzzle import Puzzle, build_puzzle
from capgame.puzzles.runner import run_attack
from capgame.puzzles.search import AttackSearch, AttackSearchResult
from capgame.sim.rng import RandomStreams

PUZZLES = ("one-answer", "confirmed", "seen-then-gone", "the-slow-watch", "two-hands", "one-weak-link")
RANDOM_SEARCHES = 5


class ViolationFound(Exception):
    pass


def guided_search(puzzle: Puzzle) -> AttackSearchResult:
    """Search until the first violation, without starting from the puzzle's own solution."""

    def stop(result: AttackSearchResult) -> None:
        if result.violation is not None:
            raise ViolationFound

    search = AttackSearch(
        replace(puzzle, known_script=()), puzzle.level.chair.par, on_progress=stop, guess_price_max=99
    )
    try:
        return search.run()
    except ViolationFound:
        return search.result


def random_search(puzzle: Puzzle, trial: int, max_scripts: int) -> tuple[int, int]:
    """Return the number of scripts run until the first violation, and the number of faults in the last one."""
    keywords = {entry.fault.word for _, entry in puzzle.menu}
    disks = tuple({str(entry.fault.option("disk", "keep")): None for _, entry in puzzle.menu})
    kinds = tuple(kind for kind in sorted(FAULT_MAKERS) if fault_keyword(kind) in keywords and kind != "holder")
    mix = FaultMix(1_000_000, puzzle.level.duration_us - 2_000_000, kinds, disks=disks)
    rng = RandomStreams(f"H{trial}").draw("swarm")
    for count in range(1, max_scripts + 1):
        script = tuple(generate_faults(build_topology(puzzle.level), mix, rng))
        if run_attack(puzzle, script).violation is not None:
            return count, len(script)
    return max_scripts + 1, 0


def main(max_scripts: int) -> None:
    print(f"{'puzzle':22}{'break':>7}{'faults':>8}{'random':>8}{'faults':>8}")
    for name in PUZZLES:
        puzzle = build_puzzle(find_level(name))
        result = guided_search(puzzle)
        trials = sorted(random_search(puzzle, trial, max_scripts) for trial in range(RANDOM_SEARCHES))
        count, faults = trials[len(trials) // 2]
        random_count = f">{max_scripts}" if count > max_scripts else count
        print(f"{name:22}{result.tried:7}{len(result.script):8}{random_count:>8}{faults or '':>8}", flush=True)
    print(f"\n{'puzzle':22}{'ms per script':>14}")
    for level in load_all_puzzles():
        puzzle, times = build_puzzle(level), []
        for _ in range(5):
            started_at = time.process_time()
            run_attack(puzzle, level.chair.script or level.chair.obvious[0][1])
            times.append(time.process_time() - started_at)
        print(f"{level.id:22}{1000 * statistics.median(times):14.0f}")


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 300)
