"""The timeline of a shift: faults on top, request outcomes in the middle, the player's moves below.

    ···········▏╲╱╲╱▼ cut east | west ·····    faults and warnings
    ▄▄▄▄▄▄▄▄▄▄▄▄╱╱╱╱┃                          request outcomes; failures are bright
    ████████████████┃······················
    0:00──────┬─────┃──0:30──────┬─────────
    ──────▲tune scope─────────▲route eu n1─    moves, made and planned

Only warnings, the plan and the level's forecast are drawn in the future. Its crowds continue the rows of the outcomes.
With fewer than five rows and no plan, moves are only marked on the axis.
"""

from __future__ import annotations

from dataclasses import replace
from functools import lru_cache
from itertools import groupby

from capgame.i18n import tr
from capgame.moves.parser import parse_move
from capgame.render.canvas import Canvas, ClickTarget, Rect, Span
from capgame.render.charts.forecast import draw_coming_crowds, draw_coming_faults, draw_forecast_times, forecast_height
from capgame.render.charts.move_lane import draw_move_lane
from capgame.render.charts.time_axis import (
    FAULT_GLYPHS,
    TimeAxis,
    draw_outcome_column,
    fault_labels,
    fault_pattern,
    label_that_fits,
    marker_time,
    second_at,
    simultaneous_faults,
    sum_outcomes,
    timeline_column,
)
from capgame.render.state import PlannedFault, RenderState
from capgame.render.text import text_width
from capgame.values.units import SECOND_US, format_clock
from capgame.views.shift.plan import MarkerKind, MoveMarker, PlanView
from capgame.views.shift.view import FaultSpan, ShiftView, fit_faults_in_one_lane

_MIN_LABEL_SPACING = 8  # minimum cells between time labels


def _view_column(view: ShiftView, width: int, at: int) -> int:
    return timeline_column(view.duration, width, at)


