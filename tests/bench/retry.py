"""Measure the time to retry a lost shift, from the key press on the debrief until the new shift is painted.

    python tests/bench/retry.py [RUNS]

It prints two medians per level: the wall time that a player sees while a worker computes the frontier, and the CPU time
of this process alone, which doesn't depend on the machine's load.
"""

from __future__ import annotations

import asyncio
import statistics
import sys
import tempfile
import time
from dataclasses import replace
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[2]))

from capgame.game.headless import run_level
from capgame.game.scoring.budgets import RunOutcome
from capgame.levels.catalogue import load_all_levels
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.messages import ShiftOver
from capgame.tui.shift.screen import ShiftScreen
from tests.support.players import Player, playing


async def wait_for_screen(player: Player, screen: type) -> None:
    while not (isinstance(player.app.screen, screen) and player.app.screen.is_mounted):
        await asyncio.sleep(0.001)


async def time_retry(player: Player) -> tuple[float, float]:
    """Lose a shift, wait briefly on the debrief, and return the wall and CPU seconds that playing again takes."""
    config = player.shift.run_config
    lost = replace(run_level(config.level, seed=config.seed).result, outcome=RunOutcome.LOST, stars=0)
    player.app.post_message(ShiftOver(lost))
    await wait_for_screen(player, DebriefScreen)
    await asyncio.sleep(0.3)
    started_at, cpu_before = time.perf_counter(), time.process_time()
    player.app.simulate_key("a")
    await wait_for_screen(player, ShiftScreen)
    while "uptime" not in player.text.lower():
        await asyncio.sleep(0.001)
    return time.perf_counter() - started_at, time.process_time() - cpu_before


async def main(runs: int) -> None:
    for level in load_all_levels():
        with tempfile.TemporaryDirectory() as folder:
            async with playing(Path(folder), won=True, skip_home=True, level=level) as player:
                await player.press("enter")
                samples = [await time_retry(player) for _ in range(runs)]
        wall_ms, cpu_ms = (statistics.median(times) * 1000 for times in zip(*samples, strict=True))
        worst_ms = max(wall_s for wall_s, _ in samples) * 1000
        print(f"{level.id:<20} wall {wall_ms:5.0f} ms (max {worst_ms:.0f})   CPU {cpu_ms:5.0f} ms")


if __name__ == "__main__":
    asyncio.run(main(int(sys.argv[1]) if len(sys.argv) > 1 else 5))
