"""The timeline with a row for each region: what its customers got, its faults and, after the present, its crowd.

          ✕ n1 down for good ╱╲╱╲┃╱╲╱╲╱╲╱╲╱╲▸     a lane for a region's faults, if there is room
PORT  ▂▂▂▂▆▆▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂┃7/s▃▃▃▃▃▃▃▃
HILLS ▂╲cut off▆▆▆▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂┃4/s╲cut off     otherwise they are drawn behind its outcomes
      0:00──────0:10──────0:20───┃──0:30─────
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.map.region_title import brief_region_name
from capgame.render.text import clip, first_that_fits, text_width
from capgame.render.timeline.axis import TimeAxis, draw_axis, draw_cursor, set_time_targets
from capgame.render.timeline.faults import (
    FaultBar,
    draw_fault_bands,
    draw_fault_lane,
    draw_fault_starts,
    draw_fault_text,
    fault_bar,
    plan_lane,
    split_bars,
)
from capgame.render.timeline.layout import LANES_MAX, ChartRows, fit_rows, share_rows
from capgame.render.timeline.load import draw_load_lane, peak_of
from capgame.render.timeline.outcomes import (
    OutcomeCell,
    draw_outcome_lane,
    draw_text_over_outcomes,
    outcome_cells,
    outcome_legend,
)
from capgame.views.timeline.view import TimelineFault, TimelineRow, TimelineView

NAME_WIDTH_MAX = 10
_NAME_WIDTH_MIN = 3  # for the row of all regions


@dataclass(frozen=True, slots=True)
class ChartOptions:
    margin: int = 0  # the columns before the names
    cursor_us: int | None = None
    times: tuple[int, ...] = ()  # to label on the axis, the most important first
    marks: tuple[int, ...] = ()  # the times of moves, to mark on the axis
    fault_target: str = ""  # the kind of click target of a fault that has a position
    is_clickable: bool = False  # a click selects its second


class DrawnRow(NamedTuple):
    row: TimelineRow
    y: int  # of its outcomes
    taken: frozenset[int]  # the columns in which a fault's text lies over those


class DrawnChart(NamedTuple):
    rows: tuple[DrawnRow, ...]
    axis_y: int | None
    unplaced_lanes: int = 0  # above the regions, for the faults of no one region


def name_width(regions: Iterable[str]) -> int:
    """Return the width of the column of names."""
    return max([_NAME_WIDTH_MIN, *(text_width(brief_region_name(name, NAME_WIDTH_MAX)) for name in regions)])


def chart_height(view: TimelineView, axis: TimeAxis, most: int) -> int:
    """Return how many of `most` rows the chart would use."""
    return _Chart(fit_rows(view, most), axis, ChartOptions()).share_rows(most).height


def draw_chart(canvas: Canvas, rows: range, view: TimelineView, axis: TimeAxis, options: ChartOptions) -> DrawnChart:
    """Draw the chart at the bottom of `rows`, with the regions' names to the left of the axis."""
    chart = _Chart(fit_rows(view, len(rows)), axis, options)
    return chart.draw(canvas, rows)


