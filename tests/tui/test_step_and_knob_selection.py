"""Single-stepping a paused clock and selecting a plan's knobs, without a screen."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.sim.stepped import run_stepped
from capgame.tui.briefing.planning import PlanEditor
from capgame.tui.engine.stepping import STEP_US, describe_step, step_to_next_event
from capgame.tui.progress.campaign import Campaign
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
    while not session.cluster.reigns:
        since = session.now
        run_stepped(step_to_next_event(session))
        flights = flight_views(session, VisibilityFilter(session))
        view = SimpleNamespace(now=session.now, faults=(), log=(), flights=flights)
        captions.append(describe_step(session, view, since).partition("  ")[2])
    leader = session.cluster.reigns[0].node
    voters = " and ".join(name for name in session.cluster.members if name != leader)
    assert f"{leader} asks {voters} for votes" in captions


def planning(folder) -> PlanEditor:
    level = replace(find_level("two-out-of-three"), plan_knobs=("r", "w", "timeout"))
    return PlanEditor(Campaign(level, Progress(folder), offer="one"))


def test_knob_selection_wraps_around(tmp_path) -> None:
    plan, marked = planning(tmp_path), []
    for by in (1, 1, 1, -1):
        plan.select_knob(by)
        marked.append(plan.knob_index)
    assert marked == [1, 2, 0, 2]


def test_knob_selection_is_clamped_when_the_strategy_changes(tmp_path) -> None:
    plan = planning(tmp_path)
    plan.select_knob(2)
    plan.choose("", "majority")
    assert ([knob.name for knob in plan.briefing.knobs], plan.knob_index) == (["timeout"], 0)


def test_maps_are_prepared_for_every_offer_until_another_level_is_selected(tmp_path, monkeypatch) -> None:
    level, prepared = find_level("sold-out"), []
    campaign = Campaign(level, Progress(tmp_path))
    plan = PlanEditor(campaign)
    monkeypatch.setattr(campaign, "chooser", lambda picks: prepared.append(picks[""]))
    plan.prepare_maps(plan.chooser.products[0])
    assert sorted(prepared) == sorted(offer.name for offer in level.offers)
    prepared.clear()
    campaign.request_level(find_level("first-cut"), "", "")
    plan.prepare_maps(plan.chooser.products[0])
    assert prepared == []
