"""The timeline of a finished shift, with each region's totals and the account's letters, or with several plays."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.palette import Palette
from capgame.render.text import clip, text_width
from capgame.render.timeline.axis import TimeAxis
from capgame.render.timeline.chart import ChartOptions, DrawnChart, chart_height, draw_chart, name_width
from capgame.render.timeline.moves import Mark, draw_move_lane, split_into_lanes
from capgame.values.units import format_ms
from capgame.views.timeline.view import TimelineRow, TimelineView

if TYPE_CHECKING:
    from capgame.analyses.account.items import Item
    from capgame.views.account.items import ItemView
    from capgame.views.debrief.lanes import Lane
    from capgame.views.debrief.view import DebriefView

_PLAY_NAME_WIDTH = 6
_WIDTH_MIN = 40
_MEDIAN_COLUMNS_MIN = 48  # that the axis must keep for the answer times to be shown
_ROWS_MAX = 40
_LEAST_ROWS_MAX = 5
_MOVE_LANES_MAX = 4


def draw_shift_overview(canvas: Canvas, report: DebriefView, marked: Sequence[ItemView] = ()) -> int:
    """Draw a finished shift's regions and moves over time, in as many rows as there are. Return how many it could use.

    Each `marked` item gets its letter, and the first is underlined on the axis.
    """
    if canvas.width < _WIDTH_MIN:
        return 0
    view = report.timeline
    left = name_width(row.region for row in view.rows) + 1
    totals_right = canvas.width
    totals_width = _totals_width(canvas.palette, view)
    median_width = _median_width(view)
    if canvas.width - left - totals_width - median_width >= _MEDIAN_COLUMNS_MIN:
        totals_right -= median_width
    axis = TimeAxis.between(left, totals_right - totals_width, view.duration)
    marks = [Mark(move.at, move.label, canvas.palette.you) for move in report.moves]
    wanted = chart_height(view, axis, _ROWS_MAX) + len(_move_lanes(axis, marks, _MOVE_LANES_MAX))
    if not canvas.height:
        return wanted

    spare_rows = canvas.height - len(view.rows) - 1
    lanes = _move_lanes(axis, marks, min(_MOVE_LANES_MAX, (spare_rows + 1) // 2))
    chart_rows = range(chart_height(view, axis, canvas.height - len(lanes)))
    options = ChartOptions(marks=() if lanes else tuple(mark.at for mark in marks))
    chart = draw_chart(canvas, chart_rows, view, axis, options)
    for row, y, _ in chart.rows:
        canvas.put_spans(axis.right, y, *totals_spans(canvas.palette, row))
    if totals_right < canvas.width:
        _draw_medians(canvas, chart)
    if marked:
        _mark_items(canvas, axis, chart, marked)
    for y, lane in enumerate(lanes, chart_rows.stop):
        draw_move_lane(canvas, y, axis, lane)
    return wanted


def least_overview_height(report: DebriefView) -> int:
    """Return the rows for one line of each region, the axis and, if there are any, the moves."""
    return min(_LEAST_ROWS_MAX, len(report.timeline.rows) + 1 + bool(report.moves))


def draw_lanes(canvas: Canvas, report: DebriefView, lanes: Sequence[Lane]) -> int:
    """Draw the moves of the plays under the timeline of the player's run, and return the number of rows."""
    if canvas.width < _WIDTH_MIN:
        return 0
    palette = canvas.palette
    view = report.timeline
    left = max(_PLAY_NAME_WIDTH, name_width(row.region for row in view.rows)) + 1
    axis = TimeAxis.between(left, canvas.width, view.duration)
    y = len(view.rows) + 1
    draw_chart(canvas, range(y), view, axis, ChartOptions())
    for play in lanes:
        colour = palette.you if play.is_own else palette.text
        canvas.put(0, y, clip(play.name, left - 1), colour, bold=True)
        marks = [Mark(m.at_us, m.label, colour, until=m.until_us) for m in play.marks if not m.is_automatic]
        failovers = {(axis.column(m.at_us), m.label): m for m in play.marks if m.is_automatic}
        marks += [Mark(failover.at_us, failover.label, palette.data, "◇") for failover in failovers.values()]
        for row in split_into_lanes(axis, marks, len(marks)):
            draw_move_lane(canvas, y, axis, row, "" if marks else tr("screens.no-moves"))
            y += 1
    return y


