"""A history that was judged, as a page: every operation as a bar in its session, the anomaly lit, and the verdict."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from capgame.checkers.explain import happenings
from capgame.checkers.models import Model
from capgame.checkers.picture import Bar, slice_of
from capgame.checkers.verdict import Result, Verdict
from capgame.history.operation import Operation, Recorded
from capgame.report.html import page
from capgame.words import joined, later, phrase, say

FORMAT = "capgame-bars-1"
OPERATIONS_MAX = 20_000
ANOMALIES_MAX = 2_000
SCRIPTS = ("common.js", "history.js")
SAID = {
    Verdict.VALID: later("pages.history-valid"),
    Verdict.INVALID: later("pages.history-invalid"),
    Verdict.UNKNOWN: later("pages.history-unknown"),
}


def history_page(name: str, model: Model, judged: Result, recorded: Recorded, words: Sequence[str]) -> str:
    """`words` are what `check` prints of it, a line each."""
    shown = _around(recorded.operations, judged)
    left_out = len(recorded.operations) - len(shown)
    fields = {
        "title": name,
        "verdict": judged.verdict.value,
        "verdict_said": say(f"pages.verdict-{judged.verdict.value}"),
        "about": joined(SAID[judged.verdict], phrase("{}: {}.", model.title, model.definition)),
        "count": say("pages.operations", count=len(recorded.operations))
        + (say("pages.history-shown", count=len(shown)) if left_out else ""),
        "text": "\n".join(words),
    }
    data = _data(recorded, judged, shown)
    return page(f"{fields['verdict_said']}: {name} · capgame", "history.html", fields, SCRIPTS, data)


def _around(operations: Sequence[Operation], judged: Result) -> Sequence[Operation]:
    """As many as a page holds, with the first anomaly in their middle."""
    named = {each for anomaly in judged.anomalies[:1] for each in anomaly.operations}
    places = [place for place, op in enumerate(operations) if op.id in named]
    middle = (places[0] + places[-1]) // 2 if places else 0
    first = max(0, min(middle - OPERATIONS_MAX // 2, len(operations) - OPERATIONS_MAX))
    return operations[first : first + OPERATIONS_MAX]


def _data(recorded: Recorded, judged: Result, shown: Sequence[Operation]) -> Mapping[str, Any]:
    versions = any(op.f in ("write", "cas") for op in shown)
    view = slice_of(shown, (), happenings(recorded), timed=recorded.timed, versions=versions)
    return {
        "format": FORMAT,
        "timed": recorded.timed,
        "lanes": [{"name": lane.name, "bars": [_bar(bar) for bar in lane.bars]} for lane in view.lanes],
        "happenings": [[it.text, it.at, it.until, it.kind] for it in view.happenings],
        "anomalies": [
            {"at": it.at, "kind": it.kind.value, "key": it.key, "told": it.sentence, "proof": list(it.operations)}
            for it in judged.anomalies[:ANOMALIES_MAX]
        ],
    }


def _bar(bar: Bar) -> list[Any]:
    return [bar.operation, bar.text, bar.at, bar.ended, bar.fate.value, bar.node]
