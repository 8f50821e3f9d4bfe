"""What a night's plays cost, when they make par, and what carries over to the next night."""

from dataclasses import replace

import pytest

from capgame import week as weeks
from capgame.i18n import tr
from capgame.week import Desk, Week, lifecycle
from capgame.week.editions import nights_of
from capgame.week.troubles import READ_NEAREST, SLOPPY_QUORUM
from tests.support.quotes import QuotableText, quote
from tests.support.shift_moments import logged_lines
from tests.week.nights import SECOND, TROUBLES, night, only, plainly, played

WEEKDAYS = [name for name in TROUBLES if name not in ("spread", "creep", "near-door", "far-door")]


@pytest.mark.parametrize("name", WEEKDAYS)
@pytest.mark.slow
def test_safe_play_costs_uptime_fast_play_costs_correctness_and_idling_loses(name, monkeypatch):
    only(monkeypatch, name)
    safe = plainly(name, 0)
    assert (safe.won, night(Week("A")).won) == (True, False)
    if TROUBLES[name].fast:
        fast = plainly(name, -1)
        assert fast.won
        assert fast.cost.uptime + 30 < safe.cost.uptime
        assert fast.cost.truth > safe.cost.truth + 5 or "clock" in [debt.kind for debt in fast.debts]


@pytest.mark.parametrize(
    ("name", "move"), [("dead-disk", "promote {other}"), ("dead-disk", READ_NEAREST), ("query", "promote {fresh}")]
)
@pytest.mark.slow
def test_wrong_move_costs_correctness_and_loses_the_night(name, move, monkeypatch):
    only(monkeypatch, name)
    booked = night(Week("A"), move)
    assert (booked.won, booked.cost.truth > 0) == (False, True)


@pytest.mark.slow
def test_restart_is_logged_as_a_boot_and_does_not_fix_a_power_cut(monkeypatch):
    only(monkeypatch, "crash", "blackout")
    week = Week("A", watched=True)
    primary = played(week).aim.primary
    assert tr("week.booted", node=primary) in [line.text for line in logged_lines(week.session)]
    assert not [line for line in logged_lines(week.session) if "pause" in line.text]
    assert [span.label for span in weeks.last_night_view(week).faults] == [
        tr(f"faults.{word}-label", target=primary) for word in ("crash", "restart")
    ]
    week.begin_night()
    week.play(((week.tonight.first_page_us, f"restart {primary}"),), 20 * SECOND)
    assert "dark" in week.tonight.alerts.values()
    assert not week.session.orders.cluster.machines[primary].up
    assert not week.end_night().won


def test_uptime_under_par_can_offset_wrong_answers():
    pars = ((150, 4), (50, 44))
    costs = [(150, 4), (120, 9), (20, 49), (151, 0), (120, 10), (20, 50)]
    assert [weeks.NightCost(*cost).within(pars, trades=True) for cost in costs] == [True] * 3 + [False] * 3
    assert [weeks.NightCost(*cost).within(pars) for cost in costs[:3]] == [True, False, False]


@pytest.mark.slow
def test_matching_the_runbook_makes_par_even_if_the_table_is_stricter(monkeypatch):
    monkeypatch.setitem(TROUBLES, "door", replace(TROUBLES["door"], par=((40, 0),)))
    only(monkeypatch, "door")
    other_node, slow = night(Week("A"), "route {here} {other}", SLOPPY_QUORUM), Week("A")
    slow.begin_night()
    slow.play(((slow.tonight.first_page_us + 4 * SECOND, slow.tonight.runbook_scripts[0][0][1]),))
    assert (played(Week("A", fair=False)).won, played(Week("A")).won, slow.end_night().won) == (False, True, False)
    assert other_node.par == played(Week("A")).par


@pytest.mark.slow
def test_early_move_does_not_avoid_a_second_trouble(monkeypatch):
    only(monkeypatch, "rollout")
    both = night(Week("A"), "drain {sick}", "drain {also}")
    assert (both.won, both.aim.also) == (False, both.aim.other)
    sunday = next(week[-1] for week in map(nights_of, "ABCDEFG") if week[-1].troubles[1][1].id == "crash")
    monkeypatch.setattr(lifecycle, "nights_of", lambda _: (sunday, sunday))
    early = night(Week("A"), "promote {far}")
    assert (early.won, early.second_aim.primary) == (False, early.aim.far)


def test_the_page_says_how_many_orders_a_failover_loses(monkeypatch):
    only(monkeypatch, "crash")
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    page, fresh = week.tonight.page_text(week.tonight.first_page_us), week.tonight.aim.fresh
    week.submit(f"promote {fresh}")
    booked = week.end_night()
    assert (booked.lost_orders > 0, week.over) == (True, False)
    assert quote("week.page.lacks", count=booked.lost_orders, node=fresh) in QuotableText(page)


@pytest.mark.slow
def test_console_opens_at_each_page_with_full_attention(monkeypatch):
    only(monkeypatch, "blackout", "cable")
    week = Week("A")
    first = night(week, "promote {far}", "route {here} {far}")
    week.begin_night()
    week.advance(week.tonight.first_page_us - 1)
    assert not week.submit(READ_NEAREST).accepted
    week.advance(week.tonight.first_page_us)
    assert (week.tonight.aim.primary, Desk(week).attention) == (first.aim.far, 3)
    assert week.submit(READ_NEAREST).accepted


@pytest.mark.slow
def test_nights_share_one_budget_and_score_half_once_it_is_spent(monkeypatch):
    only(monkeypatch, "freeze", "freeze")
    week = Week("A")
    first, second = night(week), night(week)
    assert week.session.tally.uptime.spent == first.cost.uptime + second.cost.uptime
    assert (first.budgets_hold, second.budgets_hold, week.over) == (True, False, False)
    assert week.score == first.served + second.served // 2


@pytest.mark.slow
def test_a_split_brain_ends_the_week_unless_its_orders_are_replayed(monkeypatch):
    only(monkeypatch, "cable")
    week = Week("A")
    booked = night(week, "promote {far}")
    assert (week.over, week.score, booked.cost.split > 0, bool(booked.split_brain_evidence)) == (True, 0, True, True)
    assert night(Week("A", owned=["replay"]), "promote {far}").lost_orders == 0


@pytest.mark.slow
def test_a_deposed_primary_that_boots_is_no_split_brain(monkeypatch):
    only(monkeypatch, "crash", "freeze")
    week = Week("A")
    assert [(one.lost_orders > 0, one.cost.split) for one in (played(week, -1), played(week, -1))] == [(True, 0)] * 2
