"""The timeline of a running shift.

    ···········╱╲╱╲╱▼ cut east | west ·····    faults
    ███████████▅▅▅▅▅┃······················    request outcomes, and then the forecast's crowds
    0:00────────────┃──0:30────────────1:00
    ──────▲tune scope─────────▲route eu n1─    moves, made and planned

With fewer than five rows and no plan, moves are only marked on the axis.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.i18n import tr
from capgame.levels.sections.forecast import CrowdStep
from capgame.render.canvas import Canvas, Rect
from capgame.render.map.region_title import brief_region_name
from capgame.render.palette import Palette
from capgame.render.state import PlannedFault, RenderState
from capgame.render.text import text_width
from capgame.render.timeline.axis import TimeAxis, draw_axis, draw_cursor, marker_time, screen_axis, set_time_targets
from capgame.render.timeline.faults import FaultBar, bar_columns, draw_fault_lane, span_bar
from capgame.render.timeline.forecast import NAME_WIDTH_MAX, coming_bar, forecast_times
from capgame.render.timeline.load import draw_load_lane, peak_of
from capgame.render.timeline.moves import Mark, draw_move_lane
from capgame.render.timeline.outcomes import draw_outcome_lane
from capgame.sim.moves.parser import parse_move
from capgame.sim.moves.plan import switch_ends
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.views.claims import FaultActive
from capgame.views.forecast.view import ComingFault, ForecastView
from capgame.views.shift.plan import MarkerKind, MoveMarker, PlanView
from capgame.views.shift.view import FaultSpan, ShiftView, fit_faults_in_one_lane

_WIDTH_MIN = 12
_WARNING_SIGNS = {MarkerKind.FAILING: "✕ ", MarkerKind.DOUBTFUL: "? "}


def draw_timeline(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the lanes from top to bottom: faults, request outcomes, the axis and, if there is a row for them, moves."""
    if canvas.width < _WIDTH_MIN:
        return
    axis = screen_axis(view.duration, canvas.width)
    cursor_us = view.now if state.playhead is None else state.playhead
    cursor_x = axis.column(cursor_us)
    view = state.latest_view or view
    forecast = None if state.script else view.forecast  # the playground draws its whole script instead
    has_move_lane = canvas.height >= (5 if state.plan is None else 3)
    axis_y = max(2, canvas.height - 1 - has_move_lane)
    outcome_rows = range(1, axis_y)

    set_time_targets(canvas, axis, outcome_rows)
    bars = [*_fault_bars(axis, view, forecast.faults if forecast else (), cursor_us)]
    _draw_faults(canvas, axis, bars, state.script or (), view.now, cursor_x)
    draw_outcome_lane(canvas, outcome_rows, axis, view.seconds, view.now)
    if forecast and forecast.crowds:
        _draw_crowds(canvas, outcome_rows, axis, forecast, view.now)

    moves_on_axis = [] if has_move_lane else [axis.column(move.at) for move in view.moves]
    announced_times = forecast_times(forecast, view.now) if forecast else ()
    draw_axis(canvas, axis_y, axis, announced_times, (cursor_x, *moves_on_axis), clickable=True)
    for x in moves_on_axis:
        canvas.put(x, axis_y, "▲", canvas.palette.you, bold=True)
    draw_cursor(canvas, cursor_x, range(1, axis_y + 1))

    if has_move_lane:
        _draw_moves(canvas, axis, view, state.plan)
    if state.picks_time:
        _set_time_targets_everywhere(canvas, view.duration)


def _draw_moves(canvas: Canvas, axis: TimeAxis, view: ShiftView, plan: PlanView | None) -> None:
    """Draw the moves, made and planned, in the last row."""
    if not (view.moves or plan):
        return
    planned = plan.markers if plan else ()
    attention = plan.attention if plan else ""
    marks = [*_move_marks(canvas.palette, view, planned)]
    draw_move_lane(canvas, canvas.height - 1, axis, marks, attention)


def _set_time_targets_everywhere(canvas: Canvas, duration_us: int) -> None:
    """Let a click on any cell pick its column's time, whatever is drawn there."""
    times = [("time", str(marker_time(duration_us, canvas.width, x))) for x in range(canvas.width)]
    for y in range(canvas.height):
        canvas.set_click_targets(0, y, times)


