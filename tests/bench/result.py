"""Measure how long a player waits for the result after a shift.

    python tests/bench/result.py [--against COMMIT] [--rounds 3] [--no-fork] [--choosing SECONDS] [LEVEL ...]

The player reads the choice page for two seconds, or for `--choosing`.
Each shift runs on screen for five seconds, with its frames and both workers, and ends without a move. It uses the
reference's strategy and settings. Each round has a new process. Memory is measured on Linux: the
peak of the game and all its processes, with shared pages counted once.
"""

from __future__ import annotations

import argparse
import asyncio
import json
import os
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from statistics import median
from typing import NamedTuple

from against_commit import add_against_option, trees_to_measure

CHOOSING_S, SHIFT_S, POLL_S, MEMORY_POLL_S = 2, 5, 0.02, 0.25


class Wait(NamedTuple):
    """Seconds from the end of the shift. The result is whole with its causes and rows; the advice is on other pages."""

    causes_s: float
    rows_s: float
    whole_s: float
    advice_s: float
    memory_mb: float


def memory_mb(pid: int) -> float:
    total = 0.0
    with suppress(OSError, IndexError):  # the process has just ended
        total += int(Path(f"/proc/{pid}/smaps_rollup").read_text().split("Pss:")[1].split()[0]) / 1024
        for children in Path(f"/proc/{pid}/task").glob("*/children"):
            total += sum(memory_mb(int(child)) for child in children.read_text().split())
    return total


async def measure_wait(level, strategy: str, folder: Path, knobs=None, choosing_s: float = CHOOSING_S) -> Wait:
    from capgame.game.headless import run_level
    from capgame.records.progress import Progress
    from capgame.tui.app.application import CapgameApp
    from capgame.tui.debrief.screen import DebriefScreen
    from capgame.tui.messages import ShiftOver, StartShift
    from capgame.tui.shift.screen import ShiftScreen

    result = run_level(level, strategy=strategy, knobs=knobs).result
    app = CapgameApp(level, Progress(folder), skip_home=True, tutorial=False)
    samples = []

    async def sample_memory() -> None:
        while True:
            samples.append(memory_mb(os.getpid()))
            await asyncio.sleep(MEMORY_POLL_S)

    async def seconds_until(is_ready) -> float:
        while not is_ready():
            await asyncio.sleep(POLL_S)
        return time.perf_counter() - ended_at

    async with app.run_test(size=(120, 40)):
        sampling = asyncio.create_task(sample_memory())
        app.warm_up()
        await asyncio.sleep(choosing_s)
        app.campaign.set_plan(strategy, knobs or {})
        app.post_message(StartShift(result.offer, seed=result.seed))
        ends_at = time.perf_counter() + SHIFT_S
        while time.perf_counter() < ends_at:
            await asyncio.sleep(POLL_S)
            if isinstance(app.screen, ShiftScreen) and app.screen.is_mounted and app.screen.live.paused:
                app.screen.attempt.set_running(True)
        ended_at = time.perf_counter()
        app.post_message(ShiftOver(result))
        await seconds_until(lambda: isinstance(app.screen, DebriefScreen) and app.screen.is_mounted)
        analysis = app.screen._findings
        causes_s, rows_s, advice_s = await asyncio.gather(
            seconds_until(lambda: analysis.account.is_complete),
            seconds_until(lambda: not analysis._view.pending),
            seconds_until(lambda: not app.workers),
        )
        sampling.cancel()
    return Wait(causes_s, rows_s, max(causes_s, rows_s), advice_s, max(samples))


def measure_reference(name: str, choosing_s: float) -> Wait:
    from capgame.levels.catalogue import find_level

    level = find_level(name)
    play = next(play for play in level.plays if play.name == "reference")
    with tempfile.TemporaryDirectory() as saves:
        strategy = play.strategy or level.offers[0].name
        return asyncio.run(measure_wait(level, strategy, Path(saves), dict(play.knobs), choosing_s))


def measure_in(checkout: Path, name: str, options: argparse.Namespace) -> Wait:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "sitecustomize.py").write_text("import os; del os.fork" if options.no_fork else "")
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join((folder, str(checkout)))}
        command = [sys.executable, __file__, "--measure", name, str(options.choosing)]
        output = subprocess.check_output(command, env=environment)
    return Wait(*json.loads(output))


def main_levels(trees: list[Path]) -> list[str]:
    """Return the ids of the main line, without the levels that one of the trees lacks."""
    from capgame.levels.catalogue import load_all_levels
    from capgame.levels.level import MAIN_CAMPAIGN

    ids = [level.id for level in load_all_levels() if level.campaign == MAIN_CAMPAIGN and not level.branch]
    return [name for name in ids if all((tree / "levels/main" / f"{name}.yaml").exists() for tree in trees)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    add_against_option(parser)
    parser.add_argument("levels", nargs="*", metavar="LEVEL", help="default: the main line")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--no-fork", action="store_true", help="as on macOS and Windows")
    parser.add_argument("--choosing", type=float, default=CHOOSING_S, metavar="SECONDS")
    options = parser.parse_intermixed_args()
    print(f"{'':<30}", *(f"{field:>10}" for field in Wait._fields))
    with trees_to_measure(options.against) as trees:
        for tree in trees:  # compile the code and cache the levels
            measure_in(tree, "sold-out", options)
        for name in options.levels or main_levels(trees):
            rounds = []
            for _ in range(options.rounds):
                rounds.append([measure_in(tree, name, options) for tree in trees])
            labels = (name, f"  at {options.against}")
            for label, waits in zip(labels, zip(*rounds, strict=True), strict=False):
                medians = map(median, zip(*waits, strict=True))
                print(f"{label:<30}", *(f"{figure:10.2f}" for figure in medians), flush=True)


if __name__ == "__main__":
    if sys.argv[1:2] == ["--measure"]:
        print(json.dumps(measure_reference(sys.argv[2], float(sys.argv[3]))))
    else:
        main()
