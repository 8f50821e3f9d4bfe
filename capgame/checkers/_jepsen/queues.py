"""Queues, as Jepsen's `queue` and `total-queue` judge them: neither looks at the order in which elements come out.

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
    Begins,
    Model,
    ObjectType,
)
from capgame.checkers.picture import describe
from capgame.checkers.referee import events, happened
from capgame.checkers.sentence import spelt
from capgame.checkers.stats import answers
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result, Verdict, charge, result
from capgame.history.operation import Completion, Operation, Recorded
from capgame.words import later, say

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