def draw_timeline(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw all lanes of the timeline and the playhead. Draw nothing if the canvas is narrower than 12 cells."""
    if canvas.width < 12:
        return
    latest_view = state.latest_view or view
    has_lane = canvas.height >= (5 if state.plan is None else 3)
    rows = max(1, canvas.height - 2 - has_lane)
    playhead_x = _view_column(view, canvas.width, view.now if state.playhead is None else state.playhead)
    _draw_faults(canvas, latest_view, playhead_x)
    for index, fault in enumerate(state.script or ()):
        _draw_planned_fault(canvas, latest_view, fault, index, playhead_x)
    draw_served_bars(canvas, latest_view, rows)
    axis_y = rows + 1
    _draw_axis(canvas, latest_view, axis_y, playhead_x)
    if not state.script:  # the playground draws its whole script instead
        _draw_forecast(canvas, latest_view, axis_y)
    for move in () if has_lane else latest_view.moves:
        canvas.put(_view_column(view, canvas.width, move.at), axis_y, "▲", canvas.palette.you, bold=True)
    _draw_playhead(canvas, playhead_x, axis_y)
    if has_lane:
        _draw_moves(canvas, latest_view, state.plan)
    if state.picks_time:
        times = [("time", str(marker_time(view.duration, canvas.width, x))) for x in range(canvas.width)]
        for y in range(canvas.height):
            canvas.set_click_targets(0, y, times)


def _draw_forecast(canvas: Canvas, view: ShiftView, axis_y: int) -> None:
    if view.forecast is None or not forecast_height(view.forecast):
        return
    axis = TimeAxis(1, canvas.width - 3, view.duration)
    first_x = axis.column(view.now) + 1
    draw_coming_faults(canvas, 0, axis, view.forecast.faults, first_x)
    draw_coming_crowds(canvas, range(1, axis_y), axis, view.forecast, first_x)
    if view.forecast.crowds:  # or the outcomes would seem to belong to the region that their row names
        label = label_that_fits(first_x // 2 - 2, tr("forecast.all-requests"), tr("forecast.all"))
        canvas.put(1, axis_y - 1, label, canvas.palette.muted, canvas.palette.background)
    draw_forecast_times(canvas, axis_y, axis, view.forecast, first_x)


def _draw_faults(canvas: Canvas, view: ShiftView, playhead_x: int) -> None:
    palette = canvas.palette
    now_x = _view_column(view, canvas.width, view.now)
    canvas.put(1, 0, "·" * (canvas.width - 2), palette.faint)
    in_order = sorted(view.faults, key=lambda f: (f.begins, f.ends or view.duration))
    active_labels = [
        f.label for f in in_order if f.kind != "warning" and f.begins <= view.now and _is_active(f, view.now)
    ]
    view = replace(view, faults=tuple(fit_faults_in_one_lane(view.faults, view.duration)))
    started = [f for f in view.faults if f.kind != "warning" and f.begins <= view.now]
    started.sort(key=lambda f: (f.begins, f.ends or view.duration))  # if two start together, the longer is drawn on top
    for index, fault in enumerate(started):
        next_start = started[index + 1].begins if index + 1 < len(started) else None
        _draw_fault(canvas, view, fault, next_start, now_x, playhead_x)
    for fault in view.faults:
        if fault.kind == "warning":
            _draw_warning(canvas, view, fault)
    active = [fault for fault in started if _is_active(fault, view.now)]
    if active:
        _draw_active_faults_label(canvas, view, active, active_labels, now_x)


def _draw_active_faults_label(
    canvas: Canvas, view: ShiftView, active: list[FaultSpan], labels: list[str], now_x: int
) -> None:
    """Label the active faults after the playhead: all of them if they fit, else the newest.

    If there is no space after the playhead, the newest is labelled inside its own segment or not at all, because a
    label over an older segment would be misread.
    """
    warning_columns = [_view_column(view, canvas.width, f.begins) for f in view.faults if f.kind == "warning"]
    announced = view.forecast.faults if view.forecast else ()
    warning_columns += [max(now_x + 1, _view_column(view, canvas.width, fault.begins.low)) for fault in announced]
    space_after = min([x for x in warning_columns if x > now_x], default=canvas.width - 1) - now_x - 3
    simultaneous = [fault for fault in view.faults if fault in active and fault.begins == active[-1].begins]
    newest = simultaneous[0]
    label = tr("words.semicolon").join(dict.fromkeys(labels))
    # already labelled
    end_times = [fault.ends for fault in view.faults if fault.ends is not None and fault.ends <= view.now]
    space_before = now_x - _view_column(view, canvas.width, max([newest.begins, *end_times])) - 2
    if text_width(label) > space_after:
        label = label_that_fits(max(space_after, space_before), *fault_labels(simultaneous)).strip()
    if text_width(label) <= space_after:
        canvas.put(now_x + 2, 0, label, canvas.palette.fault, bold=True)
    elif text_width(label) <= space_before:
        canvas.put(now_x - 1 - text_width(label), 0, label, canvas.palette.fault, canvas.palette.background, bold=True)


def _is_active(fault: FaultSpan, now: int) -> bool:
    return fault.ends is None or fault.ends > now


def _draw_fault(
    canvas: Canvas, view: ShiftView, fault: FaultSpan, next_start: int | None, now_x: int, playhead_x: int
) -> None:  # fmt: skip
    """Draw a fault as a jagged segment, with its label if that fits clear of the playhead."""
    palette = canvas.palette
    begin = _view_column(view, canvas.width, fault.begins)
    has_ended = not _is_active(fault, view.now)
    end = _view_column(view, canvas.width, fault.ends) if has_ended and fault.ends is not None else now_x
    length = max(1, end - begin)
    canvas.put(begin, 0, fault_pattern(length), palette.fault, palette.fault_band)
    max_width = (end if next_start is None else min(end, _view_column(view, canvas.width, next_start))) - begin
    ended = [other for other in view.faults if other.kind != "warning" and not _is_active(other, view.now)]
    same_start = [other for other in ended if other.begins == fault.begins]
    labelled = max(same_start, key=lambda other: other.ends or 0) if same_start and not has_ended else fault
    max_width = min(max_width, _view_column(view, canvas.width, labelled.ends or view.duration) - begin)
    if name := label_that_fits(max_width - 3, *fault_labels(simultaneous_faults(labelled, ended, view.duration))):
        canvas.put(
            _avoid_playhead(playhead_x, begin + 1, text_width(name), begin + max_width),
            0,
            name,
            palette.text,
            palette.fault_band,
        )
    else:
        canvas.put(begin, 0, "▏", palette.fault)
    if mark := FAULT_GLYPHS[fault.kind]:
        canvas.put(begin, 0, mark, palette.fault, palette.fault_band, bold=True)


def _avoid_playhead(playhead_x: int, x: int, length: int, end: int) -> int:
    """Return the column for a label at `x`, moved past the playhead if it overlaps and still ends by `end`."""
    return playhead_x + 1 if x <= playhead_x < x + length and playhead_x + 1 + length <= end else x


def _draw_warning(canvas: Canvas, view: ShiftView, fault: FaultSpan) -> None:
    palette = canvas.palette
    begin = _view_column(view, canvas.width, fault.begins)
    end = _view_column(view, canvas.width, fault.ends if fault.ends is not None else view.duration)
    length = max(text_width(fault.label) + 4, end - begin)
    begin = max(1, min(begin, canvas.width - 1 - length))
    canvas.put(begin, 0, "╌" * length, palette.fault)
    canvas.put(begin + 1, 0, f" {fault.label} ", palette.fault)


def _draw_planned_fault(canvas: Canvas, view: ShiftView, fault: PlannedFault, index: int, playhead_x: int) -> None:
    """Draw a clickable fault of the script being edited. Future faults are grey."""
    palette = canvas.palette
    width = canvas.width
    begin = _view_column(view, width, fault.begins)
    end = _view_column(view, width, view.duration if fault.ends is None else min(fault.ends, view.duration))
    length = max(1, end - begin)
    if fault.begins > view.now:
        canvas.put(begin, 0, fault_pattern(length), palette.muted, palette.panel)
        canvas.put(begin + 1, 0, label_that_fits(length - 3, fault.label, fault.tag), palette.data, palette.panel)
    if fault.selected:
        label = f" {fault.label} "
        x = _avoid_playhead(playhead_x, max(1, min(begin, width - 1 - text_width(label))), text_width(label), width - 1)
        canvas.put(begin, 0, "━" * length, palette.background, palette.you)
        canvas.put(x, 0, label, palette.background, palette.you, bold=True)
    canvas.set_click_target(Rect(begin, 0, length, 1), ("fault", str(index)))


def draw_served_bars(canvas: Canvas, view: ShiftView, rows: int) -> None:
    """Draw the request outcomes up to the current time, starting at row 1."""
    now_x = _view_column(view, canvas.width, view.now)
    palette = canvas.palette
    canvas.put(1, rows, "·" * (canvas.width - 2), palette.faint)
    columns = _column_seconds(view.duration, canvas.width)
    for row in range(1, rows + 1):
        canvas.set_click_targets(1, row, [meta for _, meta in columns])
    outcomes = (sum_outcomes(view.seconds[seconds]) for seconds, _ in columns[: now_x - 1])
    x = 1
    # Columns without failures look alike, whatever their count, and are drawn together.
    for counts, run in groupby(outcomes, lambda own: own if own[1] or own[2] else (min(1, own[0]), 0, 0)):
        width = len(list(run))
        if any(counts) and canvas.mode.coloured:
            draw_outcome_column(canvas, x, rows, rows, counts, width)
        elif any(counts):
            for column in range(x, x + width):
                _draw_monochrome_column(canvas, column, rows, counts)
        x += width


@lru_cache(64)
def _column_seconds(duration: int, width: int) -> tuple[tuple[slice, ClickTarget], ...]:
    """Return, for each column from 1 on, the slice of seconds it aggregates and its click target.

    If a second spans several columns, each column uses the second it overlaps most.
    """
    columns = []
    for x in range(1, width - 1):
        first, after = (TimeAxis(1, width - 3, duration).time_at(x + step) // SECOND_US for step in (0, 1))
        middle = second_at(duration, width, x)
        columns.append(
            (slice(first, after) if after - first >= 2 else slice(middle, middle + 1), ("second", str(middle)))
        )
    return tuple(columns)


def _draw_monochrome_column(canvas: Canvas, x: int, rows: int, counts: tuple[int, int, int]) -> None:
    _, unanswered, wrong = counts
    if wrong and wrong >= unanswered:
        failure_glyph = "╳"
    elif unanswered:
        failure_glyph = "╱"
    else:
        failure_glyph = ""
    if rows == 1:
        canvas.put(x, 1, failure_glyph or "█")
    else:
        canvas.put(x, 1, failure_glyph or "▄")
        canvas.put(x, 2, "█" if counts[0] else failure_glyph)


def _draw_axis(canvas: Canvas, view: ShiftView, y: int, playhead_x: int) -> None:
    palette = canvas.palette
    canvas.put(1, y, "─" * (canvas.width - 2), palette.faint)
    seconds = view.duration // SECOND_US
    label_interval = next(
        (interval for interval in (30, 60, 120) if interval * (canvas.width - 3) >= _MIN_LABEL_SPACING * seconds), 300
    )
    for second in range(0, seconds + 1, label_interval // 3):
        x = _view_column(view, canvas.width, second * SECOND_US)
        if second % label_interval and second != seconds:
            canvas.put(x, y, "┬", palette.dim)
            continue
        label = format_clock(second * SECOND_US, tenths=False)
        x = min(x, canvas.width - 1 - text_width(label))
        if not _is_label_covered(canvas, view, x, text_width(label), playhead_x):
            canvas.put_spans(x, y, Span(label, palette.muted, meta=("second", str(min(second, seconds - 1)))))


def _is_label_covered(canvas: Canvas, view: ShiftView, x: int, length: int, playhead_x: int) -> bool:
    """Return whether a move marker or the playhead would overlap the label."""
    marks = [_view_column(view, canvas.width, move.at) for move in view.moves]
    marks += [_view_column(view, canvas.width, view.now)] if view.forecast else []
    return any(x - 1 <= mark <= x + length for mark in [*marks, playhead_x])


def _draw_moves(canvas: Canvas, view: ShiftView, plan: PlanView | None) -> None:
    markers = [
        MoveMarker(move.at, parse_move(move.label), MarkerKind.DONE if move.done else MarkerKind.PENDING)
        for move in view.moves
    ]
    if markers or plan:
        axis = TimeAxis(1, canvas.width - 3, view.duration)
        planned, caption = (plan.markers, plan.attention) if plan else ((), "")
        draw_move_lane(canvas, canvas.height - 1, axis, [*markers, *planned], caption)


def _draw_playhead(canvas: Canvas, x: int, axis: int) -> None:
    x = min(x, canvas.width - 2)
    palette = canvas.palette
    canvas.put(x, 0, "▼", palette.text, bold=True)
    for y in range(1, axis + 1):
        canvas.put(x, y, "┃", palette.text, bold=True)
