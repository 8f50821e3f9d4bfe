"""Eventual consistency of registers, as far as one response can violate it: a read must return a written value.

Staleness is unbounded (Vogels 2009). `durability.register_divergences` checks that the replicas converge.
Complexity: O(1) per operation.
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.events import had_no_effect
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.messages import phrases, register_anomalies
from capgame.checkers.registers.diagnosis import no_order_anomaly
from capgame.values.sequential import CAS, INITIAL_VALUE, READ


class EventualChecker:
    """An online checker that blames reads of values that were never written, or whose write failed."""

    def __init__(self, context: phrases.NodeContext = phrases.no_context, initial: Any = INITIAL_VALUE) -> None:
        self._context = context
        self._initial = initial
        self._written: dict[tuple[str, Any], list[Operation]] = {}
        self._updates = Counter[str]()  # by key: how many may have taken effect

    def invoke(self, op: Operation) -> None:
        if op.f != READ:
            value = op.value[1] if op.f == CAS else op.value
            self._written.setdefault((op.key, value), []).append(op)
            self._updates[op.key] += 1

    def complete(self, op: Operation) -> Anomaly | None:
        if op.f != READ and had_no_effect(op):
            self._updates[op.key] -= 1
            declined = op.f == CAS and op.completion is Completion.OK
            if declined and op.value[0] == self._initial and not self._updates[op.key]:
                return no_order_anomaly(
                    AnomalyKind.PHANTOM_READ, phrases.describe_action_and_time(op), op, self._context
                )
        if op.f != READ or op.completion is not Completion.OK or op.value == self._initial:
            return None
        writes = self._written.get((op.key, op.value), [])
        if any(write.completion is not Completion.FAIL and not write.no for write in writes):
            return None
        write = writes[0] if writes else None
        message = (
            register_anomalies.unwritten_value_message(op, self._context)
            if write is None
            else register_anomalies.failed_write_message(op, write, self._context)
        )
        evidence = (op.id,) if write is None else (op.id, write.id)
        assert op.ended is not None, "the operation must be complete"
        return Anomaly(
            AnomalyKind.PHANTOM_READ,
            op.ended,
            op.key,
            evidence,
            (op.node,) if op.node else (),
            message.sentence,
            because=message.because,
        )
