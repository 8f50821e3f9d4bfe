"""Register responses with a value that their key can never have held, under any order or consistency model.

A value is reachable if it is the initial one, was written, or was stored by a cas that expected a reachable value. A
response that needs any other value is blamed. The value stored by a blamed cas still counts as reachable.

Complexity: O(n log n).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import group_by_key, had_no_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.registers.diagnosis import diagnose_operation, written_value
from capgame.checkers.registers.steps import NO_VALUE, RegisterStep, RegisterSteps, readers_by_value
from capgame.values.sequential import CAS, WRITE

KeyAndValue = tuple[str, Any]


def find_phantoms(
    steps: RegisterSteps, operations: Sequence[Operation], context: NodeContext = no_context
) -> Iterator[Anomaly]:
    """Yield an anomaly for each phantom, in order of completion."""
    cas_by_expected = readers_by_value([step for step in steps.all if step.writes is not NO_VALUE])
    reachable: set[KeyAndValue] = set()
    _mark_reachable(reachable, {(step.key, steps.initial) for step in steps.all}, cas_by_expected)
    _mark_reachable(
        reachable, _written_values(step for step in steps.all if step.observes is NO_VALUE), cas_by_expected
    )
    observers = [step for step in steps.all if not step.optional and step.observes is not NO_VALUE]
    if all((step.key, step.observes) in reachable for step in observers):
        return
    refused = group_by_key(op for op in operations if had_no_effect(op))
    for step in sorted(observers, key=lambda step: step.op.returned or 0):
        if (step.key, step.observes) not in reachable:
            failed_updates = refused.get(step.key, ())
            anomaly = diagnose_operation(step.op, failed_updates, steps.initial, context)
            yield _at_last_refusal(anomaly, step, failed_updates)
            _mark_reachable(reachable, _written_values([step]), cas_by_expected)


def _at_last_refusal(anomaly: Anomaly, step: RegisterStep, refused: Iterable[Operation]) -> Anomaly:
    """Date the anomaly to the last failure of an update of that value, which until then might have explained it."""
    updates = (op for op in refused if op.f in (WRITE, CAS) and written_value(op) == step.observes)
    last = max(updates, key=lambda op: op.returned or 0, default=step.op)
    if last.ended is None or (last.returned or 0) <= (step.op.returned or 0):
        return anomaly
    return replace(anomaly, at=last.ended, operations=tuple(dict.fromkeys((*anomaly.operations, last.id))))


def _written_values(steps: Iterable[RegisterStep]) -> Iterator[KeyAndValue]:
    return ((step.key, step.writes) for step in steps if step.writes is not NO_VALUE)


def _mark_reachable(
    reachable: set[KeyAndValue],
    values: Iterable[KeyAndValue],
    cas_by_expected: Mapping[KeyAndValue, Sequence[RegisterStep]],
) -> None:
    """Add these values to `reachable`, with every value that a chain of cas operations can derive from them."""
    waiting = list(values)
    while waiting:
        key_value = waiting.pop()
        if key_value not in reachable:
            reachable.add(key_value)
            waiting += _written_values(cas_by_expected.get(key_value, ()))
