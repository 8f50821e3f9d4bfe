"""The timelines of a finished shift: what was served in each second, and the moves of several plays."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.text import clip, text_width
from capgame.render.timeline.axis import TimeAxis, draw_axis
from capgame.render.timeline.faults import draw_fault_lane, span_bar
from capgame.render.timeline.moves import Mark, draw_move_lane, split_into_lanes
from capgame.render.timeline.outcomes import draw_outcome_column, draw_outcome_lane, sum_outcomes
from capgame.views.shift.view import fit_faults_in_one_lane

if TYPE_CHECKING:
    from capgame.views.account.items import ItemView
    from capgame.views.debrief.lanes import Lane
    from capgame.views.debrief.view import DebriefView

_NAME_WIDTH = 7
_WIDTH_MIN = 24
_ROWS_BESIDE_MOVES = 3  # at least: faults, outcomes, axis


def draw_shift_overview(canvas: Canvas, report: DebriefView, marked: Sequence[ItemView] = ()) -> None:
    """Draw a finished shift's faults, request outcomes and moves over time, unless the canvas is too small.

    Each `marked` item gets its letter, and the first is underlined on the axis.
    """
    if canvas.height <= _ROWS_BESIDE_MOVES or canvas.width < _WIDTH_MIN or not report.seconds:
        return
    axis = TimeAxis.between(0, canvas.width, report.duration)
    marks = [Mark(move.at, move.label, canvas.palette.you) for move in report.moves]
    lanes = split_into_lanes(axis, marks, canvas.height - _ROWS_BESIDE_MOVES)
    axis_y = canvas.height - 1 - len(lanes)
    _draw_faults(canvas, axis, report)
    draw_outcome_lane(canvas, range(1, axis_y), axis, report.seconds, report.duration)
    draw_axis(canvas, axis_y, axis)
    if marked:
        _mark_items(canvas, axis, axis_y, marked)
    for y, lane in enumerate(filter(None, lanes), axis_y + 1):
        draw_move_lane(canvas, y, axis, lane)
    _draw_legend(canvas, canvas.height - 1, report)


def draw_lanes(canvas: Canvas, report: DebriefView, lanes: Sequence[Lane]) -> int:
    """Draw the plays under the night's faults, and return the number of rows that they need."""
    if canvas.width < _NAME_WIDTH + _WIDTH_MIN:
        return 0
    palette, axis, y = canvas.palette, TimeAxis.between(_NAME_WIDTH, canvas.width, report.duration), 1
    _draw_faults(canvas, axis, report)
    for play in lanes:
        colour = palette.you if play.is_own else palette.text
        canvas.put(0, y, clip(play.name, _NAME_WIDTH - 1), colour, bold=True)
        marks = [Mark(m.at_us, m.label, colour, until=m.until_us) for m in play.marks if not m.is_automatic]
        failovers = {(axis.column(m.at_us), m.label): m for m in play.marks if m.is_automatic}
        marks += [Mark(failover.at_us, failover.label, palette.data, "◇") for failover in failovers.values()]
        for row in split_into_lanes(axis, marks, len(marks)):
            draw_move_lane(canvas, y, axis, row, "" if marks else tr("screens.no-moves"))
            y += 1
    draw_axis(canvas, y, axis)
    return y + 1


def _mark_items(canvas: Canvas, axis: TimeAxis, axis_y: int, views: Sequence[ItemView]) -> None:
    """Underline the first item's period on the axis, and put each item's letter near its median time."""
    palette = canvas.palette
    first = views[0].item
    for x in range(axis.column(first.first_us), axis.column(first.last_us) + 1):
        canvas.put(x, axis_y, canvas.char(x, axis_y).replace("─", "━"), palette.you, bold=True)
    free_columns = list(range(1, canvas.width - 1))
    for view in views:
        wanted = axis.column(view.item.median_us)
        _, x = min((abs(column - wanted), column) for column in free_columns)
        colour = palette.wrong if view.is_wrong_answer else palette.unanswered
        canvas.put(x - 1, axis_y - 1, f" {view.mark} ", palette.background, colour, bold=True)
        free_columns = [column for column in free_columns if abs(column - x) > 2]


def _draw_faults(canvas: Canvas, axis: TimeAxis, report: DebriefView) -> None:
    spans = fit_faults_in_one_lane(report.faults, report.duration)
    draw_fault_lane(canvas, 0, axis, [span_bar(axis, span) for span in spans])


def _draw_legend(canvas: Canvas, y: int, report: DebriefView) -> None:
    """Name the colours that the bars have, at whichever end of the row the moves leave free."""
    samples = {"result.served": (1, 0, 0), "result.failed": (0, 1, 0), "result.wrong": (0, 0, 1)}
    totals = zip(samples.items(), sum_outcomes(report.seconds), strict=True)
    entries = [(f" {tr(name)}  ", counts) for (name, counts), total in totals if total]
    width = sum(1 + text_width(label) for label, _ in entries)
    for x in (0, canvas.width - width + 2):
        if all(canvas.char(column, y) in (" ", "─") for column in range(x - 2, x + width)):
            canvas.put(x - 1, y, " ")
            for label, counts in entries:
                draw_outcome_column(canvas, x, y, 1, counts)
                x = canvas.put(x + 1, y, label, canvas.palette.muted)
            return
