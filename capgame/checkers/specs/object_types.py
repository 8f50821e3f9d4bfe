"""The operations that each kind of object supports, and the types of their values.

A model rejects a history with other operations. Counters and sets both have a `read`, so the type of the response is
checked as well. A response of the wrong type among correct ones is not a mismatch but an anomaly, which is left to the
checker.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from capgame.checkers.history.formats.kafka import is_pair
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.value_types import is_number
from capgame.i18n import tr_lazy
from capgame.values.sequential import READ_OPERATIONS


class ValueSpec(NamedTuple):
    """The type of an update's argument or a read's response. If `fits` is None, any value fits."""

    description: str = ""
    fits: Callable[[Any], bool] | None = None
    judged: bool = False  # if some values fit, the checker reports the others as anomalies


@dataclass(frozen=True, slots=True)
class ObjectType:
    """A kind of object. It is named after its workload, if there is one."""

    name: str
    operations: Mapping[str, ValueSpec]
    parameters: Mapping[str, ValueSpec] = field(default_factory=dict)  # the parameters that its checkers accept


class TypeMismatch(NamedTuple):
    """The first operation that an object type (`thing`) does not support, with its index in the history (`place`)."""

    place: int
    op: Operation
    thing: ObjectType


def find_type_mismatch(recorded: RecordedHistory, things: Sequence[ObjectType]) -> TypeMismatch | None:
    """Return the mismatch for the object type that fits the longest prefix of the history, or None if one fits fully.

    A history that names its workload is compared only with that type. O(operations).
    """
    for_workload = [object_type for object_type in things if object_type.name == recorded.workload]
    mismatches = [_first_mismatch(recorded.operations, object_type) for object_type in for_workload or things]
    return (
        None if None in mismatches else max(filter(None, mismatches), default=None, key=lambda mismatch: mismatch.place)
    )


def _first_mismatch(operations: Sequence[Operation], object_type: ObjectType) -> TypeMismatch | None:
    specs, names = object_type.operations, {op.f for op in operations}
    tests = {name: spec.fits for name, spec in specs.items() if name in names and spec.fits}
    for name in [name for name in tests if specs[name].judged]:
        if any(op.f == name and _has_value(op) and tests[name](op.value) for op in operations):
            del tests[name]
    tests |= dict.fromkeys(names - specs.keys(), _reject)
    if tests:
        for index, op in enumerate(operations):
            test = tests.get(op.f)
            if test is not None and not test(op.value) and (op.f not in specs or _has_value(op)):
                return TypeMismatch(index, op, object_type)
    return None


def _reject(_value: Any) -> bool:
    return False


def _has_value(op: Operation) -> bool:
    """Return whether the operation's value is meaningful. That of an unanswered read is not."""
    return op.f not in READ_OPERATIONS or (op.value is not None and op.completion is Completion.OK)


def is_tuple(value: Any) -> bool:
    return type(value) is tuple


def _is_count(value: Any) -> bool:
    return type(value) is int and value >= 0


def _is_bool(value: Any) -> bool:
    return type(value) is bool


ANY_TYPE = ValueSpec()
NUMBER = ValueSpec(tr_lazy("records.a-number"), is_number)
ELEMENTS = ValueSpec(tr_lazy("models.its-elements"), is_tuple, judged=True)

REGISTER_TYPE = ObjectType("register", {"read": ANY_TYPE, "write": ANY_TYPE})
CAS_REGISTER_TYPE = ObjectType("register", {**REGISTER_TYPE.operations, "cas": ValueSpec("[old new]", is_pair)})
WHOLE_NUMBER = ValueSpec(tr_lazy("models.a-whole-number"), _is_count)
BOOLEAN = ValueSpec(tr_lazy("models.a-truth"), _is_bool)
