"""A night's two limits in the level's nouns, for the meters on the choice page."""

from __future__ import annotations

from contextlib import closing
from dataclasses import dataclass, replace
from decimal import Decimal

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.i18n import join_names, tr, tr_term
from capgame.levels.forecast import as_announced
from capgame.levels.level import Level
from capgame.levels.nights import as_written
from capgame.runtime.identity_cache import cached_by_identity
from capgame.views.briefing.contract import contract_view, rates_by_cause, round_down_to_two_digits
from capgame.views.briefing.stand_in import with_stand_in
from capgame.views.shift.budget_usage import uptime_units
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.correctness import (
    ANY_KIND,
    expected_prices,
    format_cost,
    limit_wordings,
    measure_correctness,
)


@dataclass(frozen=True, slots=True)
class LimitsView:
    """Each limit has its wordings, longest first."""

    uptime: tuple[str, ...]
    correctness: tuple[str, ...]
    prices: str  # empty unless the player must weigh two harms
    has_contracts: bool


def limits_view(level: Level, night: str, product: int) -> LimitsView:
    """The limits are exact, unless they would reveal how busy a night with a hidden cause is."""
    part, known = configure_run(level).parts[product], as_announced(level, night)
    first_rates, *other_rates = rates_by_cause(known)
    if is_exact := all(rates == first_rates for rates in other_rates):
        uptime, correctness = _budgets(level, night)[product]
    else:
        quietest = contract_view(replace(as_written(part.level), causes=known.causes), part.share_ppm)
        uptime, correctness = Decimal(quietest.unanswered), quietest.correctness_budget
    usage = measure_correctness(part.level, (), correctness)
    allowed = usage.allowed if is_exact else Decimal(round_down_to_two_digits(usage.allowed))
    counts = limit_wordings(allowed, usage.unit_names, is_exact=is_exact)
    if contracts := join_names([tr_term(name.replace("-", " ")) for name in part.level.score.contracts]):
        counts = (*(tr("display.both", first=contracts, second=text) for text in counts[:1]), contracts)
    return LimitsView(
        limit_wordings(uptime // 1, uptime_units(part.level), is_exact=is_exact),
        counts,
        "" if usage.unit else _list_prices(part.level),
        bool(contracts),
    )


@cached_by_identity
def _budgets(level: Level, night: str) -> list[tuple[Decimal, Decimal]]:
    """Return each product's budgets. They depend on the night's requests, and not on the strategy."""
    with closing(Session(with_stand_in(configure_run(level, seed=night)), traced=False)) as session:
        tallies = (service.judge.meters.tally for service in session.services)
        return [(tally.uptime.size, tally.truth.size) for tally in tallies]


def _list_prices(level: Level) -> str:
    """Return `4 per lost seat or ticket without a seat, 1 per refund`."""
    names: dict[Decimal, list[str]] = {}
    for kind, price in expected_prices(level).items():
        if kind != ANY_KIND:
            names.setdefault(price, []).append(anomaly_name(kind, 1))
    return join_names(
        [tr("harm.per", cost=format_cost(price), kind=join_names(kinds, "or")) for price, kinds in names.items()], ""
    )
