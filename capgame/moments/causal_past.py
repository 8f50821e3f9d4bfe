"""What went between everybody shortly before a moment: the space-time diagram of Lamport's paper, as data.

What led to a wrong answer is `lit`: the operations that prove it, and messages that named its key from the first of
these on until the answer.
"""

from __future__ import annotations

from functools import partial
from typing import NamedTuple

from capgame.checkers.verdict import Anomaly
from capgame.game.refusals import Fate, fate
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import Operation
from capgame.moments.copies import Job, Moves
from capgame.moments.past import flown
from capgame.telling.diagram import speaks_of
from capgame.telling.trouble import harmed
from capgame.values.units import SECOND_US
from capgame.words import say, term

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
