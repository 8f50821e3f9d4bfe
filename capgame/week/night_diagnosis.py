"""Applies the debrief's diagnosis to a week's last night, as if that were one shift with both products' customers."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.game.ledger.entries import LedgerTotals
from capgame.game.results.builder import build_result
from capgame.game.results.schema import RunResult
from capgame.game.results.takeovers import list_takeovers
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.scoring.refusals import RefusalCause
from capgame.levels.level import Level
from capgame.values.units import SECOND_US
from capgame.views.debrief.diagnosis import Diagnosis, diagnose
from capgame.week.lifecycle import Week
from capgame.week.troubles import NIGHT_US, NIGHTS, dusk_us


def diagnose_night(week: Week) -> Diagnosis | None:
    """Call it by day. Harms are weighed against a seventh of the week's budgets, and times count from dusk."""
    dusk = dusk_us(week.day - 1)
    return diagnose(_night_level(week, dusk), _night_result(week, dusk))


def _night_level(week: Week, dusk: int) -> Level:
    session = week.session
    faults = tuple(
        replace(active.fault, at=active.began - dusk, for_us=active.ended and active.ended - active.began)
        for active in session.nemesis.begun
        if active.began >= dusk and active.began not in session.boots  # a restart continues the same outage
    )
    return replace(session.orders.level, faults=faults, duration_us=NIGHT_US, products=())


def _night_result(week: Week, dusk: int) -> RunResult:
    session, night = week.session, week.results[-1]
    whole = build_result(session)
    anomalies = [
        replace(wrong, at_us=wrong.at_us - dusk)
        for product in whole.products
        for wrong in product.anomalies
        if wrong.at_us >= dusk
    ]
    takeovers = list_takeovers(session, session.orders, dusk + NIGHT_US)
    declined = session.orders.cluster.evidence.declined_failovers
    return replace(
        whole,
        outcome=RunOutcome.WON if night.won else RunOutcome.LOST,
        stars=int(night.won),
        products=(),
        moves=tuple(replace(move, at_us=move.at_us - dusk) for move in whole.moves),
        uptime=replace(whole.uptime, spent=night.cost.uptime, budget=whole.uptime.budget / NIGHTS),
        truth=replace(whole.truth, spent=night.cost.truth, budget=whole.truth.budget / NIGHTS),
        contracts={"no-lost-writes": "broken"} if night.cost.split else {},
        anomalies=tuple(sorted(anomalies, key=lambda wrong: wrong.at_us)),
        refusals=tuple(_refusals_since(whole, dusk)),
        ledger=LedgerTotals(lost=night.lost_orders),
        takeovers=tuple(replace(change, at_us=change.at_us - dusk) for change in takeovers if change.at_us >= dusk),
        declined_failovers=tuple(replace(each, at_us=each.at_us - dusk) for each in declined if each.at_us >= dusk),
    )


def _refusals_since(result: RunResult, dusk: int) -> Iterator[RefusalCause]:
    for cause in (cause for product in result.products for cause in product.refusals if cause.last_us >= dusk):
        counts = cause.per_second[max(0, dusk // SECOND_US - cause.first_us // SECOND_US) :]
        first_us = max(0, cause.first_us - dusk)
        yield replace(cause, count=sum(counts), first_us=first_us, last_us=cause.last_us - dusk, per_second=counts)
