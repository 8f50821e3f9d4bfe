"""Measure the main process's resident memory over 30 levels in one sitting. Linux only.

    python tests/bench/memory.py [COUNT]

The main campaign's levels are played in order, then again, from the choice page to the debrief, without moves.
The collector is set as the command sets it, and the script never calls it. With COUNT, only that many levels are
repeated: with 5, any growth is a leak, and not a later level that needs more.
"""

import asyncio
import os
import sys
import tempfile
from itertools import cycle, islice
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2]))

from capgame.levels.campaign import is_main_level
from capgame.render.glyphs import RenderMode
from capgame.reruns.jobs import Worker
from capgame.runtime.gc import collect_less_often
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.messages import OpenBriefing, StartShift
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import playing

EARLY, LATE = 5, 30
READING_S = 1.5  # spent on each debrief


def resident_mb():
    return int(Path("/proc/self/statm").read_text().split()[1]) * os.sysconf("SC_PAGE_SIZE") / 1e6


async def measure(folder, count):
    sizes = []
    async with playing(folder, won=True, options=PlayerOptions(ink=RenderMode.FULL)) as player:
        player.app.scheduler.adopt(Worker.ANALYSIS, ProcessPool(1))  # the tests' pool keeps every result
        levels = list(filter(is_main_level, player.app.campaign.levels))[:count]
        for level in islice(cycle(levels), LATE):
            for message in (OpenBriefing(level.id), StartShift()):
                player.app.post_message(message)
                await player.look()
            await player.until_it_is_over()
            await asyncio.sleep(READING_S)
            await player.press("escape")
            sizes.append(resident_mb())
            print(f"{len(sizes):2} {level.id:24} {sizes[-1]:4.0f} MB", flush=True)
    print(f"after {LATE} levels / after {EARLY}: {sizes[LATE - 1] / sizes[EARLY - 1]:.2f}")


if __name__ == "__main__":
    collect_less_often()
    with tempfile.TemporaryDirectory() as saves:
        asyncio.run(measure(Path(saves), int(sys.argv[1]) if sys.argv[1:] else LATE))
