"""The JSON document that `capgame check --json` prints for one history."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import NEVER
from capgame.checkers.explanation.diagram import HistoryAnnotation, HistorySlice, OperationBar
from capgame.checkers.explanation.explainer import AnomalyExplanation
from capgame.checkers.history.operation import EdnLiteral, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.skipped import AffectedVerdicts, SkippedInput
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.registers.initial_state import InitialValue
from capgame.checkers.specs.coverage import CompletionStats
from capgame.checkers.specs.model import Model
from capgame.checkers.verdict import CheckResult
from capgame.cli.checking.text_report import MAX_WITNESS_OPERATIONS, anomaly_counts

FORMAT = "capgame-check-1"


def check_document(
    model: Model | None,
    recorded: RecordedHistory,
    result: CheckResult,
    explanation: AnomalyExplanation | None,
    minimum_anomalies: int | None,
    retry_option: str = "",
    stats: CompletionStats | None = None,
) -> dict[str, Any]:
    operations_by_id = {op.id: op for op in recorded.operations} if result.anomalies else {}
    return {
        "format": FORMAT,
        "history": recorded.source,
        "model": None if model is None else model.id,
        "verdict": result.verdict.value,
        "why": result.why,
        "may_decide": retry_option,
        "operations": recorded.operations_read,
        "by_f": None if stats is None else {f: counts._asdict() for f, counts in stats.items()},
        "timed": recorded.timed,
        "silent": recorded.silent,
        "skipped": [_skipped_json(skipped) for skipped in recorded.skipped],
        "notes": [*recorded.unused_options, *recorded.notes, *result.notes],
        "decided": list(result.decided),
        "undecided": list(result.undecided),
        "counts": anomaly_counts(result),
        "anomalies": [_anomaly_json(anomaly, recorded, operations_by_id) for anomaly in result.anomalies],
        "fewest_charges": minimum_anomalies,
        "facts": dict(result.facts),
        "explanation": None if explanation is None else _explanation_json(explanation, recorded),
    }


def _skipped_json(skipped: SkippedInput) -> dict[str, Any]:
    return {
        "part": skipped.part.value,
        "name": skipped.name,
        "count": skipped.count,
        "line": skipped.line or None,
        "could_change": [name for name in ("valid", "invalid") if AffectedVerdicts[name.upper()] in skipped.doubt],
    }


def _anomaly_json(
    anomaly: Anomaly, recorded: RecordedHistory, operations_by_id: dict[int, Operation]
) -> dict[str, Any]:
    return {
        "kind": anomaly.kind.value,
        "at_us": anomaly.at if recorded.timed else None,
        "key": anomaly.key,
        "operations": [
            _operation_json(operations_by_id[op_id], recorded)
            for op_id in anomaly.operations
            if op_id in operations_by_id
        ],
        "nodes": list(anomaly.nodes),
        "sentence": anomaly.sentence,
    }


def _explanation_json(explanation: AnomalyExplanation, recorded: RecordedHistory) -> dict[str, Any]:
    """Return the explanation as JSON, keeping only the last operations of a very large witness."""
    witness, story = explanation.witness, explanation.story
    kept = witness.operations[-MAX_WITNESS_OPERATIONS:]
    return {
        "kind": explanation.anomaly.kind.value,
        "key": explanation.anomaly.key,
        "sentence": explanation.sentence,
        "witness": {
            "complete": witness.complete,
            "base": witness.base,
            "cut": witness.cut,
            "size": len(witness.operations),
            "operations": [{**_operation_json(op, recorded), "without": witness.without.get(op.id)} for op in kept],
        },
        "story": {
            "how": story.how.value,
            "whole": story.whole,
            "lines": [
                {
                    "operation": line.operation.id,
                    "text": describe_operation(line.operation, explanation.versions),
                    "state": line.state,
                }
                for line in story.lines
            ],
        },
        "slice": _slice_json(explanation.slice),
    }


def _slice_json(view: HistorySlice) -> dict[str, Any]:
    """Return the diagram as JSON: one lane per process, with one bar from call to return per operation."""
    return {
        "timed": view.timed,
        "lanes": [
            {"process": lane.name, "bars": [_bar_json(bar, view.timed) for bar in lane.bars]} for lane in view.lanes
        ],
        "happenings": [_annotation_json(annotation, view.timed) for annotation in view.happenings],
    }


def _bar_json(bar: OperationBar, timed: bool) -> dict[str, Any]:
    return {
        "operation": bar.operation,
        "text": bar.text,
        "node": bar.node or None,
        "fate": bar.fate.value,
        "call": bar.called,
        "return": bar.returned,
        "call_us": bar.at if timed else None,
        "return_us": bar.ended if timed else None,
    }


def _annotation_json(annotation: HistoryAnnotation, timed: bool) -> dict[str, Any]:
    start_key, end_key = ("at_us", "until_us") if timed else ("at", "until")
    return {
        "kind": annotation.kind,
        "text": annotation.text,
        start_key: annotation.at,
        end_key: None if annotation.until == NEVER else annotation.until,
    }


def _operation_json(op: Operation, recorded: RecordedHistory) -> dict[str, Any]:
    """Return an operation as JSON, with the line of its invocation and its positions in the event order."""
    return {
        "id": op.id,
        "line": recorded.lines[op.id - 1] if 0 < op.id <= len(recorded.lines) else None,
        **({"file": recorded.files[op.id - 1]} if recorded.files else {}),
        "process": op.process,
        "group": op.group,
        "f": op.f,
        "key": op.key,
        "value": _value_json(op.value),
        "no": op.no,
        "type": op.completion.value if op.completion else None,
        "at_us": op.at if recorded.timed else None,
        "ended_us": op.ended if recorded.timed else None,
        "called": op.called,
        "returned": op.returned,
        "node": op.node,
    }


def _value_json(value: Any) -> Any:
    """Convert a value to JSON types. EDN literals and fractions become strings."""
    if isinstance(value, tuple):
        return [_value_json(item) for item in value]
    if isinstance(value, InitialValue):
        return _value_json(value.value)
    return str(value) if isinstance(value, (EdnLiteral, Fraction)) else value
