"""Each threshold of the score and the live meters, just below it and exactly at it."""

from __future__ import annotations

from decimal import Decimal

import pytest

from capgame.checkers.history.operation import Completion, Operation
from capgame.game.scoring.budgets import ErrorBudget, Tally, truth_budget_unit
from capgame.game.scoring.refusals import IN_TIME, LATE, REFUSED, UNANSWERED, ResponseStatus, measure_lateness
from capgame.game.scoring.windows import BurnRate, GroupWindow, SlidingWindow, WindowEntry
from capgame.sim.group import SHED_REASON

S = 1_000_000


def window_of(*statuses: ResponseStatus) -> GroupWindow:
    window = GroupWindow()
    for status in statuses:
        window.count(WindowEntry(status))
    return window


@pytest.mark.parametrize(("thresholds", "stars"), [((668, 669), 1), ((667, 668), 2), ((666, 667), 3)])
def test_a_score_equal_to_a_threshold_earns_its_star(thresholds: tuple[int, int], stars: int) -> None:
    tally = Tally(ErrorBudget(900_000, Decimal(100)), ErrorBudget(900_000, Decimal(100)), thresholds)
    tally.uptime.spend(Decimal(10))
    assert (tally.score, tally.stars) == (667, stars)


@pytest.mark.parametrize("name", ["uptime", "truth"])
def test_the_smallest_overspending_of_either_budget_loses_every_star(name: str) -> None:
    tally = Tally(ErrorBudget(900_000, Decimal(100)), ErrorBudget(900_000, Decimal(100)), (100, 200))
    getattr(tally, name).spend(Decimal(10))
    assert tally.stars == 3
    getattr(tally, name).spend(Decimal("0.000001"))
    assert tally.stars == 0


@pytest.mark.parametrize(("spent", "affordable"), [("4", 3), ("4.01", 2), ("8", 1), ("8.01", 0)])
def test_a_budget_affords_a_charge_that_uses_it_up_exactly(spent: str, affordable: int) -> None:
    assert ErrorBudget(900_000, Decimal(100), Decimal(spent)).affords(Decimal(2)) == affordable


@pytest.mark.parametrize(
    ("prices", "unit"),
    [
        ({"stale-read": 5, "lost-write": 2}, ("stale reads", 5)),
        ({"stale-read": 0, "lost-write": 8, "diverged": 3}, ("wrong answers", 3)),
        ({"stale-read": 0}, ("wrong answers", 1)),
    ],
)
def test_the_correctness_budget_is_shown_in_stale_reads_or_the_cheapest_priced_anomaly(
    prices: dict[str, int], unit: tuple[str, int]
) -> None:
    assert truth_budget_unit({kind: Decimal(price) for kind, price in prices.items()}) == unit


def test_a_window_counts_each_status_once_and_starts_at_zero() -> None:
    window = window_of(IN_TIME, *[LATE] * 2, *[REFUSED] * 3, *[UNANSWERED] * 4)
    window.count(WindowEntry(IN_TIME, wrong=True))
    assert (window.ok, window.late, window.refused, window.unanswered, window.wrong) == (1, 2, 3, 4, 1)
    assert (window.served, window.decided) == (2, 11)


@pytest.mark.parametrize("status", [LATE, REFUSED, UNANSWERED])
@pytest.mark.parametrize(("served", "neglected"), [(7, True), (8, False)])
def test_a_group_is_neglected_when_more_than_a_fifth_is_not_served(
    status: ResponseStatus, served: int, neglected: bool
) -> None:
    assert window_of(*[IN_TIME] * served, status, status).is_degraded is neglected


def test_shed_requests_do_not_count_towards_an_outage() -> None:
    window = window_of(IN_TIME, IN_TIME, REFUSED, REFUSED)
    window.count(WindowEntry(REFUSED, why=SHED_REASON))
    assert not window.is_outage
    window.count(WindowEntry(REFUSED))
    assert window.is_outage


def test_silence_flips_only_when_one_kind_of_failure_is_more_than_twice_the_other() -> None:
    statuses = [REFUSED] * 2 + [UNANSWERED] * 5 + [REFUSED] * 9
    silent = [count for count in range(len(statuses) + 1) if window_of(*statuses[:count]).silence]
    assert silent == list(range(7, 16))


def test_an_entry_leaves_a_window_exactly_one_span_later() -> None:
    window = SlidingWindow(2 * S)
    window.put(1 * S, 1, WindowEntry(LATE, why="slow"))
    assert window.at(3 * S - 1).late == 1
    assert window.at(3 * S) == GroupWindow()


def test_exhaustion_is_predicted_up_to_fifteen_seconds_ahead() -> None:
    burn = BurnRate(3 * S)
    burn.put(0, Decimal(3))
    assert burn.gone_in_us(Decimal(15), 0) == 15 * S
    assert burn.gone_in_us(Decimal("15.000001"), 0) is None
    assert burn.gone_in_us(Decimal(1), 3 * S - 1) == 1 * S
    assert burn.gone_in_us(Decimal(1), 3 * S) is None


def test_lateness_is_the_median_of_the_operations_with_the_most_common_deadline() -> None:
    def answered(took_us: int, deadline_us: int) -> Operation:
        return Operation(1, 1, "us", "read", "k0", None, S, 0, deadline_us, Completion.OK, S + took_us)

    late = [answered(seconds * S + 999, 4 * S) for seconds in (9, 5, 7, 6, 8)]
    assert measure_lateness([answered(20 * S, 1 * S), *late]) == (7000, 4000, late)
