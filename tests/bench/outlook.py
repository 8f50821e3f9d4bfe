"""Measure how long each row of an outlook takes to come from a worker, against one headless run.

    python tests/bench/outlook.py [LEVEL ...]

The moment is the reference's first move. The process has started by then, as it has in a shift.
"""

from __future__ import annotations

import asyncio
import sys
import time
from dataclasses import replace
from statistics import median

import capgame
from capgame.analyses.outlook.answer import OutlookQuery
from capgame.game.headless import build_move_script
from capgame.game.runs import ScoredRun
from capgame.runtime.pools.base import Pool
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.engine.outlooks import OutlookRequests
from capgame.tui.engine.scheduler import Priority, Scheduler

LEVELS = ("just-looking", "overbooked", "two-box-offices", "opening-night", "closing-night", "any-port", "first-cut")
ROUNDS = 5
POLL_S = 0.005


async def time_row(runner: OutlookRequests, query: OutlookQuery) -> float:
    started_at = time.perf_counter()
    while runner.result(query) is None:
        assert not runner.has_failed(query)
        runner.poll(query)
        await asyncio.sleep(POLL_S)
    return time.perf_counter() - started_at


async def measure(worker: Pool, name: str) -> None:
    level = capgame.load_level(name)
    choices = ScoredRun(level, capgame.run(level, play="reference")).choices
    config = choices.config(level)
    at, move = build_move_script(config, choices.moves)[0]
    query = OutlookQuery(config, (), at)
    rounds = []
    for _ in range(ROUNDS):
        started_at = time.perf_counter()
        choices.run(level)
        run_s = time.perf_counter() - started_at
        runner = OutlookRequests(Scheduler(worker, worker).client(Priority.IN_SIGHT))  # with an empty cache
        rounds.append((run_s, await time_row(runner, query), await time_row(runner, replace(query, move=move))))
    run_s, idle_s, move_s = map(median, zip(*rounds, strict=True))
    print(f"{name:18} run {run_s:.2f} s; first row {idle_s / run_s:.2f}, second row {move_s / run_s:.2f}")


async def main() -> None:
    with ProcessPool(1) as worker:
        for name in sys.argv[1:] or LEVELS:
            await measure(worker, name)


if __name__ == "__main__":
    asyncio.run(main())
