"""The keeper: answers queries about any moment of one run, using snapshots spread along it.

The live session cannot be forked, because it holds trio tasks and a terminal. The keeper therefore runs in its own
process and repeats the run step by step with the same moves.

The head snapshot follows the live run and forks a sleeping snapshot every few seconds. A query about the past starts
from the last snapshot before it. When the player rewinds and plays differently, the snapshots of the abandoned branch
are closed.

A query costs as much as the simulation since the previous snapshot, so snapshots should be evenly spaced. When they use
more than `MEMORY_LIMIT_MB` in total, the one whose neighbours are closest together is dropped.
"""

from __future__ import annotations

import os
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple, Protocol

from capgame.analyses.reruns.crashes import RerunCrashed
from capgame.analyses.reruns.forking import can_fork
from capgame.analyses.reruns.jobs import Job, Worker, job
from capgame.analyses.reruns.rerun import Rerun
from capgame.analyses.reruns.snapshots import RunPosition, SessionQuery, SnapshotProcess, fork_first_snapshot
from capgame.game.config import RunConfig
from capgame.game.crashes import describe_crash
from capgame.game.past import RewindableRun
from capgame.game.runs import PlannedRun
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.i18n import Wording, current_wording
from capgame.runtime import gc
from capgame.runtime.pools.fork import wait_for_exit
from capgame.sim.stepped import run_stepped

SNAPSHOT_INTERVAL_US = 4_000_000
MEMORY_LIMIT_MB = 90
MIN_SNAPSHOTS = 6  # this many always fit; if memory use cannot be measured, twice as many are kept
SNAPSHOTS_PER_MEMORY_CHECK = 4  # a check takes as long as simulating a second or two
MAX_IDLE_SESSIONS = 2  # for `ReplayKeeper`, whose sessions share no memory


class RunKeeper(Protocol):
    """Answers queries about one run.

    Every call passes all `moves` submitted up to the queried time. There are few, so no increments are tracked.
    """

    def follow[T](self, moves: TimedMoves, now: int, query: SessionQuery[T], ahead_us: int = 0) -> T:
        """Advance to `now` and return the query's result there, or `ahead_us` later if no further move is made."""

    def query_past[T](self, moves: TimedMoves, at: int, query: SessionQuery[T]) -> T:
        """Return the query's result at the earlier time `at`, without moving the followed run."""

    def close(self) -> None: ...


def create_keeper(config: RunConfig) -> RunKeeper:
    return SnapshotKeeper(config) if can_fork() else ReplayKeeper(config)


class SnapshotKeeper:
    """A keeper that forks snapshots.

    Queries raise SimulationError if the strategy fails. They raise EOFError or OSError if a snapshot process has died,
    after which the keeper is unusable.
    """

    def __init__(self, config: RunConfig) -> None:
        session = Session(config, traced=False, watched=True)
        run_stepped(session.advance(0))
        self._first = fork_first_snapshot(session)
        session.close()
        self._snapshots = [self._first]  # oldest first
        self._head = self._first.fork()
        self._created_count = 0  # snapshots created so far, including dropped ones
        self._at_memory_limit = False

    def follow[T](self, moves: TimedMoves, now: int, query: SessionQuery[T], ahead_us: int = 0) -> T:
        if not self._head.leads_to(moves, now):
            self._rewind_to(moves, now)
        while (stop := self._snapshots[-1].at + SNAPSHOT_INTERVAL_US) <= now:
            if stop > self._head.at:
                self._head.advance(tuple(move for move in moves if move[0] < stop), stop)
            self._snapshots.append(self._head.fork())
            self._thin_out()
        self._head.advance(moves, now)
        return self._head.run_query(moves, now + ahead_us, query)

    def query_past[T](self, moves: TimedMoves, at: int, query: SessionQuery[T]) -> T:
        return self._nearest(moves, at).run_query(moves, at, query)

    def close(self) -> None:
        for snapshot in (self._head, *self._snapshots):
            snapshot.close()
        wait_for_exit(self._first.pid)

    def _nearest(self, moves: TimedMoves, at: int) -> SnapshotProcess:
        """Return the latest snapshot from which the run with these moves reaches `at`."""
        return next(snapshot for snapshot in (self._head, *reversed(self._snapshots)) if snapshot.leads_to(moves, at))

    def _rewind_to(self, moves: TimedMoves, at: int) -> None:
        """Close the snapshots of the abandoned branch and fork a new head from the last remaining one."""
        self._head.close()
        for snapshot in self._snapshots:
            if not snapshot.leads_to(moves, at):
                snapshot.close()
        self._snapshots = [snapshot for snapshot in self._snapshots if snapshot.leads_to(moves, at)]
        self._head = self._snapshots[-1].fork()

    def _thin_out(self) -> None:
        """Drop snapshots if they exceed the memory limit. Called after each new snapshot."""
        self._created_count += 1
        if len(self._snapshots) <= MIN_SNAPSHOTS:
            return
        if self._created_count % SNAPSHOTS_PER_MEMORY_CHECK:
            if self._at_memory_limit:
                self._drop_snapshot()
            return
        used_mb = self.memory_mb()
        self._at_memory_limit = (
            len(self._snapshots) > 2 * MIN_SNAPSHOTS if used_mb is None else used_mb > MEMORY_LIMIT_MB
        )
        if used_mb is None and self._at_memory_limit:
            self._drop_snapshot()
        while used_mb is not None and used_mb > MEMORY_LIMIT_MB and len(self._snapshots) > 2:
            used_mb -= self._drop_snapshot()

    def _drop_snapshot(self) -> float:
        """Close the snapshot whose neighbours are closest together, and return the megabytes freed."""
        triples = zip(self._snapshots, self._snapshots[2:], strict=False)
        index = min((after.at - before.at, index) for index, (before, after) in enumerate(triples, 1))[1]
        snapshot = self._snapshots.pop(index)
        freed_mb = _process_memory_mb(snapshot.pid) or 0.0
        snapshot.close()
        return freed_mb

    def memory_mb(self) -> float | None:
        """Return the memory used by this process and all snapshots, counting shared pages once; None if unavailable."""
        used_mb = [_process_memory_mb(pid) for pid in (os.getpid(), *(c.pid for c in (self._head, *self._snapshots)))]
        return None if None in used_mb else sum(filter(None, used_mb))


