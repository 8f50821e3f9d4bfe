"""The box office: `reserve` a ticket, `cancel` it, `list` those that are reserved; an event has so many seats.

Definition. A history is right if

    1. never more tickets are reserved at once than there are seats, and none by two reservations (`_seats.py`:
       exact for reservations and cancellations alone)
    2. each ticket by itself is a flag, raised by its reservation and lowered by its cancellation, that lists read whole
       and cancellations one by one ("absent" says it was down), and each flag is linearizable (`_flags.py`)
    3. "sold out" is only answered when every seat may have been gone at some moment of the asking (necessary only)

Nothing is judged across these three. Seats are those of the parameter `seats`; without it only a ticket reserved twice
is too many. Live, a ticket that is reserved again after its cancellation leaves its key unknown; of a history that is
over each of its sales is judged.

Kinds:

    a reservation acknowledged when all seats must have been taken; more listed than there are; one twice     oversold
    a list, or a cancellation, that does not know of an acknowledged reservation                             stale-read
    a list with a ticket that nobody asked for, or was refused; such a ticket cancelled                    phantom-read
    a list with a ticket that had been cancelled, or was seen gone; such a ticket cancelled again            stale-read
    a "sold out" that was never true until then, or is true no longer                          phantom-read, stale-read

A list of the past is stale, whether the ticket is there again later or not: that a seat is *lost* shows at the end,
when nothing is under way (`finish`).

A false "sold out" has no kind of its own. It is an answer like any other, so it is not free: it tells a state of the
event, and is a phantom or stale as a read of it would be. What is full at one replica only should be refused instead.

Complexity: that of the set for a list, O(1) amortized for all else, and see `sums.py` for updates that fail.
"""

from __future__ import annotations

import sys
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from capgame.checkers import sentence as phrases
from capgame.checkers._flags import Element, Fault, Shelf, Wrong
from capgame.checkers._seats import Seats
from capgame.checkers.durability import Ending
from capgame.checkers.model import (
    ANYTHING,
    ELEMENTS,
    WHOLE,
    Begins,
    Model,
    ObjectType,
    answers,
)
from capgame.checkers.sentence import Context, no_context, phrase, say
from capgame.checkers.set import because, ended, lost, repeated, showing, split
from capgame.checkers.verdict import NEVER, Anomaly, Budget, Kind, Result, charge, happened, judge, refuted, unlimited
from capgame.errors import Undecided
from capgame.history.operation import Completion, Operation, Recorded
from capgame.values.sequential import ABSENT, CANCEL, LIST, RESERVE
from capgame.words import later

KINDS = {Wrong.PHANTOM: Kind.PHANTOM_READ, Wrong.MISSING: Kind.STALE_READ, Wrong.BACK: Kind.STALE_READ}
ENDLESS = sys.maxsize


class Event:
    """All that is known about one key."""

    __slots__ = ("cancelled", "forgiven", "seats", "shelf", "twice")

    def __init__(self, seats: int, budget: Budget) -> None:
        self.shelf = Shelf()
        self.seats = Seats(seats, budget)
        self.twice: dict[int, Operation] = {}  # of a ticket that another one had asked for: they may take a seat
        self.cancelled: dict[Element, Operation] = {}
        self.forgiven = 0  # sold too many, and charged: who lists them tells the truth


