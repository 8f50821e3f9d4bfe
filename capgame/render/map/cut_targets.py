"""The places on the playground's map where a click cuts the network: each link, and the border between two regions."""

from __future__ import annotations

from itertools import combinations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, rasterize_line
from capgame.render.map.layout import MapLayout
from capgame.render.map.walls import segment_between
from capgame.render.text import text_width
from capgame.views.shift.view import ShiftView

BORDER_REACH = 2  # columns on each side of a vertical border that belong to it, even where a link crosses


def draw_cut_targets(canvas: Canvas, view: ShiftView, layout: MapLayout) -> None:
    """Make links and borders clickable, and mark the borders. A target's name is the cut, such as `eu | us`."""
    borders = [(f"{b} | {a}", segment_between(layout, a, b)) for a, b in combinations(layout.regions, 2)]
    borders = [(cut, cells) for cut, cells in borders if cells]
    gutter_left = min(rect.right for rect in layout.regions.values())
    gutter_width = max(rect.x for rect in layout.regions.values()) - gutter_left
    for cut, cells in borders:
        if _is_vertical(cells):
            canvas.set_click_target(Rect(gutter_left, cells[0][1], gutter_width, len(cells)), ("border", cut))
    down = {node.name for node in view.nodes if node.state == "down"}
    for a, b in view.links:
        if {a, b} <= layout.chips.keys() - down:
            canvas.set_path_target(rasterize_line(layout.centre(a), layout.centre(b)), ("link", f"{a} | {b}"))
    for cut, cells in borders:
        _draw_border(canvas, cut, cells)


def _draw_border(canvas: Canvas, cut: str, cells: list[tuple[int, int]]) -> None:
    vertical = _is_vertical(cells)
    reach = BORDER_REACH if vertical else 0
    for x, y in cells:
        canvas.set_click_target(Rect(x - reach, y, 2 * reach + 1, 1), ("border", cut))
        if canvas.char(x, y) == " ":
            canvas.put(x, y, "┊" if vertical else "┄", canvas.palette.dim)


def draw_border_labels(canvas: Canvas, layout: MapLayout) -> None:
    """Invite a click at the foot of each vertical border that has no wall."""
    label = tr("playground.border-label")
    for a, b in combinations(layout.regions, 2):
        cells = segment_between(layout, a, b)
        if cells and _is_vertical(cells):
            x, y = cells[-1][0], max(cells[0][1], cells[-1][1] - 1)
            if (target := canvas.click_target_at(x, y)) is not None and target[0] == "border":
                canvas.put(x - text_width(label) // 2, y, label, canvas.palette.you, meta=target)


def _is_vertical(cells: list[tuple[int, int]]) -> bool:
    return cells[0][0] == cells[-1][0]
