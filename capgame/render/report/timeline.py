"""A report's timeline, drawn once with the game's own lanes. The page adds a playhead and tips."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from capgame.i18n import join_names, region_name, tr
from capgame.render.canvas import Canvas, Rect, spans_width
from capgame.render.palette import Palette
from capgame.render.report.drawings import DrawingStore
from capgame.render.timeline.axis import TimeAxis
from capgame.render.timeline.chart import ChartOptions, DrawnChart, chart_height, draw_chart, name_width
from capgame.render.timeline.moves import Mark, draw_move_lane, split_into_lanes
from capgame.render.timeline.result import totals_spans
from capgame.values.units import format_clock
from capgame.views.shift.view import MoveMark
from capgame.views.timeline.view import OutcomeCounts, TimelineRow, TimelineView, count_outcomes

_MOVE_LANES_MAX = 3
_COLUMNS_FOR_TOTALS = 48  # that the axis must keep


class Band(NamedTuple):
    """The cells of one region's faults and outcomes, or of the faults of no one region."""

    row: TimelineRow
    rect: Rect


class DrawnTimeline(NamedTuple):
    canvas: Canvas
    axis: TimeAxis
    bands: list[Band]


def draw_report_timeline(
    view: TimelineView, moves: Sequence[MoveMark], palette: Palette, width: int, max_chart_rows: int
) -> DrawnTimeline:
    """Draw the regions' rows, with their totals if there is room, and under them the moves."""
    left = name_width(row.region for row in view.rows) + 1
    totals_width = max(spans_width(totals_spans(palette, row)) for row in view.rows)
    has_totals = width - left - totals_width >= _COLUMNS_FOR_TOTALS
    axis = TimeAxis.between(left, width - totals_width if has_totals else width, view.duration)
    marks = [Mark(move.at, move.label, palette.you) for move in moves if move.done]
    lanes = split_into_lanes(axis, marks, _MOVE_LANES_MAX) if marks else []
    chart_rows = chart_height(view, axis, max_chart_rows)
    canvas = Canvas(width, chart_rows + len(lanes), palette)
    chart = draw_chart(canvas, range(chart_rows), view, axis, ChartOptions())
    if has_totals:
        for drawn in chart.rows:
            canvas.put_spans(axis.right, drawn.y, *totals_spans(palette, drawn.row))
    for y, lane in enumerate(lanes, chart_rows):
        draw_move_lane(canvas, y, axis, lane)
    return DrawnTimeline(canvas, axis, _bands(view, chart, width))


def timeline_data(timeline: DrawnTimeline, drawings: DrawingStore) -> dict[str, Any]:
    """Return a timeline for the page's script. Each tip covers one column of a band."""
    canvas, axis, bands = timeline
    tips = []
    for row, rect in bands:
        for x, text in enumerate(_column_tips(row, axis), axis.left):
            tips.append((rect._replace(x=x, width=1), text))
    return {
        **axis._asdict(),
        "width": canvas.width,
        "rows": drawings.add(canvas),
        "bands": [band.rect for band in bands],
        "tips": tips,
    }


def _bands(view: TimelineView, chart: DrawnChart, width: int) -> list[Band]:
    bands = []
    top = chart.unplaced_lanes
    if top:
        bands.append(Band(TimelineRow("", view.faults), Rect(0, 0, width, top)))
    for drawn in chart.rows:
        bands.append(Band(drawn.row, Rect(0, top, width, drawn.y + 1 - top)))
        top = drawn.y + 1
    return bands


def _column_tips(row: TimelineRow, axis: TimeAxis) -> list[str]:
    """Name the faults of each column in full, which its label may not have room for, and count its requests."""
    starts = [axis.time_at(x) for x in range(axis.left, axis.right - 1)]
    counts = count_outcomes(row.outcomes, starts) if row.outcomes else [OutcomeCounts()] * len(starts)
    tips = []
    for start, end, outcomes in zip(starts, [*starts[1:], axis.duration], counts, strict=True):
        heading = f"{format_clock(start)} {row.title or region_name(row.region)}".strip()
        faults = [
            fault.description
            for fault in row.faults
            if fault.begins.low < end and (fault.ends is None or fault.ends.high >= start)
        ]
        tips.append("\n".join(filter(None, (heading, *faults, _describe_outcomes(outcomes)))))
    return tips


def _describe_outcomes(counts: OutcomeCounts) -> str:
    names = tr("result.served"), tr("result.late"), tr("timeline.refused-or-unanswered"), tr("result.wrong")
    return join_names([f"{count} {name}" for count, name in zip(counts, names, strict=True) if count], "")
