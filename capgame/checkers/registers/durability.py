"""Durability and agreement of registers at the end of a run.

An acknowledged write is lost if no replica ends with its value, or with that of a write that may have followed it. Real
time only orders a write that returned before another was invoked. So each final value *covers* the writes invoked
before some event:

    final value                           covers the writes invoked before
    from an acknowledged write            that write's return
    from a pending or `info` write        the end of time, because it is concurrent with all later writes
    initial, unwritten or from a failure  nothing

Complexity: O(writes + keys x replicas). A key with no reachable replica is unknown, not lost. Jepsen's `set` checker
applies the same idea to elements.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.final_state import FinalState, FinalValues, superseding_promotion
from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.checkers.messages import register_anomalies
from capgame.values.sequential import CAS, WRITE

REGISTER_UPDATES = (WRITE, CAS)
COVERS_NOTHING = -1
COVERS_EVERYTHING = sys.maxsize


def lost_writes(ending: FinalState) -> list[Anomaly]:
    """Return an anomaly for each acknowledged write that is lost, in invocation order."""
    return [_lost_write_anomaly(op, ending) for op in uncovered_writes(ending)]


def uncovered_writes(ending: FinalState) -> list[Operation]:
    """Return the acknowledged writes that no replica's value covers."""
    covered_until = _covered_until_by_key(ending.operations, ending.finals)
    writes = _acknowledged_updates(ending.operations)
    return [op for op in writes if op.called > covered_until.get(op.key, COVERS_EVERYTHING)]


def register_divergences(ending: FinalState) -> list[Anomaly]:
    """Return a `diverged-write` for each key whose replicas differ at the end, regardless of promotions."""
    writers = {(op.key, stored_value(op)): op.id for op in ending.operations if op.f in REGISTER_UPDATES}
    anomalies = []
    for key, replicas in ending.finals.items():
        values = dict.fromkeys(replicas.values())
        if len(values) > 1:
            writes = tuple(writers[key, value] for value in values if (key, value) in writers)
            writes = writes or tuple(op.id for op in ending.operations if op.key == key)[-1:]
            message = register_anomalies.replica_disagreement_message(key, replicas)
            anomalies.append(Anomaly(AnomalyKind.DIVERGED_WRITE, ending.at, key, writes, tuple(replicas), message))
    return anomalies


def stored_value(op: Operation) -> Any:
    """Return the value that an update stores if it takes effect."""
    return op.value[1] if op.f == CAS and isinstance(op.value, tuple) and len(op.value) == 2 else op.value


def _acknowledged_updates(operations: Iterable[Operation]) -> Iterator[Operation]:
    return (op for op in operations if op.f in REGISTER_UPDATES and op.completion is OK and not op.no)


def _covered_until_by_key(operations: Iterable[Operation], finals: FinalValues) -> dict[str, int]:
    """Return, for each key with a final value, the event after which every invoked write is lost."""
    covered_until = {key: COVERS_NOTHING for key, replicas in finals.items() if replicas}
    for op in operations:
        if op.f in REGISTER_UPDATES and op.key in covered_until and stored_value(op) in finals[op.key].values():
            covered_until[op.key] = max(covered_until[op.key], covers_until(op))
    return covered_until


def covers_until(write: Operation) -> int:
    """Return the event before which the writes were invoked that this one may have overwritten."""
    if write.completion is FAIL or write.no:
        return COVERS_NOTHING
    if write.completion is OK:
        assert write.returned is not None
        return write.returned
    return COVERS_EVERYTHING


def _lost_write_anomaly(write: Operation, final_state: FinalState) -> Anomaly:
    replicas, promoted = final_state.finals[write.key], superseding_promotion(write, final_state.promotions)
    if promoted is None:
        return make_anomaly(
            AnomalyKind.LOST_WRITE,
            register_anomalies.lost_write_message(write, replicas, final_state.context),
            write,
            at=final_state.at,
        )
    message = register_anomalies.diverged_write_message(write, promoted, replicas, final_state.context)
    return make_anomaly(AnomalyKind.DIVERGED_WRITE, message, write, at=final_state.at)
