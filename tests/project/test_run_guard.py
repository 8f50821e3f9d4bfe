"""The guard that every test runs under notices who starts a run."""

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.tui.engine.in_process import run_at_once
from tests.support import run_guard


@pytest.mark.parametrize(
    ("module", "code", "is_allowed"),
    [
        ("capgame.views.home", "Session(config)", False),
        ("capgame.render.map", "Session(config)", False),
        ("capgame.tui.home.screen", "Session(config)", False),
        ("capgame.tui.home.screen", "run_at_once(Session, config)", True),
        ("capgame.analyses.luck", "Session(config)", True),
    ],
)
def test_only_the_engine_may_start_a_screens_run(module, code, is_allowed):
    config = configure_run(find_level("sold-out"))
    exec(code, {"__name__": module, "Session": Session, "config": config, "run_at_once": run_at_once})
    offenders = run_guard.offenders.copy()
    run_guard.offenders.clear()
    assert offenders == ([] if is_allowed else [f"{module}.<module>"])
