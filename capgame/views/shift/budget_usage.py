"""Both budgets as counts that a player can recompute: `12 of 60 allowed failed requests`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from functools import partial
from heapq import merge
from math import ceil

from capgame.analyses.correctness import ANY_KIND, CorrectnessUsage, HarmUnit, displayed_budget, measure_correctness
from capgame.game.results.projection import ProjectedLoss
from capgame.game.scoring.budgets import ZERO, ErrorBudget, Tally, parse_amounts
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import join_names, punctuate, tr, tr_term
from capgame.levels.level import Level
from capgame.sim.workloads import WORKLOADS
from capgame.values.units import WHOLE_PPM, format_share
from capgame.views.shift.view import BudgetUsage, MeterLabel
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.correctness import (
    describe_prices,
    describe_sum,
    format_cost,
    format_limit,
    format_total,
    name_unit,
    unit_names,
    usage_wordings,
)


def uptime_usage(service: Service, tally: Tally) -> BudgetUsage:
    """Word how much of the uptime budget is spent, and where its size comes from."""
    budget = tally.uptime
    units = uptime_units(service.level)
    wordings = usage_wordings(budget.spent, displayed_budget(budget.spent, budget.size), *units)
    return BudgetUsage(wordings, _describe_allowance(service, budget), label=uptime_label(service.level, budget))


def uptime_units(level: Level) -> tuple[str, ...]:
    """Return the names of what the uptime budget counts, longest first, with a lone weight: `failed, writes ×3`."""
    weights = request_weights(level)
    if len(weights) > 1:  # a heading has no room for several
        return (tr("display.unit-weighted"),)
    if weights:
        [(requests, weight)] = weights
        return (tr("display.unit-with-weights", weights=f"{requests} ×{weight}"),)
    return tr("display.unit-unanswered"), tr("display.unit-unanswered-brief")


def weighted_operations(level: Level) -> dict[str, Decimal]:
    """Return the weight of each operation that is sent in this level and doesn't count as one."""
    shares = dict(level.workload.shares)
    manual = [request.operation for request in level.requests]
    weights = {}
    for operation, weight in parse_amounts(level.score.weights).items():
        is_sent = shares.get(operation, 0) > 0 or operation in manual
        if is_sent and weight != 1:
            weights[operation] = weight
    return weights


def request_weights(level: Level) -> list[tuple[str, str]]:
    """Return the plural name and the weight of each weighted operation."""
    workload = WORKLOADS[level.workload.kind]
    return [(workload.plural(f), format_cost(weight)) for f, weight in weighted_operations(level).items()]


def uptime_label(level: Level, budget: ErrorBudget) -> MeterLabel:
    """Return the uptime meter's texts: the amount spent, its unit and its limit."""
    limits = (format_limit(displayed_budget(budget.spent, budget.size)),)
    units = uptime_units(level)
    singular = units[0] if request_weights(level) else tr("outlook.one-failed")
    return MeterLabel(format_total(budget.spent), units, singular, limits, limits)


def correctness_label(
    tally: Tally, projected: Tally, usage: CorrectnessUsage, lost: Sequence[ProjectedLoss] = ()
) -> MeterLabel:
    """Return the correctness meter's texts: the amount spent, its unit, its limit and its status.

    `usage` measures `tally`, and `projected` is the tally if the shift ended now. `lost` has those of the projected
    losses that have already happened.
    """
    unit = usage.unit
    risk = _describe_uncharged(projected.truth.spent - tally.truth.spent, lost, unit)
    limit = format_limit(usage.allowed)
    status = _correctness_status(tally, projected, limit, risk, unit)
    singular = anomaly_name(unit.kind, 1) if unit else tr("outlook.one-point")
    units = (anomaly_name(unit.kind, 2),) if unit else unit_names(usage)
    has_promise = tally.contracts and not (unit and unit.is_forbidden)
    limits = (tr("outlook.limit-and-promise", limit=limit), limit) if has_promise else (limit,)
    other = tr("harm.other-points", points=format_total(usage.other)) if usage.other else ""
    return MeterLabel(format_total(usage.used), units, singular, limits, status, risk, other)


def _describe_uncharged(cost: Decimal, lost: Sequence[ProjectedLoss], unit: HarmUnit | None) -> str:
    """Word what ending the shift now would add to the meter, as in `3 lost, 2 at risk`; "" if that is nothing."""
    if cost <= 0:
        return ""
    lost_cost = min(cost, sum((loss.price for loss in lost), ZERO))
    parts = []
    if lost_cost > 0:
        count = sum(loss.count for loss in lost)
        on_meter = _in_units(lost_cost, unit)
        message_id = "display.more-lost" if on_meter == count else "display.cost-of-lost"
        parts.append(tr(message_id, count=count, cost=format_total(on_meter)))
    if cost > lost_cost:
        parts.append(tr("display.more-at-risk", count=format_total(_in_units(cost - lost_cost, unit))))
    return join_names(parts, "")


def _in_units(cost: Decimal, unit: HarmUnit | None) -> Decimal:
    return Decimal(ceil(cost / unit.price)) if unit else cost


def is_apart_from_contracts(unit: HarmUnit | None) -> bool:
    """Return whether a meter names a harm of its own, so that its limit can't be taken for a contract's."""
    return unit is not None and unit.kind != ANY_KIND


