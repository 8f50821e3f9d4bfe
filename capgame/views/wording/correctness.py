"""Words for the correctness budget.

A level that has a unit of harm counts that: `42 of 59 oversold seats`. Any other shows the priced sum, largest cost
first: `12 lost writes × 3 + 5 stale reads = 41 of 60`.
"""

from __future__ import annotations

from decimal import ROUND_CEILING, Decimal

from capgame.analyses.correctness import CorrectnessUsage, main_prices
from capgame.game.results.schema import ProductResult, RunResult
from capgame.game.scoring.budgets import ONE, parse_amounts
from capgame.game.scoring.prices import price_of
from capgame.i18n import join_names, join_sentences, tr
from capgame.levels.level import Level
from capgame.sim.workloads.base import OUTDATED_READ_KINDS
from capgame.views.wording.anomalies import anomaly_name


def name_unit(usage: CorrectnessUsage) -> str:
    return anomaly_name(usage.unit.kind, int(usage.allowed)) if usage.unit else tr("display.unit-points")


def unit_names(usage: CorrectnessUsage) -> tuple[str, ...]:
    """Return the wordings of the unit, longest first."""
    return (name_unit(usage),) if usage.unit else (name_unit(usage), tr("display.unit-points-brief"))


def describe_total(usage: CorrectnessUsage) -> str:
    """Return `42 of 59 oversold seats`, or `41 of 60 penalty points`."""
    total = tr(
        "harm.count-of", used=format_total(usage.used), allowed=format_total(usage.allowed), unit=name_unit(usage)
    )
    return _with_other_harm(total, usage)


def describe_used(usage: CorrectnessUsage) -> str:
    """Return `42 oversold seats`, or `41 penalty points`."""
    name = anomaly_name(usage.unit.kind, int(usage.used)) if usage.unit else name_unit(usage)
    return _with_other_harm(tr("account.amount", amount=format_total(usage.used), unit=name), usage)


def _with_other_harm(text: str, usage: CorrectnessUsage) -> str:
    """Add the points that the unit doesn't count, if there are any."""
    return tr("harm.and-other", counted=text, points=format_total(usage.other)) if usage.other else text


def format_figure(used: Decimal, other: Decimal) -> str:
    """Return a meter's figure: `42`, or `42 +3 pts` if it was also charged for harm that its unit doesn't count."""
    return with_other_points(format_total(used), other)


def with_other_points(figure: str, other: Decimal) -> str:
    return tr("harm.plus-points", used=figure, points=format_total(other)) if other else figure


def describe_usage(usage: CorrectnessUsage) -> str:
    """Like `describe_total`, but with the sum that leads to the points."""
    if usage.other:
        usage = usage.in_points()
    if usage.unit or not usage.terms:
        return describe_total(usage)
    return tr(
        "harm.sum-of", terms=describe_sum(usage), used=format_cost(usage.used), allowed=format_cost(usage.allowed)
    )


def describe_sum(usage: CorrectnessUsage) -> str:
    """Return `12 lost writes × 3 + 5 stale reads`."""
    return " + ".join(_describe_term(*term) for term in usage.terms)


def describe_prices(level: Level) -> str:
    """Return `3 per lost write, 1 per stale read`."""
    prices = main_prices(level).items()
    return join_names(
        [tr("harm.per", cost=format_cost(price), kind=anomaly_name(kind, 1)) for kind, price in prices], ""
    )


def describe_free_harm(level: Level, result: RunResult | ProductResult) -> str:
    """Describe the harm that was not charged; empty if there is none."""
    refunded, declines = sum(wrong.refunded for wrong in result.anomalies), sum(result.uncharged.values())
    prices = parse_amounts(level.score.prices)
    reads = (wrong for wrong in result.anomalies if wrong.kind in OUTDATED_READ_KINDS)
    reduced = sum(0 < wrong.price < float(price_of(prices, wrong.kind)) for wrong in reads)
    return join_sentences(
        tr("harm.refunded", count=refunded) if refunded else "",
        tr("harm.partly-refunded", count=reduced) if reduced else "",
        tr("harm.free-declines", count=declines) if declines else "",
    )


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
