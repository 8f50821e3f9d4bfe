"""Converting a history's remarks about faults and moves into diagram annotations."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from capgame.checkers.events import NEVER
from capgame.checkers.explanation.diagram import HistoryAnnotation
from capgame.checkers.history.recorded import RecordedHistory, RecordedRemark

END_PENDING = -1  # the `until` of a fault whose end has not been seen yet


BEGIN_PREFIX, END_PREFIX = "begins ", "ends "  # how capgame's own histories mark a fault
START_KINDS, STOP_KINDS = ("start",), ("stop",)  # Jepsen's names


def collect_annotations(recorded: RecordedHistory) -> list[HistoryAnnotation]:
    """Return the history's faults and moves, pairing each start with its end. A fault without an end lasts for ever."""
    annotations: list[HistoryAnnotation] = []
    for remark in recorded.remarks:
        text = remark.text.removeprefix(BEGIN_PREFIX) or remark.kind
        ended = remark.text.removeprefix(END_PREFIX) if remark.text.startswith(END_PREFIX) else None
        index = _find_open_annotation(annotations, ended) if ended is not None or remark.kind in STOP_KINDS else None
        if index is not None:
            annotations[index] = replace(annotations[index], until=remark.at)
        elif ended is None:
            open_ = remark.text.startswith(BEGIN_PREFIX) or remark.kind in START_KINDS
            annotations.append(_make_annotation(remark, text, open_))
    return [
        replace(annotation, until=NEVER) if annotation.until == END_PENDING else annotation
        for annotation in annotations
    ]


def _find_open_annotation(annotations: Sequence[HistoryAnnotation], text: str | None) -> int | None:
    open_ = (index for index in range(len(annotations) - 1, -1, -1) if annotations[index].until == END_PENDING)
    return next((index for index in open_ if text is None or annotations[index].text == text), None)


def _make_annotation(remark: RecordedRemark, text: str, open_: bool) -> HistoryAnnotation:
    kind = "move" if remark.kind == "move" else "fault"
    return HistoryAnnotation(text, remark.at, END_PENDING if open_ else None, kind)
