"""Queues, checked like Jepsen's `queue` and `total-queue`.

`queue`: every dequeued element had been enqueued, and not yet dequeued.
`total-queue`: every acknowledged element is eventually dequeued or drained, and nothing comes out that was never
enqueued. Duplicates are counted, but allowed.

An element counts as enqueued from its invocation, whatever the outcome. Complexity: O(n).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import iter_events, took_effect
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.messages.phrases import format_value
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.model import InitialValueSpec, Model
from capgame.checkers.specs.object_types import ANY_TYPE, ObjectType
from capgame.checkers.verdict import CheckResult, Verdict, result_from_anomalies
from capgame.i18n import tr_lazy

ENQUEUE, DEQUEUE, DRAIN = "enqueue", "dequeue", "drain"


def check_queue(recorded: RecordedHistory, _budget: CheckBudget) -> CheckResult:
    pending: Counter[Any] = Counter()
    sent: set[Any] = set()
    anomalies = []
    for called, op in iter_events(recorded.operations):
        key_element = op.key, op.value
        if called and op.f == ENQUEUE:
            pending[key_element] += 1
            sent.add(key_element)
        elif not called and op.f == DEQUEUE and took_effect(op):
            if pending[key_element] > 0:
                pending[key_element] -= 1
            else:
                anomalies.append(_unexpected_element_anomaly(op, op.value, again=key_element in sent))
    return result_from_anomalies(anomalies)


def check_total_queue(recorded: RecordedHistory, _budget: CheckBudget) -> CheckResult:
    operations = recorded.operations
    sent = Counter((op.key, op.value) for op in operations if op.f == ENQUEUE)
    dequeued = Counter((op.key, element) for op, element in _dequeued_elements(operations))
    anomalies = [
        _unexpected_element_anomaly(op, element)
        for op, element in _dequeued_elements(operations)
        if (op.key, element) not in sent
    ]
    unmatched = Counter(dequeued)
    lost = []
    for op in operations:
        if op.f == ENQUEUE and took_effect(op):
            if unmatched[op.key, op.value] > 0:
                unmatched[op.key, op.value] -= 1
            else:
                lost.append(
                    make_anomaly(
                        AnomalyKind.LOST_ADD, tr("checkers.never-came-out", operation=describe_operation(op)), op
                    )
                )
    duplicates = sum((dequeued - sent).values()) - len(anomalies)
    duplicates_note = tr("checkers.came-out-again", count=duplicates)
    lines = (duplicates_note,) if duplicates else ()
    if lost and any(op.f == DRAIN and op.completion in (None, Completion.INFO) for op in operations):
        why = tr("checkers.open-drain", count=len(lost))
        return CheckResult(Verdict.INVALID if anomalies else Verdict.UNKNOWN, tuple(anomalies), why, lines=lines)
    all_anomalies = sorted([*anomalies, *lost], key=lambda anomaly: anomaly.at)
    return CheckResult(Verdict.INVALID if all_anomalies else Verdict.VALID, tuple(all_anomalies), lines=lines)


def _dequeued_elements(operations: Sequence[Operation]) -> Iterator[tuple[Operation, Any]]:
    """Yield (operation, element) for every element that was dequeued or drained."""
    for op in operations:
        if op.f == DEQUEUE and took_effect(op):
            yield op, op.value
        elif op.f == DRAIN and took_effect(op) and isinstance(op.value, tuple):
            yield from ((op, element) for element in op.value)


def _unexpected_element_anomaly(op: Operation, element: Any, *, again: bool = False) -> Anomaly:
    why = tr("checkers.came-out-enough") if again else tr("checkers.never-sent-in")
    kind = AnomalyKind.DOUBLE_ADD if again else AnomalyKind.PHANTOM_READ
    which = tr("checkers.among-it", element=format_value(element)) if op.f == DRAIN else ""
    return make_anomaly(kind, tr("checkers.although", why=why, clause=describe_operation(op) + which), op)


QUEUE_TYPE = ObjectType("queue", {"enqueue": ANY_TYPE, "dequeue": ANY_TYPE, "drain": ANY_TYPE})
QUEUE_MODEL = Model(
    id="queue",
    title=tr_lazy("models.queue"),
    definition=tr_lazy("models.queue-definition"),
    paper="Kingsbury, Jepsen's queue checker",
    complexity="O(n)",
    judge=check_queue,
    things=(QUEUE_TYPE,),
    telling=operations_named("dequeue"),
    begins=InitialValueSpec.EMPTY,
)
TOTAL_QUEUE_MODEL = Model(
    id="total-queue",
    title=tr_lazy("models.total-queue"),
    definition=tr_lazy("models.total-queue-definition"),
    paper="Kingsbury, Jepsen's total-queue checker",
    complexity="O(n)",
    judge=check_total_queue,
    things=(QUEUE_TYPE,),
    telling=operations_named("enqueue", "dequeue", "drain"),
    begins=InitialValueSpec.EMPTY,
)
