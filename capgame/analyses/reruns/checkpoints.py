"""Snapshots along one run, from which changed runs branch off instead of starting at 0:00."""

from __future__ import annotations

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
    """Pass `take` as a hook to the run, and call `close` at the end. Where forking is not safe, there are none."""

    def __init__(self, config: RunConfig) -> None:
        self._config = config
        self._snapshots: list[SnapshotProcess] = []

    def take(self, session: Session) -> None:
        if can_fork():
            with suppress(EOFError, OSError):  # the system has no process to spare
                self._snapshots.append(fork_first_snapshot(session))

    def branch_before[T](self, at: int, query: SessionQuery[T]) -> T:
        """Return the query's result on a session that hasn't reached `at`: the latest snapshot, or else a new one.

        Raises EOFError if the snapshot's fork ends without an answer.
        """
        earlier = [snapshot for snapshot in self._snapshots if snapshot.at < at]
        if earlier:
            # The snapshot may have died, and it lacks any file that the strategy had open.
            with suppress(CapgameError, OSError):
                return earlier[-1].run_query((), earlier[-1].at, query)
        return query_from_start(self._config, query)

    def close(self) -> None:
        while self._snapshots:
            snapshot = self._snapshots.pop()
            snapshot.close()
            wait_for_exit(snapshot.pid)


@gc.gc_paused()
def query_from_start[T](config: RunConfig, query: SessionQuery[T]) -> T:
    """Return the query's result on a new session at 0:00."""
    with closing(Session(config, traced=False)) as session:
        return run_stepped(query(session))
