"""The shift behind a form or a menu. The map makes room for the panel, so that it stays visible and clickable."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from capgame.render.canvas import Canvas, Rect
from capgame.render.map.cluster_map import draw_map, map_shape
from capgame.render.map.layout import min_map_height
from capgame.render.replicas.table import draw_replica_table
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS
from capgame.render.shift.headline import draw_headline
from capgame.render.shift.playground_top import draw_playground_title
from capgame.render.shift.screen import shift_layout
from capgame.render.shift.step_strip import draw_step_strip
from capgame.render.shift.top_bar import draw_top_bar
from capgame.render.state import RenderState
from capgame.render.timeline.shift import draw_timeline
from capgame.views.shift.view import ShiftView

MAP_ROWS_MIN = 9  # above a panel
PANEL_ROWS_MIN, PANEL_ROWS_MAX = 7, 16  # below the map
TIMELINE_ROWS = 3

_Painter = Callable[[Canvas, ShiftView, RenderState], None]


def panel_area(size: tuple[int, int], view: ShiftView, state: RenderState, width: int, *, timeline: bool) -> Rect:
    """Return where a panel goes: `width` columns beside the map, or on a narrow screen the rows below it.

    With `timeline`, the timeline stays visible on a narrow screen too.
    """
    columns, rows = size
    if columns >= WIDE_COLUMNS:
        layout = shift_layout(columns, rows, view, state)
        top = layout.map.y if rows >= TALL_ROWS else 1
        return Rect(columns - width, top, width, (layout.table or layout.map).bottom - top)
    map_rows = max(MAP_ROWS_MIN, min_map_height(columns, map_shape(view)))
    free_rows = rows - 2 - map_rows - (TIMELINE_ROWS if timeline else 0)
    height = max(PANEL_ROWS_MIN, min(PANEL_ROWS_MAX, free_rows))
    return Rect(0, rows - 1 - height, columns, height)


def draw_backdrop(size: tuple[int, int], view: ShiftView, state: RenderState, panel: Rect, *, timeline: bool) -> Canvas:
    """Draw the shift around the `panel` that `panel_area` has placed."""
    columns, rows = size
    parts: list[tuple[Rect | None, _Painter]]
    if panel.x:
        layout = shift_layout(columns, rows, view, state)
        parts = [
            (layout.top, draw_top_bar),
            (layout.headline, draw_headline),
            (layout.map._replace(width=panel.x), draw_map),
            (layout.table and layout.table._replace(width=panel.x), draw_replica_table),
            (layout.strip, draw_step_strip),
            (layout.timeline, draw_timeline),
        ]
    else:
        timeline_rows = TIMELINE_ROWS if timeline else 0
        parts = [
            (Rect(0, 0, columns, 1), draw_playground_title),
            (Rect(0, 1, columns, panel.y - 1 - timeline_rows), draw_map),
            (Rect(0, panel.y - timeline_rows, columns, timeline_rows), draw_timeline),
        ]
    canvas, state = state.canvas(columns, rows), replace(state, is_editable=False)
    for rect, draw in parts:
        if rect is not None and rect.height > 0:
            part = state.canvas(rect.width, rect.height)
            draw(part, view, state)
            canvas.paste(rect.x, rect.y, part)
    return canvas
