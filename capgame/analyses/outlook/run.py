"""Plays an outlook: the moves so far, perhaps one more, and the assumed clean-up, on the known night.

It is an ordinary run from 0:00, and needs no copy of the live one. Its level has no unannounced future, so the result
can't give a coming surprise away.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.analyses.outlook.answer import Outlook, OutlookQuery, ProductOutlook
from capgame.analyses.outlook.clean_up import clean_up_steps
from capgame.analyses.reruns.crashes import reporting_crash
from capgame.analyses.reruns.jobs import Job, Worker, job
from capgame.analyses.reruns.rerun import Rerun
from capgame.analyses.reruns.steps import Steps
from capgame.game.config import RunConfig
from capgame.game.operator.console import MoveRecord
from capgame.game.past import RewindableRun
from capgame.game.runs import PlannedRun
from capgame.game.service import Service
from capgame.levels.known_night import KnownNight, known_night
from capgame.levels.level import Level
from capgame.sim.moves import Move
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.values.units import SECOND_US

# After a move: when a replaced leader has heard of its successor, and when an election is over.
LEADER_COUNT_DELAYS_US = (SECOND_US // 2, 3 * SECOND_US)


def outlook_job(query: OutlookQuery) -> Job[Outlook]:
    return job(play_outlook, query).on(Worker.EITHER)


def play_outlook(query: OutlookQuery) -> Steps[Outlook]:
    """Play the run and return its outlook. Raises RerunCrashed."""
    moves = query.moves if query.move is None else (*query.moves, (query.now, query.move))
    choices = RewindableRun(query.config, moves, query.now).choices
    with reporting_crash(PlannedRun(query.config.level, choices)):
        return (yield from _play_known_night(query))


def _play_known_night(query: OutlookQuery) -> Steps[Outlook]:
    tonight = query.config.level
    # In the playground the player wrote the script, and owes nobody a clean-up.
    is_playground = tonight.moves.budget == UNLIMITED_ATTENTION
    night = KnownNight(tonight) if is_playground else known_night(tonight, query.now, query.seen_us)
    with Rerun.start(_on_night(query.config, night.level), query.moves) as rerun:
        session = rerun.session
        session.operator.extend(_console_config(query.config))
        records = session.operator.records
        yield from rerun.advance_steps(query.now)
        considered = _ConsideredMove(rerun, query.move, tonight.duration_us)
        first_clean_up = len(records)  # the records before this index are the player's

        if not is_playground:
            for at in clean_up_steps(session, query.now):
                yield from considered.advance(at)
        yield from considered.advance(session.duration)
        yield from rerun.settle_steps()

        return Outlook(
            products=tuple(map(_product_outlook, session.services)),
            clean_up=tuple((record.at, record.move) for record in records[first_clean_up:] if record.done),
            is_estimate=night.is_estimate,
            has_open_end=night.has_open_end,
            assumes_steady_crowds=night.assumes_steady_crowds,
            until_us=night.level.duration_us if night.stops_early else None,
            failure=considered.failure,
            splits=considered.splits,
        )


class _ConsideredMove:
    """Submits the considered move, if there is one, and notes whether it fails or leaves several leaders."""

    def __init__(self, rerun: Rerun, move: Move | None, shift_end_us: int) -> None:
        session = rerun.session
        self._shift_end_us = shift_end_us
        self._rerun = rerun
        self._refusal = ""
        self._record: MoveRecord | None = None
        self._count_times: list[int] = []
        self.splits = False
        if move is None:
            return
        response = session.operator.submit(move)
        if response.accepted:
            self._record = session.operator.records[-1]
            self._count_times = [min(self._record.due + delay, session.duration) for delay in LEADER_COUNT_DELAYS_US]
        else:
            self._refusal = response.why

    @property
    def failure(self) -> str:
        """Why the move was refused or has failed; empty if neither."""
        if self._record is None:
            return self._refusal
        is_beyond_outlook = self._rerun.session.duration < self._record.due <= self._shift_end_us
        return "" if is_beyond_outlook else self._record.why

    def advance(self, until: int) -> Steps[None]:
        """Advance the session to `until`. Stop on the way, shortly after the move, to look for several leaders."""
        session = self._rerun.session
        for at in self._count_times:
            if session.now < at <= until:
                yield from self._rerun.advance_steps(at)
                self.splits |= any(map(_has_several_leaders, session.services))
        yield from self._rerun.advance_steps(until)


def _console_config(config: RunConfig) -> RunConfig:
    """Return tonight's configuration with a console that is open from 0:00, instead of from the first page.

    The outlook's console needs tonight's level to accept the same moves: the known night may hide nothing, and would
    then refuse a probe. But tonight's first page may still be to come, and the outlook must not depend on its time.
    """
    rules = replace(config.level.moves, from_page=False)
    return replace(config, level=replace(config.level, moves=rules))


def _on_night(config: RunConfig, night: Level) -> RunConfig:
    """Return the configuration with `night` as its level, and with its faults, crowds and length in each product."""
    products = []
    for product in config.products:
        cluster = replace(product.level.cluster, regions=night.cluster.regions)
        level = replace(product.level, faults=night.faults, cluster=cluster, duration_us=night.duration_us)
        products.append(replace(product, level=level))
    return replace(config, level=night, products=tuple(products))


def _has_several_leaders(service: Service) -> bool:
    """Return whether more than one node believes that it leads, and is up and neither fenced nor frozen."""
    if service.config.strategy.leaderless:
        return False
    leaders = [service.cluster.machines[name] for name, status in service.statuses().items() if status.leads]
    return sum(machine.up and not (machine.fenced or machine.frozen) for machine in leaders) > 1


def _product_outlook(service: Service) -> ProductOutlook:
    tally = service.judge.meters.tally
    return ProductOutlook(
        failed=tally.uptime.spent,
        charged=tally.truth.spent,
        charges=tuple((charge.anomaly.kind, charge.price) for charge in service.judge.charges),
        broken=tuple(name for name, kept in tally.contracts.items() if not kept),
    )
