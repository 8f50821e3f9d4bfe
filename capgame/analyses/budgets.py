"""A night's budgets before its shift. They depend on its requests, which a session draws when it is built."""

from __future__ import annotations

from contextlib import closing
from decimal import Decimal

from capgame.analyses.stand_in import with_stand_in
from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.forecast import as_announced
from capgame.levels.level import Level
from capgame.levels.scenarios import force_cause
from capgame.runtime.identity_cache import cached_by_identity


@cached_by_identity
def possible_budgets(level: Level, night: str) -> list[list[tuple[Decimal, Decimal]]]:
    """Return the night's budgets for each crowd that the forecast leaves possible."""
    known = as_announced(level, night)
    cause_by_crowd = {cause.clients: cause for cause in known.causes}
    if len(cause_by_crowd) <= 1:
        return [night_budgets(level, night)]
    return [night_budgets(force_cause(level, cause.name), night) for cause in cause_by_crowd.values()]


@cached_by_identity
def night_budgets(level: Level, night: str) -> list[tuple[Decimal, Decimal]]:
    """Return each product's budgets. They depend on the night's requests, and not on the strategy."""
    with closing(Session(with_stand_in(configure_run(level, seed=night)), traced=False)) as session:
        tallies = (service.judge.meters.tally for service in session.services)
        return [(tally.uptime.size, tally.truth.size) for tally in tallies]
