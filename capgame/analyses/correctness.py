"""The correctness budget in the one unit that every screen and report uses.

The unit depends on the level alone. If only one kind of harm can happen there, the budget counts that, whatever its
price. Several kinds are counted as wrong answers if they cost the same, and otherwise their prices are added up.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass, replace
from decimal import Decimal

from capgame.analyses.possible_harms import possible_harms
from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.game.results.schema import ProductResult, RunResult
from capgame.game.scoring.budgets import ONE, ZERO, parse_amounts
from capgame.game.scoring.judge import OVERDRAFT_UNIT
from capgame.game.scoring.prices import price_of
from capgame.levels.level import Level
from capgame.sim.workloads import WORKLOADS

ANY_KIND = "wrong-answer"  # the unit of a level with several kinds of harm at one price
# Variants of other kinds, and one that no shipped strategy produces.
MINOR_KINDS = (AnomalyKind.DIVERGED_WRITE, AnomalyKind.NEW_OLD_INVERSION, AnomalyKind.PHANTOM_READ)


@dataclass(frozen=True, slots=True)
class HarmUnit:
    kind: str  # an anomaly kind, or `ANY_KIND`
    price: Decimal
    is_forbidden: bool = False  # by a contract, so that the limit is 0 whatever the budget

    def counts(self, kind: str, price: Decimal) -> bool:
        """Return whether a charge is exactly one of this unit. To a customer, a new-old inversion is a stale read."""
        is_inversion = self.kind == AnomalyKind.STALE_READ and kind == AnomalyKind.NEW_OLD_INVERSION
        return price == self.price and (self.kind in (kind, ANY_KIND) or is_inversion)


@dataclass(frozen=True, slots=True)
class CorrectnessUsage:
    """How much of the budget is used: in `unit`, or in points if that is None."""

    used: Decimal
    allowed: Decimal
    unit: HarmUnit | None
    terms: tuple[tuple[str, Decimal, int], ...]  # kind, price and count, largest cost first
    budget: Decimal  # in points
    other: Decimal = ZERO  # the points for harm that `unit` doesn't count, such as a move in the playground can do

    @property
    def is_priced(self) -> bool:
        """Whether prices make the correctness percentage differ from the share of right answers."""
        return self.unit is None or self.unit.price != ONE

    def in_points(self) -> CorrectnessUsage:
        """Return the same usage as a sum of prices."""
        return _add_up(self.terms, self.budget)


def harm_unit(level: Level) -> HarmUnit | None:
    """Return what a level's correctness meter counts, or None if it has to add up points."""
    prices = _possible_prices(level)
    charged = [kind for kind in _main_harms(level) if prices[kind]]
    if AnomalyKind.OVERDRAFT in charged and _has_large_debits(level):
        return None
    if len(charged) == 1:
        (kind,) = charged
        return HarmUnit(kind, prices[kind], kind in _forbidden_kinds(level))
    distinct = {price for kind, price in prices.items() if kind is not AnomalyKind.PHANTOM_READ} or {ONE}
    if len(distinct) > 1 or ZERO in distinct:  # free answers are wrong too, so the budget doesn't count wrong answers
        return None
    return HarmUnit(ANY_KIND, distinct.pop())


def expected_prices(level: Level) -> dict[str, Decimal]:
    """Return the prices that a player has to weigh, highest first, without those of harms that a contract forbids."""
    if unit := harm_unit(level):
        return {ANY_KIND: ONE} if unit.is_forbidden else {unit.kind: unit.price}
    possible = _possible_prices(level)
    forbidden = _forbidden_kinds(level)
    kinds = [*dict(level.score.prices)]
    if AnomalyKind.STALE_READ in _main_harms(level):
        kinds.append(AnomalyKind.STALE_READ)
    prices = {kind: possible[kind] for kind in kinds if possible.get(kind) and kind not in forbidden}
    if prices.get(AnomalyKind.DIVERGED_WRITE, ZERO) < possible.get(AnomalyKind.LOST_WRITE, ZERO):
        prices.pop(AnomalyKind.DIVERGED_WRITE, None)  # such a write usually ends lost, and then costs the higher price
    if all(price == ONE for price in prices.values()):
        return {ANY_KIND: ONE}
    return dict(sorted(prices.items(), key=lambda item: -item[1]))


def main_prices(level: Level) -> dict[str, Decimal]:
    """Return the highest and the lowest of the expected prices, leaving out mere variants."""
    prices = expected_prices(level)
    kinds = [kind for kind in prices if kind not in MINOR_KINDS] or list(prices)
    return {kind: prices[kind] for kind in (*kinds[:1], *kinds[-1:])}


def measure_correctness(level: Level, charges: Iterable[tuple[str, Decimal]], budget: Decimal) -> CorrectnessUsage:
    """Add up (kind, price) pairs in the level's unit."""
    counts = Counter((kind, price) for kind, price in charges if price)  # an overdraft's price depends on its size
    ranked = sorted(counts.items(), key=lambda item: -item[0][1] * item[1])
    terms = tuple((kind, price, count) for (kind, price), count in ranked)
    points = _add_up(terms, budget)
    unit = harm_unit(level)
    if unit is None:
        return points
    used = Decimal(sum(count for kind, price, count in terms if unit.counts(kind, price)))
    allowed = ZERO if unit.is_forbidden else budget // unit.price
    return CorrectnessUsage(used, allowed, unit, terms, budget, other=points.used - used * unit.price)


def result_correctness(level: Level, result: RunResult | ProductResult) -> CorrectnessUsage:
    """Measure a result. With several products, `level` is that of the result's product."""
    charges = ((wrong.kind, Decimal(str(wrong.price))) for wrong in result.anomalies)
    return measure_correctness(level, charges, Decimal(str(result.truth.budget)))


def displayed_budget(spent: Decimal, budget: Decimal) -> Decimal:
    """Round a budget down, unless that would make it look overspent, as in "5.2 of 5"."""
    return budget if budget // ONE < spent <= budget else budget // ONE


def _add_up(terms: tuple[tuple[str, Decimal, int], ...], budget: Decimal) -> CorrectnessUsage:
    spent = sum((price * count for _, price, count in terms), ZERO)
    return CorrectnessUsage(spent, displayed_budget(spent, budget), None, terms, budget)


def _main_harms(level: Level) -> list[AnomalyKind]:
    """Return the possible harms that a meter can be named for. If there is none, return the losses that could be."""
    minor = {*MINOR_KINDS}
    if WORKLOADS[level.workload.kind].takes_locks:
        minor.add(AnomalyKind.STALE_READ)  # a lock has no reads: this is a worker who was told to wait for a free one
    kinds = possible_harms(level) - minor
    return sorted(kinds or possible_harms(level, replace(level.hazards, loses=True)) - minor)


def _possible_prices(level: Level) -> dict[str, Decimal]:
    """Return the price of each possible or main harm. A diverged write without a price of its own is left out."""
    listed = parse_amounts(level.score.prices)
    kinds = {*possible_harms(level), *_main_harms(level)}
    if AnomalyKind.DIVERGED_WRITE not in listed:
        kinds.discard(AnomalyKind.DIVERGED_WRITE)  # it costs what its loss would
    return {kind: price_of(listed, kind) for kind in sorted(kinds)}


def _forbidden_kinds(level: Level) -> set[AnomalyKind]:
    return {kind for name in level.score.contracts for kind in CONTRACTS[name]}


def _has_large_debits(level: Level) -> bool:
    """Return whether one overdraft can cost its price several times."""
    _, largest = level.workload.parameters["sums"]
    return bool(largest > OVERDRAFT_UNIT)
