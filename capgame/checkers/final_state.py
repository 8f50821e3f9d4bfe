"""The state of the replicas at the end of a run."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Mapping, Sequence, Set
from typing import Any, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases

FinalValues = Mapping[str, Mapping[str, Any]]  # key -> node -> the replica's final value
Promotions = Sequence[tuple[int, str]]  # (time in microseconds, promoted node), in order


class FinalState(NamedTuple):
    """A finished run and its replicas' final values. `at` is when they were read, in microseconds."""

    operations: Sequence[Operation]
    finals: FinalValues
    promotions: Promotions = ()
    at: int = 0
    context: phrases.NodeContext = phrases.no_context
    imbalances: Sequence[Anomaly] | None = None  # what is wrong with the sums, if that is known and needs no guess
    applied_to: Callable[[str], Set[int]] | None = None  # gives the ids of the updates in a sum, if they are known

    def operation(self, op_id: int) -> Operation:
        """Return an operation of a simulated run, whose ids count from 1."""
        return self.operations[op_id - 1]

    def blamed_by(self, anomaly: Anomaly) -> Operation:
        """Return the operation that an anomaly of a simulated run blames."""
        return self.operation(anomaly.operations[0])


def superseding_promotion(write: Operation, promotions: Promotions) -> tuple[int, str] | None:
    """Return the latest promotion before the write was acknowledged, if it promoted a node other than the responder."""
    if write.ended is None:
        return None
    index = bisect_right(promotions, write.ended, key=lambda promotion: promotion[0])
    if index == 0 or write.node in (None, promotions[index - 1][1]):
        return None
    return promotions[index - 1]


def is_disagreement(anomaly: Anomaly) -> bool:
    """Return whether this is about replicas that differ, and not about a write that a replaced leader lost."""
    return anomaly.kind is AnomalyKind.DIVERGED_WRITE and len(anomaly.nodes) > 1


def divergence_anomaly(key: str, shown: Mapping[str, Any], updates: Sequence[Operation], at: int) -> Anomaly:
    """Build the anomaly for a key whose replicas differ at the end. It names the update that was invoked last."""
    last = sorted(updates, key=lambda op: op.called)[-1:]
    operations = tuple(op.id for op in last)
    return Anomaly(AnomalyKind.DIVERGED_WRITE, at, key, operations, tuple(shown), phrases.replicas_disagree(key, shown))
