"""The keeper of one run: it has any moment of it, from copies that sleep all along it.

The foremost copy follows the run as it is played and leaves another one behind every few seconds. A moment is told by
the last copy before it. When the run has gone back and on another way, the copies of the old way are let go.

Theory: a moment costs what the run simulates from the copy before it, so the copies are best spread evenly. Where all
of them together take more than `MOST_MB`, the one is given up whose neighbours are closest to each other.
"""

from __future__ import annotations

import os
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple, Protocol, TypeVar

from capgame import garbage
from capgame.checkers.verdict import Anomaly
from capgame.errors import CapgameError
from capgame.game.conclusion import Projection
from capgame.game.refusals import Fate, fate
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.game.setting import Setting
from capgame.history.operation import Operation
from capgame.moments.copies import Copy, Job, Moves, Place, first_copy, go_on
from capgame.moments.past import flown
from capgame.pool import CAN_FORK, wait
from capgame.sim.stepped import step
from capgame.telling.diagram import speaks_of
from capgame.telling.scene import view
from capgame.telling.shift_view import ShiftView
from capgame.telling.trouble import harmed
from capgame.values.units import SECOND_US
from capgame.words import say, spoken, term

EVERY_US = 4_000_000
MOST_MB = 90
FEW = 6  # copies, which always fit; where nobody tells what a process takes there are twice as many at most
LOOK_EVERY = 4  # copies: to measure them all takes as long as to simulate a second or two
WAITING_MOST = 2  # runs, where there are no copies: each takes all of its memory

T = TypeVar("T")


class Keeper(Protocol):
    """One run of a setting. `moves` are those asked for by an instant; there are few, so they are said every time."""

    def follow(self, moves: Moves, now: int, job: Job[T], ahead_us: int = 0) -> T:
        """The run stands there now: what a job says of it, or of how it will stand if it is left alone."""

    def look(self, moves: Moves, at: int, job: Job[T]) -> T:
        """What a job says of a moment of the past; the run stays where it is."""

    def close(self) -> None: ...


def keeper_of(setting: Setting) -> Keeper:
    return Copies(setting) if CAN_FORK else FromTheStart(setting)


class Copies:
    """Whatever is asked raises SimulationError where the strategy breaks, and EOFError or OSError where a copy is gone:
    nothing more can be asked then."""

    def __init__(self, setting: Setting) -> None:
        session = Session(setting, traced=False, watched=True)
        step(session.advance(0))
        self._first = first_copy(session)
        session.close()
        self._asleep = [self._first]  # the earliest first
        self._foremost = self._first.leave()
        self._left = 0  # copies, since the beginning
        self._full = False

    def follow(self, moves: Moves, now: int, job: Job[T], ahead_us: int = 0) -> T:
        if not self._foremost.leads_to(moves, now):
            self._go_back(moves, now)
        while (stop := self._asleep[-1].at + EVERY_US) <= now:
            if stop > self._foremost.at:
                self._foremost.go(tuple(move for move in moves if move[0] < stop), stop)
            self._asleep.append(self._foremost.leave())
            self._thin_out()
        self._foremost.go(moves, now)
        return self._foremost.tell(moves, now + ahead_us, job)

    def look(self, moves: Moves, at: int, job: Job[T]) -> T:
        return self._nearest(moves, at).tell(moves, at, job)

    def close(self) -> None:
        for copy in (self._foremost, *self._asleep):
            copy.close()
        wait(self._first.process)

    def _nearest(self, moves: Moves, at: int) -> Copy:
        """The last copy before a moment."""
        return next(copy for copy in (self._foremost, *reversed(self._asleep)) if copy.leads_to(moves, at))

    def _go_back(self, moves: Moves, at: int) -> None:
        """Go on from there, and let go of what has not happened."""
        self._foremost.close()
        for copy in self._asleep:
            if not copy.leads_to(moves, at):
                copy.close()
        self._asleep = [copy for copy in self._asleep if copy.leads_to(moves, at)]
        self._foremost = self._asleep[-1].leave()

    # ── what it takes

    def _thin_out(self) -> None:
        """After each new copy."""
        self._left += 1
        if len(self._asleep) <= FEW:
            return
        if self._left % LOOK_EVERY:
            if self._full:
                self._give_up_one()
            return
        taken = self.megabytes()
        self._full = len(self._asleep) > 2 * FEW if taken is None else taken > MOST_MB
        if taken is None and self._full:
            self._give_up_one()
        while taken is not None and taken > MOST_MB and len(self._asleep) > 2:
            taken -= self._give_up_one()

    def _give_up_one(self) -> float:
        """What that frees."""
        triples = zip(self._asleep, self._asleep[2:], strict=False)
        place = min((after.at - before.at, place) for place, (before, after) in enumerate(triples, 1))[1]
        copy = self._asleep.pop(place)
        frees = _megabytes(copy.process) or 0.0
        copy.close()
        return frees

    def megabytes(self) -> float | None:
        """What this process and all copies take together, a page that some of them share being counted once; None where
        the system does not say."""
        taken = [
            _megabytes(process) for process in (os.getpid(), *(c.process for c in (self._foremost, *self._asleep)))
        ]
        return None if None in taken else sum(filter(None, taken))


