"""Export of a checked history as an HTML page: the verdict, and each operation as a bar with anomalies highlighted."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from capgame.checkers.explanation.diagram import OperationBar, build_slice
from capgame.checkers.explanation.nemesis_events import collect_annotations
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.specs.model import Model
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.i18n import join_sentences, punctuate, tr, tr_lazy
from capgame.render.report.html import interactive_page

FORMAT = "capgame-bars-1"
MAX_OPERATIONS = 20_000
MAX_ANOMALIES = 2_000
SCRIPTS = ("common.js", "history.js")
_VERDICT_TEXTS = {
    Verdict.VALID: tr_lazy("pages.history-valid"),
    Verdict.INVALID: tr_lazy("pages.history-invalid"),
    Verdict.UNKNOWN: tr_lazy("pages.history-unknown"),
}


def history_page(
    name: str, model: Model, result: CheckResult, recorded: RecordedHistory, output_lines: Sequence[str]
) -> str:
    """Return the page. `output_lines` is the text that `capgame check` prints for the history."""
    shown = _operations_to_show(recorded.operations, result)
    left_out = len(recorded.operations) - len(shown)
    fields = {
        "title": name,
        "verdict": result.verdict.value,
        "verdict_label": tr(f"pages.verdict-{result.verdict.value}"),
        "about": join_sentences(_VERDICT_TEXTS[result.verdict], punctuate("{}: {}.", model.title, model.definition)),
        "count": tr("pages.operations", count=len(recorded.operations))
        + (tr("pages.history-shown", count=len(shown)) if left_out else ""),
        "text": "\n".join(output_lines),
    }
    data = _page_data(recorded, result, shown)
    return interactive_page(f"{fields['verdict_label']}: {name} · capgame", "history.html", fields, SCRIPTS, data)


def _operations_to_show(operations: Sequence[Operation], result: CheckResult) -> Sequence[Operation]:
    """Return at most `MAX_OPERATIONS` operations, centred on the first anomaly."""
    anomaly_ids = {op_id for anomaly in result.anomalies[:1] for op_id in anomaly.operations}
    indices = [index for index, op in enumerate(operations) if op.id in anomaly_ids]
    middle = (indices[0] + indices[-1]) // 2 if indices else 0
    first = max(0, min(middle - MAX_OPERATIONS // 2, len(operations) - MAX_OPERATIONS))
    return operations[first : first + MAX_OPERATIONS]


def _page_data(recorded: RecordedHistory, result: CheckResult, shown: Sequence[Operation]) -> Mapping[str, Any]:
    versions = any(op.f in ("write", "cas") for op in shown)
    view = build_slice(shown, (), collect_annotations(recorded), timed=recorded.timed, versions=versions)
    anomalies = [
        {
            "at": anomaly.at,
            "kind": anomaly.kind.value,
            "key": anomaly.key,
            "sentence": anomaly.sentence,
            "proof": list(anomaly.operations),
        }
        for anomaly in result.anomalies[:MAX_ANOMALIES]
    ]
    return {
        "format": FORMAT,
        "timed": recorded.timed,
        "lanes": [{"name": lane.name, "bars": [_bar_data(bar) for bar in lane.bars]} for lane in view.lanes],
        "happenings": [[note.text, note.at, note.until, note.kind] for note in view.happenings],
        "anomalies": anomalies,
    }


def _bar_data(bar: OperationBar) -> list[Any]:
    return [bar.operation, bar.text, bar.at, bar.ended, bar.fate.value, bar.node]