class TicketsReferee:
    def __init__(self, seats: int = ENDLESS, context: Context = no_context, budget: Budget | None = None) -> None:
        self.unjudged: dict[str, str] = {}
        self._limit = seats
        self._context = context
        self._budget = budget or unlimited()
        self._events: dict[str, Event] = {}

    def invoke(self, op: Operation) -> None:
        event = self._event(op.key)
        if op.f == RESERVE:
            event.seats.ask(op)
            if event.seats.take(op, op.value):
                event.shelf.add(op, op.value)
            else:
                event.twice[op.id] = op
        elif op.f == CANCEL:
            event.shelf.remove(op, op.value)
            event.seats.leave(op, op.value)
        elif op.f not in LISTS:
            raise Undecided(say("checkers.tickets-foreign", f=op.f, reserve=RESERVE, cancel=CANCEL, list=LIST))

    def complete(self, op: Operation) -> Anomaly | None:
        if op.key in self.unjudged:
            return None
        event = self._event(op.key)
        if op.f in LISTS:
            return self._list(op, event) if happened(op) and op.value is not None else None
        if op.f == CANCEL:
            return self._cancel(op, event)
        return self._again(op, event) if op.id in event.twice else self._reserve(op, event)

    def _event(self, key: str) -> Event:
        event = self._events.get(key)
        if event is None:
            event = self._events[key] = Event(self._limit, self._budget)
        return event

    # ── reserve

    def _reserve(self, op: Operation, event: Event) -> Anomaly | None:
        possible = event.seats.possible(op) + len(event.twice)
        if happened(op):
            event.shelf.was_added(op, op.value)
            last = event.seats.last
            if not event.seats.took(op, op.value):
                return None
            event.forgiven += 1
            return self._oversold(op, last)
        if not refuted(op):
            event.seats.unsure(op)
            return None
        most_ever = event.seats.most_ever
        fault = event.shelf.not_added(op, op.value)
        broken = event.seats.untook(op, op.value)
        if op.no and possible - 1 < self._limit:
            return self._sold_out(op, possible - 1, most_ever - 1)
        if op.no:
            event.seats.believe(op, possible - 1)
        if fault:
            return self._charge(fault, op.ended)
        return self._sold_out(broken[0].op, self._limit - 1, self._limit - 1, op) if broken else None

    def _again(self, op: Operation, event: Event) -> Anomaly | None:
        """A reservation of a ticket that somebody else had asked for has come to its end."""
        possible = event.seats.possible(op) + len(event.twice) - 1  # without itself
        if refuted(op):
            del event.twice[op.id]
            if op.no and possible < self._limit:
                return self._sold_out(op, possible, event.seats.most_ever)
            if op.no:
                event.seats.believe(op, possible)
            return None
        if happened(op) and event.seats.sure(op.value):
            first = event.shelf.flags[op.value].add
            assert first is not None
            why = say("judge.ticket-given", who=phrases.who(first), when=phrases.by_node(first))
            return self._say(Kind.OVERSOLD, phrase("{}, {}", _reserved(op), why), op, first)
        self.unjudged[op.key] = say("checkers.tickets-twice", value=op.value, key=op.key or say("judge.the-event"))
        return None

    def _oversold(self, op: Operation, last: Operation | None) -> Anomaly:
        why = say("judge.no-seat", seats=self._limit)
        if last is not None:
            why = phrase("{}: {}", why, say("judge.last-seat", who=phrases.who(last), when=phrases.by_node(last)))
        proof = phrases.first([last])
        return self._say(Kind.OVERSOLD, phrase("{}, {}", _reserved(op), why), op, *proof)

    def _sold_out(self, op: Operation, possible: int, ever: int, refused: Operation | None = None) -> Anomaly:
        stale = ever >= self._limit
        why = say("judge.seats-free", taken=possible, seats=_seats(self._limit))
        if refused is not None:
            why = phrase("{}: {}", why, phrases.then_refused(refused, phrases.act(refused)))
        said = say(
            "judge.was-told",
            who=phrases.who(op),
            no=op.no,
            key=op.key or say("judge.the-event"),
            when=phrases.from_node(op),
            why=why,
        )
        kind = Kind.STALE_READ if stale else Kind.PHANTOM_READ
        return self._say(kind, said, op, *phrases.first([refused]), at=refused.ended if refused else None)

    # ── cancel

    def _cancel(self, op: Operation, event: Event) -> Anomaly | None:
        if happened(op):
            return self._cancelled(op, event)
        if not refuted(op):
            event.seats.unsure(op)
            return None
        fault = event.shelf.not_removed(op, op.value)
        broken = event.seats.stayed(op, op.value)
        absent = event.shelf.says_absent(op, op.value) if op.no == ABSENT else None
        if absent or fault:
            return self._charge(absent or fault, op.ended)
        if not broken:
            return None
        why = say("judge.cancellation-refused", ticket=op.value, when=phrases.by_node(op))
        guilty = broken[0].op
        said = phrase("{}, {}", _reserved(guilty), why)
        return self._say(Kind.OVERSOLD, said, guilty, op, at=op.ended)

    def _cancelled(self, op: Operation, event: Event) -> Anomaly | None:
        """An acknowledged cancellation says that the ticket was there, and takes it away. One that is charged may have
        taken it away or not."""
        before = event.cancelled.get(op.value)
        fault = Fault(Wrong.BACK, op.value, op, before) if before else event.shelf.says_there(op, op.value)
        if fault:
            event.seats.unsure(op)
            return self._charge(fault, op.ended)
        event.cancelled[op.value] = op
        event.shelf.was_removed(op, op.value, found=True)
        event.seats.left(op, op.value)
        return None

    # ── list

    def _list(self, op: Operation, event: Event) -> Anomaly | None:
        if not isinstance(op.value, tuple):
            return self._say(Kind.PHANTOM_READ, say("judge.no-list", answer=_told(op), value=op.value), op)
        self._budget.step(len(op.value) // 16)
        shown = set(op.value)
        if len(shown) < len(op.value):
            return self._say(Kind.OVERSOLD, say("judge.twice", answer=_told(op), element=repeated(op.value)), op)
        if len(shown) > self._limit + event.forgiven:
            event.forgiven = len(shown) - self._limit
            said = say("judge.too-many-listed", answer=_told(op), count=len(shown), seats=_seats(self._limit))
            return self._say(Kind.OVERSOLD, said, op)
        fault = event.shelf.view(op, shown)
        return self._charge(fault, op.ended) if fault else None

    # ── what is said

    def _charge(self, fault: Fault | None, at: int | None) -> Anomaly:
        assert fault is not None
        wrong, ticket, guilty, proof = fault
        why = because(fault, "judge.never-reserved")
        if guilty.f == CANCEL:
            answer = "judge.cancelled" if wrong is not Wrong.MISSING else "judge.told-absent"
            said = say(
                answer,
                who=phrases.who(guilty),
                ticket=ticket,
                key=guilty.key or say("judge.the-event"),
                when=phrases.from_node(guilty),
            )
        else:
            said = showing(_told(guilty), str(ticket), there=wrong is not Wrong.MISSING)
        return self._say(KINDS[wrong], phrases.although(said, why), guilty, *phrases.first([proof]), at=at)

    def _say(self, kind: Kind, said: str, charged: Operation, *proof: Operation, at: int | None = None) -> Anomaly:
        return charge(kind, phrases.explained(said, charged, self._context), charged, *proof, at=at)


def _seats(number: int) -> str:
    return say("judge.seats", count=number)


def _reserved(op: Operation) -> str:
    key = op.key or say("judge.the-event")
    return say("judge.reserved", who=phrases.who(op), ticket=op.value, key=key, when=phrases.by_node(op))


def _told(op: Operation) -> str:
    return say("judge.listed", who=phrases.who(op), key=op.key or say("judge.the-event"), when=phrases.from_node(op))


def check(recorded: Recorded, budget: Budget) -> Result:
    told = replace(recorded, operations=sale_by_sale(recorded.operations))
    return judge(TicketsReferee(seats_of(recorded), budget=budget), told, budget)


def seats_of(recorded: Recorded) -> int:
    seats: int = recorded.parameters.get("seats", ENDLESS)
    return seats


# ── at the end


def finish(ending: Ending, seats: int = ENDLESS) -> list[Anomaly]:
    """Acknowledged reservations that no replica knows of, more than there are seats, and replicas that disagree.

    What was charged in the run as oversold is not charged again, neither as lost nor as too many.
    """
    operations, finals = ending.operations, ending.finals
    shown_last = {(key, ticket) for key, shown in finals.items() for tickets in shown.values() for ticket in tickets}
    reserved = {(op.key, op.value): op for op in operations if op.f == RESERVE and (op.key, op.value) in shown_last}
    charged = _oversold_live(operations, seats)
    gone = [op for op in lost(ending, RESERVE, CANCEL) if op.id not in charged]
    anomalies = [ended(Kind.LOST_SEAT, op, "judge.gone", ending) for op in gone]
    for key, shown in finals.items():
        fullest = max(shown.values(), key=len, default=())
        holders = [reserved[key, ticket] for ticket in fullest if (key, ticket) in reserved]
        fresh = sorted((op for op in holders if op.id not in charged), key=_last_in)
        excess = len(fullest) - seats - (len(holders) - len(fresh))
        for op in fresh[:excess] if excess > 0 else ():
            what = say("judge.tickets-for", count=len(fullest), seats=_seats(seats))
            anomalies.append(_too_many(op, what, ending))
    return anomalies + split(ending, reserved)


def _oversold_live(operations: Sequence[Operation], seats: int) -> set[int]:
    updates = [op for op in operations if op.f in (RESERVE, CANCEL)]
    live = judge(TicketsReferee(seats), Recorded(updates), unlimited())
    return {anomaly.operations[0] for anomaly in live.anomalies if anomaly.kind is Kind.OVERSOLD}


def _last_in(op: Operation) -> tuple[bool, int]:
    """Acknowledged ones first, the latest of them before the others."""
    return not happened(op), -(op.returned if op.returned is not None else op.called)


def _too_many(op: Operation, what: str, ending: Ending) -> Anomaly:
    said = say("judge.too-many", update=phrases.update(op), tickets=what)
    return charge(Kind.OVERSOLD, phrases.explained(said, op, ending.context), op, at=ending.at)


# ── Tickets that are reserved again after their cancellation, as seats with numbers are, for a history that is over.
#
# A ticket is one flag and one holding (`_flags.py`, `_seats.py`), so each sale gets a name of its own. Sales are told
# apart where everything that was done to a ticket had ended, and it had been cancelled, before it was reserved again. A
# list that shows it means the sale that it overlaps. Where one overlaps two, or the sales do, the names stay, and the
# referee says what it cannot judge.
#
# Complexity: O(n + elements shown of such tickets times their sales).

LISTS = (LIST, "read")
Place = tuple[str, Any]  # key and ticket


@dataclass(frozen=True, slots=True)
class Sold:
    """A ticket, and which sale of it."""

    ticket: Any
    time: int

    def __str__(self) -> str:
        return str(self.ticket)


@dataclass(slots=True)
class Sale:
    """Places in the order of events: from its first update to the end of its last."""

    begun: int
    over: int = -1
    cancelled: bool = False


def sale_by_sale(operations: Sequence[Operation]) -> Sequence[Operation]:
    """The history, with names of their own for tickets that were sold again."""
    sales = _sales(operations)
    for op in operations if sales else ():
        for place in _listed(op):
            if place in sales and len(_overlapped(op, sales[place])) > 1:
                del sales[place]
    return [_renamed(op, sales) for op in operations] if sales else operations


def _sales(operations: Sequence[Operation]) -> dict[Place, list[Sale]]:
    """Of each ticket that was sold more than once."""
    reserved = Counter((op.key, op.value) for op in operations if op.f == RESERVE)
    sales: dict[Place, list[Sale]] = {place: [] for place, times in reserved.items() if times > 1}
    for op in operations:
        found = sales.get((op.key, op.value)) if op.f in (RESERVE, CANCEL) else None
        if found is None:
            continue
        if not found or (op.f == RESERVE and found[-1].cancelled and found[-1].over < op.called):
            found.append(Sale(op.called))
        ended = op.returned if op.completion in (Completion.OK, Completion.FAIL) else None
        found[-1].over = max(found[-1].over, NEVER if ended is None else ended)
        found[-1].cancelled |= op.f == CANCEL and happened(op)
    return {place: found for place, found in sales.items() if len(found) > 1}


def _listed(op: Operation) -> list[Place]:
    return [(op.key, it) for it in op.value] if op.f in LISTS and happened(op) and isinstance(op.value, tuple) else []


def _overlapped(op: Operation, sales: Sequence[Sale]) -> list[int]:
    """The sales that a list may have shown."""
    assert op.returned is not None
    begun = [number for number, sale in enumerate(sales) if sale.begun < op.returned]
    return [it for it in begun if sales[it].over > op.called or not sales[it].cancelled] or begun[-1:] or [0]


def _renamed(op: Operation, sales: Mapping[Place, Sequence[Sale]]) -> Operation:
    if op.f in (RESERVE, CANCEL):
        own = sales.get((op.key, op.value))
        if own is None:
            return op
        return replace(op, value=Sold(op.value, sum(sale.begun <= op.called for sale in own)))
    shown = _listed(op)
    if not any(place in sales for place in shown):
        return op
    names = (Sold(it[1], _overlapped(op, sales[it])[0] + 1) if it in sales else it[1] for it in shown)
    return replace(op, value=tuple(names))


# ── as `capgame check` offers it

TICKETS = ObjectType(
    "tickets",
    {"read": ELEMENTS, "list": ELEMENTS, "reserve": ANYTHING, "cancel": ANYTHING},
    {"seats": WHOLE},
)
MODEL = Model(
    id="tickets",
    title=later("models.tickets"),
    definition=later("models.tickets-definition"),
    paper="O'Neil, The Escrow Transactional Method, ACM TODS 11(4), 1986",
    complexity="that of a set, and O(operations open at once) for each update that fails",
    judge=check,
    things=(TICKETS,),
    telling=answers("list", "read", "reserve", "cancel"),
    begins=Begins.EMPTY,
)
