"""Single-stepping a paused clock and selecting a plan's knobs, without a screen."""

from __future__ import annotations

from dataclasses import replace

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.sim.stepped import run_stepped
from capgame.tui.briefing.planning import PlanEditor
from capgame.tui.engine.stepping import STEP_US, step_to_next_event
from capgame.tui.progress.campaign import Campaign


def test_step_stops_with_a_message_half_way() -> None:
    """There it is visible between its two nodes."""
    session = Session(configure_run(find_level("first-cut")), watched=True)
    for _ in range(3):
        run_stepped(step_to_next_event(session))
        halves = [(sent + arrives) // 2 for _, _, sent, arrives, *_ in session.service.recent_messages]
        assert any(0 <= session.now - half < STEP_US for half in halves)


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
