"""The correctness budget in the one unit that every screen and report uses.

A level that is about one kind of harm counts that: `42 of 59 oversold seats`. Any other shows the priced sum, largest
cost first: `12 lost writes × 3 + 5 stale reads = 41 of 60`.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.game.results.schema import ProductResult, RunResult
from capgame.game.scoring.budgets import ONE, ZERO, parse_amounts
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.values.sequential import READ_OPERATIONS
from capgame.views.wording.anomalies import anomaly_name
from capgame.workloads import WORKLOADS

ANY_KIND = "wrong-answer"  # the unit of a level in which every kind costs 1


@dataclass(frozen=True, slots=True)
class HarmUnit:
    kind: str  # an anomaly kind, or `ANY_KIND`
    price: Decimal


@dataclass(frozen=True, slots=True)
class CorrectnessUsage:
    """How much of the budget is used: in `unit`, or in points if that is None."""

    used: Decimal
    allowed: Decimal
    unit: HarmUnit | None
    terms: tuple[str, ...]  # "12 lost writes × 3", largest cost first

    @property
    def unit_name(self) -> str:
        return anomaly_name(self.unit.kind, int(self.allowed)) if self.unit else tr("display.unit-points")

    @property
    def brief(self) -> str:
        """`42 of 59 oversold seats`, or `41 of 60 penalty points`."""
        return tr("harm.count-of", used=format_cost(self.used), allowed=format_cost(self.allowed), unit=self.unit_name)

    @property
    def text(self) -> str:
        """Like `brief`, but with the sum that leads to the points."""
        if self.unit or not self.terms:
            return self.brief
        terms = " + ".join(self.terms)
        return tr("harm.sum-of", terms=terms, used=format_cost(self.used), allowed=format_cost(self.allowed))


def expected_prices(level: Level) -> dict[str, Decimal]:
    """Return the prices of the harms that a level is about, highest first, without those that a contract forbids."""
    workload = WORKLOADS[level.workload.kind]
    possible = {*workload.possible_anomalies(level.score.model), AnomalyKind.SPLIT_BRAIN}
    possible -= {kind for name in level.score.contracts for kind in CONTRACTS[name]}
    prices = {kind: price for kind, price in parse_amounts(level.score.prices).items() if kind in possible}
    if all(price == ONE for price in prices.values()):
        return {ANY_KIND: ONE}
    if AnomalyKind.STALE_READ in possible and any(f in READ_OPERATIONS and ppm for f, ppm in level.workload.shares):
        prices.setdefault(AnomalyKind.STALE_READ, ONE)
    return dict(sorted(prices.items(), key=lambda item: -item[1]))


def harm_unit(level: Level) -> HarmUnit | None:
    """Return the one kind of harm that a level is about, or None if there are several."""
    (kind, price), *others = expected_prices(level).items()
    return None if others else HarmUnit(kind, price)


def measure_correctness(level: Level, charges: Iterable[tuple[str, Decimal]], budget: Decimal) -> CorrectnessUsage:
    """Add up (kind, price) pairs. A charge that is not exactly one of the level's unit turns the count into points."""
    by_kind: dict[str, list[Decimal]] = {}
    for kind, price in charges:
        if price:
            by_kind.setdefault(kind, []).append(price)
    ranked = sorted(by_kind.items(), key=lambda item: -sum(item[1]))
    terms = tuple(_describe_term(kind, prices) for kind, prices in ranked)
    spent = sum((sum(prices) for _, prices in ranked), ZERO)
    unit = harm_unit(level)
    if unit and all(unit.kind in (kind, ANY_KIND) and {*prices} == {unit.price} for kind, prices in ranked):
        return CorrectnessUsage(spent / unit.price, budget // unit.price, unit, terms)
    return CorrectnessUsage(spent, displayed_budget(spent, budget), None, terms)


def result_correctness(level: Level, result: RunResult | ProductResult) -> CorrectnessUsage:
    """Measure a result. With several products, `level` is that of the result's product.

    A result without its list of anomalies (`strip_details`) is measured from its counts, and has no terms.
    """
    spent, budget = Decimal(str(result.truth.spent)), Decimal(str(result.truth.budget))
    if result.anomalies or not spent:
        return measure_correctness(
            level, ((wrong.kind, Decimal(str(wrong.price))) for wrong in result.anomalies), budget
        )
    if unit := harm_unit(level):
        count = sum(count for kind, count in result.counts.items() if unit.kind in (kind, ANY_KIND))
        if count * unit.price == spent:
            return CorrectnessUsage(Decimal(count), budget // unit.price, unit, ())
    return CorrectnessUsage(spent, displayed_budget(spent, budget), None, ())


def describe_free_harm(declines: int) -> str:
    """Describe `sum(result.uncharged.values())`; empty if it is 0."""
    return tr("harm.free-declines", count=declines) if declines else ""


def displayed_budget(spent: Decimal, budget: Decimal) -> Decimal:
    """Round a budget down, unless that would make it look overspent, as in "5.2 of 5"."""
    return budget if budget // ONE < spent <= budget else budget // ONE


def format_cost(amount: Decimal) -> str:
    return f"{amount.normalize():,f}"


def _describe_term(kind: str, prices: list[Decimal]) -> str:
    counted = tr("briefing.so-many", number=len(prices), kind=anomaly_name(kind, len(prices)))
    if min(prices) != max(prices):  # a large overdraft costs more, and a loss that reads have paid for costs less
        return tr("harm.costing", counted=counted, cost=format_cost(sum(prices, ZERO)))
    return counted if prices[0] == ONE else f"{counted} × {format_cost(prices[0])}"
