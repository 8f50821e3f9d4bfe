"""The guard that every test runs under notices who starts a run."""

import asyncio

import pytest

from capgame.analyses.reruns.rerun import Rerun
from capgame.game.config import configure_run
from capgame.levels.catalogue import find_level
from capgame.tui.engine.in_process import run_in_thread
from capgame.views.playback.tutorial.steps import Tutorial
from tests.support import run_guard


@pytest.mark.parametrize(
    ("module", "code", "is_allowed"),
    [
        ("capgame.views.home", "Rerun.start(config)", False),
        ("capgame.render.map", "Rerun.start(config)", False),
        ("capgame.tui.home.screen", "Rerun.start(config).advance(0)", True),
        ("capgame.tui.home.screen", "Rerun.start(config).advance(1)", False),
        ("capgame.tui.home.screen", "Rerun.start(config).settle()", False),
        ("capgame.tui.home.screen", "Tutorial()", False),
        ("capgame.tui.home.screen", "asyncio.run(run_in_thread(Tutorial))", True),
        ("capgame.tui.engine.in_process", "Rerun.start(config).advance(1)", False),
        ("capgame.tui.engine.attempt", "Rerun.start(config).advance(1)", True),
        ("capgame.analyses.luck", "Rerun.start(config).advance(1)", True),
    ],
)
def test_only_the_live_shift_may_advance_on_a_screens_thread(module, code, is_allowed):
    config = configure_run(find_level("sold-out"))
    names = {"asyncio": asyncio, "Rerun": Rerun, "Tutorial": Tutorial, "run_in_thread": run_in_thread}
    exec(code, {"__name__": module, "config": config, **names})
    offenders = set(run_guard.offenders)
    run_guard.offenders.clear()
    assert offenders == (set() if is_allowed else {f"{module}.<module>"})
