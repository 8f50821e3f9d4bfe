"""The process that keeps a run's moments, as the game sees it."""

from __future__ import annotations

import asyncio
import os
import signal
from typing import Any

import pytest

from capgame.game.conclusion import project
from capgame.game.setting import choose
from capgame.levels.catalogue import find
from capgame.moments.keeper import Question
from capgame.tui.background import KeeperGone, KeeperProcess


def test_an_interrupt_is_the_games_to_answer() -> None:
    """Every process of a terminal may get it. Once the game is over nobody is asked."""
    keeper, setting = KeeperProcess(), choose(find("first-cut"))

    def ask() -> Any:
        return asyncio.run(keeper.ask(setting, Question((), 0, project)))

    first = ask()
    os.kill(keeper._process.submit(os.getpid).result(), signal.SIGINT)
    assert ask() == first is not None
    keeper.stop()
    with pytest.raises(KeeperGone):
        ask()
