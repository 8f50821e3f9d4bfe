"""What a week's previews, pager, runbook and dawn page say agrees with what happened, and with each other."""

import re

import pytest

from capgame import week as weeks
from capgame.i18n import tr
from capgame.render.flow import Flow
from capgame.sim.moves.parser import parse_immediate_move
from capgame.tui.week.dawn import NightFindings, describe_night_details
from capgame.tui.week.reference import describe_runbook
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import ReplicaStatus
from capgame.week import NightCost, Week
from capgame.week.troubles import NIGHT_US
from tests.support.previews import preview_now
from tests.support.quotes import QuotableText, quote

pytestmark = pytest.mark.slow

NAME = "2026-12-28"
FAILOVER = ((10 * SECOND_US, "promote n2"), (10 * SECOND_US, "route eu n2"))


def monday():
    week = Week(weeks.week_seed(NAME), watched=True, fair=False)
    week.begin_night()
    return week


def after_failover():
    week = monday()
    week.play(FAILOVER)
    week.end_night()
    return week


def dawn_text(week):
    return QuotableText(Flow(describe_night_details(week.results[-1], NightFindings(is_par_final=True))).plain)


def preview_text(week, move):
    return QuotableText(preview_now(week.session, parse_immediate_move(move)).sentence)


def pager_text(week):
    view = weeks.as_night_view(build_shift_view(week.session), week.day)
    return QuotableText("\n".join(line.text for line in view.log))


def test_a_night_does_not_open_with_the_losses_of_the_night_before():
    week = after_failover()
    week.begin_night()
    week.session.shown = weeks.ORDERS
    assert week.session.orders.judge.charges
    view = weeks.as_night_view(build_shift_view(week.session), week.day)
    assert {node.status for node in view.nodes} == {ReplicaStatus.IDLE}
    assert view.customer is None


def test_a_repair_that_finishes_for_one_product_is_reported_by_product():
    week = after_failover()
    week.begin_night()
    week.play([(week.tonight.first_page_us, "drain n4")])
    assert quote("preview.repair-by-product") in preview_text(week, "repair n4")
    week.play([(week.tonight.now, "repair n4")], NIGHT_US)

    pager = pager_text(week)
    assert "orders: " + quote("console.repair-caught-up", node="n4") in pager
    assert "profiles: " + quote("console.move-unfinished") in pager
    assert quote("week.called.too-slow", node="n4") in pager
    assert not re.search(r"\d:\d\d", pager), "the session's clock counts from Monday, and the screen's from dusk"
    assert "profiles" in weeks.describe_called_debt(week.end_night())


def test_a_debt_mentions_no_earlier_repair_if_another_node_was_repaired():
    week = after_failover()
    week.begin_night()
    week.play([(week.tonight.first_page_us, "repair n3")], NIGHT_US)
    assert quote("week.called.behind", node="n4") in pager_text(week)
    assert quote("week.called.despite-repair") not in pager_text(week)
    assert quote("week.called.too-slow") not in pager_text(week)


def test_the_same_repair_pays_the_debt_if_the_drained_node_is_not_slow():
    week = after_failover()
    week.begin_night()
    week.play([(week.tonight.first_page_us, "drain n4")])
    (slowdown,) = (active.fault for active in week.session.nemesis.active if active.fault.word == "slow")
    week.session.nemesis.lift(slowdown)
    week.play([(week.tonight.now, "repair n4")], NIGHT_US)
    assert week.tonight.called_debt is None


def test_the_runbook_advises_a_probe_only_on_nights_that_offer_one():
    week, offered = Week(weeks.week_seed(NAME), fair=False), []
    while len(set(offered)) < 2:
        week.begin_night()
        week.advance(week.tonight.first_page_us)
        offered.append(week.submit("probe n1").accepted)
        assert ("probe" in Flow(describe_runbook(week, "")).plain) == offered[-1]
        week.end_night()


def test_the_runbook_gives_the_real_price_of_a_lost_order():
    week = monday()
    week.advance(week.tonight.first_page_us)
    (price,) = map(int, re.findall(r"\d+", tr("week.runbook.crash.fast")))
    assert price == week.session.orders.judge.prices["lost-write"]


def test_each_products_correctness_meter_counts_the_whole_weeks_cost():
    week = monday()
    week.play(week.tonight.runbook_scripts[1])
    spent = week.end_night().cost.truth
    assert all(service.judge.charges for service in week.session.services)
    week.begin_night()
    for product in (weeks.ORDERS, weeks.PROFILES):
        week.session.shown = product
        assert build_shift_view(week.session).truth.usage.texts[-1] == f"{spent}/59"


def test_dawn_names_the_limit_that_a_night_over_par_exceeded():
    week = after_failover()
    night = week.results[0]._replace(par=((200, 4), (100, 30)))

    def text(unserved, wrong, *, trades=True):
        week.results[0] = night._replace(cost=NightCost(unserved, wrong), trades_uptime=trades)
        return dawn_text(week)

    assert quote("week.par-unserved", most=200, actual=201) in text(201, 0)
    assert quote("week.par-wrong", uptime=200, most=4, actual=5) in text(200, 5)
    assert quote("week.par-wrong", uptime=100, most=30, actual=31) in text(100, 31)
    assert quote("week.par-wrong", most=6) in text(188, 7)
    assert quote("week.par-wrong") not in text(188, 6)
    assert quote("week.par-trade", requests=6) in text(188, 6)
    assert quote("week.par-wrong", most=4) in text(188, 6, trades=False)
    assert quote("week.par-trade") not in text(188, 6, trades=False)
