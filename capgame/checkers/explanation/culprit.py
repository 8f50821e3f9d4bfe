"""Replacing several anomalies with one, if a single operation explains them all.

A checker blames the response that makes the history impossible. If an earlier response was the wrong one, or an
acknowledged update had no effect, every later response that contradicts it is blamed instead. A response whose removal
makes the history valid is in every minimal witness, and such an update nearly always is. So the witness's operations
are tried first, and the others only in a small history. Reads are tried before updates.

Complexity: one check of the history per candidate.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import NEVER, took_effect
from capgame.checkers.explanation.witness import Witness
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.specs.model import Model
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import tr
from capgame.values.sequential import READ_OPERATIONS

# These models check each key separately, so other keys can be ignored.
PER_KEY_MODEL_IDS = ("register", "cas-register", "append-kv", "set", "counter", "lock")
MAX_ANOMALIES = 100
CULPRIT_WORK = 200_000  # total operations checked, over all attempts
RECHECK_STEPS = 200_000  # search steps per attempt
LOSS_KIND_BY_OPERATION = {
    "write": AnomalyKind.LOST_WRITE,
    "cas": AnomalyKind.LOST_WRITE,
    "append": AnomalyKind.LOST_WRITE,
    "add": AnomalyKind.LOST_ADD,
}


def may_have_one_culprit(judged: CheckResult) -> bool:
    """Whether `with_one_culprit` can change the anomalies at all."""
    return 1 < len(judged.anomalies) <= MAX_ANOMALIES


def with_one_culprit(model: Model, recorded: RecordedHistory, judged: CheckResult, found: Witness) -> CheckResult:
    """Return the result with a single anomaly if one operation explains all of them, and otherwise unchanged."""
    anomalies = judged.anomalies
    if not may_have_one_culprit(judged) or not found.complete:
        return judged
    operations = _relevant_operations(model, recorded, anomalies)
    witness_ids = {op.id for op in found.operations}
    suspects = sorted(
        filter(took_effect, operations), key=lambda op: (op.id not in witness_ids, op.f not in READ_OPERATIONS)
    )
    if model.id in PER_KEY_MODEL_IDS:  # these respect real time, so nothing later can mend the witness
        end = max((NEVER if op.returned is None else op.returned for op in found.operations), default=NEVER)
        suspects = [op for op in suspects if op.id in witness_ids or (op.f not in READ_OPERATIONS and op.called < end)]
    for op in suspects[: CULPRIT_WORK // max(1, len(operations))]:
        rest = replace(recorded, operations=[other for other in operations if other is not op])
        if model.judge(rest, CheckBudget(RECHECK_STEPS, verdict_only=True)).verdict is Verdict.VALID:
            return replace(judged, anomalies=(_culprit_anomaly(op, anomalies, recorded),))
    return judged


def _relevant_operations(model: Model, recorded: RecordedHistory, anomalies: Sequence[Anomaly]) -> Sequence[Operation]:
    """Return the operations that may be involved, or none if no single operation can explain the anomalies."""
    if model.id not in PER_KEY_MODEL_IDS:
        return recorded.operations
    keys = {anomaly.key for anomaly in anomalies}
    return [op for op in recorded.operations if op.key in keys] if len(keys) == 1 else []


def _culprit_anomaly(op: Operation, anomalies: Sequence[Anomaly], recorded: RecordedHistory) -> Anomaly:
    by_id = {other.id: other for other in recorded.operations}
    contradicting = [by_id[anomaly.operations[0]] for anomaly in anomalies if anomaly.operations[0] != op.id]
    kind = anomalies[0].kind if op.f in READ_OPERATIONS else LOSS_KIND_BY_OPERATION.get(op.f, anomalies[0].kind)
    effect = "" if op.f in READ_OPERATIONS else tr("checkers.no-effect")
    message = tr("checkers.contradicted", operation=describe_operation(op), effect=effect, count=len(contradicting))
    return make_anomaly(kind, message, op, *contradicting)
