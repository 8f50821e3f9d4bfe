"""Plays a night as it was, and again without some causes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from concurrent.futures import Future, wait
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Protocol

from capgame.analyses.account.budget import PlannedReruns
from capgame.analyses.account.causes import Causes, FaultCause, MoveCause, Omission
from capgame.analyses.account.comparison import RerunHarms
from capgame.analyses.account.harms import AFTER_SETTLING, read_harms
from capgame.analyses.account.recording import Recording
from capgame.analyses.reruns.checkpoints import Checkpoints, query_from_start
from capgame.analyses.reruns.forking import can_fork
from capgame.analyses.reruns.rerun import Rerun
from capgame.analyses.reruns.steps import Steps, finish
from capgame.errors import CapgameError
from capgame.game.config import RunConfig
from capgame.game.script import SessionHook, TimedMoves
from capgame.game.session import Session
from capgame.runtime.pools.base import Pool
from capgame.runtime.user_errors import printing_notices_with
from capgame.sim.moves import Move

MAX_SNAPSHOTS = 8
MAX_WORKERS = 8  # each holds a whole night in memory
MIN_EVENTS_FOR_WORKERS = 150_000  # a worker takes about as long to start as half of these take to simulate


class Night(Protocol):
    """What an account needs of a night. A level has a `LevelNight`, and the week has one of its own."""

    def record(self) -> Steps[Recording]:
        """Play the night as it was. This is called once, before any rerun."""

    def start_reruns(self, reruns: PlannedReruns, events: int) -> None:
        """Start these reruns ahead of their `rerun`, if that saves time. From 0:00, they take about `events` in all."""

    def rerun(self, without: Causes, until_us: int) -> RerunHarms | None:
        """Play the night `without` some causes up to `until_us`, and return its harms; None if that run crashes.

        A fault or a move is left out. For an `Omission`, the rerun adds the omitted move.
        """


@dataclass(frozen=True, slots=True)
class _Script:
    """What a rerun needs besides a session."""

    moves: TimedMoves
    shift: range
    without: Causes
    until_us: int

    @property
    def first_change_us(self) -> int:
        return min(cause.at_us for cause in self.without)


class LevelNight:
    """The night of a run, which stopped at `stopped_us` unless that is None. Call `close` at the end.

    A rerun branches off a snapshot, or without `fork` plays from 0:00. Up to `jobs` processes share the reruns.
    """

    def __init__(self, config: RunConfig, moves: TimedMoves, stopped_us: int | None, jobs: int = 1) -> None:
        self._config = config
        self._moves = moves
        self._shift = range(config.level.duration_us if stopped_us is None else stopped_us)
        self._jobs = min(jobs, MAX_WORKERS)
        self._checkpoints = Checkpoints(config, self._jobs)
        self._has_snapshots = can_fork()
        self._pool: Pool | None = None
        self._started: dict[_Script, Future[RerunHarms]] = {}

    def record(self) -> Steps[Recording]:
        session = Session(self._config, traced=False)
        recording = Recording(session, self._shift)
        hooks: list[tuple[int, SessionHook]] = [(at, recording.sample) for at in recording.sample_times]
        hooks += [(at - 1, recording.note_failures) for at in self._change_times()]
        hooks += [(at, self._checkpoints.take) for at in self._snapshot_times()]
        with Rerun(session, self._moves, hooks) as rerun:
            yield from rerun.advance_steps(self._shift.stop)
            recording.unsettled_digest = session.timeline.trace.history_digest
            yield from rerun.settle_steps()
        # A move that was refused might be accepted in a rerun.
        self._moves = tuple((record.at, record.move) for record in session.operator.records if record.accepted)
        recording.faults = session.nemesis.begun
        return recording

    def start_reruns(self, reruns: PlannedReruns, events: int) -> None:
        if self._started or min(self._jobs, len(reruns)) < 2:
            return
        scripts = [_Script(self._moves, self._shift, without, until_us) for without, until_us in reruns]
        with suppress(Exception):  # the strategy can't be pickled, or no thread can be started
            if self._has_snapshots:
                self._start_from_snapshots(scripts)
            elif events >= MIN_EVENTS_FOR_WORKERS and self._pool is None:
                self._start_in_workers(scripts)

    def rerun(self, without: Causes, until_us: int) -> RerunHarms | None:
        script = _Script(self._moves, self._shift, without, until_us)
        if script in self._started:
            with suppress(Exception):  # if the run itself fails, it does so below too
                return self._started[script].result()
            wait(self._started.values())  # it may have timed out only because the others kept the machine busy
        try:
            return self._checkpoints.branch_before(script.first_change_us, partial(_play_rest, script))
        except CapgameError, EOFError:
            return None

    def close(self) -> None:
        self._checkpoints.close()
        if self._pool is not None:
            self._pool.close()

    def _start_from_snapshots(self, scripts: Sequence[_Script]) -> None:
        """Start each rerun that has a snapshot. This process plays the others meanwhile, when it is asked for them."""
        for script in scripts:
            if branch := self._checkpoints.start_branch(script.first_change_us, partial(_play_rest, script)):
                self._started[script] = branch

    def _start_in_workers(self, scripts: Sequence[_Script]) -> None:
        from capgame.runtime.pools.processes import ProcessPool

        self._pool = ProcessPool(min(self._jobs, len(scripts)))
        longest_first = sorted(scripts, key=lambda script: -script.until_us)  # so that the workers end together
        for script in longest_first:
            self._started[script] = self._pool.submit(partial(_play_in_worker, self._config, script))

    def _change_times(self) -> list[int]:
        """Return the times during the shift at which a fault is due to begin or end, or a move to take effect."""
        faults = self._config.level.faults
        times = [fault.at for fault in faults]
        times += [fault.at + fault.for_us for fault in faults if fault.for_us]
        times += [at + move.row.takes_us for at, move in self._moves]
        return [at for at in times if 0 < at < self._shift.stop]

    def _snapshot_times(self) -> Iterator[int]:
        """Yield times just before a fault or a move, far enough apart for a snapshot to pay."""
        starts = [fault.at for fault in self._config.level.faults] + [at for at, _ in self._moves]
        previous = 0
        for at in sorted(starts):
            if at - previous > self._shift.stop // MAX_SNAPSHOTS:
                previous = at
                yield at - 1


def clean_up_hooks(causes: Causes) -> Iterator[tuple[int, SessionHook]]:
    """Yield timed hooks that make the omitted moves among some causes. A clean-up costs no attention."""
    for cause in causes:
        if isinstance(cause, Omission) and cause.is_submitted:
            yield cause.at_us, partial(_submit, cause.move)
        elif isinstance(cause, Omission):
            yield cause.at_us, partial(_carry_out, cause.move)
            if cause.undoes and cause.until_us < cause.undoes.until_us:  # the next fault needs that move again
                yield cause.until_us, partial(_carry_out, cause.undoes.move)


def _submit(move: Move, session: Session) -> None:
    session.operator.submit(move)


def _carry_out(move: Move, session: Session) -> None:
    session.operator.effects.carry_out(move)


def _play_in_worker(config: RunConfig, script: _Script) -> RerunHarms:
    with printing_notices_with(lambda _: None):  # the run itself has printed them
        return query_from_start(config, partial(_play_rest, script))


async def _play_rest(script: _Script, session: Session) -> RerunHarms:
    """Play a session from where it is to the script's `until_us`, without the script's causes. Return its harms."""
    session.nemesis.left_out = [cause.fault for cause in script.without if isinstance(cause, FaultCause)]
    dropped = [cause.index for cause in script.without if isinstance(cause, MoveCause)]
    made = sum(record.accepted for record in session.operator.records)
    moves = [timed for index, timed in enumerate(script.moves) if index >= made and index not in dropped]
    rerun = Rerun(session, moves, list(clean_up_hooks(script.without)))
    rerun.advance(min(script.until_us, script.shift.stop))
    if script.until_us > script.shift.stop:
        finish(rerun.settle_steps(script.until_us))
    harms = RerunHarms.of(read_harms(session, script.shift), script.until_us, session.timeline.events)
    is_finished = script.until_us == AFTER_SETTLING and script.shift.stop == session.duration
    return replace(harms, is_won=is_finished and all(service.judge.meters.tally.holds for service in session.services))
