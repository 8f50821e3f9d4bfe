"""Plays a night as it was, and again without some causes.

A rerun starts from the last snapshot before its first change. Where processes can't be forked it starts from 0:00,
with the same result.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, suppress
from dataclasses import dataclass
from functools import partial

from capgame.analyses.account.causes import Causes, FaultCause, MoveCause, Omission
from capgame.analyses.account.comparison import Rerun
from capgame.analyses.account.harms import read_harms
from capgame.analyses.account.recording import Recording
from capgame.errors import CapgameError
from capgame.game.config import RunConfig
from capgame.game.script import ScriptRunner, SessionHook, TimedMoves
from capgame.game.session import Session
from capgame.moves import Move
from capgame.reruns.snapshots import SnapshotProcess, fork_first_snapshot
from capgame.runtime import gc
from capgame.runtime.pools.fork import can_fork_now, wait_for_exit
from capgame.sim.stepped import run_stepped

MAX_SNAPSHOTS = 8


@dataclass(frozen=True, slots=True)
class _Script:
    """What a rerun needs besides a session."""

    moves: TimedMoves
    shift: range
    without: Causes
    until_us: int


class NightPlayer:
    """Plays one run's night. Call `record` first, and `close` at the end. `end_us` is where the shift stopped."""

    def __init__(self, config: RunConfig, moves: TimedMoves, end_us: int) -> None:
        self._config = config
        self._moves = moves
        self._shift = range(end_us)
        self._snapshots: list[SnapshotProcess] = []

    @gc.gc_paused()
    def record(self) -> Recording:
        """Play the run itself, and leave snapshots on the way."""
        with closing(Session(self._config, traced=False)) as session:
            recording = Recording(session, self._shift)
            hooks: list[tuple[int, SessionHook]] = [(at, recording.sample) for at in recording.sample_times]
            hooks += [(at, self._take_snapshot) for at in self._snapshot_times()]
            run_stepped(ScriptRunner(session, self._moves, hooks).advance(self._shift.stop))
            recording.unsettled_digest = session.timeline.trace.history_digest
            run_stepped(session.settle())
        # A move that was refused might be accepted in a rerun.
        self._moves = tuple((record.at, record.move) for record in session.operator.records if record.accepted)
        return recording

    @gc.gc_paused()
    def rerun(self, without: Causes, until_us: int) -> Rerun | None:
        """Play the night `without` some causes up to `until_us`, from a snapshot if there is one, and return its harms.

        A fault or a move is left out. For an `Omission`, the rerun adds the omitted move.

        Return None if the strategy crashes on the changed night, or a snapshot's job ends without an answer.
        """
        script = _Script(self._moves, self._shift, without, until_us)
        first_change_us = min(cause.at_us for cause in without)
        earlier = [snapshot for snapshot in self._snapshots if snapshot.at < first_change_us]
        try:
            if earlier:
                # The snapshot may have died, and it lacks any file that the strategy had open.
                with suppress(CapgameError, OSError):
                    return earlier[-1].run_job((), earlier[-1].at, partial(_play_rest, script))
            with closing(Session(self._config, traced=False)) as session:
                return run_stepped(_play_rest(script, session))
        except (CapgameError, EOFError):
            return None

    def close(self) -> None:
        while self._snapshots:
            snapshot = self._snapshots.pop()
            snapshot.close()
            wait_for_exit(snapshot.pid)

    def _snapshot_times(self) -> Iterator[int]:
        """Yield times just before a fault or a move, far enough apart for a snapshot to pay."""
        starts = [fault.at for fault in self._config.level.faults] + [at for at, _ in self._moves]
        previous = 0
        for at in sorted(starts):
            if at - previous > self._shift.stop // MAX_SNAPSHOTS:
                previous = at
                yield at - 1

    def _take_snapshot(self, session: Session) -> None:
        if can_fork_now():
            with suppress(EOFError, OSError):  # the system has no process to spare
                self._snapshots.append(fork_first_snapshot(session))


def clean_up_hooks(causes: Causes) -> Iterator[tuple[int, SessionHook]]:
    """Yield timed hooks that make the omitted moves among some causes, at no cost in attention."""
    for cause in causes:
        if isinstance(cause, Omission):
            yield cause.at_us, partial(_carry_out, cause.move)
            if cause.undoes and cause.until_us < cause.undoes.until_us:  # the next fault needs that move again
                yield cause.until_us, partial(_carry_out, cause.undoes.move)


def _carry_out(move: Move, session: Session) -> None:
    session.operator.effects.carry_out(move)


async def _play_rest(script: _Script, session: Session) -> Rerun:
    """Play a session from where it is to the script's `until_us`, without the script's causes. Return its harms."""
    session.nemesis.left_out = [cause.fault for cause in script.without if isinstance(cause, FaultCause)]
    dropped = [cause.index for cause in script.without if isinstance(cause, MoveCause)]
    made = sum(record.accepted for record in session.operator.records)
    moves = [timed for index, timed in enumerate(script.moves) if index >= made and index not in dropped]
    runner = ScriptRunner(session, moves, list(clean_up_hooks(script.without)))
    await runner.advance(min(script.until_us, script.shift.stop))
    if script.until_us > script.shift.stop:
        for until in session.settle_steps():
            await session.timeline.advance(min(until, script.until_us))
            if until > script.until_us:
                break
    return Rerun.of(read_harms(session, script.shift), script.until_us, session.timeline.events)
