"""The score: two budgets combined into one deterministic number."""

from __future__ import annotations

from decimal import Decimal, getcontext, localcontext
from itertools import pairwise

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.game.scoring.budgets import (
    ErrorBudget,
    RunOutcome,
    Tally,
    compute_points,
    compute_score,
    lookup_amount,
    offered_value,
    parse_amounts,
    power_of_two,
    spent_share,
    to_json_number,
)
from capgame.levels.sections.rules import ScoreRules

counts = st.integers(0, 5_000)
budgets = st.integers(1, 500)
prices = st.decimals("0.1", "20", places=1)


def tally(uptime_ppm: int = 930_000, offered: int = 1_800, contracts: tuple[str, ...] = ()) -> Tally:
    rules = ScoreRules(model="linearizable", uptime_ppm=uptime_ppm, truth_ppm=990_000, contracts=contracts)
    return Tally.begin(rules, Decimal(offered))


def test_nothing_spent_scores_1000_and_three_stars() -> None:
    shift = tally()
    assert (shift.score, shift.stars, shift.uptime.points, shift.truth.points) == (1000, 3, 1000, 1000)


def test_budgets_are_counts_fixed_at_the_start() -> None:
    shift = tally()
    assert (shift.uptime.size, shift.truth.size) == (Decimal("126"), Decimal("18"))
    assert tally(uptime_ppm=933_333, offered=7).uptime.size == Decimal("0.466669")


def test_exactly_spent_budgets_score_500_and_win() -> None:
    shift = tally()
    shift.uptime.spend(Decimal(126))
    shift.truth.spend(Decimal(18))
    assert (shift.score, shift.stars, shift.outcome(ended=True)) == (500, 1, RunOutcome.WON)
    assert shift.uptime.left_ppm == shift.truth.left_ppm == 0


def test_overspent_budget_loses_and_caps_the_score_at_499() -> None:
    """Correctness is perfect and uptime is just overspent, so the mean alone would give 664."""
    shift = tally()
    shift.uptime.spend(Decimal(127))
    assert compute_score(Decimal(127), Decimal(126), Decimal(0), Decimal(18)) == 664
    assert (shift.score, shift.stars, shift.outcome(ended=True)) == (499, 0, RunOutcome.LOST)
    assert shift.uptime.left_ppm < 0


def test_broken_contract_loses_despite_unspent_budgets() -> None:
    shift = tally(contracts=("no-lost-writes",))
    assert shift.break_contract("no-lost-writes")
    assert not shift.break_contract("no-lost-writes"), "the second time is no news"
    assert not shift.break_contract("no-oversell"), "the level has no such contract"
    assert (shift.score, shift.outcome(ended=True)) == (499, RunOutcome.LOST)
    assert shift.contracts == {"no-lost-writes": False}


def test_unfinished_run_is_pending() -> None:
    assert tally().outcome(ended=False) is RunOutcome.PENDING


@given(st.integers(900_000, 999_999), st.integers(20, 5_000))
def test_refusing_everything_scores_almost_zero(slo_ppm: int, offered: int) -> None:
    shift = tally(uptime_ppm=slo_ppm, offered=offered)
    shift.uptime.spend(Decimal(offered))
    assert shift.score <= 2
    assert shift.outcome(ended=True) is RunOutcome.LOST


@given(counts, budgets, counts, budgets, counts)
def test_a_score_never_rises_when_more_is_spent(u: int, bu: int, c: int, bc: int, more: int) -> None:
    before = compute_score(Decimal(u), Decimal(bu), Decimal(c), Decimal(bc))
    assert compute_score(Decimal(u + more), Decimal(bu), Decimal(c), Decimal(bc)) <= before
    assert compute_score(Decimal(u), Decimal(bu), Decimal(c + more), Decimal(bc)) <= before


@settings(deadline=None)  # a busy machine is no failure
@given(st.lists(st.tuples(st.booleans(), prices), max_size=40))
def test_live_score_stars_and_budgets_never_rise(spending: list[tuple[bool, Decimal]]) -> None:
    shift = tally(offered=200)
    shown = [(shift.score, shift.stars, shift.uptime.left_ppm, shift.truth.left_ppm)]
    for wrong, price in spending:
        (shift.truth if wrong else shift.uptime).spend(price)
        shown.append((shift.score, shift.stars, shift.uptime.left_ppm, shift.truth.left_ppm))
    assert all(a >= b for was, now in pairwise(shown) for a, b in zip(was, now, strict=True))


