"""What the screen knows of a run, however late the process beside the game answers."""

from __future__ import annotations

import pytest

from capgame.game.session import Session
from capgame.game.setting import choose
from capgame.levels.catalogue import find
from capgame.sim.stepped import step
from capgame.telling.scene import Viewer, unprojected, view
from capgame.tui.background import KeeperProcess, Projector
from capgame.tui.headlines import LiveView
from capgame.words import say, speaking

S = 1_000_000


def test_a_budget_that_was_charged_away_is_gone_without_an_answer() -> None:
    """On a busy machine the clock went on for a quarter of the shift."""
    session = Session(choose(find("first-cut")))
    seen, found = LiveView(Projector(KeeperProcess()), session, watched=False), []
    for at in (20 * S, 30 * S):
        step(session.advance(at))
        seen.renew(session, everything=True)
        found.append(seen.gone(session))
    assert found == [None, say("game.budget-gone", name=say("screens.uptime"))]


@pytest.mark.parametrize(
    ("level", "at", "moves"),
    [("first-cut", 16, ("route eu n1", "route eu n1")), ("two-rooms", 24, ("promote n2",))],
)
def test_a_run_that_stands_is_seen_as_if_anew(level, at, moves):
    """After a move, another language, or a microsecond."""
    session, viewer = Session(choose(find(level))), Viewer()
    step(session.advance(at * S))
    first = viewer.view(session, unprojected)
    assert viewer.view(session, unprojected).nodes is first.nodes
    for move in moves:
        session.submit(move)
        assert viewer.view(session, unprojected) == view(session) != first
    with speaking("zh_CN"):
        assert viewer.view(session, unprojected) == view(session)
    step(session.advance(at * S + 1))
    assert viewer.view(session, unprojected) == view(session)
