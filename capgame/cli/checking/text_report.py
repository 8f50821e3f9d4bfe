"""The text report of `capgame check`: the verdict, and the first anomaly explained in a bounded number of lines."""

from __future__ import annotations

import shutil
import sys
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

from capgame import errors
from capgame.checkers.explanation.diagram import HistorySlice
from capgame.checkers.explanation.explainer import AnomalyExplanation
from capgame.checkers.explanation.walkthrough import WalkthroughKind
from capgame.checkers.explanation.witness import Witness
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.skipped import AffectedVerdicts
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.specs.coverage import CompletionStats
from capgame.checkers.specs.model import Model
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import shorten
from capgame.i18n import join_names, tr, tr_lazy
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.history_slice import draw_slice, slice_height
from capgame.render.glyphs import RenderMode
from capgame.render.palette import MONOCHROME_PALETTE
from capgame.render.text import pad, text_width, to_printable


def slice_lines(view: HistorySlice, width: int, ink: RenderMode = RenderMode.LINE) -> list[str]:
    """Draw a history slice as text: one line per process, the time axis and the annotations."""
    canvas = Canvas(width, slice_height(view), MONOCHROME_PALETTE, ink)
    draw_slice(canvas, Rect(0, 0, width, canvas.height), view)
    return canvas.text().split("\n")


MAX_ANOMALIES = 10
MAX_PARTS = 10
MAX_WITNESS_OPERATIONS = 1_000  # the most that the JSON report lists
MAX_NAME_LENGTH = 60  # characters
MAX_SENTENCE_LENGTH = 1_000
MIN_WIDTH, MAX_WIDTH = 80, 120
INDENT = 2
MAX_LISTED_OPERATIONS = 12  # in a walkthrough or a witness
MAX_LINE_LENGTH = 200  # characters
WALKTHROUGH_HEADINGS = {
    WalkthroughKind.ORDER: tr_lazy("check.story-order"),
    WalkthroughKind.CAUSES: tr_lazy("check.story-causes"),
    WalkthroughKind.COUNTED: tr_lazy("check.story-counted"),
}


def report_lines(
    model: Model,
    recorded: RecordedHistory,
    result: CheckResult,
    explanation: AnomalyExplanation | None,
    minimum_anomalies: int | None,
    retry_option: str,
    stats: CompletionStats,
) -> list[str]:
    """Return the full report: verdict, anomalies, caveats, coverage, and the first anomaly explained."""
    lines = [headline(model, recorded, result, retry_option)]
    if result.why:
        lines.append(f"  {shorten(result.why, MAX_SENTENCE_LENGTH)}")
    lines += [
        f"  {_location_prefix(anomaly.operations, recorded)}{shorten(anomaly.sentence, MAX_SENTENCE_LENGTH)}"
        for anomaly in result.anomalies[:MAX_ANOMALIES]
    ]
    if len(result.anomalies) > MAX_ANOMALIES:
        lines.append(tr("check.more-anomalies", count=len(result.anomalies) - MAX_ANOMALIES))
    if minimum_anomalies is not None and len(result.anomalies) > 1:
        lines.append(tr("check.charged", fewest=minimum_anomalies, count=len(result.anomalies)))
    lines += [f"  {note}" for note in (*caveats(recorded, result), *recorded.notes)]
    lines += _parts_line("check.decided", result.decided) + _parts_line("check.undecided", result.undecided)
    lines += [f"  {line}" for line in result.lines]
    if explanation is not None:
        lines += [*_explanation_lines(explanation, recorded), ""]
    lines += _completion_table(stats)
    return [errors.sanitize(line) for line in lines]


def verdict_lines(model: Model, recorded: RecordedHistory, result: CheckResult, retry_option: str) -> list[str]:
    """Return the report for `--verdict-only`: the verdict, why it is unknown, and what it does not cover."""
    why = [shorten(result.why, MAX_SENTENCE_LENGTH)] if result.verdict is Verdict.UNKNOWN else []
    return [
        headline(model, recorded, result, retry_option),
        *(errors.sanitize(f"  {line}") for line in (*why, *caveats(recorded, result))),
    ]


def caveats(recorded: RecordedHistory, result: CheckResult) -> tuple[str, ...]:
    """Return what was skipped or assumed, and which options had no effect. Every form of output shows these."""
    lines = []
    if recorded.skipped:
        skipped = sorted(recorded.skipped, key=lambda part: part.doubt is AffectedVerdicts.NONE)
        names = tr("words.semicolon").join(map(str, skipped[:MAX_PARTS]))
        if len(skipped) > MAX_PARTS:
            names = tr("check.and-more", names=names, count=len(skipped) - MAX_PARTS)
        lines.append(tr("check.skipped", names=names))
    if recorded.silent:
        lines.append(tr("check.silent", count=recorded.silent))
    return (*lines, *result.notes, *recorded.unused_options)


def _completion_table(stats: CompletionStats) -> list[str]:
    """Return a table of how many operations of each kind ended ok, failed or indeterminate."""
    rows = [[tr(f"check.column-{name}") for name in ("operation", "ok", "failed", "unsure")]]
    rows += [[to_printable(shorten(f, MAX_NAME_LENGTH)), *(f"{count:,}" for count in row)] for f, row in stats.items()]
    name, *widths = [max(map(text_width, column)) for column in zip(*rows, strict=True)]
    return ["  ".join([f"  {pad(f, name)}", *map(_align_right, counts, widths, strict=True)]) for f, *counts in rows]


def _align_right(text: str, width: int) -> str:
    return " " * (width - text_width(text)) + text


