"""A night's two limits in the level's nouns, for the meters on the choice page."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import ROUND_CEILING, ROUND_FLOOR, Context, Decimal

from capgame.analyses.correctness import ANY_KIND, expected_prices, measure_correctness
from capgame.game.config import configure_run
from capgame.i18n import join_names, tr, tr_term
from capgame.levels.level import Level
from capgame.values.units import WHOLE_PPM
from capgame.views.shift.budget_usage import is_apart_from_contracts, uptime_units, weighted_operations
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.correctness import format_cost, format_limit
from capgame.views.wording.meter_names import MeterName, correctness_name, uptime_name

NEGLIGIBLE_PRICE_SHARE = Decimal("0.01")  # of the level's highest price
NEGLIGIBLE_BUDGET_SHARE = Decimal("0.1")  # the most that such a price could use up


@dataclass(frozen=True, slots=True)
class LimitsView:
    uptime_name: MeterName
    correctness_name: MeterName
    uptime: str
    correctness: tuple[str, ...]  # wordings, longest first
    prices: str  # empty unless the player must weigh two harms
    weights: str  # empty if every failed request counts as one


def limits_view(level: Level, product: int, budgets: Sequence[tuple[Decimal, Decimal]]) -> LimitsView:
    """Return a product's limits. One that differs among its possible `budgets` is a range."""
    part = configure_run(level).parts[product]
    usages = [measure_correctness(part.level, (), correctness) for _, correctness in budgets]
    limit = _describe_limit([usage.allowed for usage in usages])
    wordings: tuple[str, ...] = (limit,)
    if names := [tr_term(name.replace("-", " ")) for name in part.level.score.contracts]:
        contracts = join_names(names)
        unit = usages[0].unit
        wordings = ()
        if unit is None or not unit.is_forbidden:  # otherwise the limit is the contract itself
            wordings += (tr("chooser.beside-contracts", contracts=contracts, limit=limit),)
            if is_apart_from_contracts(unit):
                wordings += (tr("display.both", first=limit, second=contracts),)
        wordings += (contracts,)
        if len(names) > 1:
            wordings += (join_names(names, ""),)
    return LimitsView(
        uptime_name(uptime_units(part.level)[0]),
        correctness_name(usages[0]),
        _describe_limit([uptime // 1 for uptime, _ in budgets]),
        wordings,
        "" if usages[0].unit else _list_prices(part.level),
        _list_weights(part.level),
    )


def _describe_limit(possible: Sequence[Decimal]) -> str:
    """Return `max 305`, or a range that is rounded outwards, such as `max 240–330`."""
    if min(possible) == max(possible):
        return format_limit(possible[0])
    low = Context(prec=2, rounding=ROUND_FLOOR).plus(min(possible))
    high = Context(prec=2, rounding=ROUND_CEILING).plus(max(possible))
    return tr("chooser.max", limit=f"{format_cost(low)}–{format_cost(high)}")


def _list_weights(level: Level) -> str:
    """List the operations whose failures don't count as one: `a failed write counts as 3`."""
    weights = weighted_operations(level).items()
    clauses = [tr("chooser.weight", kind=tr_term(f), weight=format_cost(weight)) for f, weight in weights]
    return join_names(clauses, "")


def _is_negligible(level: Level, price: Decimal) -> bool:
    """Return whether a price is tiny beside the highest, and beside the budget even if every request paid it."""
    highest = max(expected_prices(level).values())
    budget_per_request = Decimal(WHOLE_PPM - level.score.truth_ppm) / WHOLE_PPM
    return price <= highest * NEGLIGIBLE_PRICE_SHARE and price <= budget_per_request * NEGLIGIBLE_BUDGET_SHARE


def _list_prices(level: Level) -> str:
    """List the harms by price, except negligible ones: `4 per lost seat or ticket without a seat, 1 per refund`."""
    names: dict[Decimal, list[str]] = {}
    for kind, price in expected_prices(level).items():
        if kind != ANY_KIND and not _is_negligible(level, price):
            names.setdefault(price, []).append(anomaly_name(kind, 1))
    return join_names(
        [tr("harm.per", cost=format_cost(price), kind=join_names(kinds, "or")) for price, kinds in names.items()], ""
    )
