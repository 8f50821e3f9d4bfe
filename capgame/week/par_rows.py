"""A night's rows of meters, whose limits are its par.

No single pair of limits describes par: the safe and the fast play each set one, and spare uptime pays for wrong
answers. So the rows share the limit on unserved requests, and each has the limit on wrong answers that goes with its
own uptime. A row then made par exactly if both its meters are within their limits, and it had no split brain.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal

from capgame.i18n import tr
from capgame.views.debrief.rows import Reading, ResultRow, ResultTable
from capgame.views.rival import rival_label
from capgame.views.wording.correctness import format_limit
from capgame.week.lifecycle import NightCost, NightResult, raise_par, wrong_answers_allowed
from capgame.week.rival import WeekStanding


def par_table(night: NightResult, runbook: Sequence[tuple[str, NightCost]], rival: WeekStanding | None) -> ResultTable:
    """`runbook` has each play's name and cost. A rival is held to the player's par, which may differ from theirs."""
    runs = [replace(_row(tr("week.row.you"), night.cost, night), is_own=True)]
    if rival and night.day < len(rival.nights):
        runs.append(_row(rival_label(rival.who), rival.nights[night.day].cost, night))
    limit_varies = par_limits(night, 0) != par_limits(night, _most_unserved(night))
    wrong_limit: tuple[str, ...] = (format_limit(Decimal(par_limits(night, 0)[1])),)
    if limit_varies:
        wrong_limit = tr("week.row.limit-varies"), tr("week.row.limit-varies-short")
    return ResultTable(
        (format_limit(Decimal(_most_unserved(night))),),
        wrong_limit,
        tuple(runs),
        tuple(_row(name, cost, night) for name, cost in runbook),
        heading=tr("week.row.runbook"),
    )


def with_runbook_par(night: NightResult, costs: Sequence[NightCost]) -> NightResult:
    """Raise par for each runbook play that narrowly missed it, as it would be for a player who made that play.

    The week does so only when the player needs it. Their verdict stands, so a par that would change it is not raised.
    """
    for index, cost in enumerate(costs if night.trades_uptime else ()):
        pars = list(night.par)
        if not night.is_par(cost) and cost.is_near(pars[index]):
            pars[index] = raise_par(pars[index], cost)
            if (raised := night._replace(par=tuple(pars))).won == night.won:
                night = raised
    return night


def par_limits(night: NightResult, unserved: int) -> tuple[int, int]:
    """Return the most unserved requests that make par, and the most wrong answers that do with `unserved`."""
    most = _most_unserved(night)
    return most, max(wrong_answers_allowed(night.par, min(unserved, most), trades=night.trades_uptime))


def _most_unserved(night: NightResult) -> int:
    return max(uptime for uptime, _ in night.par)


def _row(name: str, cost: NightCost, night: NightResult) -> ResultRow:
    unserved, wrong = par_limits(night, cost.uptime)
    return ResultRow(
        name,
        Reading.of(str(cost.uptime), cost.uptime, unserved),
        Reading.of(tr("week.row.of", used=cost.truth, limit=wrong), cost.truth, wrong),
        tr("week.row.made-par" if night.is_par(cost) else "week.row.over-par"),
        is_lost=not night.is_par(cost),
        note=tr("week.row.split-brain") if cost.split else "",
    )
