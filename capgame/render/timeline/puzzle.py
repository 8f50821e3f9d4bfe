"""The timeline of a puzzle.

◆◆         ··········╱ cut n1 ╲╱╲▼╲╱╲╱╲╱╲    a lane for each fault
seats left 60▇▇▇48▆▆▆35▄▄▄21▃▃▃9▁┃▁-3▁▁▁▁    if the workload has seats
n1         ♛━━━━━━━━━━━━━━━━━━━━━≠━━○────    on a tall screen; thick where customers were answered
requests   ▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂▂┃▆▆▆▂▂▂▂
           0:00──────0:05────────┃0:11.2─
"""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.text import clip
from capgame.render.timeline.axis import TimeAxis, draw_axis, draw_cursor
from capgame.render.timeline.faults import FaultBar, bar_columns, draw_fault_lane
from capgame.render.timeline.load import draw_load_lane, steps_until
from capgame.render.timeline.outcomes import draw_outcome_lane, outcome_cells
from capgame.values.units import SECOND_US
from capgame.views.puzzles.timeline import LANE_SAMPLE_US, LaneState, MachineLane
from capgame.views.puzzles.view import PuzzleView

_NAME_WIDTH = 11
_MAX_PRICE_GLYPHS = 4
_FAULT_LANES_MAX, _TALL_FAULT_LANES_MAX = 3, 6
_NODE_LANES_MAX = 5
_STOPPED_GLYPHS = {LaneState.DOWN: ("✕", " "), LaneState.PAUSED: ("‖", "·")}


def format_price(price: int) -> str:
    return "◆" * price if price <= _MAX_PRICE_GLYPHS else f"{price}◆"


def puzzle_axis(duration: int, width: int) -> TimeAxis:
    return TimeAxis.between(_NAME_WIDTH, width, duration)


def draw_puzzle_timeline(canvas: Canvas, view: PuzzleView, *, tall: bool) -> int:
    """Return the number of rows."""
    axis, palette, timeline = puzzle_axis(view.duration, canvas.width), canvas.palette, view.timeline
    cursor_x = axis.column(view.cursor)
    canvas.set_click_target(Rect(axis.left, 0, canvas.width, canvas.height), ("time", ""))
    y = _draw_faults(canvas, axis, view, _TALL_FAULT_LANES_MAX if tall else _FAULT_LANES_MAX)
    if seats := timeline.seats_left:
        steps = steps_until(view.duration, [(second * SECOND_US, left, left) for second, left in enumerate(seats)])
        canvas.put(0, y, tr("puzzles.lane-seats"), palette.muted)
        draw_load_lane(canvas, y, axis, steps, max(seats), describe=lambda left, _: str(left))
        y += 1
    if tall and len(timeline.lanes) <= _NODE_LANES_MAX:
        for lane in timeline.lanes:
            _draw_node_lane(canvas, y, axis, lane)
            draw_cursor(canvas, cursor_x, [y])
            if view.wrong_at is not None and lane.name == timeline.faulty_node:
                canvas.put(axis.column(view.wrong_at), y, "≠", palette.wrong, bold=True)
            y += 1
    canvas.put(0, y, tr("puzzles.lane-requests"), palette.muted)
    draw_outcome_lane(canvas, y, axis, outcome_cells(axis, timeline.outcomes, view.duration))
    draw_axis(canvas, y + 1, axis, [view.cursor], [cursor_x])
    draw_cursor(canvas, cursor_x, (y, y + 1))
    if view.wrong_at is not None:
        canvas.put(axis.column(view.wrong_at), y, "≠", palette.wrong, palette.background, bold=True)
    return y + 2


def _draw_faults(canvas: Canvas, axis: TimeAxis, view: PuzzleView, most: int) -> int:
    """Draw the faults around the selected one, and return the number of rows. A bar's last cell resizes it."""
    cursor_x = axis.column(view.cursor)
    if not view.tracks:
        canvas.put(0, 0, tr("screens.faults"), canvas.palette.muted)
        canvas.put(axis.left, 0, "·" * (axis.columns + 1), canvas.palette.faint)
        draw_fault_lane(canvas, 0, axis, (), cursor_x, "▼")
        return 1
    selected = next((index for index, fault in enumerate(view.tracks) if fault.chosen), 0)
    first = max(0, min(selected - most // 2, len(view.tracks) - most))
    shown = view.tracks[first : first + most]
    for y, fault in enumerate(shown):
        columns, index = bar_columns(axis, fault.begins, fault.ends), str(first + y)
        canvas.put(0, y, format_price(fault.price), canvas.palette.unanswered, meta=("fault", index))
        bar = FaultBar((fault.label,), columns, selected=fault.chosen, target=("fault", index))
        canvas.put(axis.left, y, "·" * (axis.columns + 1), canvas.palette.faint)
        draw_fault_lane(canvas, y, axis, [bar], cursor_x, "┃" if y else "▼")
        if len(columns) > 1:
            canvas.set_click_target(Rect(columns[-1], y, 1, 1), ("end", index))
    if hidden := len(view.tracks) - len(shown):
        canvas.put_right(axis.left - 2, most - 1, f"+{hidden}")
    return len(shown)


def _draw_node_lane(canvas: Canvas, y: int, axis: TimeAxis, lane: MachineLane) -> None:
    """Draw a crown where the node becomes leader, and a ring where it steps down."""
    canvas.put(0, y, clip(lane.name, _NAME_WIDTH - 1), canvas.palette.text, meta=("node", lane.name))
    previous = None
    for x in range(axis.left, axis.right):
        if (sample := axis.time_at(x) // LANE_SAMPLE_US) < len(lane.states):
            canvas.put(x, y, *_lane_glyph(canvas, lane.states[sample], previous, answers=lane.answers[sample]))
            previous = lane.states[sample]


def _lane_glyph(canvas: Canvas, status: LaneState, previous: LaneState | None, *, answers: int) -> tuple[str, str]:
    palette = canvas.palette
    if status in _STOPPED_GLYPHS:
        first, repeated = _STOPPED_GLYPHS[status]
        return (repeated if status == previous else first), palette.fault
    if status is LaneState.LEADS and previous is not LaneState.LEADS:
        return "♛", palette.text
    if status is LaneState.RUNS and previous is LaneState.LEADS:
        return "○", palette.text
    glyph = "━" if answers else "─"
    if status is LaneState.LEADS:
        return glyph, palette.ok
    return glyph, palette.data if answers else palette.dim
