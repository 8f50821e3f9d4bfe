"""An overview of a finished shift: the faults, what was served in each second, and the player's moves.

············▏╲╱ cut n3 | n1 n2 ╱╲╱╲╱╲················
████████████▅▅▅▅███████████████████████████████████
0:00────────━━━━▲───────0:30───────────────────1:00    the selected cause is underlined
                route eu n1
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.time_axis import (
    MOVE_SEPARATOR,
    TimeAxis,
    draw_outcome_column,
    fault_labels,
    fault_pattern,
    label_that_fits,
    simultaneous_faults,
    sum_outcomes,
)
from capgame.render.text import text_width
from capgame.values.units import SECOND_US, format_clock
from capgame.views.shift.view import FaultSpan, MoveMark, SecondView, fit_faults_in_one_lane

if TYPE_CHECKING:
    from capgame.views.debrief.causes import CauseView
    from capgame.views.debrief.view import DebriefView


_ROWS_BESIDE_BARS = 3  # faults, axis, moves


def draw_shift_overview(canvas: Canvas, report: DebriefView, selected: CauseView | None = None) -> None:
    """Fill the canvas, or draw nothing if it is too small. `selected` is a cause to underline on the axis."""
    rect, bar_height = Rect(0, 0, canvas.width, canvas.height), canvas.height - _ROWS_BESIDE_BARS
    if bar_height < 1 or rect.width < 24 or not report.seconds:
        return
    draw_fault_row(canvas, rect, rect.y, report)
    for x in range(rect.width):
        counts = sum_outcomes(_seconds_in_column(report, rect.width, x))
        bottom = rect.y + bar_height
        if any(counts):
            draw_outcome_column(canvas, rect.x + x, bottom, bar_height, counts)
        else:
            canvas.put(rect.x + x, bottom, "·", canvas.palette.faint)
    axis_y = rect.y + 1 + bar_height
    _draw_time_axis(canvas, rect, axis_y, report, selected)
    labels = _draw_move_labels(canvas, rect, axis_y, report)
    _draw_legend(canvas, axis_y + 1, report, labels)


def overview_column(report: DebriefView, width: int, at: int) -> int:
    return min(width - 1, TimeAxis(0, width, report.duration).column(at))


def _seconds_in_column(report: DebriefView, width: int, x: int) -> tuple[SecondView, ...]:
    """Return the seconds that column `x` covers. On a wide canvas, neighbouring columns share a second."""
    seconds = len(report.seconds)
    first = x * seconds // width
    return report.seconds[first : max(first + 1, (x + 1) * seconds // width)]


def draw_fault_row(canvas: Canvas, rect: Rect, y: int, report: DebriefView) -> None:
    canvas.put(rect.x, y, "·" * rect.width, canvas.palette.faint)
    report = replace(report, faults=tuple(fit_faults_in_one_lane(report.faults, report.duration)))
    faults = sorted(report.faults, key=lambda fault: (fault.begins, fault.ends or report.duration))  # longer on top
    for index, fault in enumerate(faults):
        next_start = faults[index + 1].begins if index + 1 < len(faults) else report.duration
        _draw_fault_span(canvas, rect, y, report, fault, next_start)


def _draw_fault_span(
    canvas: Canvas, rect: Rect, y: int, report: DebriefView, fault: FaultSpan, next_start: int
) -> None:  # fmt: skip
    """Draw one fault, with its label or short tag inside if that fits before the next fault."""
    palette = canvas.palette
    ends = report.duration if fault.ends is None else fault.ends
    begin, end = overview_column(report, rect.width, fault.begins), overview_column(report, rect.width, ends)
    length = max(1, end - begin)
    canvas.put(rect.x + begin, y, fault_pattern(length), palette.fault, palette.fault_band)
    max_width = min(end, overview_column(report, rect.width, max(next_start, fault.begins))) - begin - 4
    name = label_that_fits(max_width, *fault_labels(simultaneous_faults(fault, report.faults, report.duration)))
    canvas.put(rect.x + begin + 2, y, name, palette.text, palette.fault_band)


def _draw_time_axis(canvas: Canvas, rect: Rect, y: int, report: DebriefView, selected: CauseView | None) -> None:
    palette = canvas.palette
    canvas.put(rect.x, y, "─" * rect.width, palette.faint)
    if selected is not None:
        begin = overview_column(report, rect.width, selected.first_us)
        length = overview_column(report, rect.width, selected.last_us) - begin + 1
        canvas.put(rect.x + begin, y, "━" * length, palette.you, bold=True)
    for at in range(0, report.duration + 1, 30 * SECOND_US):
        label = format_clock(at, tenths=False)
        x = min(overview_column(report, rect.width, at), rect.width - text_width(label))
        if not any(x <= overview_column(report, rect.width, move.at) < x + text_width(label) for move in report.moves):
            canvas.put(rect.x + x, y, label, palette.muted)


def _draw_move_labels(canvas: Canvas, rect: Rect, axis_y: int, report: DebriefView) -> list[range]:
    """Mark each move on the axis and label it below. Labels that would overlap are joined. Return their columns."""
    palette, taken = canvas.palette, []
    marks = [(overview_column(report, rect.width, move.at), move) for move in report.moves]
    for column, _ in marks:
        canvas.put(rect.x + column, axis_y, "▲", palette.you, bold=True)
    for start, moves in _group_moves(marks, rect.width):
        names = [
            Span(name, palette.you, bold=True) for name in _labels_that_fit([move.label for move in moves], rect.width)
        ]
        spans = [span for name in names for span in (Span(MOVE_SEPARATOR, palette.muted), name)][1:]
        taken.append(range(rect.x + start, canvas.put_spans(rect.x + start, axis_y + 1, *spans)))
    return taken


def _draw_legend(canvas: Canvas, y: int, report: DebriefView, taken: Sequence[range]) -> None:
    """Name the colours that the bars have, at whichever end of the row the moves leave free."""
    missed = "result.missed" if any(second.late for second in report.seconds) else "result.failed"
    samples = {"result.served": (1, 0, 0), missed: (0, 1, 0), "result.wrong": (0, 0, 1)}
    totals = zip(samples.items(), sum_outcomes(report.seconds), strict=True)
    entries = [(f" {tr(name)}  ", counts) for (name, counts), total in totals if total]
    width = sum(1 + text_width(label) for label, _ in entries)
    x = canvas.width - width + 2 if taken and taken[0].start < width else 0
    if x and x < taken[-1].stop + 2:
        return
    for label, counts in entries:
        draw_outcome_column(canvas, x, y, 1, counts)
        x = canvas.put(x + 1, y, label, canvas.palette.muted)


def _labels_that_fit(names: list[str], max_width: int) -> list[str]:
    """Return as many whole labels as fit, followed by a count of the others."""
    for shown in range(len(names), 0, -1):
        labels = [*names[:shown], *([tr("screens.more", count=len(names) - shown)] if shown < len(names) else [])]
        if text_width(MOVE_SEPARATOR.join(labels)) <= max_width:
            return labels
    return []


def _group_moves(marks: Sequence[tuple[int, MoveMark]], width: int) -> list[tuple[int, list[MoveMark]]]:
    """Return (start column, moves) for each label group. A label that would overlap the previous group joins it."""
    groups: list[tuple[int, list[MoveMark]]] = []
    for column, move in marks:
        start = _group_start(column, [move], width)
        moves = [move]
        while groups and start < groups[-1][0] + _group_width(groups[-1][1]) + 2:
            before, earlier = groups.pop()
            moves = [*earlier, *moves]
            start = _group_start(before, moves, width)
        groups.append((start, moves))
    return groups


def _group_start(column: int, moves: Sequence[MoveMark], width: int) -> int:
    return max(0, min(column, width - _group_width(moves)))


def _group_width(moves: Sequence[MoveMark]) -> int:
    return text_width(MOVE_SEPARATOR.join(move.label for move in moves))
