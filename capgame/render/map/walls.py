"""Network partitions, drawn as walls.

Rules:
1. A cut between regions is a jagged line on a tinted band, in each gutter whose two regions it separates. The links
   under the regions show who still reaches whom around it.
2. An isolated node gets a ring around its chip or, among close chips, a wall at each of its sides.
3. While a flapping cut lets messages through, its wall is dashed.
4. A new wall grows from its middle.
5. A cut that customers can cross is a straight, broken line without the band. A full wall is drawn over it.
"""

from __future__ import annotations

from itertools import pairwise, product

from capgame.render.canvas import Canvas, Rect
from capgame.render.map.layout import MapLayout
from capgame.render.state import RenderState
from capgame.views.shift.link_faults import separates
from capgame.views.shift.view import CutView, ShiftView

CROSSABLE_WALL = "╏"
_BAND_WIDTH = 3


def draw_walls(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> None:
    """Draw the walls of all active cuts, which go under the chips. `fault_labels` labels them later."""
    for cut in sorted(view.cuts, key=lambda cut: not cut.spares_customers):
        progress = 1.0 if state.reduced_motion else state.wall_progress.get(cut.text, 1.0)
        for gutter in walled_gutters(layout, cut):
            draw_wall(canvas, gutter, cut, progress)
        node = isolated_node(layout, cut)
        if node is not None and has_room_for_ring(layout, node):
            _draw_ring(canvas, ring_rect(layout, node), cut, progress)


def draw_chip_walls(canvas: Canvas, view: ShiftView, layout: MapLayout) -> None:
    """Draw a wall over both sides of each isolated node's chip that has no room for a ring."""
    for cut in view.cuts:
        node = isolated_node(layout, cut)
        if node is not None and not cut.open and not has_room_for_ring(layout, node):
            chip = layout.chips[node]
            for x, y in product((chip.x, chip.right - 1), range(chip.y, chip.bottom)):
                _draw_wall_cell(canvas, x, y, cut, vertical=True)


def walled_gutters(layout: MapLayout, cut: CutView) -> list[Rect]:
    """Return the gutters whose two regions are on different sides of a fault between whole regions."""
    neighbours = zip(pairwise(layout.regions), layout.gutters, strict=True)
    return [gutter for (left, right), gutter in neighbours if separates(cut, left, right)]


def draw_wall(canvas: Canvas, gutter: Rect, cut: CutView, progress: float = 1.0) -> None:
    """Draw a wall in the middle of a gutter, after it has grown to `progress` of its height."""
    margin = " " if gutter.width >= _BAND_WIDTH else ""
    for index in _grown_indices(gutter.height, progress):
        if not cut.open or index % 4 < 2:
            _draw_wall_cell(canvas, gutter.x + gutter.width // 2, gutter.y + index, cut, vertical=True, margin=margin)


def isolated_node(layout: MapLayout, cut: CutView) -> str | None:
    """Return the node that a fault separates from all others, or None."""
    if cut.kind != "ring":
        return None
    return next((side[0] for side in cut.sides if len(side) == 1 and side[0] in layout.chips), None)


def ring_rect(layout: MapLayout, node: str) -> Rect:
    """Return the rectangle on whose border the ring around `node` is drawn."""
    chip = layout.chips[node]
    return Rect(chip.x - 2, chip.y - 1, chip.width + 4, chip.height + 2)


def has_room_for_ring(layout: MapLayout, node: str) -> bool:
    """Return whether a node's ring would be clear of the other chips."""
    ring = ring_rect(layout, node)
    return not any(ring.overlaps(chip) for name, chip in layout.chips.items() if name != node)


def _draw_wall_cell(canvas: Canvas, x: int, y: int, cut: CutView, *, vertical: bool, margin: str = "") -> None:
    if cut.spares_customers:
        glyph, band = CROSSABLE_WALL if vertical else "╍", None
    else:
        glyph, band = "╲╱"[(y if vertical else x) % 2], canvas.palette.wall_band
    text = margin + glyph + margin
    target = ("cut", cut.text) if cut.text else None
    canvas.put(x - len(margin), y, text, canvas.palette.fault, band, bold=True, meta=target)


def _grown_indices(length: int, progress: float) -> range:
    """Return the indices of the cells that a wall covers after growing `progress` of its length from the middle."""
    half = round(length * min(1.0, max(0.0, progress)) / 2)
    return range(max(0, length // 2 - half), min(length, (length + 1) // 2 + half))


def _draw_ring(canvas: Canvas, ring: Rect, cut: CutView, progress: float) -> None:
    def is_solid(x: int, y: int) -> bool:
        return not cut.open or (x + 2 * y) % 4 < 2

    columns = [ring.x + index for index in _grown_indices(ring.width, progress)]
    for x, y in product(columns, (ring.y, ring.bottom - 1)):
        if is_solid(x, y):
            _draw_wall_cell(canvas, x, y, cut, vertical=False)
    for x, y in product((ring.x, ring.right - 1), range(ring.y + 1, ring.bottom - 1)):
        if is_solid(x, y):
            _draw_wall_cell(canvas, x, y, cut, vertical=True)
