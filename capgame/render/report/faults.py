"""A run's faults in words, with their times."""

from __future__ import annotations

from capgame.game.config import build_topology
from capgame.game.runs import ScoredRun
from capgame.i18n import in_level_words, punctuate, tr
from capgame.values.units import format_clock
from capgame.views.shift.timeline import played_spans
from capgame.views.shift.view import FaultSpan


@in_level_words
def list_faults(run: ScoredRun) -> list[str]:
    """Return a line for every fault that began, oldest first."""
    result = run.result
    duration_us = run.level.duration_us
    spans = played_spans(result.faults, build_topology(run.level), duration_us)
    return [punctuate("{}: {}", _describe_period(span, duration_us, result.stopped_us), span.label) for span in spans]


def _describe_period(span: FaultSpan, duration_us: int, stopped_us: int | None) -> str:
    start = format_clock(span.begins, tenths=False)
    if stopped_us is not None and (span.ends is None or span.ends >= stopped_us):
        return tr("overview.to-the-stop", start=start)
    if span.ends is None or span.ends >= duration_us:
        return tr("overview.to-the-end", start=start)
    end = format_clock(span.ends, tenths=False)
    return start if end == start else f"{start}–{end}"
