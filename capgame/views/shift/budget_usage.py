"""Both budgets as counts that a player can recompute: `12 of 60 allowed failed requests used`."""

from __future__ import annotations

from collections import Counter
from decimal import Decimal

from capgame.game.scoring.budgets import ErrorBudget, Tally
from capgame.game.service import Service
from capgame.i18n import join_names, tr, tr_term
from capgame.values.units import WHOLE_PPM, format_share
from capgame.views.shift.view import BudgetUsage


def uptime_usage(service: Service, tally: Tally) -> BudgetUsage:
    budget = tally.uptime
    if any(Decimal(weight) != 1 for _, weight in service.level.score.weights):
        return BudgetUsage(_usage_wordings("points", budget), _describe_allowance(budget, weighted=True))
    unit = "missed" if service.judge.meters.totals().late else "unanswered"
    return BudgetUsage(_usage_wordings(unit, budget), _describe_allowance(budget))


def correctness_usage(service: Service, tally: Tally, projected: Tally, *, itemized: bool) -> BudgetUsage:
    """Return the usage as a count of wrong answers if each costs 1, or else as points with their sum.

    `tally` is what has been charged, and `projected` what would be if the shift ended now. Don't set `itemized` if
    `tally` is delayed: listing the charges would reveal the current one.
    """
    budget = tally.truth
    score = service.level.score
    charged = Counter((charge.anomaly.kind, charge.price) for charge in service.judge.charges if charge.price)
    terms = charged.most_common() if itemized else []
    total = " + ".join(
        f"{count} {tr(f'harm.{kind}.name', count=count)} × {_format_decimal(price)}" for (kind, price), count in terms
    )
    allowance = _describe_allowance(budget, weighted=any(Decimal(weight) != 1 for _, weight in score.weights))
    contracts = {tr_term(name.replace("-", " ")): kept for name, kept in tally.contracts.items()}
    if broken := [name for name, kept in contracts.items() if not kept]:
        texts = (tr("display.contract-broken", contracts=join_names(broken)), tr("display.broken"))
        return BudgetUsage(texts, "", broken=True)
    if at_risk := [tr_term(name.replace("-", " ")) for name, kept in projected.contracts.items() if not kept]:
        return BudgetUsage((tr("display.contract-at-risk", contracts=join_names(at_risk)), tr("display.at-risk")), "")
    unit = "wrong" if all(Decimal(price) in (0, 1) for _, price in score.prices) else "points"
    if (at_stake := projected.truth.spent - budget.spent) > 0 and budget.kept and not projected.truth.kept:
        counts = _usage_wordings(unit, budget)
        more = tr("display.more-at-risk", count=_format_decimal(at_stake))
        return BudgetUsage((*(tr("display.both", first=text, second=more) for text in counts), counts[-1]), allowance)
    if contracts and not budget.spent:  # "0 of 5 allowed" would suggest that the contract may be broken five times
        texts = (tr("display.contract-kept", contracts=join_names(list(contracts))), tr("display.kept"))
        others = tr("display.other-answers", unit=tr(f"display.unit-{unit}"), allowed=int(budget.size))
        return BudgetUsage(texts, others)
    working = f"{total} = {_format_decimal(budget.spent)}" if total and unit == "points" else allowance
    counts = _usage_wordings(unit, budget)
    return BudgetUsage(_with_contracts(counts, list(contracts)) if contracts else counts, working)


def _with_contracts(counts: tuple[str, ...], contracts: list[str]) -> tuple[str, ...]:
    """Prefix each wording with the contracts that still hold; the shorter wordings omit their names."""
    named = tr("display.contract-kept-short", contracts=join_names(contracts))
    pairs = [(named, text) for text in counts[:-1]] + [(tr("display.kept-short"), text) for text in counts[-2:]]
    return (*(tr("display.both", first=promise, second=text) for promise, text in pairs), counts[-1])


def _usage_wordings(unit: str, budget: ErrorBudget) -> tuple[str, ...]:
    """Return the wordings, longest first."""
    used = _format_decimal(budget.spent)
    needs_fraction = budget.kept and budget.spent > int(budget.size)  # "5.2 of 5" would look overspent
    allowed = _format_decimal(budget.size) if needs_fraction else int(budget.size)
    state = "used" if budget.kept else "over"
    name = tr(f"display.unit-{unit}")
    return (
        tr(f"display.{state}", used=used, allowed=allowed, unit=name),
        tr(f"display.{state}-short", used=used, allowed=allowed, unit=name),
        tr("screens.used-of-allowed", used=used, allowed=allowed),
        tr("display.used-brief", used=used, allowed=allowed, unit=tr(f"display.unit-{unit}-brief")),
        f"{used}/{allowed}",
    )


def _describe_allowance(budget: ErrorBudget, *, weighted: bool = False) -> str:
    return tr(
        "display.allowance-weighted" if weighted else "display.allowance",
        promised=format_share(budget.slo_ppm),
        share=format_share(WHOLE_PPM - budget.slo_ppm),
        offered=_format_decimal(budget.offered),
        allowed=int(budget.size),
    )


def _format_decimal(amount: Decimal) -> str:
    return f"{amount.normalize():,f}"
