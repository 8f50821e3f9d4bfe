"""The keeper process, which holds a run's snapshots."""

from __future__ import annotations

import asyncio
import os
import signal
from typing import Any

import pytest

from capgame.game.config import configure_run
from capgame.game.results.projection import project_run
from capgame.levels.catalogue import find_level
from capgame.reruns.keeper import KeeperRequest
from capgame.tui.engine.workers import KeeperProcess, KeeperUnavailable


@pytest.mark.slow
def test_keeper_ignores_sigint_and_is_unavailable_after_stop() -> None:
    """Every process on a terminal may get the signal."""
    keeper, setting = KeeperProcess(), configure_run(find_level("first-cut"))

    def ask() -> Any:
        return asyncio.run(keeper.ask(setting, KeeperRequest((), 0, project_run)))

    first = ask()
    os.kill(keeper._process.submit(os.getpid).result(), signal.SIGINT)
    assert ask() == first is not None
    keeper.stop()
    with pytest.raises(KeeperUnavailable):
        ask()