def headline(model: Model, recorded: RecordedHistory, result: CheckResult, retry_option: str = "") -> str:
    source, count = shorten(recorded.source, MAX_NAME_LENGTH), recorded.operations_read
    text = tr(f"check.headline-{result.verdict.value}", source=source, count=count, model=model.id)
    counts = ", ".join(f"{number:,} {kind}" for kind, number in anomaly_counts(result).items())
    return errors.sanitize(
        (tr("errors.of-thing", thing=text, problem=counts) if counts else text) + _retry_advice(result, retry_option)
    )


def _retry_advice(result: CheckResult, retry_option: str) -> str:
    """Suggest the option that may settle an unknown verdict, naming the first undecided key."""
    key = next((shorten(key, MAX_NAME_LENGTH) for key in result.undecided if key), "")
    if not retry_option:
        return ""
    return tr("check.may-decide-key", more=retry_option, key=key) if key else tr("check.may-decide", more=retry_option)


def _parts_line(message_id: str, parts: Sequence[str]) -> list[str]:
    """List keys or model parts. Empty for a history without keys, whose only part has no name."""
    named = [shorten(part, MAX_NAME_LENGTH) for part in parts if part]
    if not named:
        return []
    names = join_names(named[:MAX_PARTS], "")
    if len(named) > MAX_PARTS:
        names = tr("check.and-more", names=names, count=len(named) - MAX_PARTS)
    return ["  " + tr(message_id, names=names)]


def _explanation_lines(explanation: AnomalyExplanation, recorded: RecordedHistory) -> list[str]:
    """Return the first anomaly's description, witness, walkthrough and diagram."""
    lines = ["", tr("check.first", sentence=shorten(explanation.sentence, MAX_LINE_LENGTH * 4))]
    lines += _witness_lines(explanation, recorded)
    story = explanation.story
    if story.lines:
        head = WALKTHROUGH_HEADINGS[story.how]
        if not story.whole and story.how is not WalkthroughKind.COUNTED:
            head = tr("check.story-cut-off", story=head)
        lines.append("  " + tr("check.heading", heading=head))
        lines += _last_lines(
            [f"{describe_operation(step.operation, explanation.versions)}  → {step.state}" for step in story.lines]
        )
    lines += ["", *(f"{'':{INDENT}}{line}".rstrip() for line in _slice_for_stdout(explanation.slice))]
    return lines


def _stdout_is_unicode() -> bool:
    return (sys.stdout.encoding or "").lower().startswith("utf")


def _slice_for_stdout(view: HistorySlice) -> list[str]:
    """Draw the slice at the terminal's width, between `MIN_WIDTH` and `MAX_WIDTH`."""
    columns = shutil.get_terminal_size().columns if sys.stdout.isatty() else MIN_WIDTH
    ink = RenderMode.LINE if _stdout_is_unicode() else RenderMode.ASCII
    return slice_lines(view, max(MIN_WIDTH, min(columns, MAX_WIDTH)) - INDENT, ink)


def _witness_lines(explanation: AnomalyExplanation, recorded: RecordedHistory) -> list[str]:
    witness = explanation.witness
    head = "  " + tr("check.heading", heading=_witness_heading(witness))
    lines = [
        _location_prefix((op.id,), recorded)
        + describe_operation(op, explanation.versions)
        + _necessity_note(op, witness)
        for op in witness.operations
    ]
    return [head, *_last_lines(lines)]


def _witness_heading(witness: Witness) -> str:
    count = len(witness.operations)
    text = tr("check.witness", count=count)
    if not witness.complete and count > MAX_WITNESS_OPERATIONS:
        return tr("check.witness-large", count=count)
    if witness.base_bound:
        message_id = "check.witness-at-most" if witness.base_bound > 0 else "check.witness-at-least"
        text = tr(message_id, count=count, base=witness.base)
    elif witness.base is not None:
        text = tr("check.witness-base", base=witness.base, clause=text)
    if witness.complete and count > 1:
        text = tr("check.witness-minimal", clause=text)
    if not witness.complete:
        text = tr("check.witness-unsure", clause=text)
    return tr("check.witness-cut", clause=text) if witness.cut else text


def _necessity_note(op: Operation, witness: Witness) -> str:
    """Say which anomaly would remain without this operation; "" if the rest would be valid or unknown."""
    outcome = witness.without.get(op.id, "valid")
    if outcome in ("valid", "unknown"):
        return ""
    return tr("check.without-same" if outcome == witness.anomaly.kind else "check.without-other", kind=outcome)


def _location_prefix(operations: Sequence[int], recorded: RecordedHistory) -> str:
    """Return the first operation's position in the file as a prefix, or "" if it is unknown."""
    known = operations and recorded.where(operations[0])
    if not known:
        return ""
    line = recorded.lines[operations[0] - 1]
    if not recorded.files:
        return tr("check.line", line=line)
    return tr("check.file-line", file="/".join(Path(recorded.files[operations[0] - 1]).parts[-2:]), line=line)


def _last_lines(lines: list[str]) -> list[str]:
    """Keep the last lines, since the operations just before the anomaly matter most."""
    shown = [f"    {shorten(line, MAX_LINE_LENGTH)}" for line in lines[-MAX_LISTED_OPERATIONS:]]
    omitted = len(lines) - len(shown)
    return [tr("check.before", more=omitted), *shown] if omitted else shown


def anomaly_counts(result: CheckResult) -> dict[str, int]:
    return dict(sorted(Counter(anomaly.kind.value for anomaly in result.anomalies).items()))
