"""The correctness budget in the one unit that every screen and report uses.

A level that is about one kind of harm counts that. Any other adds up the prices.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.game.results.schema import ProductResult, RunResult
from capgame.game.scoring.budgets import ONE, ZERO, parse_amounts
from capgame.levels.level import Level
from capgame.values.sequential import READ_OPERATIONS
from capgame.workloads import WORKLOADS

ANY_KIND = "wrong-answer"  # the unit of a level in which every kind costs 1
# Variants of other kinds, and one that no shipped strategy produces.
MINOR_KINDS = (AnomalyKind.DIVERGED_WRITE, AnomalyKind.NEW_OLD_INVERSION, AnomalyKind.PHANTOM_READ)
# No workload's checker reports these.
KINDS_THAT_LEVELS_ADD = (AnomalyKind.SPLIT_BRAIN, AnomalyKind.REFUND, AnomalyKind.NO_SEAT)


@dataclass(frozen=True, slots=True)
class HarmUnit:
    kind: str  # an anomaly kind, or `ANY_KIND`
    price: Decimal

    def includes(self, kind: str) -> bool:
        """To a customer, a new-old inversion is a stale read too."""
        return self.kind in (kind, ANY_KIND) or (self.kind, kind) == (
            AnomalyKind.STALE_READ,
            AnomalyKind.NEW_OLD_INVERSION,
        )


@dataclass(frozen=True, slots=True)
class CorrectnessUsage:
    """How much of the budget is used: in `unit`, or in points if that is None."""

    used: Decimal
    allowed: Decimal
    unit: HarmUnit | None
    terms: tuple[tuple[str, Decimal, int], ...]  # kind, price and count, largest cost first

    @property
    def is_priced(self) -> bool:
        """Whether prices make the correctness percentage differ from the share of right answers."""
        return self.unit is None or self.unit.kind != ANY_KIND


def expected_prices(level: Level) -> dict[str, Decimal]:
    """Return the prices of the harms that a level is about, highest first, without those that a contract forbids."""
    workload = WORKLOADS[level.workload.kind]
    listed = parse_amounts(level.score.prices)
    possible = {*workload.charged_anomalies(level.score.model, listed), *KINDS_THAT_LEVELS_ADD}
    possible -= {kind for name in level.score.contracts for kind in CONTRACTS[name]}
    prices = {kind: price for kind, price in listed.items() if kind in possible}
    if all(price in (ZERO, ONE) for price in prices.values()):
        return {ANY_KIND: ONE}
    if charges_stale_reads(level):
        prices.setdefault(AnomalyKind.STALE_READ, ONE)
    return {kind: price for kind, price in sorted(prices.items(), key=lambda item: -item[1]) if price}


def charges_stale_reads(level: Level) -> bool:
    possible = WORKLOADS[level.workload.kind].possible_anomalies(level.score.model)
    has_reads = any(f in READ_OPERATIONS and share for f, share in level.workload.shares)
    is_free = parse_amounts(level.score.prices).get(AnomalyKind.STALE_READ) == 0
    return has_reads and AnomalyKind.STALE_READ in possible and not is_free


def harm_unit(level: Level) -> HarmUnit | None:
    """Return the one kind of harm that a level is about, or None if there are several."""
    unit = HarmUnit(*next(iter(main_prices(level).items())))
    if unit.kind == ANY_KIND and ZERO in parse_amounts(level.score.prices).values():
        return None  # free answers are wrong too, so the budget is not a count of wrong answers
    is_alone = all(unit.includes(kind) and price == unit.price for kind, price in expected_prices(level).items())
    return unit if is_alone else None


def main_prices(level: Level) -> dict[str, Decimal]:
    """Return the highest and the lowest of the expected prices, leaving out mere variants."""
    prices = expected_prices(level)
    kinds = [kind for kind in prices if kind not in MINOR_KINDS] or list(prices)
    return {kind: prices[kind] for kind in (*kinds[:1], *kinds[-1:])}


def measure_correctness(level: Level, charges: Iterable[tuple[str, Decimal]], budget: Decimal) -> CorrectnessUsage:
    """Add up (kind, price) pairs. A charge that is not exactly one of the level's unit turns the count into points."""
    counts = Counter((kind, price) for kind, price in charges if price)  # an overdraft's price depends on its size
    ranked = sorted(counts.items(), key=lambda item: -item[0][1] * item[1])
    terms = tuple((kind, price, count) for (kind, price), count in ranked)
    spent = sum((price * count for (_, price), count in ranked), ZERO)
    unit = harm_unit(level)
    if unit and all(unit.includes(kind) and price == unit.price for kind, price in counts):
        return CorrectnessUsage(spent / unit.price, budget // unit.price, unit, terms)
    return CorrectnessUsage(spent, displayed_budget(spent, budget), None, terms)


def result_correctness(level: Level, result: RunResult | ProductResult) -> CorrectnessUsage:
    """Measure a result. With several products, `level` is that of the result's product."""
    charges = ((wrong.kind, Decimal(str(wrong.price))) for wrong in result.anomalies)
    return measure_correctness(level, charges, Decimal(str(result.truth.budget)))


def displayed_budget(spent: Decimal, budget: Decimal) -> Decimal:
    """Round a budget down, unless that would make it look overspent, as in "5.2 of 5"."""
    return budget if budget // ONE < spent <= budget else budget // ONE
