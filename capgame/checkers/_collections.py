"""Collections as Jepsen judges them: `queue` and `total-queue`, `set-full`, and `unique-ids`.

`queue`        every element that came out had been sent in before, and not come out yet.
`total-queue`  what goes in must come out: every acknowledged element was dequeued or drained, and nothing came out that
               nobody had sent. An element that comes out more often than it was sent is told, and is not wrong.

An element is sent in when it is invoked, whatever became of that. Complexity: O(n).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from capgame.checkers.model import (
    ANYTHING,
    ELEMENTS,
    Begins,
    Model,
    ObjectType,
    answers,
)
from capgame.checkers.picture import describe
from capgame.checkers.sentence import from_node, say, spelt, who
from capgame.checkers.set import repeated
from capgame.checkers.verdict import (
    Anomaly,
    Budget,
    Kind,
    Phenomenon,
    Result,
    Spent,
    Verdict,
    charge,
    events,
    happened,
    result,
)
from capgame.history.operation import Completion, Operation, Recorded
from capgame.words import later

ENQUEUE, DEQUEUE, DRAIN = "enqueue", "dequeue", "drain"


def queue(recorded: Recorded, _budget: Budget) -> Result:
    pending: Counter[Any] = Counter()
    sent: set[Any] = set()
    anomalies = []
    for called, op in events(recorded.operations):
        place = op.key, op.value
        if called and op.f == ENQUEUE:
            pending[place] += 1
            sent.add(place)
        elif not called and op.f == DEQUEUE and happened(op):
            if pending[place] > 0:
                pending[place] -= 1
            else:
                anomalies.append(_unfounded(op, op.value, again=place in sent))
    return result(anomalies)


def total_queue(recorded: Recorded, _budget: Budget) -> Result:
    operations = recorded.operations
    sent = Counter((op.key, op.value) for op in operations if op.f == ENQUEUE)
    out = Counter((op.key, element) for op, element in _taken(operations))
    anomalies = [_unfounded(op, element) for op, element in _taken(operations) if (op.key, element) not in sent]
    left = Counter(out)
    lost = []
    for op in operations:
        if op.f == ENQUEUE and happened(op):
            if left[op.key, op.value] > 0:
                left[op.key, op.value] -= 1
            else:
                lost.append(charge(Kind.LOST_ADD, say("checkers.never-came-out", operation=describe(op)), op))
    twice = sum((out - sent).values()) - len(anomalies)
    again = say("checkers.came-out-again", count=twice)
    lines = (again,) if twice else ()
    if lost and any(op.f == DRAIN and op.completion in (None, Completion.INFO) for op in operations):
        why = say("checkers.open-drain", count=len(lost))
        return Result(Verdict.INVALID if anomalies else Verdict.UNKNOWN, tuple(anomalies), why, lines=lines)
    found = sorted([*anomalies, *lost], key=lambda anomaly: anomaly.at)
    return Result(Verdict.INVALID if found else Verdict.VALID, tuple(found), lines=lines)


def _taken(operations: Sequence[Operation]) -> Iterator[tuple[Operation, Any]]:
    """Everything that came out, one by one."""
    for op in operations:
        if op.f == DEQUEUE and happened(op):
            yield op, op.value
        elif op.f == DRAIN and happened(op) and isinstance(op.value, tuple):
            yield from ((op, element) for element in op.value)


def _unfounded(op: Operation, element: Any, *, again: bool = False) -> Anomaly:
    why = say("checkers.came-out-enough") if again else say("checkers.never-sent-in")
    kind = Kind.DOUBLE_ADD if again else Kind.PHANTOM_READ
    which = say("checkers.among-it", element=spelt(element)) if op.f == DRAIN else ""
    return charge(kind, say("checkers.although", why=why, said=describe(op) + which), op)


# ── as `capgame check` offers them

QUEUE = ObjectType("queue", {"enqueue": ANYTHING, "dequeue": ANYTHING, "drain": ANYTHING})
MODEL = Model(
    id="queue",
    title=later("models.queue"),
    definition=later("models.queue-definition"),
    paper="Kingsbury, Jepsen's queue checker",
    complexity="O(n)",
    judge=queue,
    things=(QUEUE,),
    telling=answers("dequeue"),
    begins=Begins.EMPTY,
)
TOTAL_MODEL = Model(
    id="total-queue",
    title=later("models.total-queue"),
    definition=later("models.total-queue-definition"),
    paper="Kingsbury, Jepsen's total-queue checker",
    complexity="O(n)",
    judge=total_queue,
    things=(QUEUE,),
    telling=answers("enqueue", "dequeue", "drain"),
    begins=Begins.EMPTY,
)


# ── A set that only grows, as Jepsen's `set-full` judges it: reads may come late, and no element may be lost.
#
# Of each element that somebody tried to add:
#
#     known         its add was acknowledged, or a read showed it
#     stable        the last read that was asked and shows it was asked after the last that lacks it
#     lost          it was known, and the last read that lacks it was asked after that, and after the last that shows it
#
# Invalid if an element was lost, if a read shows one that nobody ever tried to add, as Jepsen's `set` has it, or one of
# them twice; unknown if none is stable. With the parameter `linearizable` an element that a read lacked after it was
# known is wrong as well. An add that comes again begins anew.
#
# Complexity: O(reads times elements), at the speed of set difference.

ADD = "add"
A_STEP = 64  # elements that a read compares in the time of a step


class Element:
    """What is known of one element: operations, of which a later one counts more."""

    __slots__ = ("absent", "add", "known", "present")

    def __init__(self, add: Operation) -> None:
        self.add = add
        self.known: Operation | None = None
        self.present: Operation | None = None
        self.absent: Operation | None = None

    @property
    def stable(self) -> bool:
        return self.present is not None and _asked(self.absent) < _asked(self.present)

    @property
    def lost(self) -> bool:
        return self.late and _asked(self.present) < _asked(self.absent)

    @property
    def late(self) -> bool:
        """A read that was asked when it was known lacks it."""
        return self.known is not None and (self.known.returned or 0) < _asked(self.absent)


def check_set_full(recorded: Recorded, budget: Budget) -> Result:
    elements: dict[tuple[str, Any], Element] = {}
    expected = _expected(recorded)
    tracked: dict[str, set[Any]] = {}
    anomalies: list[Anomaly] = []
    try:
        for called, op in events(recorded.operations):
            budget.step()
            if op.f == ADD:
                _add(op, elements, tracked.setdefault(op.key, set()), called=called)
            elif not called and happened(op) and isinstance(op.value, tuple):
                budget.step(len(tracked.get(op.key, ())) // A_STEP)
                _read(op, elements, tracked.get(op.key, set()))
                anomalies += _by_itself(op, expected.setdefault(op.key, set()))
    except Spent as spent:
        return Result(Verdict.UNKNOWN, why=str(spent))
    strict = bool(recorded.parameters.get("linearizable"))
    anomalies += [_charged(it) for it in elements.values() if it.lost or (strict and it.stable and it.late)]
    if anomalies:
        return Result(Verdict.INVALID, tuple(sorted(anomalies, key=lambda anomaly: anomaly.at)))
    if not any(it.stable for it in elements.values()):
        return Result(Verdict.UNKNOWN, why=say("checkers.set-unread"))
    return Result(Verdict.VALID)


def _expected(recorded: Recorded) -> dict[str, set[Any]]:
    """What somebody tried to add to each set, at any time, or what it began with."""
    begun = recorded.initial if isinstance(recorded.initial, tuple) else ()
    expected: dict[str, set[Any]] = {op.key: set(begun) for op in recorded.operations}
    for op in recorded.operations:
        if op.f == ADD:
            expected[op.key].add(op.value)
    return expected


def _by_itself(op: Operation, expected: set[Any]) -> Iterator[Anomaly]:
    """What is wrong with a read, whatever others say. An element that nobody added is told once."""
    strange = [it for it in op.value if it not in expected]
    if strange:
        expected.update(strange)
        more = say("checkers.others-like-it", count=len(strange) - 1) if len(strange) > 1 else ""
        said = say("checkers.set-strange", who=who(op), strange=spelt(strange[0]), when=from_node(op), more=more)
        yield charge(Kind.PHANTOM_READ, said, op)
    elif len(set(op.value)) < len(op.value):
        said = say("checkers.set-read-twice", who=who(op), value=spelt(repeated(op.value)), when=from_node(op))
        yield charge(Kind.DOUBLE_ADD, said, op)


def _add(op: Operation, elements: dict[tuple[str, Any], Element], tracked: set[Any], *, called: bool) -> None:
    if called:
        elements[op.key, op.value] = Element(op)
        tracked.add(op.value)
    elif happened(op):
        element = elements[op.key, op.value]
        element.known = element.known or op


def _read(op: Operation, elements: dict[tuple[str, Any], Element], tracked: set[Any]) -> None:
    shown = set(op.value)
    for value in shown & tracked:
        element = elements[op.key, value]
        element.known = element.known or op
        if _asked(element.present) < op.called:
            element.present = op
    for value in tracked - shown:
        element = elements[op.key, value]
        if _asked(element.absent) < op.called:
            element.absent = op


def _asked(op: Operation | None) -> int:
    return -1 if op is None else op.called


def _charged(element: Element) -> Anomaly:
    add, lacking = element.add, element.absent
    assert lacking is not None
    missed = say("checkers.set-missed", who=who(lacking), when=from_node(lacking))
    if element.lost:
        said = say("checkers.set-lost", operation=describe(add), missed=missed)
        return charge(Kind.LOST_ADD, said, add, lacking, at=lacking.ended)
    said = say("checkers.set-stale", operation=describe(add), missed=missed)
    return charge(Kind.STALE_READ, said, lacking, add)


# ── as `capgame check` offers it

GROWING = ObjectType("set-full", {"read": ELEMENTS, "view": ELEMENTS, "add": ANYTHING}, {"linearizable": ANYTHING})
SET_FULL = Model(
    id="set-full",
    title=later("models.set-full"),
    definition=later("models.set-full-definition"),
    paper="Kingsbury, Jepsen's set-full checker",
    complexity="O(reads elements)",
    judge=check_set_full,
    things=(GROWING,),
    telling=answers("read", "view"),
    workloads=("broadcast", "g-set", "set"),
)


# ── A generator of unique ids, as Jepsen's `unique-ids` has it: no two `generate`s are answered alike.


def check_unique_ids(recorded: Recorded, _budget: Budget) -> Result:
    first: dict[Any, Operation] = {}
    anomalies = []
    for op in sorted(filter(happened, recorded.operations), key=lambda op: op.returned or 0):
        other = first.setdefault((op.key, op.value), op)
        if other is not op:
            said = say(
                "checkers.same-id",
                who=who(op),
                value=spelt(op.value),
                when=from_node(op),
                other=who(other),
                then=from_node(other),
            )
            anomalies.append(charge(Phenomenon.DUPLICATE_ELEMENTS, said, op, other))
    return result(anomalies)


# ── as `capgame check` offers it

IDS = ObjectType("unique-ids", {"generate": ANYTHING})
UNIQUE_IDS = Model(
    id="unique-ids",
    title=later("models.unique-ids"),
    definition=later("models.unique-ids-definition"),
    paper="Kingsbury, Jepsen's unique-ids checker",
    complexity="O(n)",
    judge=check_unique_ids,
    things=(IDS,),
    telling=answers("generate"),
    begins=Begins.EMPTY,
)
