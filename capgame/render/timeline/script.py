"""The timeline of a level file: each region's load and every fault.

It needs no simulation, so the editor can redraw it while the author types. Values that depend on the night use the
level's own seed.
"""

from __future__ import annotations

from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.render.canvas import Canvas, Span
from capgame.render.text import clip
from capgame.render.timeline.axis import TimeAxis, draw_axis, screen_axis
from capgame.render.timeline.chart import NAME_WIDTH_MAX
from capgame.render.timeline.faults import FAULT_GLYPHS, FaultBar, bar_columns, draw_fault_lane
from capgame.render.timeline.load import draw_load_lane, peak_of, steps_until
from capgame.sim.nemesis.descriptions import fault_label, fault_tag
from capgame.values.units import format_clock, format_rate
from capgame.views.shift.view import FaultSpan

MAX_FAULT_LANES = 5  # rows for overlapping faults; any further faults are only counted


def script_height(level: Level) -> int:
    crowds = sum(bool(region.clients) for region in level.cluster.regions)
    return 2 + crowds + min(MAX_FAULT_LANES, len(_assign_lanes(level)))


def draw_script(canvas: Canvas, y: int, level: Level, at: int) -> int:
    """Draw the chart with a cursor at time `at`. Return the row after it. A fault's click target is its index."""
    axis, muted = screen_axis(level.duration_us, canvas.width), canvas.palette.muted
    crowds = [
        (region.name, steps_until(level.duration_us, [(step.at, step.milli, step.milli) for step in region.clients]))
        for region in level.cluster.regions
        if region.clients
    ]
    rate = sum([step.most for step in steps if step.begins <= at][-1] for _, steps in crowds)
    note = tr("screens.asked-at", rates=format_rate(rate), at=format_clock(at, tenths=False))
    canvas.heading(0, y, canvas.width, tr("screens.what-happens"), note)
    for name, steps in crowds:
        y += 1
        name_x = canvas.put_right(axis.right - 1, y, Span(" " + clip(name, NAME_WIDTH_MAX), muted))
        draw_load_lane(canvas, y, axis, steps, peak_of(crowds), within=range(axis.left, name_x))
    lanes = _assign_lanes(level)
    for lane in lanes[:MAX_FAULT_LANES]:
        y += 1
        canvas.put(axis.left, y, "·" * (axis.columns + 1), canvas.palette.faint)
        draw_fault_lane(canvas, y, axis, [_bar(axis, span, index) for index, span in lane], axis.column(at))
    if hidden := sum(map(len, lanes[MAX_FAULT_LANES:])):
        canvas.put_right(axis.right, y, Span(" " + tr("screens.and-more", count=hidden), muted))
    draw_axis(canvas, y + 1, axis, clickable=True)
    return y + 2


def _bar(axis: TimeAxis, span: FaultSpan, index: int) -> FaultBar:
    columns = bar_columns(axis, span.begins, span.ends)
    return FaultBar((span.label,), columns, FAULT_GLYPHS[span.kind], span.tag, target=("fault", str(index)))


def _assign_lanes(level: Level) -> list[list[tuple[int, FaultSpan]]]:
    """Return the faults with their indices, in at least one lane, so that no two in a lane overlap."""
    lanes: list[list[tuple[int, FaultSpan]]] = []
    for index, fault in sorted(enumerate(level.faults), key=lambda pair: pair[1].at):
        lane = next((lane for lane in lanes if (lane[-1][1].ends or level.duration_us) <= fault.at), [])
        if not lane:
            lanes.append(lane)
        ends = None if fault.for_us is None and fault.spec.lasts else fault.at + (fault.for_us or 1)
        lane.append((index, FaultSpan(fault_label(fault), fault.spec.drawn_as, fault.at, ends, fault_tag(fault))))
    return lanes or [[]]