def _megabytes(process: int) -> float | None:
    try:
        lines = Path(f"/proc/{process}/smaps_rollup").read_text("ascii").splitlines()
        return int(next(line for line in lines if line.startswith("Pss:")).split()[1]) / 1024
    except (OSError, ValueError, StopIteration):
        return None


class FromTheStart:
    """Where a process cannot copy itself, the run is played again for a question. One that a job has only looked at
    waits where it stands: whoever goes through a run asks about a later moment next."""

    def __init__(self, setting: Setting) -> None:
        self._setting = setting
        self._waiting: list[tuple[Place, Session]] = []  # the one that was used last at the end

    def follow(self, moves: Moves, now: int, job: Job[T], ahead_us: int = 0) -> T:
        return self.look(moves, now + ahead_us, job)

    def look(self, moves: Moves, at: int, job: Job[T]) -> T:
        session = self._take(moves, at)
        with ExitStack() as over, garbage.ignored():
            over.callback(session.close)
            go_on(session, moves, at)
            said = step(job(session))
            if session.now == at and not session.over:
                over.pop_all()
                self._leave(Place(at, moves), session)
        return said

    def _take(self, moves: Moves, at: int) -> Session:
        before = [one for one in self._waiting if one[0].leads_to(moves, at)]
        if not before:
            return Session(self._setting, traced=False, watched=True)
        nearest = max(before, key=lambda one: one[0].at)
        self._waiting.remove(nearest)
        return nearest[1]

    def _leave(self, place: Place, session: Session) -> None:
        self._waiting.append((place, session))
        if len(self._waiting) > WAITING_MOST:
            self._waiting.pop(0)[1].close()

    def close(self) -> None:
        while self._waiting:
            self._waiting.pop()[1].close()


# ── The keeper's own process: it answers the game's questions about one run after the other.
#
# The live session can tell neither how it would end nor how it once stood: it has trio's tasks and a terminal, and
# cannot be copied. A stepped run that is given the same moves can.


class Question(NamedTuple):
    """What a job says of an instant, or of `ahead_us` later. `back`: the run has been there and is further on now."""

    moves: Moves
    now: int
    job: Job[Any]
    ahead_us: int = 0
    back: bool = False


class _Kept:
    """The run that was asked about last."""

    def __init__(self) -> None:
        self.setting: Setting | None = None
        self.keeper: Keeper | None = None
        self.language = ""  # in which its copies tell of it

    def of(self, setting: Setting) -> Keeper:
        if self.keeper is None or self.setting != setting or self.language != spoken():
            self.let_go()
            self.setting, self.language, self.keeper = setting, spoken(), keeper_of(setting)
        return self.keeper

    def let_go(self) -> None:
        keeper, self.keeper = self.keeper, None
        if keeper is not None:
            keeper.close()


_kept = _Kept()


def answer(setting: Setting, question: Question) -> Any:
    """None where the run broke."""
    try:
        keeper = _kept.of(setting)
        if question.back:
            return keeper.look(question.moves, question.now, question.job)
        return keeper.follow(question.moves, question.now, question.job, question.ahead_us)
    except CapgameError:
        return None
    except (EOFError, OSError):  # a copy is gone: the next question begins anew
        _kept.let_go()
        return None


# ── what is asked of a moment, beside how the run would end (`game/conclusion.py`)


def picture(shown: int, known: tuple[Projection, ...] = ()) -> Job[ShiftView]:
    """What a screen showed of the product that it shows, with what was known by then of how the run stood."""
    return partial(_see, shown=shown, known=known)


