"""Single-stepping a paused clock, without a screen."""

from __future__ import annotations

from types import SimpleNamespace

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.stepping import STEP_US, describe_step, step_to_next_event
from capgame.views.shift.cluster_map import flight_views
from capgame.views.shift.visibility import VisibilityFilter
from tests.support.one_key_sessions import new_session


def test_step_stops_with_a_message_half_way() -> None:
    """There it is visible between its two nodes."""
    session = Session(configure_run(find_level("first-cut")), watched=True)
    for _ in range(3):
        run_stepped(step_to_next_event(session))
        halves = [(sent + arrives) // 2 for _, _, sent, arrives, *_ in session.service.recent_messages]
        assert any(0 <= session.now - half < STEP_US for half in halves)


def test_caption_says_that_a_candidate_asks_for_votes() -> None:
    session = new_session("raft", rate=0, seconds=10, watched=True)
    captions = []
    while not session.cluster.leaderships:
        since = session.now
        run_stepped(step_to_next_event(session))
        flights = flight_views(session, VisibilityFilter(session))
        view = SimpleNamespace(now=session.now, faults=(), log=(), flights=flights)
        captions.append(describe_step(session, view, since).partition("  ")[2])
    leader = session.cluster.leaderships[0].node
    voters = " and ".join(name for name in session.cluster.members if name != leader)
    assert f"{leader} asks {voters} for votes" in captions
