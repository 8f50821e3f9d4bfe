"""Which items of an account the result draws, and which picture goes below them."""

from dataclasses import replace
from decimal import Decimal

import pytest

from capgame.analyses.account.causes import FaultCause
from capgame.analyses.account.items import Account, Basis
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.render.debrief.account import draw_account
from capgame.views.copy_picture import CopyPicture
from capgame.views.debrief.outcome import Outcome
from capgame.views.debrief.view import debrief_view
from tests.render.report_views import LEVEL, lost_by_truth
from tests.render.shift_views import look
from tests.support.accounts import failed_item, wrong_item

RESULT = lost_by_truth()
FAILED = failed_item(90)
LOST = wrong_item(RESULT, "lost-write")


def report_with(*items):
    return debrief_view(ScoredRun(LEVEL, RESULT), account=Account(items))


@pytest.mark.parametrize(
    ("shares", "marks"),
    [((0.5, 0.02, 0.019), ["A", "B"]), ((0.5, 0.019), ["A"]), ((0.01,), ["A"])],
)
def test_an_item_after_the_first_needs_two_percent_of_a_limit(shares, marks):
    report = report_with(*(failed_item(9, share=share) for share in shares))
    assert [item.mark for item in draw_account(look().canvas(80, 12), report, None)] == marks


@pytest.mark.parametrize(
    ("items", "has_harmed_data", "shows_data"),
    [((LOST, FAILED), True, True), ((FAILED, LOST), True, False), ((), True, True), ((LOST,), False, False)],
    ids=["wrong answers first", "failed requests first", "no items", "intact data"],
)
def test_the_picture_shows_harmed_data_unless_failed_requests_come_first(items, has_harmed_data, shows_data):
    outcome = Outcome(CopyPicture("", ("57 writes",)), has_harmed_data)
    canvas = look().canvas(80, 12)
    draw_account(canvas, report_with(*items), outcome)
    assert ("57 writes" in canvas.text()) == shows_data


@pytest.mark.parametrize(("rows", "marks", "omitted"), [(12, ["A", "B", "C"], 4), (3, ["A", "B"], 12), (2, ["A"], 32)])
def test_the_result_says_how_much_the_items_hold_that_it_omits(rows, marks, omitted):
    report = report_with(*(failed_item(count, share=count / 100) for count in (50, 20, 8, 4)))
    canvas = look().canvas(116, rows)
    assert [item.mark for item in draw_account(canvas, report, None)] == marks
    assert tr("account.omitted", count=4 - len(marks), harms=f"{omitted} failed requests") in canvas.text()


def test_omitted_items_say_what_their_meter_counts_them_as():
    weighted = [failed_item(8, cost=Decimal(2), share=0.01), failed_item(4, cost=Decimal(3), share=0.01)]
    canvas = look().canvas(116, 12)
    draw_account(canvas, report_with(FAILED, *weighted), None)
    assert "2 more items hold 12 failed requests (counted as 5)." in canvas.text()


def test_a_result_that_shows_every_item_says_nothing_of_others():
    canvas = look().canvas(80, 12)
    draw_account(canvas, report_with(FAILED), None)
    assert "more item" not in canvas.text()


def fault_at(at_s):
    fault = replace(LEVEL.faults[0], at=at_s * 1_000_000)
    return FaultCause(fault.at, fault.at + 1, fault, fault.target)


def test_a_formula_of_causes_is_left_to_the_details_even_if_it_fits():
    first, second, third = (fault_at(at_s) for at_s in (1, 2, 3))
    report = report_with(replace(FAILED, basis=Basis.ENOUGH, alternatives=((first,), (second, third))))
    canvas = look().canvas(116, 12)
    draw_account(canvas, report, None)
    assert " + " in report.items[0].heading
    assert "90 failed requests: several faults (see details)" in canvas.text()
