"""Finds the update whose second application could explain a wrong answer."""

from __future__ import annotations

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.registers.durability import stored_value
from capgame.game.service import Service
from capgame.history.operation import FAIL, Operation
from capgame.soak.case import case_script
from capgame.values.sequential import CAS, READ_OPERATIONS, TRANSFER, Register
from capgame.views.sequence.messages import proof_operations, record_messages


def find_resent_update(service: Service, anomaly: Anomaly) -> Operation | None:
    """Return the update of a finished run that most likely took effect twice, or None if none fits the anomaly."""
    operations = service.judge.history.operations
    resent = [
        op
        for op in operations
        if op.attempts > 1 and op.f not in READ_OPERATIONS and op.completion is not FAIL and op.at <= anomaly.at
        if anomaly.key == op.key or (op.f == TRANSFER and anomaly.key == op.value[0])
    ]
    if not resent or anomaly.kind is AnomalyKind.DIVERGED_WRITE:  # replicas must agree however often it was applied
        return None
    blamed = operations[anomaly.operations[0] - 1]
    if not isinstance(service.workload.sequential, Register) or (blamed.f == CAS and blamed.ended == anomaly.at):
        return next((op for op in resent if op.id in anomaly.operations), resent[-1])
    # The second application of a write brings its value back after a newer one.
    seen = [blamed.value] if blamed.f in READ_OPERATIONS else list(service.final_values.get(anomaly.key, {}).values())
    write = next((op for op in resent if stored_value(op) in seen), None)
    return write if write is not None and _outlasts_another_write(service, anomaly, write) else None


def _outlasts_another_write(service: Service, anomaly: Anomaly, write: Operation) -> bool:
    """Return whether a node was still working on the write after another write of the proof had begun."""
    recording = record_messages(service.config, case_script(service.level), write.at, anomaly.at)
    proof = proof_operations(service.judge.history.operations, anomaly)
    last_us = recording.last_activity_us(write)
    return any(op.at <= last_us for op in proof if op is not write and op.f not in READ_OPERATIONS)
