"""Snapshots along one run, from which changed runs branch off instead of starting at 0:00."""

from __future__ import annotations

import threading
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing, suppress

from capgame.analyses.reruns.forking import can_fork
from capgame.analyses.reruns.snapshots import SessionQuery, SnapshotProcess, fork_first_snapshot
from capgame.errors import CapgameError
from capgame.game.config import RunConfig
from capgame.game.session import Session
from capgame.runtime import gc
from capgame.runtime.pools.fork import wait_for_exit
from capgame.sim.stepped import run_stepped


class Checkpoints:
    """Pass `take` as a hook to the run, and call `close` at the end. Where forking is not safe, there are none.

    Up to `jobs` of the branches from `start_branch` run at once.
    """

    def __init__(self, config: RunConfig, jobs: int = 1) -> None:
        self._config = config
        self._snapshots: list[SnapshotProcess] = []
        self._snapshots_lock = threading.Lock()  # a snapshot takes one command at a time
        self._waiting_threads = ThreadPoolExecutor(jobs)  # none exists before the first `start_branch`

    def take(self, session: Session) -> None:
        if can_fork():
            with suppress(EOFError, OSError):  # the system has no process to spare
                self._snapshots.append(fork_first_snapshot(session))

    def branch_before[T](self, at: int, query: SessionQuery[T]) -> T:
        """Return the query's result on a session that hasn't reached `at`: the latest snapshot, or else a new one.

        Raises EOFError if the snapshot's fork ends without an answer.
        """
        if snapshot := self._latest_before(at):
            # The snapshot may have died, and it lacks any file that the strategy had open.
            with self._snapshots_lock, suppress(CapgameError, OSError):
                return snapshot.run_query((), snapshot.at, query)
        return query_from_start(self._config, query)

    def start_branch[T](self, at: int, query: SessionQuery[T]) -> Future[T] | None:
        """Start the query on the latest snapshot before `at`, and return at once. Return None if there is none.

        Take no more snapshots after this, because a thread waits for the result.
        """
        if snapshot := self._latest_before(at):
            return self._waiting_threads.submit(self._query_copy, snapshot, query)
        return None

    def close(self) -> None:
        self._waiting_threads.shutdown(cancel_futures=True)
        while self._snapshots:
            snapshot = self._snapshots.pop()
            snapshot.close()
            wait_for_exit(snapshot.pid)

    def _latest_before(self, at: int) -> SnapshotProcess | None:
        return next((snapshot for snapshot in reversed(self._snapshots) if snapshot.at < at), None)

    def _query_copy[T](self, snapshot: SnapshotProcess, query: SessionQuery[T]) -> T:
        with self._snapshots_lock:
            copy = snapshot.fork()
        with closing(copy):
            return copy.run_query((), copy.at, query)


@gc.gc_paused()
def query_from_start[T](config: RunConfig, query: SessionQuery[T]) -> T:
    """Return the query's result on a new session at 0:00."""
    with closing(Session(config, traced=False)) as session:
        return run_stepped(query(session))
