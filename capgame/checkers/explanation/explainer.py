"""The explanation of a history's first anomaly: a witness, a walkthrough, a message and a diagram.

`witness.py` finds a minimal set of operations that shows the anomaly, `walkthrough.py` orders or tallies them, and
`diagram.py` lays them out. The message is the checker's own; if that only says that no order explains a response, it
lists the witness instead.

The work is bounded by `witness.DEFAULT_WITNESS_WORK`.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import NEVER
from capgame.checkers.explanation.diagram import HistoryAnnotation, HistorySlice, build_slice
from capgame.checkers.explanation.walkthrough import (
    CAUSAL_MODEL_IDS,
    LINEARIZABLE_MODEL_IDS,
    Walkthrough,
    WalkthroughKind,
    build_walkthrough,
)
from capgame.checkers.explanation.witness import DEFAULT_WITNESS_WORK, Witness, find_witness
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.registers.feeds import is_feed
from capgame.checkers.registers.pruning import prune_history
from capgame.checkers.specs.model import Model
from capgame.checkers.verdict import CheckResult
from capgame.i18n import tr

VERSIONED_MODEL_IDS = (*LINEARIZABLE_MODEL_IDS, *CAUSAL_MODEL_IDS, "sequential")
# register models in which irrelevant pending updates can be pruned
TOTAL_ORDER_MODEL_IDS = (
    "register",
    "cas-register",
    "sequential",
)
MAX_OPERATIONS_NAMED = 4  # in one message
MAX_TALLIED_DRAWN = 4  # tallied operations drawn in addition to the witness
MAX_OPERATIONS_DRAWN = 40  # a diagram shows the last operations before the anomaly


@dataclass(frozen=True, slots=True)
class AnomalyExplanation:
    anomaly: Anomaly  # as reported for the whole history
    witness: Witness
    story: Walkthrough
    sentence: str
    versions: bool  # whether values are shown as register versions
    slice: HistorySlice


def explain_first_anomaly(
    model: Model,
    recorded: RecordedHistory,
    judged: CheckResult,
    happenings: Sequence[HistoryAnnotation] = (),
    work: int = DEFAULT_WITNESS_WORK,
) -> AnomalyExplanation | None:
    """Explain the first anomaly of a result. Return None if there is none."""
    if not judged.anomalies:
        return None
    anomaly = judged.anomalies[0]
    if len(recorded.operations) > work and model.id in TOTAL_ORDER_MODEL_IDS and not is_feed(recorded):
        recorded = replace(recorded, operations=prune_history(recorded.operations, anomaly.operations))
    witness = find_witness(recorded, model.judge, anomaly, work)
    blamed = next((op for op in witness.operations if op.id in anomaly.operations[:1]), None)
    drawn = _operations_to_draw(witness.operations, blamed)
    walkthrough = build_walkthrough(model.id, drawn, blamed, recorded, NEVER if witness.end is None else witness.end)
    if walkthrough.how is WalkthroughKind.COUNTED:
        drawn = _with_tallied_operations(drawn, walkthrough)
    message = _best_message(witness, anomaly, blamed)
    versions = model.id in VERSIONED_MODEL_IDS or any(op.f in ("write", "cas") for op in witness.operations)
    slice_ = build_slice(drawn, anomaly.operations, happenings, timed=recorded.timed, versions=versions)
    return AnomalyExplanation(anomaly, witness, walkthrough, message, versions, slice_)


def _operations_to_draw(operations: Sequence[Operation], blamed: Operation | None) -> list[Operation]:
    """Return the last operations that fit in a diagram, always including the blamed one."""
    kept = list(operations[-MAX_OPERATIONS_DRAWN:])
    return kept if blamed is None or blamed in kept else [blamed, *kept[1:]]


def _with_tallied_operations(operations: list[Operation], walkthrough: Walkthrough) -> list[Operation]:
    """Add the last few tallied operations, which the message refers to."""
    present = {op.id for op in operations}
    return operations + [
        step.operation for step in walkthrough.lines[-MAX_TALLIED_DRAWN:] if step.operation.id not in present
    ]


def _best_message(witness: Witness, anomaly: Anomaly, blamed: Operation | None) -> str:
    """Return the most specific message: for the whole history, for the witness alone, or one that lists the witness."""
    for candidate in (anomaly, witness.anomaly):
        if not candidate.answer:
            return candidate.sentence
    others = [op for op in witness.operations if op is not blamed]
    if not others or len(others) > MAX_OPERATIONS_NAMED or not witness.complete:
        return anomaly.sentence
    return tr(
        "checkers.no-order-of-these",
        answer=anomaly.answer,
        others=tr("words.semicolon").join(map(describe_operation, others)),
    )
