"""The keeper process, which holds a run's snapshots."""

from __future__ import annotations

import asyncio
import os
import signal
from typing import Any

import pytest

from capgame.analyses.reruns.keeper import KeeperRequest, keeper_job
from capgame.game.config import configure_run
from capgame.game.results.projection import project_run
from capgame.levels.catalogue import find_level
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.engine.scheduler import Priority, Scheduler
from tests.support.workers import LostPool


@pytest.mark.slow
def test_keeper_ignores_sigint_and_is_unavailable_after_stop() -> None:
    """Every process on a terminal may get the signal."""
    keeper, setting = ProcessPool(1), configure_run(find_level("first-cut"))
    scheduler = Scheduler(LostPool(), keeper)
    jobs = scheduler.client(Priority.IN_SIGHT)

    def ask() -> Any:
        return asyncio.run(jobs.run(keeper_job(setting, KeeperRequest((), 0, project_run))))

    first = ask()
    os.kill(keeper.submit(os.getpid).result(), signal.SIGINT)
    assert ask() == first is not None
    scheduler.stop()
    assert ask() is None
    assert jobs.is_keeper_lost