async def _see(session: Session, shown: int, known: tuple[Projection, ...]) -> ShiftView:
    session.shown = shown
    return view(session, lambda at: max((p for p in known if p.at <= at), key=lambda p: p.at, default=None))


# ── What went between everybody shortly before a moment: the space-time diagram of Lamport's paper, as data.
#
# What led to a wrong answer is `lit`: the operations that prove it, and messages that named its key from the first of
# these on until the answer.

LATELY = 500  # operations that are looked at
MARKS = {Fate.IN_TIME: "✓", Fate.LATE: "~", Fate.REFUSED: "–", Fate.UNANSWERED: "?"}
WRONG = "≠"


class Message(NamedTuple):
    """Between two nodes."""

    source: str
    target: str
    sent: int
    arrives: int
    lost: bool
    lit: bool


class Call(NamedTuple):
    """An operation as its customer sees it; `ended` None: nobody has answered yet."""

    group: str
    text: str  # "r k3 n2"
    node: str
    at: int
    ended: int | None
    mark: str  # how it ended
    lit: bool


class SpaceTime(NamedTuple):
    at: int
    groups: tuple[str, ...]
    columns: tuple[str, ...]  # customers beside the nodes of their region
    messages: tuple[Message, ...]
    calls: tuple[Call, ...]
    keys: tuple[str, ...]  # that were asked for: the one of the wrong answer, then the latest
    wrong: str  # the newest wrong answer by then, in a sentence; nothing, where there was none
    led_since: int  # when the first operation that proves it was asked
    proof: tuple[str, ...]  # the operations that cannot all be right: "write k7 at 17.250 by south, n2"


def space_time(shown: int, moves: Moves, until: int, only: str = "") -> Job[SpaceTime]:
    """From the moment at which this is asked to another, of one product; `only` what is about one key."""
    return partial(_look, shown=shown, moves=moves, until=until, only=only)


async def _look(session: Session, shown: int, moves: Moves, until: int, only: str) -> SpaceTime:
    service, since = session.services[shown], session.now
    flights = flown(session, service, moves, until)
    newest = next((charge.anomaly for charge in reversed(service.judge.charges)), None)
    if session.level.cluster.fog:  # nobody there knows
        newest = None
    key = newest.key if newest is not None else ""
    proof = newest.operations if newest is not None else ()
    lately = [
        op
        for op in service.judge.history.operations[-LATELY:]
        if not op.part_of and (op.ended is None or op.ended >= since)
    ]
    columns = [
        name
        for region in session.level.cluster.regions
        for name in (*((region.name,) if region.name in service.clients else ()), *region.nodes)
    ]
    led = _led_to(service, newest)
    messages = (
        Message(source, target, sent, arrives, lost, sent in led and speaks_of(body, key))
        for source, target, sent, arrives, lost, _, body in flights
        if not only or speaks_of(body, only)
    )
    return SpaceTime(
        at=session.now,
        groups=tuple(service.clients),
        columns=tuple(columns),
        messages=() if session.level.cluster.fog else tuple(messages),
        calls=tuple(_call(service, op, lit=op.id in proof) for op in lately if only in ("", op.key)),
        keys=tuple(dict.fromkeys([*filter(None, [key]), *(op.key for op in reversed(lately))])),
        wrong="" if newest is None else harmed(service, newest),
        led_since=led.start,
        proof=tuple(_told(service, number) for number in sorted(proof)),
    )


def _led_to(service: Service, wrong: Anomaly | None) -> range:
    """The instants from the first operation that proves a wrong answer to that answer."""
    if wrong is None:
        return range(0)
    return range(min(service.judge.history.operations[number - 1].at for number in wrong.operations), wrong.at + 1)


def _told(service: Service, number: int) -> str:
    op = service.judge.history.operations[number - 1]
    return say(
        "console.operation",
        f=term(op.f),
        key=op.key,
        at=op.at // SECOND_US,
        at2=op.at % SECOND_US // 1000,
        group=op.group,
        node=op.node or say("story.nobody"),
    )


def _call(service: Service, op: Operation, *, lit: bool) -> Call:
    return Call(op.group, f"{op.f} {op.key}", op.node or op.asked or "", op.at, op.ended, _mark(service, op), lit)


def _mark(service: Service, op: Operation) -> str:
    if service.judge.meters.is_charged(op) and not service.level.cluster.fog:
        return WRONG
    return "" if op.ended is None else MARKS[fate(op)]
