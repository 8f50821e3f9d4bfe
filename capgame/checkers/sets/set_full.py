"""A grow-only set, checked like Jepsen's `set-full`: reads may be stale, but no element may be lost.

An element whose add was invoked is:

    known    once its add is acknowledged, or a read shows it
    stable   if the last read that shows it was invoked after the last read that lacks it
    lost     if the last read that lacks it was invoked after it was known, and after the last read that shows it

The history is invalid if an element is lost, or if a read shows an element twice or one that was never added. It is
unknown if no element is stable. With the `linearizable` parameter, any read that lacks a known element is wrong too. A
repeated add resets the element.

Complexity: O(reads x elements), in set operations.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.events import iter_events, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.messages.phrases import format_value, from_node, session_name
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.sets.messages import first_duplicate
from capgame.checkers.specs.coverage import operations_named
from capgame.checkers.specs.model import Model
from capgame.checkers.specs.object_types import ANY_TYPE, ELEMENTS, ObjectType
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import tr_lazy

ADD = "add"
ELEMENTS_PER_STEP = 64  # elements that a read can compare for one budget step


class ElementHistory:
    """One element's add, the operation that made it known, and the last reads that showed and lacked it."""

    __slots__ = ("absent", "add", "known", "present")

    def __init__(self, add: Operation) -> None:
        self.add = add
        self.known: Operation | None = None
        self.present: Operation | None = None
        self.absent: Operation | None = None

    @property
    def stable(self) -> bool:
        return self.present is not None and _call_index(self.absent) < _call_index(self.present)

    @property
    def lost(self) -> bool:
        return self.late and _call_index(self.present) < _call_index(self.absent)

    @property
    def late(self) -> bool:
        """Whether a read that was invoked after the element was known lacks it."""
        return self.known is not None and (self.known.returned or 0) < _call_index(self.absent)


def check_set_full(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
    elements: dict[tuple[str, Any], ElementHistory] = {}
    expected = _attempted_elements(recorded)
    tracked: dict[str, set[Any]] = {}
    anomalies: list[Anomaly] = []
    try:
        for called, op in iter_events(recorded.operations):
            budget.step()
            if op.f == ADD:
                _record_add(op, elements, tracked.setdefault(op.key, set()), called=called)
            elif not called and took_effect(op) and isinstance(op.value, tuple):
                budget.step(len(tracked.get(op.key, ())) // ELEMENTS_PER_STEP)
                _record_read(op, elements, tracked.get(op.key, set()))
                anomalies += _malformed_read_anomalies(op, expected.setdefault(op.key, set()))
    except BudgetExhausted as exhausted:
        if anomalies:  # a malformed read stays wrong whatever the rest of the history holds
            return CheckResult(Verdict.INVALID, tuple(anomalies), tr("checkers.maybe-more", spent=exhausted))
        return CheckResult(Verdict.UNKNOWN, why=str(exhausted))
    strict = bool(recorded.parameters.get("linearizable"))
    anomalies += [
        _missing_element_anomaly(element)
        for element in elements.values()
        if element.lost or (strict and element.stable and element.late)
    ]
    if anomalies:
        return CheckResult(Verdict.INVALID, tuple(sorted(anomalies, key=lambda anomaly: anomaly.at)))
    if not any(element.stable for element in elements.values()):
        return CheckResult(Verdict.UNKNOWN, why=tr("checkers.set-unread"))
    return CheckResult(Verdict.VALID)


def _attempted_elements(recorded: RecordedHistory) -> dict[str, set[Any]]:
    """Return, by key, the initial elements and all those whose add was ever invoked."""
    initial = recorded.initial if isinstance(recorded.initial, tuple) else ()
    expected: dict[str, set[Any]] = {op.key: set(initial) for op in recorded.operations}
    for op in recorded.operations:
        if op.f == ADD:
            expected[op.key].add(op.value)
    return expected


def _malformed_read_anomalies(op: Operation, expected: set[Any]) -> Iterator[Anomaly]:
    """Yield an anomaly if a read has a duplicate or a never-added element. Each unknown element is reported once."""
    unexpected = [element for element in op.value if element not in expected]
    if unexpected:
        expected.update(unexpected)
        more = tr("checkers.others-like-it", count=len(unexpected) - 1) if len(unexpected) > 1 else ""
        message = tr(
            "checkers.set-strange",
            who=session_name(op),
            strange=format_value(unexpected[0]),
            when=from_node(op),
            more=more,
        )
        yield make_anomaly(AnomalyKind.PHANTOM_READ, message, op)
    elif len(set(op.value)) < len(op.value):
        message = tr(
            "checkers.set-read-twice",
            who=session_name(op),
            value=format_value(first_duplicate(op.value)),
            when=from_node(op),
        )
        yield make_anomaly(AnomalyKind.DOUBLE_ADD, message, op)


def _record_add(
    op: Operation, elements: dict[tuple[str, Any], ElementHistory], tracked: set[Any], *, called: bool
) -> None:
    if called:
        elements[op.key, op.value] = ElementHistory(op)
        tracked.add(op.value)
    elif took_effect(op):
        element = elements[op.key, op.value]
        element.known = element.known or op


def _record_read(op: Operation, elements: dict[tuple[str, Any], ElementHistory], tracked: set[Any]) -> None:
    shown = set(op.value)
    for value in shown & tracked:
        element = elements[op.key, value]
        element.known = element.known or op
        if _call_index(element.present) < op.called:
            element.present = op
    for value in tracked - shown:
        element = elements[op.key, value]
        if _call_index(element.absent) < op.called:
            element.absent = op


def _call_index(op: Operation | None) -> int:
    return -1 if op is None else op.called


def _missing_element_anomaly(element: ElementHistory) -> Anomaly:
    add, lacking = element.add, element.absent
    assert lacking is not None
    missed = tr("checkers.set-missed", who=session_name(lacking), when=from_node(lacking))
    if element.lost:
        message = tr("checkers.set-lost", operation=describe_operation(add), missed=missed)
        return make_anomaly(AnomalyKind.LOST_ADD, message, add, lacking, at=lacking.ended)
    message = tr("checkers.set-stale", operation=describe_operation(add), missed=missed)
    return make_anomaly(AnomalyKind.STALE_READ, message, lacking, add)


GROW_ONLY_SET_TYPE = ObjectType(
    "set-full", {"read": ELEMENTS, "view": ELEMENTS, "add": ANY_TYPE}, {"linearizable": ANY_TYPE}
)
SET_FULL_MODEL = Model(
    id="set-full",
    title=tr_lazy("models.set-full"),
    definition=tr_lazy("models.set-full-definition"),
    paper="Kingsbury, Jepsen's set-full checker",
    complexity="O(reads elements)",
    judge=check_set_full,
    things=(GROW_ONLY_SET_TYPE,),
    telling=operations_named("read", "view"),
    workloads=("broadcast", "g-set", "set"),
)
