"""Snapshots of a stepped run. Each is a forked process that sleeps until it receives a command.

- A snapshot holds one end of a pipe and only its keeper holds the other. If the keeper dies in any way, the snapshot
  reads end-of-file and exits.
- To run a query, a snapshot forks again, so the sleeping process stays at its own time.
- Work is killed after `WORK_TIMEOUT_S`, so that a strategy stuck in a loop cannot outlive the game.

Forked processes share memory pages until one writes to them, so a snapshot costs only what the run has changed since.
The garbage collector would write to every page and is disabled.
"""

from __future__ import annotations

import gc
import os
import signal
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from functools import partial
from multiprocessing.connection import Connection, Pipe
from typing import Any, NamedTuple, NoReturn, cast

from capgame.analyses.reruns.rerun import Rerun
from capgame.errors import CapgameError, SimulationError
from capgame.game.crashes import crash_reason, is_crash
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.runtime.pools.fork import fork, wait_for_exit
from capgame.sim.stepped import run_stepped

WORK_TIMEOUT_S = 30
MAX_OPEN_FILES = 1_024  # more than a keeper opens; the system's limit is not used because it may be -1

# A query run against a session. It must be picklable (a module-level function or a partial of one), and it may advance
# or settle the session.
type SessionQuery[T] = Callable[[Session], Coroutine[Any, Any, T]]


class AdvanceCommand(NamedTuple):
    """Advance the snapshot itself to `at`."""

    moves: TimedMoves
    at: int


class ForkCommand(NamedTuple):
    """Fork a new snapshot. The file descriptor of its pipe is sent next."""


class QueryCommand(NamedTuple):
    """Run `query` at time `at` in a temporary fork and send back its result."""

    moves: TimedMoves
    at: int
    query: SessionQuery[Any]


class ReadyReply(NamedTuple):
    """Marks the end of the replies to a command; the process is waiting for the next one."""

    pid: int


@dataclass(slots=True)
class RunPosition:
    """A time in a run and the moves submitted by then."""

    at: int
    moves: TimedMoves

    def leads_to(self, moves: TimedMoves, at: int) -> bool:
        """Return whether a run that reaches `at` with `moves` passes through this position."""
        known = len(self.moves)
        return (
            self.at <= at
            and moves[:known] == self.moves
            and all(submitted_at >= self.at for submitted_at, _ in moves[known:])
        )


@dataclass(slots=True)
class SnapshotProcess(RunPosition):
    """The keeper's handle on a snapshot. Its methods raise EOFError or OSError if the process has died."""

    pid: int
    connection: Connection

    def advance(self, moves: TimedMoves, at: int) -> None:
        """Advance the snapshot to `at`. Raises SimulationError if the strategy fails on the way."""
        self._execute(AdvanceCommand(moves, at))
        self.at = at
        self.moves = moves

    def run_query[T](self, moves: TimedMoves, at: int, query: SessionQuery[T]) -> T:
        """Return the query's result at `at`. Raises SimulationError if the strategy fails, EOFError if none arrives."""
        return cast("T", self._execute(QueryCommand(moves, at, query)))

    def fork(self) -> SnapshotProcess:
        """Return a new snapshot at the same position."""
        from multiprocessing.reduction import send_handle

        keeper_end, snapshot_end = Pipe()
        self.connection.send(ForkCommand())
        send_handle(self.connection, snapshot_end.fileno(), None)
        self._receive_result()
        snapshot_end.close()
        return SnapshotProcess(self.at, self.moves, keeper_end.recv().pid, keeper_end)

    def close(self) -> None:
        self.connection.close()

    def _execute(self, command: AdvanceCommand | QueryCommand) -> Any:
        """Send a command to the snapshot and return its result. Raises its error, or EOFError if there is none."""
        self.connection.send(command)
        result = self._receive_result()
        if isinstance(result, CapgameError):
            raise result
        if isinstance(command, QueryCommand) and result is None:
            raise EOFError
        return result

    def _receive_result(self) -> Any:
        """Read up to the next `ReadyReply` and return the last value before it, or None."""
        result = None
        while not isinstance(reply := self.connection.recv(), ReadyReply):
            result = reply
        return result


def fork_first_snapshot(session: Session) -> SnapshotProcess:
    """Fork a snapshot of a session in this process. All later snapshots descend from it."""
    keeper_end, snapshot_end = Pipe()
    fork(partial(_serve_commands, session, snapshot_end))
    snapshot_end.close()
    return SnapshotProcess(session.now, (), keeper_end.recv().pid, keeper_end)


# The functions below run inside a snapshot process.


def _serve_commands(session: Session, connection: Connection) -> NoReturn:
    """Execute commands until the keeper closes the pipe."""
    _detach_from_parent(connection)
    while True:
        try:
            connection.send(ReadyReply(os.getpid()))
            command: AdvanceCommand | ForkCommand | QueryCommand = connection.recv()
            match command:
                case ForkCommand():
                    connection = _fork_with_new_connection(connection)
                case AdvanceCommand(moves, at):
                    _send_result(connection, partial(Rerun.resume(session, moves).advance, at))
                case QueryCommand():
                    wait_for_exit(fork(partial(_send_result, connection, partial(_run_query, session, command))))
        except EOFError, OSError:
            os._exit(0)


def _detach_from_parent(connection: Connection) -> None:
    """Close the inherited files, restore default signal handling and disable the garbage collector."""
    devnull = os.open(os.devnull, os.O_RDWR)
    for descriptor in range(3):
        os.dup2(devnull, descriptor)
    os.closerange(3, connection.fileno())
    os.closerange(connection.fileno() + 1, MAX_OPEN_FILES)
    for name in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGALRM):
        signal.signal(name, signal.SIG_DFL)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # reap children automatically
    gc.disable()


def _fork_with_new_connection(connection: Connection) -> Connection:
    """Fork, and return the connection to use from now on: the old one in the parent, the received one in the child."""
    from multiprocessing.reduction import recv_handle

    handle = recv_handle(connection)
    if os.fork():
        os.close(handle)
        return connection
    connection.close()
    return Connection(handle)


def _run_query(session: Session, command: QueryCommand) -> Any:
    Rerun.resume(session, command.moves).advance(command.at)
    return run_stepped(command.query(session))


def _send_result(connection: Connection, work: Callable[[], Any]) -> None:
    """Run `work` under the timeout and send its result, or its error. A crash is sent as a SimulationError."""
    signal.alarm(WORK_TIMEOUT_S)
    try:
        result = work()
    except Exception as error:
        result = SimulationError(crash_reason(error)) if is_crash(error) else CapgameError(str(error))
    connection.send(result)
    signal.alarm(0)
