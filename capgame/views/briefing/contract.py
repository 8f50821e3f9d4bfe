"""A level's promises as counts: how many requests to expect, and how many may be unanswered or wrong.

The number of requests is estimated from the rates; an actual seed differs by a few percent. The correctness budget is
given as a count per anomaly kind, so that the player need not divide by prices. Counts are rounded down to two digits,
so that they never promise too much.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal

from capgame.analyses.correctness import ANY_KIND, harm_unit
from capgame.analyses.possible_harms import possible_harms
from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.game.scoring.budgets import lookup_amount, parse_amounts
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.nights import as_written
from capgame.levels.sections.cluster import RateStep
from capgame.values.units import PER_SECOND_MILLI, SECOND_US, WHOLE_PPM
from capgame.views.wording.anomalies import anomaly_name


@dataclass(frozen=True, slots=True)
class ContractView:
    """Both promises and the star thresholds. All counts are estimates for one shift."""

    requests: int
    max_requests: int  # under the busiest cause; all other counts assume the quietest
    uptime_ppm: int
    deadlines: tuple[tuple[str, int], ...]  # ("read", 400_000); a single "answer" entry if all are equal
    unanswered: int  # how many requests may go unserved
    weights: tuple[tuple[str, str], ...]  # operations whose weight is not 1: ("add", "2")
    truth_ppm: int
    allowances: tuple[str, ...]  # "9 stale reads", "2 lost writes": each alone fits the budget
    cheap: tuple[str, ...]  # kinds that cost points but cannot exhaust the budget: "stale reads"
    forbidden: tuple[str, ...]  # kinds of which a single one loses the shift: "lost writes"
    stars_at: tuple[int, ...]  # the second star's threshold, then each possible one for the third
    has_prices: bool = False  # some wrong answers cost more or less than 1
    correctness_budget: Decimal = Decimal(0)  # in points
    counts_points: bool = False  # the meter adds up prices, because it has no single kind of harm to count


def contract_view(level: Level, share_ppm: int = WHOLE_PPM) -> ContractView:
    """Return a level's promises. For one of several products, `share_ppm` is its share of the requests."""
    rules = level.score
    deadlines = level.deadline_us
    counts = [count * share_ppm / WHOLE_PPM for count in _request_counts(level)]
    requests = counts[0]
    total_weight = requests * _mean_request_weight(level)
    truth_budget = _budget_size(total_weight, rules.truth_ppm)
    allowances = _anomaly_allowances(level, truth_budget)
    contracts = [tr(f"briefing.never.{name}") for name in rules.contracts]
    same_deadline = len(set(deadlines.values())) == 1
    return ContractView(
        requests=round_down_to_two_digits(requests),
        max_requests=round_down_to_two_digits(counts[-1]),
        uptime_ppm=rules.uptime_ppm,
        deadlines=(("answer", next(iter(deadlines.values()))),) if same_deadline else tuple(deadlines.items()),
        unanswered=round_down_to_two_digits(_budget_size(total_weight, rules.uptime_ppm)),
        weights=rules.weights,
        truth_ppm=rules.truth_ppm,
        allowances=tuple(
            tr("briefing.so-many", number=round_down_to_two_digits(Decimal(count)), kind=_explained_name(kind, count))
            for kind, count in allowances.items()
            if 0 < count < requests
        ),
        cheap=tuple(anomaly_name(kind, count) for kind, count in allowances.items() if count >= requests and count),
        forbidden=(*contracts, *(anomaly_name(kind, 2) for kind, count in allowances.items() if not count)),
        stars_at=level.stars_on_any_night,
        has_prices=_has_prices(level),
        correctness_budget=truth_budget,
        counts_points=harm_unit(level) is None,
    )


def round_down_to_two_digits(count: Decimal) -> int:
    """Truncate to two significant digits: 126.4 becomes 120."""
    integer = int(count)
    unit: int = 10 ** max(0, len(str(integer)) - 2)
    return integer // unit * unit


def _has_prices(level: Level) -> bool:
    if unit := harm_unit(level):
        return unit.price != 1
    return any(price != 1 for price in parse_amounts(level.score.prices).values())


def _explained_name(kind: str, count: int) -> str:
    return tr("chooser.diverged", count=count) if kind == AnomalyKind.DIVERGED_WRITE else anomaly_name(kind, count)


def _request_counts(level: Level) -> list[Decimal]:
    """Return the expected number of requests under each cause, in ascending order."""
    totals = (
        sum(_integrate_rate(steps, level.duration_us) for steps in rates.values()) for rates in rates_by_cause(level)
    )
    return [Decimal(total) / PER_SECOND_MILLI / SECOND_US for total in sorted(totals)]


def _integrate_rate(steps: Sequence[RateStep], duration_us: int) -> int:
    """Return the integral of the rate over the shift, in (requests per 1,000 s) times microseconds."""
    ends = [*(step.at for step in steps[1:]), duration_us]
    return sum(step.milli * max(0, min(end, duration_us) - step.at) for step, end in zip(steps, ends, strict=False))


def rates_by_cause(level: Level) -> list[dict[str, tuple[RateStep, ...]]]:
    """Return each group's request rates under every cause. Showing only tonight's would reveal its cause."""
    usual = {region.name: region.clients for region in as_written(level).cluster.regions}
    return [usual | dict(cause.clients) for cause in level.causes] or [usual]


def _mean_request_weight(level: Level) -> Decimal:
    """Return the average weight of a request, which is 1 unless the level sets weights."""
    weights = parse_amounts(level.score.weights)
    if not weights:
        return Decimal(1)
    return sum((lookup_amount(weights, f) * ppm for f, ppm in level.workload.shares), Decimal(0)) / WHOLE_PPM


def _budget_size(value: Decimal, promised_ppm: int) -> Decimal:
    return value * (WHOLE_PPM - promised_ppm) / WHOLE_PPM


def _anomaly_allowances(level: Level, budget: Decimal) -> dict[str, int]:
    """Return how many of each possible kind fit the budget, most expensive first, except those a contract forbids."""
    unit = harm_unit(level)
    if unit and unit.kind != ANY_KIND:
        return {} if unit.is_forbidden else {unit.kind: int(budget / unit.price)}
    forbidden = {kind for name in level.score.contracts for kind in CONTRACTS[name]}
    kinds = possible_harms(level) - forbidden
    prices = [(price, kind) for kind, price in parse_amounts(level.score.prices).items() if price and kind in kinds]
    prices = sorted(prices, reverse=True) or [(Decimal(1), ANY_KIND)]
    return {kind: int(budget / price) for price, kind in prices}