def _fault_bars(
    axis: TimeAxis, view: ShiftView, announced: Sequence[ComingFault], cursor_us: int
) -> Iterator[FaultBar]:
    """Yield one bar for each fault, also for one that is both announced and running, or warned of."""
    spans, now_x = fit_faults_in_one_lane(view.faults, view.duration), axis.column(view.now)
    for fault in announced:
        bar, span = coming_bar(axis, fault, now_x + 1), _span_of(fault, spans, view.now)
        if span and span.begins <= view.now:
            if fault.ends is None or fault.ends.high <= view.now:
                continue
            bar = span_bar(axis, span._replace(ends=fault.ends.high))
            labels = (span.label, *fault.labels[1:]) if fault.certain else bar.labels
            bar = bar._replace(labels=labels, certain=bar_columns(axis, span.begins, max(view.now, fault.ends.low)))
        if span:
            spans.remove(span)
        if bar.columns:
            yield bar
    for span in spans:
        if span.begins <= view.now and (span.ends is None or span.ends > view.now):
            yield span_bar(axis, span._replace(ends=view.now))._replace(is_growing=True)
        elif span.begins <= view.now or span.kind == FaultStyle.WARNING:
            yield span_bar(axis, span)._replace(is_over=span.ends is not None and span.ends <= cursor_us)


def _span_of(fault: ComingFault, spans: Sequence[FaultSpan], now: int) -> FaultSpan | None:
    """Return the unfinished span that an announcement is about. In a range of times, it must have the name too."""
    earliest, latest = fault.begins.low, fault.begins.high
    timely = [span for span in spans if earliest <= span.begins <= latest and (span.ends is None or span.ends > now)]
    named = [span for span in timely if span.label in fault.labels[0]]
    named += [span for span in timely if fault.word in (c.word for c in span.claims if isinstance(c, FaultActive))]
    return next(iter(named + timely if earliest == latest else named), None)


def _draw_faults(
    canvas: Canvas, axis: TimeAxis, bars: list[FaultBar], script: Sequence[PlannedFault], now: int, cursor_x: int
) -> None:
    for index, fault in enumerate(script):
        columns, target = bar_columns(axis, fault.begins, fault.ends), ("fault", str(index))
        canvas.set_click_target(Rect(columns.start, 0, len(columns), 1), target)
        if fault.selected or fault.begins > now:
            labels = fault.label, fault.label, fault.tag or fault.label
            bars = [
                *bars,
                FaultBar(labels, columns, is_coming=fault.begins > now, selected=fault.selected, target=target),
            ]
    draw_fault_lane(canvas, 0, axis, bars, cursor_x)


def _draw_crowds(canvas: Canvas, rows: range, axis: TimeAxis, forecast: ForecastView, now: int) -> None:
    """Draw a crowd's future in each row, named at the right. The quietest are left out and counted."""

    def still_to_come(crowd: tuple[str, Sequence[CrowdStep]]) -> int:
        return sum(step.most * max(0, step.ends - max(step.begins, now)) for step in crowd[1])

    busiest = sorted(forecast.crowds, key=still_to_come, reverse=True)[: len(rows)]
    left_out, first_x = len(forecast.crowds) - len(busiest), axis.column(now) + 1
    for y, (region, steps) in zip(rows, (crowd for crowd in forecast.crowds if crowd in busiest), strict=False):
        name = " " + brief_region_name(region, NAME_WIDTH_MAX)
        name += f" (+{left_out})" if left_out and y == rows[-1] else ""
        if (name_x := axis.right - text_width(name)) >= first_x:
            draw_load_lane(canvas, y, axis, steps, peak_of(forecast.crowds), within=range(first_x, name_x))
            canvas.put(name_x, y, name, canvas.palette.muted)
    # Without this label, the outcomes would seem to belong to the region that their row names.
    labels = (f" {tr(message)} " for message in ("forecast.all-requests", "forecast.all"))
    label = next((label for label in labels if text_width(label) <= first_x // 2), "")
    canvas.put(axis.left, rows[-1], label, canvas.palette.muted, canvas.palette.background)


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
