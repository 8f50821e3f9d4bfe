"""A set that only grows, as Jepsen's `set-full` judges it: reads may come late, and no element may be lost.

Of each element that somebody tried to add:

    known         its add was acknowledged, or a read showed it
    stable        the last read that was asked and shows it was asked after the last that lacks it
    lost          it was known, and the last read that lacks it was asked after that, and after the last that shows it

Invalid if an element was lost, if a read shows one that nobody ever tried to add, as Jepsen's `set` has it, or one of
them twice; unknown if none is stable. With the parameter `linearizable` an element that a read lacked after it was
known is wrong as well. An add that comes again begins anew.

Complexity: O(reads times elements), at the speed of set difference.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from capgame.checkers.model import (
    ANYTHING,
    ELEMENTS,
    Model,
    ObjectType,
)
from capgame.checkers.picture import describe
from capgame.checkers.referee import events, happened
from capgame.checkers.sentence import from_node, spelt, who
from capgame.checkers.set import repeated
from capgame.checkers.stats import answers
from capgame.checkers.verdict import Anomaly, Budget, Kind, Result, Spent, Verdict, charge
from capgame.history.operation import Operation, Recorded
from capgame.words import later, say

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


def check(recorded: Recorded, budget: Budget) -> Result:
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
MODEL = Model(
    id="set-full",
    title=later("models.set-full"),
    definition=later("models.set-full-definition"),
    paper="Kingsbury, Jepsen's set-full checker",
    complexity="O(reads elements)",
    judge=check,
    things=(GROWING,),
    telling=answers("read", "view"),
    workloads=("broadcast", "g-set", "set"),
)