class _Chart:
    def __init__(self, view: TimelineView, axis: TimeAxis, options: ChartOptions) -> None:
        self._view = view
        self._axis = axis
        self._options = options
        self._cursor_us = view.now if options.cursor_us is None else options.cursor_us
        self._cursor_x = -1 if options.cursor_us is None else axis.column(options.cursor_us)
        self._unplaced = self._bars(view.faults)
        self._bars_by_row = [self._bars(row.faults) for row in view.rows]

    def share_rows(self, height: int) -> ChartRows:
        unplaced = len(split_bars(self._unplaced, LANES_MAX))
        wanted = [len(split_bars(bars, LANES_MAX)) for bars in self._bars_by_row]
        is_empty = [row.outcomes is None and not row.crowd for row in self._view.rows]
        return share_rows(height, unplaced, wanted, is_empty, wants_legend=self._view.now >= 0)

    def draw(self, canvas: Canvas, rows: range) -> DrawnChart:
        shares = self.share_rows(len(rows))
        top = rows.stop - shares.height
        if self._options.is_clickable:
            set_time_targets(canvas, self._axis, range(top, rows.stop - shares.has_legend))
        y = self._draw_fault_lanes(canvas, top, self._unplaced, shares.unplaced)
        drawn: list[DrawnRow] = []
        for row, bars, lane_count in zip(self._view.rows, self._bars_by_row, shares.lanes, strict=True):
            if any(shares.lanes) and len(drawn) % 2 == 0:  # stripes show which region a lane belongs to
                canvas.fill(0, y, canvas.width, lane_count + 1, canvas.palette.area)
            y = self._draw_fault_lanes(canvas, y, bars, lane_count)
            behind = () if lane_count else self._bars(row.faults, is_brief=True)
            drawn.append(self._draw_row(canvas, y, row, behind))
            y += 1
        if not shares.has_axis:
            return DrawnChart(tuple(drawn), None)
        totals = [row.totals for row in self._view.rows]
        if shares.has_legend:
            canvas.put_spans(self._axis.left, y + 1, *outcome_legend(canvas, totals, canvas.width - self._axis.left))
        legend: list[Span] = []
        if not shares.has_legend and any(counts.failed or counts.wrong for counts in totals):  # it hides some times
            legend = outcome_legend(canvas, totals, self._axis.columns // 3)
        self._draw_axis(canvas, y, () if shares.unplaced else self._unplaced, legend)
        return DrawnChart(tuple(drawn), y, shares.unplaced)

    def _bars(self, faults: Sequence[TimelineFault], *, is_brief: bool = False) -> tuple[FaultBar, ...]:
        bars = []
        for fault in faults:
            bar = fault_bar(self._axis, fault, self._view.now, self._cursor_us, is_brief=is_brief)
            if fault.position is not None:
                bar = bar._replace(target=(self._options.fault_target, str(fault.position)))
            if bar.columns:
                bars.append(bar)
        return tuple(bars)

    def _draw_fault_lanes(self, canvas: Canvas, y: int, bars: Sequence[FaultBar], count: int) -> int:
        """Draw the bars in `count` rows from `y` on, and return the row after them."""
        if not count:
            return y
        for row, lane in enumerate(split_bars(bars, count) or [[]], y):
            draw_fault_lane(canvas, row, self._axis, lane, self._cursor_x)
        return y + count

    def _draw_row(self, canvas: Canvas, y: int, row: TimelineRow, bars: tuple[FaultBar, ...]) -> DrawnRow:
        """Draw a region's name, outcomes and crowd, over the `bars` that have no lane of their own."""
        axis = self._axis
        name = row.title or brief_region_name(row.region, NAME_WIDTH_MAX)
        canvas.put(self._options.margin, y, clip(name, axis.left - 1 - self._options.margin), canvas.palette.data)
        canvas.put(axis.left, y, "·" * (axis.columns + 1), canvas.palette.faint)
        draw_fault_bands(canvas, y, bars, has_row=False)
        plan = plan_lane(axis, bars, self._cursor_x, False)
        cells = self._outcome_cells(row)
        draw_outcome_lane(canvas, y, axis, cells)
        if row.hidden_since is not None:
            self._draw_unknown(canvas, y, range(axis.left + len(cells), axis.column(self._view.now)), plan.taken)
        if row.crowd:
            self._draw_crowd(canvas, y, row, plan.taken | _uncertain_columns(bars))
        draw_cursor(canvas, self._cursor_x, [y])
        for text in plan.texts:
            draw_text_over_outcomes(canvas, y, axis, cells, text)
        draw_fault_starts(canvas, y, plan)
        return DrawnRow(row, y, plan.taken)

    def _draw_crowd(self, canvas: Canvas, y: int, row: TimelineRow, avoid: frozenset[int]) -> None:
        axis = self._axis
        first = axis.left if self._view.now < 0 else axis.column(self._view.now) + 1
        peak = peak_of((other.region, other.crowd) for other in self._view.rows)
        draw_load_lane(canvas, y, axis, row.crowd, peak, within=range(first, axis.right), avoid=avoid)

    def _outcome_cells(self, row: TimelineRow) -> list[OutcomeCell]:
        if row.outcomes is None:
            return []
        return outcome_cells(self._axis, row.outcomes, self._view.now if row.hidden_since is None else row.hidden_since)

    def _draw_unknown(self, canvas: Canvas, y: int, columns: range, taken: frozenset[int]) -> None:
        """Mark the time for which a region has been out of sight."""
        canvas.put(columns.start, y, "?" * len(columns), canvas.palette.dim)
        first_free = max((x + 1 for x in taken if x in columns), default=columns.start)
        label = first_that_fits(columns.stop - first_free, f" {tr('timeline.out-of-sight')} ")
        canvas.put(first_free, y, label, canvas.palette.muted)

    def _draw_axis(self, canvas: Canvas, y: int, bars: tuple[FaultBar, ...], legend: Sequence[Span]) -> None:
        """Draw the axis, with the `bars` and the `legend` that have no row of their own."""
        axis = self._axis
        palette = canvas.palette
        plan = plan_lane(axis, bars, self._cursor_x, True)
        marks = [axis.column(at) for at in self._options.marks]
        legend_columns = range(self._options.margin, self._options.margin + spans_width(legend))
        needed = (*plan.taken, *marks, *map(axis.column, self._options.times))
        if any(x in legend_columns for x in needed):
            legend_columns = range(axis.right - len(legend_columns), axis.right)
        avoid = (self._cursor_x, *marks, *sorted(plan.taken), *legend_columns)
        draw_fault_bands(canvas, y, bars, has_row=False)
        draw_axis(canvas, y, axis, self._options.times, avoid, clickable=self._options.is_clickable)
        draw_cursor(canvas, self._cursor_x, [y])
        canvas.put_spans(legend_columns.start, y, *legend, bg=canvas.background)
        for text in plan.texts:
            draw_fault_text(canvas, y, text)
        draw_fault_starts(canvas, y, plan)
        for x in marks:
            canvas.put(x, y, "▲", palette.you, bold=True)


def _uncertain_columns(bars: Sequence[FaultBar]) -> set[int]:
    columns: set[int] = set()
    for bar in bars:
        if bar.certain is not None:
            columns.update(x for x in bar.columns if x not in bar.certain)
    return columns
