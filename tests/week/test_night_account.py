"""The account of a week's last night."""

from dataclasses import replace
from functools import cache

import pytest

from capgame.analyses.account.causes import FaultCause
from capgame.analyses.account.items import Basis, Meter
from capgame.analyses.reruns.steps import finish
from capgame.game.scoring.refusals import IN_TIME, response_status
from capgame.i18n import tr
from capgame.values.units import SECOND_US
from capgame.week import Week
from capgame.week.editions import EDITIONS
from capgame.week.narration import describe_called_debt
from capgame.week.night_account import measure_night, night_item_views
from capgame.week.troubles import NIGHT_US, NightPlan, dusk_us

pytestmark = pytest.mark.slow


def play(week, *moves):
    """Play a night with these moves at its first page. They may name machines by their roles."""
    week.begin_night()
    week.play(tuple((week.tonight.first_page_us, week.tonight.aim.fill(move)) for move in moves))
    assert len(week.end_night().moves) == len(moves)
    return week


def by_runbook(seed, nights):
    week = Week(seed, fair=False)
    for _ in range(nights):
        week.begin_night()
        week.play(week.tonight.runbook_scripts[-1])
        week.end_night()
    return week


def week_of(monkeypatch, name, **changes):
    trouble = replace(EDITIONS[2].troubles[name], **changes)
    plan = NightPlan(((2 * SECOND_US, trouble),), (0, 0, 0), 8 * SECOND_US)
    monkeypatch.setattr("capgame.week.lifecycle.nights_of", lambda _: [plan] * 7)
    return Week("KIWI", fair=False)


def measure(week):
    return finish(measure_night(week.seed, tuple(week.results)))


@cache
def measured_runbook_night(nights):
    """Return the last night's result and its measurement."""
    week = by_runbook("FIG/1", nights)
    return week.results[-1], measure(week)


def named(measured, kind):
    return {cause for item in measured.account.items for cause in item.causes if isinstance(cause, kind)}


@pytest.mark.soak
def test_account_has_each_failed_request_of_the_last_night_in_both_products():
    week = play(by_runbook("KIWI", 1))
    unserved = [
        (service.name, op.id)
        for service in week.session.services
        for op in service.judge.history.operations
        if op.at >= dusk_us(1) and response_status(op) is not IN_TIME
    ]
    items = [item for item in measure(week).account.items if item.meter is Meter.UPTIME]
    assert sorted((item.product, op) for item in items for op in item.operations) == unserved
    assert {product for product, _ in unserved} == {"orders", "profiles"}


@pytest.mark.soak
@pytest.mark.parametrize("nights", [1, 2])
def test_items_add_up_to_the_cost_of_the_night(nights):
    result, measured = measured_runbook_night(nights)
    assert measured.account.total(Meter.UPTIME) == result.cost.uptime > 0
    assert measured.account.total(Meter.CORRECTNESS) == result.cost.truth > 0


def test_lost_orders_needed_the_crash_and_the_promotion():
    week = by_runbook("FIG/1", 1)
    view = night_item_views(measure(week))[0]
    assert view.item.count == week.results[-1].lost_orders
    assert view.cause == "n4 down at 0:06, plus your “promote n2” at 0:09"
    assert view.text.startswith("orders · ")


def test_called_debt_is_named_with_its_time_since_dusk():
    result, measured = measured_runbook_night(2)
    view = next(view for view in night_item_views(measured) if view.cause == "n4 slow at 0:19")
    assert describe_called_debt(result) in view.why


@pytest.mark.soak
def test_account_is_the_same_without_fork(monkeypatch):
    week = play(by_runbook("FIG/1", 1), "borrow")
    forked = measure(week)
    monkeypatch.setattr("capgame.analyses.reruns.forking.PLATFORM_CAN_FORK", False)
    assert measure(week) == forked


@pytest.mark.soak
def test_log_replay_is_the_price_of_a_restart_that_follows_a_loan(monkeypatch):
    measured = measure(play(week_of(monkeypatch, "door"), "borrow", "restart {primary}"))
    views = night_item_views(measured)
    assert "the price of your “restart n1” at 0:05" in [view.cause for view in views]
    assert not any("paused" in view.text for view in views)


def test_runaway_query_is_one_cause_on_both_primaries(monkeypatch):
    week = play(week_of(monkeypatch, "query"), "promote {beside}")
    assert [active.target for active in week.session.nemesis.begun] == ["n1", "n2"]
    assert week.session.nemesis.begun[1].ended > dusk_us(0) + NIGHT_US, "the query must outlast the night"
    measured = measure(week)
    (query,) = named(measured, FaultCause)
    assert query.at_us == 2 * SECOND_US
    assert all(item.basis is not Basis.STRATEGY for item in measured.account.items)


def test_restart_without_power_is_no_second_outage(monkeypatch):
    measured = measure(play(week_of(monkeypatch, "blackout"), "restart {primary}"))
    assert [cause.at_us for cause in named(measured, FaultCause)] == [2 * SECOND_US]


@pytest.mark.soak
def test_wrong_clocks_are_the_price_of_the_loan_and_then_inherited(monkeypatch):
    week = week_of(monkeypatch, "query")
    for moves, cause in (
        (("borrow",), "the price of your “borrow” at 0:05"),
        ((), tr("week.account.without-tonight")),
    ):
        views = night_item_views(measure(play(week, *moves, "restart {primary}")))
        assert next(view.cause for view in views if view.is_wrong_answer) == cause


def test_orders_lost_to_a_split_brain_come_first(monkeypatch):
    week = play(week_of(monkeypatch, "isolated", replication="async", faults=({"cut": "us | eu"},)), "promote {far}")
    assert week.results[-1].cost.split
    assert measure(week).account.main_item.broken_contracts
