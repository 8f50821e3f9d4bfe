"""Snapshots of a stepped run: sleeping copies, each a forked process that waits to be told what to do.

Rules:
1. A copy holds one end of one wire, and only its keeper holds the other. So a copy whose keeper is gone, however that
   ended, reads the end of the wire and ends too.
2. A copy that is asked about a later moment copies itself: what goes on and answers is not the one that sleeps.
3. What works is ended after `LIMIT_S`: a strategy that never comes back must not outlive the game.

Theory: the pages of a forked process are shared until one of both writes to them, so a copy costs what the run has
changed since. Python's search for garbage would write to all of them, and is off.
"""

from __future__ import annotations

import gc
import os
import signal
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from functools import partial
from multiprocessing.connection import Connection, Pipe
from typing import Any, NamedTuple, NoReturn, TypeVar, cast

from capgame.errors import CapgameError, SimulationError
from capgame.game.session import Session
from capgame.moves import Move
from capgame.pool import fork, wait
from capgame.sim.stepped import step

LIMIT_S = 30
FILES = 1_024  # more than a keeper has open; a system without a limit says -1

T = TypeVar("T")
Moves = tuple[tuple[int, Move], ...]  # when each was asked for; refused ones too
Job = Callable[[Session], Coroutine[Any, Any, T]]  # of a module, so that another process knows it; may settle the run


def go_on(session: Session, moves: Moves, at: int) -> None:
    """To an instant; what was asked for by then is asked for when it was."""
    for asked_at, move in moves[len(session.operator.records) :]:
        step(session.advance(asked_at))
        session.operator.submit(move)
    step(session.advance(at))


class Go(NamedTuple):
    """Be there from now on."""

    moves: Moves
    at: int


class Leave(NamedTuple):
    """Leave a copy; its end of its wire follows."""


class Tell(NamedTuple):
    """What the job says of a later moment."""

    moves: Moves
    at: int
    job: Job[Any]


class Done(NamedTuple):
    """Nothing more is said to the last order, and this process waits for the next."""

    process: int


@dataclass(slots=True)
class Place:
    """Where a run stands, and what was asked for by then."""

    at: int
    moves: Moves

    def leads_to(self, moves: Moves, at: int) -> bool:
        """Whether a run that stood there with these moves has been here."""
        known = len(self.moves)
        return self.at <= at and moves[:known] == self.moves and all(asked >= self.at for asked, _ in moves[known:])


@dataclass(slots=True)
class Copy(Place):
    """A copy as its keeper knows it. Whatever is asked of one that is gone raises EOFError or OSError."""

    process: int
    wire: Connection

    def go(self, moves: Moves, at: int) -> None:
        """Raises SimulationError where the strategy breaks on the way."""
        self._order(Go(moves, at))
        self.at, self.moves = at, moves

    def tell(self, moves: Moves, at: int, job: Job[T]) -> T:
        """Raises SimulationError where the strategy breaks, and EOFError where there is no answer."""
        return cast("T", self._order(Tell(moves, at, job)))

    def leave(self) -> Copy:
        """Another one, which sleeps where this one is."""
        from multiprocessing.reduction import send_handle

        ours, theirs = Pipe()
        self.wire.send(Leave())
        send_handle(self.wire, theirs.fileno(), None)
        self._answer()
        theirs.close()
        return Copy(self.at, self.moves, ours.recv().process, ours)

    def close(self) -> None:
        self.wire.close()

    def _order(self, order: Go | Tell) -> Any:
        self.wire.send(order)
        said = self._answer()
        if isinstance(said, CapgameError):
            raise said
        if isinstance(order, Tell) and said is None:
            raise EOFError
        return said

    def _answer(self) -> Any:
        """The last thing that is said to an order."""
        said = None
        while not isinstance(heard := self.wire.recv(), Done):
            said = heard
        return said


def first_copy(session: Session) -> Copy:
    """The first copy of a session of this process, of which all others are made."""
    ours, theirs = Pipe()
    fork(partial(_sleep, session, theirs))
    theirs.close()
    return Copy(session.now, (), ours.recv().process, ours)


# ── in the process of a copy


def _sleep(session: Session, wire: Connection) -> NoReturn:
    """Do what is ordered, until nobody is there to order anything."""
    _be_alone(wire)
    while True:
        try:
            wire.send(Done(os.getpid()))
            order: Go | Leave | Tell = wire.recv()
            match order:
                case Leave():
                    wire = _copy(wire)
                case Go(moves, at):
                    _work(wire, partial(go_on, session, moves, at))
                case Tell():
                    wait(fork(partial(_work, wire, partial(_tell, session, order))))
        except (EOFError, OSError):
            os._exit(0)


def _be_alone(wire: Connection) -> None:
    """Let go of everything of the process that was copied: its files, its signals, and its children's fates."""
    nowhere = os.open(os.devnull, os.O_RDWR)
    for standard in range(3):
        os.dup2(nowhere, standard)
    os.closerange(3, wire.fileno())
    os.closerange(wire.fileno() + 1, FILES)
    for name in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGALRM):
        signal.signal(name, signal.SIG_DFL)
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # whoever ends is gone at once
    gc.disable()


def _copy(wire: Connection) -> Connection:
    """The wire to go on with: this one, or in the copy its own."""
    from multiprocessing.reduction import recv_handle

    handle = recv_handle(wire)
    if os.fork():
        os.close(handle)
        return wire
    wire.close()
    return Connection(handle)


def _tell(session: Session, order: Tell) -> Any:
    go_on(session, order.moves, order.at)
    return step(order.job(session))


def _work(wire: Connection, work: Callable[[], Any]) -> None:
    """Send what comes of it, or what went wrong."""
    signal.alarm(LIMIT_S)
    try:
        said = work()
    except CapgameError as error:
        said = SimulationError(str(error))
    wire.send(said)
    signal.alarm(0)
