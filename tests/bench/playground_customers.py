"""Measure the playground with customers on five nodes: `python tests/bench/playground_customers.py`.

It prints the CPU time from the key for a cut to the frame that shows it, after ten simulated seconds and after ten
minutes, and how memory grows with the requests.
"""

import asyncio
import gc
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

from against_commit import ROOT

SECOND_US = 1_000_000
ROUNDS = 5
GROWTH_LIMIT = 1.5  # for the late figures over the early ones; the machine's noise is about a fifth


@asynccontextmanager
async def busy_playground(size: tuple[int, int]) -> AsyncIterator:
    # Imported late, because `tests` is not on the path at first.
    from capgame.playground.cluster_form import level_text_from_form
    from capgame.playground.state import PlaygroundState
    from capgame.tui.playground.start import open_playground
    from tests.support.players import playing

    opening = partial(open_playground, state=PlaygroundState(level_text_from_form({"machines": "3+2"})))
    with tempfile.TemporaryDirectory() as saves:
        async with playing(Path(saves), size=size, first_screen=opening) as player:
            yield player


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
    sys.path.insert(0, str(ROOT))
    growth_ratios = [asyncio.run(compare_cuts()), asyncio.run(compare_memory())]
    return int(max(growth_ratios) > GROWTH_LIMIT)


if __name__ == "__main__":
    sys.exit(main())
