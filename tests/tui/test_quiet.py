"""Quiet stretches, which the clock may fast-forward."""

from __future__ import annotations

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_edition
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped
from capgame.views.shift.quiet import is_quiet

S = 1_000_000


@pytest.mark.slow
def test_shift_is_quiet_without_recent_events_or_failing_requests() -> None:
    """The cable is cut from 12 s to 42 s, eu is sent to n1 in between, and more customers come at 45 s."""
    level = find_edition("first-cut", "f25640f5f9c6d2d7")
    assert level is not None
    text = level.source.replace("clients: 10/s", "clients: {0s: 10/s, 45s: 12/s}")
    session = Session(configure_run(load_text(text)))
    quiet = {}
    for second in (10, 16, 19, 25, 30, 43, 47, 56, 57):
        run_stepped(session.advance(second * S))
        if second == 16:
            assert session.submit("route eu n1").accepted
        quiet[second] = is_quiet(session)
    assert quiet == {10: False, 16: False, 19: False, 25: False, 30: True, 43: False, 47: False, 56: False, 57: True}
