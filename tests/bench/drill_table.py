"""Time a drill's table against single runs: `python tests/bench/drill_table.py [--no-fork] [LEVEL]`.

The game opens the drill with both its workers. Each design of the level's plays is then tested without moves, as Enter
would do it. A single run is one scenario of that design through `capgame.run`; its figure is the mean of all scenarios,
each the least of three. While the table fills, a key is pressed four times a second, and its longest wait is shown.
"""

from __future__ import annotations

import argparse
import asyncio
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import mean, median

READING_S, KEY_INTERVAL_S, POLL_S = 3, 0.25, 0.005


def single_run_s(level, offer: str, knobs: dict[str, str]) -> float:
    import capgame

    def seconds(cause: str) -> float:
        started = time.perf_counter()
        capgame.run(level, strategy=offer, knobs=knobs, cause=cause)
        return time.perf_counter() - started

    return mean(min(seconds(cause.name) for _ in range(3)) for cause in level.causes)


async def time_table(app, pilot) -> tuple[float, float]:
    """Test the design on screen. Return the seconds until the table is complete, and the longest wait for a key."""
    screen = app.screen
    waits = [0.0]

    async def press_keys() -> None:
        while True:
            await asyncio.sleep(KEY_INTERVAL_S)
            region = screen.design.draft.region
            pressed = time.perf_counter()
            app.simulate_key("right")
            while screen.design.draft.region == region:
                await asyncio.sleep(POLL_S)
            waits.append(time.perf_counter() - pressed)

    started = time.perf_counter()
    app.simulate_key("enter")
    pressing = asyncio.create_task(press_keys())
    while screen.result is None:
        await asyncio.sleep(POLL_S)
    elapsed = time.perf_counter() - started
    pressing.cancel()
    await pilot.pause()
    return elapsed, max(waits)


async def measure(name: str, folder: Path) -> None:
    from capgame.levels.catalogue import find_level
    from capgame.records.progress import Progress
    from capgame.tui.app.application import CapgameApp
    from capgame.tui.messages import OpenBriefing

    level = find_level(name)
    designs = dict.fromkeys((play.strategy or level.offers[0].name, play.knobs) for play in level.plays)
    ratios = []
    for index, (offer, knobs) in enumerate(designs):
        app = CapgameApp(level, Progress(folder / str(index)), skip_home=True, tutorial=False)
        async with app.run_test(size=(80, 24)) as pilot:
            app.warm_up()
            app.campaign.set_plan(offer, dict(knobs))
            app.post_message(OpenBriefing())
            await asyncio.sleep(READING_S)
            table_s, key_s = await time_table(app, pilot)
        single_s = single_run_s(level, offer, dict(knobs))
        ratios.append(table_s / single_s)
        figures = f"table {table_s:.2f} s, one run {single_s:.2f} s, ratio {ratios[-1]:.1f}, key {key_s * 1000:.0f} ms"
        print(f"{offer:15} {figures}")
    print(f"ratio: median {median(ratios):.1f}, largest {max(ratios):.1f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    parser.add_argument("level", nargs="?", default="launch-day", help="a drill with placement")
    parser.add_argument("--no-fork", action="store_true", help="as on macOS and Windows")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        if not options.no_fork:
            asyncio.run(measure(options.level, Path(folder)))
            return
        Path(folder, "sitecustomize.py").write_text("import os; del os.fork")
        subprocess.run([sys.executable, __file__, options.level], env={**os.environ, "PYTHONPATH": folder}, check=True)


if __name__ == "__main__":
    main()
