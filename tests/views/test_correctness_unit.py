"""The correctness budget is a count of the level's one harm, or else a priced sum."""

from decimal import Decimal

import pytest

from capgame.analyses.correctness import measure_correctness
from capgame.game.headless import run_level
from capgame.i18n import using_level_words
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.views.briefing.contract import contract_view
from capgame.views.shift.budget_usage import correctness_usage
from capgame.views.wording.correctness import describe_usage
from tests.support.own_units import small_level


@pytest.mark.parametrize(
    ("level", "charges", "budget", "text"),
    [
        ("overbooked", [], "179.46", "0 of 59 oversold seats"),
        ("overbooked", [("oversold", "3")] * 42, "179.46", "42 of 59 oversold seats"),
        ("overbooked", [("lost-seat", "1"), ("oversold", "3")], "179", "1 oversold seat × 3 + 1 lost seat = 4 of 179"),
        ("payday", [("overdraft", "3"), ("overdraft", "6")], "30", "1 overdraft × 6 + 1 overdraft × 3 = 9 of 30"),
        ("rolling-blackouts", [("stale-read", "1"), ("lost-write", "1")], "9.5", "2 of 9 wrong answers"),
        ("man-overboard", [], "60.5", "0 of 60 penalty points"),
        (
            "man-overboard",
            [("stale-read", "1")] * 5 + [("lost-write", "3")] * 12 + [("diverged-write", "0")],
            "60.5",
            "12 lost writes × 3 + 5 stale reads = 41 of 60",
        ),
        ("mind-the-gap", [("lost-write", "3"), ("stale-read", "0")], "9", "1 lost write × 3 = 3 of 9"),
        ("opening-bell", [("stale-read", "2"), ("new-old-inversion", "2")], "9", "2 of 4 stale reads"),
        ("two-rooms", [("stale-read", "0.1")] * 52, "5.3", "52 stale reads × 0.1 = 5.2 of 5.3"),
    ],
)
def test_usage_is_a_count_or_a_sum_with_the_largest_cost_first(level, charges, budget, text):
    priced = [(kind, Decimal(price)) for kind, price in charges]
    assert describe_usage(measure_correctness(find_level(level), priced, Decimal(budget))) == text


@pytest.mark.parametrize("prices", ["", "stale-read: 2", "oversold: 2, lost-seat: 9"])
def test_the_details_allow_for_the_meters_harm_alone(prices):
    level = load_text(small_level(prices=prices))
    with using_level_words(level.words):
        (allowance,) = contract_view(level).allowances
    assert allowance.endswith("oversold doses")


@pytest.mark.slow
def test_meter_counts_overdrafts_and_shows_the_free_declines():
    session = run_level(find_level("payday"), strategy="crdt").session
    tally = session.judge.meters.tally
    wordings, working, *_ = correctness_usage(session, tally, tally, itemized=True)
    assert "51 of 103 allowed overdrafts" in wordings[0]
    assert "156 customers" in working
