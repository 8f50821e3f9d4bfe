"""A night's costs, measured against its par.

No single pair of limits describes par: the safe and the fast play each set one, and spare uptime pays for wrong
answers. So a row has one measure for both harms: the share of par that they use together. At 120%, par would have
to be a fifth higher to allow them.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from capgame.i18n import tr
from capgame.values.units import WHOLE_PPM
from capgame.views.debrief.rows import Reading
from capgame.views.rival import rival_label
from capgame.week.lifecycle import REQUESTS_PER_WRONG_ANSWER, NightCost, NightResult, raise_par, wrong_answers_allowed
from capgame.week.rival import WeekStanding
from capgame.week.troubles import NightPar


@dataclass(frozen=True, slots=True)
class ParRow:
    name: str
    cost: NightCost
    left_ppm: int  # of par; negative exactly if the row missed it
    verdict: str
    is_own: bool = False


@dataclass(frozen=True, slots=True)
class ParTable:
    players: tuple[ParRow, ...]  # the player, and any rival
    runbook: tuple[ParRow, ...]
    is_par_final: bool = True  # the runbook's plays may raise par, so until they are measured only costs are shown


def par_table(night: NightResult, runbook: Sequence[tuple[str, NightCost]], rival: WeekStanding | None) -> ParTable:
    """Return the rows that compare the player, any rival and the runbook's plays with the night's par.

    `runbook` has each play's name and cost. A rival is held to the player's par, which may differ from theirs.
    """
    players = [replace(_row(tr("week.row.you"), night.cost, night), is_own=True)]
    if rival and night.day < len(rival.nights):
        players.append(_row(rival_label(rival.who), rival.nights[night.day].cost, night))
    return ParTable(tuple(players), tuple(_row(name, cost, night) for name, cost in runbook))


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
    most = max(uptime for uptime, _ in night.par)
    return most, max(wrong_answers_allowed(night.par, min(unserved, most), trades=night.trades_uptime))


def _row(name: str, cost: NightCost, night: NightResult) -> ParRow:
    if cost.split:
        return ParRow(name, cost, -WHOLE_PPM, tr("week.row.split-brain"))
    left_ppm = max(_left_ppm(cost, par, trades=night.trades_uptime) for par in night.par)
    return ParRow(name, cost, left_ppm, tr("week.row.made-par" if night.is_par(cost) else "week.row.over-par"))


def _left_ppm(cost: NightCost, par: NightPar, *, trades: bool) -> int:
    """Return what is left of one play's par, by the tighter of its two limits."""
    max_failed, max_wrong = par
    uptime = Reading.of("", cost.uptime, max_failed)
    if trades:
        spent = cost.uptime + REQUESTS_PER_WRONG_ANSWER * cost.truth
        allowed = max_failed + REQUESTS_PER_WRONG_ANSWER * max_wrong
        correctness = Reading.of("", spent, allowed)
    else:
        correctness = Reading.of("", cost.truth, max_wrong)
    return min(uptime.left_ppm, correctness.left_ppm)