def _correctness_status(
    tally: Tally, projected: Tally, limit: str, risk: str, unit: HarmUnit | None
) -> tuple[str, ...]:
    """Word the worst news: a broken contract, a threatened one, harm at risk, or else what holds."""
    if broken := _name_contracts(tally, kept=False):
        return (
            tr("display.contract-broken", contracts=broken),
            tr("outlook.named-broken", contracts=broken),
            tr("display.broken"),
        )
    if threatened := _name_contracts(projected, kept=False):
        return tr("display.contract-at-risk", contracts=threatened), tr("display.at-risk")
    if risk:
        return tr("display.both", first=risk, second=limit), risk
    contracts = _name_contracts(tally, kept=True)
    if not contracts:
        return (limit,)
    kept = tr("display.contract-kept-short", contracts=contracts)
    if unit and unit.is_forbidden:
        return tr("display.both", first=limit, second=kept), limit
    if tally.truth.spent or is_apart_from_contracts(unit):
        return tr("display.both", first=limit, second=kept), tr("outlook.limit-and-promise", limit=limit), limit
    return kept, tr("display.kept-short")  # "max 5" would suggest that the contract may be broken five times


def _name_contracts(tally: Tally, *, kept: bool) -> str:
    names = [tr_term(name.replace("-", " ")) for name, is_kept in tally.contracts.items() if is_kept == kept]
    return join_names(names) if names else ""


def correctness_usage(
    session: Session, tally: Tally, projected: Tally, *, itemized: bool, lost: Sequence[ProjectedLoss] = ()
) -> BudgetUsage:
    """Return the usage as a count of the level's one harm, or else as points with their sum.

    `tally` is what has been charged, and `projected` what would be if the shift ended now. Don't set `itemized` if
    `tally` is delayed: listing the charges would reveal the current one. `lost` is as for `correctness_label`.
    """
    service, budget = _budget_owners(session)[0], tally.truth  # the first one names a shared meter
    usage = measure_correctness(service.level, _charges_up_to(session, budget.spent), budget.size)
    name = anomaly_name(usage.unit.kind, int(usage.used)) if usage.unit else name_unit(usage)
    harm = tr("harm.count", used=format_total(usage.used), unit=name) if usage.is_priced else ""
    label = correctness_label(tally, projected, usage, lost)
    described = partial(BudgetUsage, harm=harm, label=label)
    contracts = {tr_term(name.replace("-", " ")): kept for name, kept in tally.contracts.items()}
    if broken := [name for name, kept in contracts.items() if not kept]:
        texts = (tr("display.contract-broken", contracts=join_names(broken)), tr("display.broken"))
        return described(texts, "", broken=True)
    unit, name = usage.unit, name_unit(usage)
    at_stake = projected.truth.spent - budget.spent
    count = ceil(at_stake / unit.price) if unit else format_total(at_stake)
    if at_risk := [tr_term(name.replace("-", " ")) for name, kept in projected.contracts.items() if not kept]:
        texts = tr("display.contract-at-risk", contracts=join_names(at_risk)), tr("display.at-risk")
        return described(tuple(punctuate("{} ({})", text, count) for text in texts) if at_stake > 0 else texts, "")
    counts = usage_wordings(usage.used, usage.allowed, *unit_names(usage))
    working = _describe_working(service, budget, usage) if itemized else ""
    if at_stake > 0:
        more = label.at_risk
        named = (tr("display.both", first=text, second=more) for text in counts[:2])
        brief = tr("display.with-risk", used=format_total(usage.used), allowed=format_total(usage.allowed), count=count)
        return described((*named, more) if lost else (*named, brief, more), working)
    if contracts and not budget.spent:  # "0 of 5 allowed" would suggest that the contract may be broken five times
        texts = (tr("display.contract-kept", contracts=join_names(list(contracts))), tr("display.kept"))
        return described(texts, tr("display.other-answers", unit=name, allowed=int(usage.allowed)))
    return described(_with_contracts(counts, list(contracts)) if contracts else counts, working)


def _budget_owners(session: Session) -> list[Service]:
    """Return the services that spend the shown one's budget. In a week, both products spend one."""
    return [service for service in session.services if service.judge.meters.tally is session.judge.meters.tally]


def _charges_up_to(session: Session, spent: Decimal) -> Iterator[tuple[str, Decimal]]:
    """Yield the earliest charges that add up to `spent`, which in fog is an earlier total."""
    judges = [service.judge for service in _budget_owners(session)]
    for charge in merge(*(judge.charges for judge in judges), key=lambda charge: charge.anomaly.at):
        spent -= charge.price
        if spent < 0:
            return
        yield charge.anomaly.kind, charge.price


def _describe_working(service: Service, budget: ErrorBudget, usage: CorrectnessUsage) -> str:
    if usage.unit is None or usage.other:
        return f"{describe_sum(usage)} = {format_cost(budget.spent)}" if usage.terms else describe_prices(service.level)
    if declines := len(service.judge.free_declines):
        return tr("display.free-declines", count=declines)
    return _describe_allowance(service, budget) if usage.unit.price == 1 and not usage.unit.is_forbidden else ""


def _with_contracts(counts: tuple[str, ...], contracts: list[str]) -> tuple[str, ...]:
    """Prefix each wording with the contracts that still hold; the shorter wordings omit their names."""
    named = tr("display.contract-kept-short", contracts=join_names(contracts))
    pairs = [(named, text) for text in counts[:-1]] + [(tr("display.kept-short"), text) for text in counts[-2:]]
    return (*(tr("display.both", first=promise, second=text) for promise, text in pairs), counts[-1])


def _describe_allowance(service: Service, budget: ErrorBudget) -> str:
    return tr(
        "display.allowance-weighted" if request_weights(service.level) else "display.allowance",
        promised=format_share(budget.slo_ppm),
        share=format_share(WHOLE_PPM - budget.slo_ppm),
        offered=format_cost(budget.offered),
        allowed=format_cost(budget.size // 1),
    )
