"""What keys of a plan and of a clock that stands lead to, without a screen."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any, cast

from capgame.game.session import Session
from capgame.game.setting import choose
from capgame.levels.catalogue import find
from capgame.sim.stepped import step
from capgame.tui.briefing_screen import Planning
from capgame.tui.campaign import Campaign
from capgame.tui.clock import STEP_US, step_on


def test_a_step_ends_where_a_message_is_half_way() -> None:
    """There it can be seen between its two nodes."""
    session = Session(choose(find("first-cut")), watched=True)
    for _ in range(3):
        step(step_on(session))
        halves = [(sent + arrives) // 2 for _, _, sent, arrives, *_ in session.service.flights]
        assert any(0 <= session.now - half < STEP_US for half in halves)


def test_the_mark_goes_down_the_knobs_of_a_plan_and_round() -> None:
    brief = SimpleNamespace(knobs=("r", "w", "sloppy"))
    plan = Planning(cast("Campaign", cast("Any", SimpleNamespace(briefing=lambda: brief))))
    marked = []
    for by in (1, 1, 1, -1):
        plan.mark(by)
        marked.append(plan.marked)
    assert marked == [1, 2, 0, 2]


def test_a_strategy_with_fewer_knobs_has_the_last_of_them_marked() -> None:
    """The place that was marked may be none there."""
    briefs = iter([SimpleNamespace(knobs=("r", "w", "sloppy")), SimpleNamespace(knobs=("r",))])
    campaign = SimpleNamespace(briefing=lambda: next(briefs), plan=lambda *_: None, knobs=lambda _: {})
    plan = Planning(cast("Campaign", cast("Any", campaign)))
    plan.mark(2)
    plan.choose("other")
    assert plan.marked == 0