def totals_spans(palette: Palette, row: TimelineRow) -> list[Span]:
    """Count a region's harms. As on the meter, the late requests are among the failed ones."""
    totals = row.totals
    spans = []
    if totals.failed:
        spans.append(Span(f" {totals.failed:,} {tr('result.failed')}", palette.unanswered, True))
    if totals.wrong:
        spans.append(Span(f" {totals.wrong:,} {tr('result.wrong')}", palette.wrong, True))
    if totals.served and not spans:
        spans.append(Span(f" {tr('copies.all-served')}", palette.ok))
    return spans


def _move_lanes(axis: TimeAxis, marks: Sequence[Mark], most: int) -> list[list[Mark]]:
    return split_into_lanes(axis, marks, most) if marks and most > 0 else []


def _totals_width(palette: Palette, view: TimelineView) -> int:
    return max((spans_width(totals_spans(palette, row)) for row in view.rows), default=0)


def _median_width(view: TimelineView) -> int:
    texts = [format_ms(row.median_us) for row in view.rows if row.median_us is not None]
    return 2 + max(map(text_width, (tr("timeline.median"), *texts))) if texts else 0


def _draw_medians(canvas: Canvas, chart: DrawnChart) -> None:
    """Draw a column of answer times, which the axis's row names."""
    medians = {y: row.median_us for row, y, _ in chart.rows if row.median_us is not None}
    if chart.axis_y is None or not medians:
        return
    for y, median_us in medians.items():
        canvas.put_right(canvas.width - 1, y, Span(format_ms(median_us), canvas.palette.data))
    canvas.put_right(canvas.width - 1, chart.axis_y, Span(tr("timeline.median"), canvas.palette.muted))


def _mark_items(canvas: Canvas, axis: TimeAxis, chart: DrawnChart, views: Sequence[ItemView]) -> None:
    """Underline the first item's period, and put each letter near its median time, in the row of the worst hit."""
    palette = canvas.palette
    first = views[0].item
    if chart.axis_y is not None:
        for x in range(axis.column(_first_harm_us(chart, first)), axis.column(first.last_us) + 1):
            if canvas.char(x, chart.axis_y) == "─":
                canvas.put(x, chart.axis_y, "━", palette.you, bold=True)
    taken = {drawn.y: set(drawn.taken) for drawn in chart.rows}
    for view in views:
        rows = (drawn.y for drawn in chart.rows if drawn.row.region in view.item.regions[:1])
        y = next(rows, chart.rows[-1].y)  # the last row may pool several regions
        wanted = axis.column(view.item.median_us)
        earliest = axis.column(view.item.first_us)  # before that, it would seem to belong to other harm
        free = [x for x in range(earliest, axis.right) if taken[y].isdisjoint(range(x - 1, x + 2))]
        free = free or [x for x in range(axis.left, axis.right) if x not in taken[y]]
        if free:
            _, x = min((abs(column - wanted), column) for column in free)
            canvas.put(x, y, view.mark, palette.background, palette.text, bold=True)
            taken[y].add(x)


def _first_harm_us(chart: DrawnChart, item: Item) -> int:
    """Return when the first request of an item can have failed, which is later than when it was sent."""
    times: list[int] = []
    for row, _, _ in chart.rows:
        if row.outcomes is not None and row.region in item.regions:
            times += (*row.outcomes.late, *row.outcomes.refused, *row.outcomes.wrong)
    return min((at for at in times if at >= item.first_us), default=item.first_us)
