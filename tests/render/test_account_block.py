"""Which items of an account the result draws, and which picture goes below them."""

import pytest

from capgame.analyses.account.items import Account
from capgame.render.debrief.account import draw_account
from capgame.views.copy_picture import CopyPicture
from capgame.views.debrief.outcome import Outcome, RegionOutcome
from capgame.views.debrief.view import debrief_view
from tests.render.report_views import LEVEL, lost_by_truth
from tests.render.shift_views import look
from tests.support.accounts import failed_item, wrong_item

RESULT = lost_by_truth()
FAILED = failed_item(90)
LOST = wrong_item(RESULT, "lost-write")


def report_with(*items):
    return debrief_view(RESULT, LEVEL, account=Account(items))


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
    region = RegionOutcome("ASIA", served=7, late=0, failed=3, wrong=0, requests=10)
    outcome = Outcome(CopyPicture("", ("57 writes",)), (region,), has_harmed_data)
    canvas = look().canvas(80, 12)
    draw_account(canvas, report_with(*items), outcome)
    assert ("57 writes" in canvas.text()) == shows_data
    assert ("ASIA" in canvas.text()) != shows_data
