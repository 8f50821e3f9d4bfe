"""The timeline of a running shift: the chart of its regions, with the cursor, and below it the moves, made and planned.

Without a row for the moves, they are only marked on the axis.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import NamedTuple

from capgame.i18n import Wording, current_wording
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.palette import Palette
from capgame.render.screen import MIN_HEIGHT, TALL_ROWS
from capgame.render.state import RenderState
from capgame.render.timeline.axis import TimeAxis, marker_time
from capgame.render.timeline.chart import ChartOptions, draw_chart, name_width
from capgame.render.timeline.forecast import forecast_times
from capgame.render.timeline.moves import Mark, draw_move_lane
from capgame.sim.moves.parser import parse_move
from capgame.sim.moves.plan import switch_ends
from capgame.views.shift.plan import MarkerKind, MoveMarker, PlanView
from capgame.views.shift.view import ShiftView
from capgame.views.timeline.builder import shift_timeline
from capgame.views.timeline.view import TimelineView

_MARGIN = 1
_WIDTH_MIN = 24
_LOW_ROWS_MIN = 4  # so that with one or two regions a fault has a lane of its own
_LOW_ROWS_MAX = 6  # on a low screen; further regions are pooled
_PLAYGROUND_ROWS_MIN = 3  # the steps of an experiment take the timeline's place
_PLAN_ROWS_MIN = 3  # in fewer, the plan has no lane
_WARNING_SIGNS = {MarkerKind.FAILING: "✕ ", MarkerKind.DOUBTFUL: "? "}


class _Style(NamedTuple):
    """The arguments of a `Canvas`."""

    width: int
    height: int
    palette: Palette
    mode: RenderMode
    background: str


def timeline_height(view: ShiftView, screen_height: int) -> int:
    """Return the timeline's rows, which don't change during a shift. On a low screen, a plan needs one more."""
    regions = len(view.regions)
    least = min(regions + 1, _LOW_ROWS_MAX)
    if view.is_playground:  # its table of replicas needs the rows
        return max(least, _PLAYGROUND_ROWS_MIN)
    if screen_height >= TALL_ROWS:
        wanted = _roomy_height(regions) + 1  # for faults that overlap, or that belong to no one region
        return min(wanted, least + (screen_height - MIN_HEIGHT) // 2)
    if regions == 3 and view.has_forecast and all(len(region.nodes) == 1 for region in view.regions):
        return _LOW_ROWS_MAX  # a single row of chips leaves room for lanes, which keep the faults off the crowds
    return max(least, _LOW_ROWS_MIN)


def shift_axis(view: ShiftView, width: int) -> TimeAxis:
    """Return the axis of a timeline that is `width` columns wide."""
    left = _MARGIN + name_width(region.name for region in view.regions) + 1
    return TimeAxis.between(left, width - _MARGIN, view.duration)


def draw_timeline(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the whole run so far, with the cursor at the view's time."""
    if canvas.width < _WIDTH_MIN or not canvas.height:
        return
    axis = shift_axis(view, canvas.width)
    cursor_us = view.now if state.playhead is None else state.playhead
    view = state.latest_view or view
    forecast = None if state.script else view.forecast
    has_move_lane = canvas.height >= (_roomy_height(len(view.regions)) if state.plan is None else _PLAN_ROWS_MIN)
    timeline = shift_timeline(view, state.script or ())
    if cursor_us == view.now < view.duration:
        timeline = _at_column_start(timeline, axis)
        cursor_us = timeline.now
    options = ChartOptions(
        margin=_MARGIN,
        cursor_us=cursor_us,
        times=tuple(forecast_times(forecast, view.now)) if forecast else (),
        marks=() if has_move_lane else tuple(move.at for move in view.moves),
        fault_target="fault",
        is_clickable=True,
    )
    style = _Style(canvas.width, canvas.height - has_move_lane, canvas.palette, canvas.mode, canvas.background)
    canvas.paste(0, 0, _drawn_chart(timeline, axis, options, style, current_wording()))
    if has_move_lane:
        _draw_moves(canvas, axis, view, state.plan)
    if state.picks_time:
        _set_time_targets_everywhere(canvas, axis)


def _at_column_start(timeline: TimelineView, axis: TimeAxis) -> TimelineView:
    """Leave out what the cursor covers, so that the chart need not be drawn again until the cursor moves."""
    start = axis.start_of(axis.column(timeline.now))
    rows = (row if row.outcomes is None else replace(row, outcomes=row.outcomes.before(start)) for row in timeline.rows)
    return replace(timeline, now=start, rows=tuple(rows))


@lru_cache(1)
def _drawn_chart(
    timeline: TimelineView, axis: TimeAxis, options: ChartOptions, style: _Style, _wording: Wording
) -> Canvas:
    canvas = Canvas(*style)
    draw_chart(canvas, range(canvas.height), timeline, axis, options)
    return canvas


def _roomy_height(regions: int) -> int:
    """Return the rows for each region's faults and outcomes, the axis, the legend and the moves."""
    return 2 * regions + 3


def _draw_moves(canvas: Canvas, axis: TimeAxis, view: ShiftView, plan: PlanView | None) -> None:
    """Draw the moves, made and planned, in the last row."""
    if not (view.moves or plan):
        return
    planned = plan.markers if plan else ()
    attention = plan.attention if plan else ""
    marks = [*_move_marks(canvas.palette, view, planned)]
    draw_move_lane(canvas, canvas.height - 1, axis, marks, attention)


def _set_time_targets_everywhere(canvas: Canvas, axis: TimeAxis) -> None:
    """Let a click on any cell pick its column's time, whatever is drawn there."""
    times = [("time", str(marker_time(axis, max(x, axis.left)))) for x in range(canvas.width)]
    for y in range(canvas.height):
        canvas.set_click_targets(0, y, times)


def _move_marks(palette: Palette, view: ShiftView, planned: Sequence[MoveMarker]) -> Iterator[Mark]:
    made = (
        MoveMarker(move.at, parse_move(move.label), MarkerKind.DONE if move.done else MarkerKind.PENDING)
        for move in view.moves
    )
    colours = {
        MarkerKind.DONE: palette.you,
        MarkerKind.PENDING: palette.muted,
        MarkerKind.PLANNED: palette.you,
        MarkerKind.FAILING: palette.fault,
        MarkerKind.DOUBTFUL: palette.unanswered,
    }
    markers = sorted((*made, *planned), key=lambda marker: marker.at)
    working = [marker for marker in markers if marker.kind is not MarkerKind.FAILING]
    switches = switch_ends([marker.move for marker in working]).items()
    ends = {working[start]: view.duration if end is None else working[end].at for start, end in switches}
    for marker in markers:
        label = _WARNING_SIGNS.get(marker.kind, "") + marker.move.text
        target = None if marker.index is None else ("planned", str(marker.index))
        yield Mark(marker.at, label, colours[marker.kind], "▲", ends.get(marker), marker.selected, target)
