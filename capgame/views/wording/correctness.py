"""The correctness budget in the one unit that every screen and report uses.

A level that is about one kind of harm counts that: `42 of 59 oversold seats`. Any other shows the priced sum, largest
cost first: `12 lost writes × 3 + 5 stale reads = 41 of 60`.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from decimal import ROUND_CEILING, Decimal

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.contracts import CONTRACTS
from capgame.game.results.schema import ProductResult, RunResult
from capgame.game.scoring.budgets import ONE, ZERO, parse_amounts
from capgame.i18n import join_names, join_sentences, tr
from capgame.levels.level import Level
from capgame.values.sequential import READ_OPERATIONS
from capgame.views.wording.anomalies import anomaly_name
from capgame.workloads import WORKLOADS
from capgame.workloads.base import OUTDATED_READ_KINDS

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
    terms: tuple[str, ...]  # "12 lost writes × 3", largest cost first

    @property
    def unit_name(self) -> str:
        return anomaly_name(self.unit.kind, int(self.allowed)) if self.unit else tr("display.unit-points")

    @property
    def unit_names(self) -> tuple[str, ...]:
        """Longest first."""
        return (self.unit_name,) if self.unit else (self.unit_name, tr("display.unit-points-brief"))

    @property
    def is_priced(self) -> bool:
        """Whether prices make the correctness percentage differ from the share of right answers."""
        return self.unit is None or self.unit.kind != ANY_KIND

    @property
    def brief(self) -> str:
        """`42 of 59 oversold seats`, or `41 of 60 penalty points`."""
        return tr(
            "harm.count-of", used=format_total(self.used), allowed=format_total(self.allowed), unit=self.unit_name
        )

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


def measure_correctness(level: Level, charges: Iterable[tuple[str, Decimal]], budget: Decimal) -> CorrectnessUsage:
    """Add up (kind, price) pairs. A charge that is not exactly one of the level's unit turns the count into points."""
    counts = Counter((kind, price) for kind, price in charges if price)  # an overdraft's price depends on its size
    ranked = sorted(counts.items(), key=lambda item: -item[0][1] * item[1])
    terms = tuple(_describe_term(kind, price, count) for (kind, price), count in ranked)
    spent = sum((price * count for (_, price), count in ranked), ZERO)
    unit = harm_unit(level)
    if unit and all(unit.includes(kind) and price == unit.price for kind, price in counts):
        return CorrectnessUsage(spent / unit.price, budget // unit.price, unit, terms)
    return CorrectnessUsage(spent, displayed_budget(spent, budget), None, terms)


def result_correctness(level: Level, result: RunResult | ProductResult) -> CorrectnessUsage:
    """Measure a result. With several products, `level` is that of the result's product."""
    charges = ((wrong.kind, Decimal(str(wrong.price))) for wrong in result.anomalies)
    return measure_correctness(level, charges, Decimal(str(result.truth.budget)))


def main_prices(level: Level) -> dict[str, Decimal]:
    """Return the highest and the lowest of the expected prices, leaving out mere variants."""
    prices = expected_prices(level)
    kinds = [kind for kind in prices if kind not in MINOR_KINDS] or list(prices)
    return {kind: prices[kind] for kind in (*kinds[:1], *kinds[-1:])}


def describe_prices(level: Level) -> str:
    """Return `3 per lost write, 1 per stale read`."""
    prices = main_prices(level).items()
    return join_names(
        [tr("harm.per", cost=format_cost(price), kind=anomaly_name(kind, 1)) for kind, price in prices], ""
    )


def describe_free_harm(level: Level, result: RunResult) -> str:
    """Describe the harm that was not charged; empty if there is none."""
    refunded, declines = sum(wrong.refunded for wrong in result.anomalies), sum(result.uncharged.values())
    prices = parse_amounts(level.score.prices)
    reads = (wrong for wrong in result.anomalies if wrong.kind in OUTDATED_READ_KINDS)
    reduced = sum(0 < wrong.price < float(prices.get(wrong.kind, ONE)) for wrong in reads)
    return join_sentences(
        tr("harm.refunded", count=refunded) if refunded else "",
        tr("harm.partly-refunded", count=reduced) if reduced else "",
        tr("harm.free-declines", count=declines) if declines else "",
    )


def displayed_budget(spent: Decimal, budget: Decimal) -> Decimal:
    """Round a budget down, unless that would make it look overspent, as in "5.2 of 5"."""
    return budget if budget // ONE < spent <= budget else budget // ONE


def usage_wordings(amount: Decimal, limit: Decimal, *units: str) -> tuple[str, ...]:
    """Return what is used of either budget, longest first: from `12 of 60 allowed stale reads` to `12/60`.

    `units` are the wordings of what is counted, longest first.
    """
    used, allowed = format_total(amount), format_total(limit)
    full = (tr("display.used", used=used, allowed=allowed, unit=unit) for unit in units[:1])
    short = (tr("display.used-short", used=used, allowed=allowed, unit=unit) for unit in units)
    return *full, *short, tr("screens.used-of-allowed", used=used, allowed=allowed), f"{used}/{allowed}"


def format_limit(limit: Decimal) -> str:
    return tr("chooser.max", limit=format_total(limit))


def format_total(amount: Decimal) -> str:
    """Round up, so that an overspent budget never looks kept."""
    return format_cost(amount.quantize(Decimal("0.01" if amount < 10 else "0.1"), ROUND_CEILING))


def format_cost(amount: Decimal) -> str:
    return f"{amount.normalize():,f}"


def _describe_term(kind: str, price: Decimal, count: int) -> str:
    counted = tr("briefing.so-many", number=count, kind=anomaly_name(kind, count))
    return counted if price == ONE else f"{counted} × {format_cost(price)}"