@given(counts, budgets, counts, budgets)
def test_the_score_is_the_harmonic_mean_of_its_halves(u: int, bu: int, c: int, bc: int) -> None:
    """Compared with the rules' formula in floats, within rounding."""
    a, b = (1000 * 2 ** -min(spent / size, 1000) for spent, size in ((u, bu), (c, bc)))
    assert abs(compute_points(Decimal(u), Decimal(bu)) - a) <= 0.5001
    mean = 2 * a * b / (a + b) if a + b else 0.0
    assert abs(compute_score(Decimal(u), Decimal(bu), Decimal(c), Decimal(bc)) - mean) <= 0.5001


@given(st.lists(prices, max_size=30), st.integers(1, 4_000))
def test_a_score_can_be_recomputed_from_the_printed_numbers(charges: list[Decimal], offered: int) -> None:
    shift = tally(offered=offered)
    for price in charges:
        shift.truth.spend(price)
    printed = [to_json_number(x) for budget in (shift.uptime, shift.truth) for x in (budget.spent, budget.size)]
    again = compute_score(*(Decimal(str(x)) for x in printed))
    assert shift.score == (again if shift.holds else min(again, 499))


@given(st.integers(2, 60))
def test_the_callers_decimal_context_changes_nothing(precision: int) -> None:
    numbers = Decimal("37.25"), Decimal("125.9307"), Decimal(6), Decimal("17.99")
    plain = compute_score(*numbers)
    with localcontext() as context:
        context.prec = precision
        assert compute_score(*numbers) == plain
        assert ErrorBudget(930_001, Decimal(1_799)).size == Decimal("125.928201")
    assert getcontext().prec == 28


def test_whole_budget_multiples_use_exact_powers_of_two() -> None:
    """2000 / (2^4 + 2^4) is a tie. It must round to even, and not depend on the last digit of exp."""
    assert [power_of_two(Decimal(n)) for n in (0, 1, 10)] == [1, 2, 1024]
    assert compute_score(Decimal(4), Decimal(1), Decimal(4), Decimal(1)) == round(62.5) == 62
    assert abs(power_of_two(Decimal("0.5")) ** 2 - 2) < Decimal("1e-25")


def test_huge_spending_scores_zero_without_overflow() -> None:
    assert compute_score(Decimal(10**12), Decimal("0.0001"), Decimal(0), Decimal(1)) == 0
    assert compute_points(Decimal(10**12), Decimal("0.0001")) == 0


def test_shift_without_requests_has_a_perfect_score() -> None:
    shift = tally(offered=0)
    assert spent_share(Decimal(0), Decimal(0)) == 0
    assert (shift.score, shift.uptime.value_ppm, shift.outcome(ended=True)) == (1000, 1_000_000, RunOutcome.WON)


def test_negative_spending_is_rejected() -> None:
    with pytest.raises(AssertionError, match="would refill"):
        tally().uptime.spend(Decimal(-1))


def test_remaining_budget_converts_to_a_number_of_answers() -> None:
    """A remainder of 13.5 affords 6 stale reads at 2 each."""
    budget = ErrorBudget(990_000, Decimal(1_800), spent=Decimal("4.5"))
    assert (budget.left, budget.affords(Decimal(2)), budget.left_ppm) == (Decimal("13.5"), 6, 750_000)
    assert ErrorBudget(990_000, Decimal(100), spent=Decimal(3)).affords(Decimal(2)) == 0


def test_budget_value_rounds_down_and_is_never_negative() -> None:
    assert ErrorBudget(930_000, Decimal(1_800), spent=Decimal(1)).value_ppm == 999_444, "never rounded up to all of it"
    assert ErrorBudget(990_000, Decimal(10), spent=Decimal(80)).value_ppm == 0


def test_prices_and_weights_default_to_one() -> None:
    known = parse_amounts((("stale-read", "2"), ("late-add", "0.25")))
    assert (lookup_amount(known, "late-add"), lookup_amount(known, "lost-write")) == (Decimal("0.25"), 1)
    assert offered_value(["write", "read", "read"], parse_amounts([("write", "1.5")])) == Decimal("3.5")