def _process_memory_mb(pid: int) -> float | None:
    """Return a process's proportional set size, or None if the system does not report it."""
    try:
        lines = Path(f"/proc/{pid}/smaps_rollup").read_text("ascii").splitlines()
        return int(next(line for line in lines if line.startswith("Pss:")).split()[1]) / 1024
    except OSError, ValueError, StopIteration:
        return None


class ReplayKeeper:
    """A keeper for platforms without fork, which replays the run for each query.

    A session that its query left unchanged is kept, because a player stepping through a run usually asks about a later
    moment next.
    """

    def __init__(self, config: RunConfig) -> None:
        self._setting = config
        self._idle: list[tuple[RunPosition, Session]] = []  # least recently used first

    def follow[T](self, moves: TimedMoves, now: int, query: SessionQuery[T], ahead_us: int = 0) -> T:
        return self.query_past(moves, now + ahead_us, query)

    def query_past[T](self, moves: TimedMoves, at: int, query: SessionQuery[T]) -> T:
        session = self._take_session(moves, at)
        with ExitStack() as cleanup, gc.gc_paused():
            cleanup.callback(session.close)
            Rerun.resume(session, moves).advance(at)
            result = run_stepped(query(session))
            if session.now == at and not session.over:
                cleanup.pop_all()
                self._keep_idle(RunPosition(at, moves), session)
        return result

    def _take_session(self, moves: TimedMoves, at: int) -> Session:
        """Remove and return the latest idle session that leads to `at`, or start a new one."""
        candidates = [entry for entry in self._idle if entry[0].leads_to(moves, at)]
        if not candidates:
            return Session(self._setting, traced=False, watched=True)
        nearest = max(candidates, key=lambda entry: entry[0].at)
        self._idle.remove(nearest)
        return nearest[1]

    def _keep_idle(self, position: RunPosition, session: Session) -> None:
        self._idle.append((position, session))
        if len(self._idle) > MAX_IDLE_SESSIONS:
            self._idle.pop(0)[1].close()

    def close(self) -> None:
        while self._idle:
            self._idle.pop()[1].close()


class KeeperRequest(NamedTuple):
    """A request to run `query` at time `now`, or `ahead_us` later.

    `is_past` means that the live run is already beyond `now`, so the keeper must not rewind to it.
    """

    moves: TimedMoves
    now: int
    query: SessionQuery[Any]
    ahead_us: int = 0
    is_past: bool = False


class _KeeperCache:
    """Holds the keeper of the most recently queried run."""

    def __init__(self) -> None:
        self.config: RunConfig | None = None
        self.keeper: RunKeeper | None = None
        self.wording: Wording | None = None  # snapshots keep the one that was active when they were forked

    def keeper_for(self, config: RunConfig) -> RunKeeper:
        """Return the cached keeper, or replace it with a new one if the run or the wording has changed."""
        if self.keeper is None or self.config != config or self.wording != current_wording():
            self.close()
            self.wording = current_wording()
            self.keeper = create_keeper(config)
            self.config = config
        return self.keeper

    def close(self) -> None:
        keeper = self.keeper
        self.keeper = None
        if keeper is not None:
            keeper.close()


_keeper_cache = _KeeperCache()


def keeper_job(config: RunConfig, request: KeeperRequest) -> Job[Any]:
    return job(handle_request, config, request).on(Worker.KEEPER)


def handle_request(config: RunConfig, request: KeeperRequest) -> Any:
    """Answer a request in the keeper's process. Return None if a snapshot has died."""
    try:
        keeper = _keeper_cache.keeper_for(config)
        if request.is_past:
            return keeper.query_past(request.moves, request.now, request.query)
        return keeper.follow(request.moves, request.now, request.query, request.ahead_us)
    except EOFError, OSError:  # the next request starts a new keeper
        _keeper_cache.close()
        return None
    except Exception as error:
        choices = RewindableRun(config, request.moves, request.now).choices
        raise RerunCrashed(describe_crash(PlannedRun(config.level, choices), error)) from error
