"""Measure the playground with customers on five nodes: `python tests/bench/playground_customers.py [COMMIT]`.

It prints the CPU time from the key for a cut to the frame that shows it, after ten simulated seconds and after ten
minutes, and how memory grows with the requests. Given a commit, it first compares the cost of a frame with that
commit's, in alternating processes. A frame includes the simulation and the painting, but not the worker processes.
"""

import argparse
import asyncio
import gc
import subprocess
import sys
import tempfile
import time
import tracemalloc
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from itertools import pairwise
from pathlib import Path
from statistics import median

from against_commit import ROOT, export_commit

SECOND_US = 1_000_000
ROUNDS = 5
FRAMES = 300  # 20 s, with a cut in the middle
GROWTH_LIMIT = 1.5  # for the late figures over the early ones; the machine's noise is about a fifth
FRAME_PROGRAM = """
import asyncio, sys
sys.path[:0] = [{tree!r}, {bench!r}]
import playground_customers
print(asyncio.run(playground_customers.frame_cost_s({size})))
"""


@asynccontextmanager
async def busy_playground(size: tuple[int, int], faults: str = "") -> AsyncIterator:
    # Imported late, because they may come from another commit.
    from capgame.playground.cluster_form import level_text_from_form
    from capgame.playground.state import PlaygroundState
    from capgame.tui.playground.start import open_playground
    from tests.support.players import playing

    opening = partial(open_playground, state=PlaygroundState(level_text_from_form({"machines": "3+2"}) + faults))
    with tempfile.TemporaryDirectory() as saves:
        async with playing(Path(saves), size=size, first_screen=opening) as player:
            yield player


async def frame_cost_s(size: tuple[int, int]) -> float:
    async with busy_playground(size, "faults: [{at: 8s, for: 6s, cut: us | eu}]\n") as player:
        await player.frames(30)
        started_at = time.process_time()
        await player.frames(FRAMES)
        return (time.process_time() - started_at) / FRAMES


def compare_frames(commit: str, size: tuple[int, int]) -> float:
    def measure(tree: Path) -> float:
        program = FRAME_PROGRAM.format(tree=str(tree), bench=str(Path(__file__).parent), size=size)
        return float(subprocess.check_output([sys.executable, "-c", program], cwd=tree))

    with export_commit(commit) as baseline:
        pairs = [(measure(ROOT), measure(baseline)) for _ in range(ROUNDS)]
    ratios = [own / other for own, other in pairs]
    own_ms = 1000 * median(own for own, _ in pairs)
    spread = f"{min(ratios):.2f} to {max(ratios):.2f}"
    print(f"a frame at {size[0]}x{size[1]}: {own_ms:.1f} ms, {median(ratios):.2f} times that of {commit} ({spread})")
    return median(ratios)


async def play_until(player, seconds: int) -> None:
    while player.shift.live.session.now < seconds * SECOND_US:
        await player.frames(1, SECOND_US)


async def cut_cost_s(player) -> float:
    """Return the median over a few cuts, each of which is healed again."""
    costs = []
    for _ in range(ROUNDS):
        gc.collect()
        started_at = time.process_time()
        await player.press("c")
        while not player.shift.view.cuts:
            await player.frames(1)
        costs.append(time.process_time() - started_at)
        await player.press("h")
        await player.frames(15)
    return median(costs)


async def compare_cuts() -> float:
    async with busy_playground((120, 40)) as player:
        await play_until(player, 10)
        early_s = await cut_cost_s(player)
        await play_until(player, 600)
        late_s = await cut_cost_s(player)
    print(f"a cut after 10 s: {early_s * 1000:.0f} ms; after 10 minutes: {late_s * 1000:.0f} ms")
    return late_s / early_s


async def compare_memory() -> float:
    """Return the bytes that a request adds in the last five minutes, over those in the four before."""
    samples = []
    async with busy_playground((120, 40)) as player:
        tracemalloc.start()
        for seconds in (60, 300, 600):
            await play_until(player, seconds)
            gc.collect()
            samples.append(
                (tracemalloc.get_traced_memory()[0], len(player.shift.live.session.judge.history.operations))
            )
        tracemalloc.stop()
    early, late = ((after[0] - before[0]) / (after[1] - before[1]) for before, after in pairwise(samples))
    print(f"memory for a request: {early:.0f} bytes in minutes 2 to 5, and {late:.0f} in minutes 6 to 10")
    return late / early


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("commit", nargs="?")
    commit = parser.parse_args().commit
    sys.path.insert(0, str(ROOT))
    frame_ratios = [compare_frames(commit, size) for size in ((120, 40), (80, 24))] if commit else []
    growth_ratios = [asyncio.run(compare_cuts()), asyncio.run(compare_memory())]
    return int(max(frame_ratios, default=0) > 1 or max(growth_ratios) > GROWTH_LIMIT)


if __name__ == "__main__":
    sys.exit(main())
