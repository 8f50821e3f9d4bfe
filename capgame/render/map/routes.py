"""Routes from client groups to the nodes that they use, drawn as heavy right-angled pipes.

Routes look different from replica links because they fail differently: a partition between replicas stops links at the
wall, while the clients' route can still pass through it. The first level relies on this picture.

Within its own region a route runs up the outer side to the chip. From another region it goes to the facing edge, along
that edge, and then in.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import pairwise

from capgame.render.canvas import Canvas
from capgame.render.map.customers import group_colour
from capgame.render.map.layout import MapLayout
from capgame.render.state import RenderState
from capgame.render.text import text_width
from capgame.views.shift.view import ShiftView

_Cell = tuple[int, int]
# Pipe glyphs, keyed by the sides that they connect, in the order north, east, south, west.
_HEAVY_PIPES = dict(
    zip(("ns", "ew", "es", "sw", "ne", "nw", "nes", "nsw", "esw", "new", "nesw"), "┃━┏┓┗┛┣┫┳┻╋", strict=True)
)
_LIGHT_PIPES = dict(zip(_HEAVY_PIPES, "│─┌┐└┘├┤┬┴┼", strict=True))
_ARROW_BY_SIDE = {"e": "◂", "w": "▸", "s": "▴", "n": "▾", "": "▴"}  # keyed by the side that the route enters from
_SIDE_BY_STEP = {(0, -1): "n", (1, 0): "e", (0, 1): "s", (-1, 0): "w"}


def draw_routes(canvas: Canvas, view: ShiftView, layout: MapLayout) -> None:
    """Draw each group's routes to the nodes that it uses, in the colour of the group's health."""
    for group in view.groups:
        if group.region in layout.customers:
            nodes = [node for node in group.asks.split() if node in layout.chips]
            if group.cut_off and not group.routed:  # a pipe through the wall would say that its customers can cross
                nodes = [node for node in nodes if layout.region_of[node] == group.region]
            routes = [route_corners(layout, group.region, node) for node in nodes]
            _draw_pipes(canvas, layout, routes, group_colour(canvas, group), _HEAVY_PIPES)


def draw_route_preview(canvas: Canvas, state: RenderState, layout: MapLayout, region: str) -> None:
    """Draw the route that the pending move would create as a thin line, labelled with its latency."""
    preview = state.route_preview
    if preview is None or region not in layout.customers or preview.node not in layout.chips:
        return
    palette = canvas.palette
    points = route_corners(layout, region, preview.node)
    _draw_pipes(canvas, layout, [points], palette.you, _LIGHT_PIPES)
    if preview.label:
        (x0, y0), (x1, y1) = max(pairwise(points), key=lambda leg: abs(leg[0][0] - leg[1][0]))
        label = f" {preview.label} "
        if text_width(label) >= abs(x1 - x0):
            return  # the chip shows the cost too, and the label would cover its key
        canvas.put(
            (x0 + x1 - text_width(label)) // 2 + 1, (y0 + y1) // 2, label, palette.background, palette.you, bold=True
        )


def route_corners(layout: MapLayout, region: str, node: str) -> list[_Cell]:
    """Return the corners of the route from a region's clients to a node. It ends beside the node's chip."""
    chip = layout.chips[node]
    node_region = layout.region_of[node]
    clients = layout.customers[region]
    source = layout.regions[region]
    target = layout.regions[node_region]
    row = chip.y + (chip.height // 2 if chip.height >= 4 else 0)
    if region == node_region:
        column = chip.x + chip.width // 2
        side_is_blocked, below_is_blocked = _blocked_approaches(layout, node, row, column)
        if node in layout.routed_from_below or (side_is_blocked and not below_is_blocked):
            # If the chip touches the clients' rows, the arrow goes inside their text.
            return [(column, max(clients.y - 1, chip.bottom)), (column, chip.bottom)]
        if (region in layout.left_regions) != side_is_blocked:
            return [(clients.x, clients.y - 1), (clients.x, row), (chip.x - 1, row)]
        return [(clients.right - 1, clients.y - 1), (clients.right - 1, row), (chip.right, row)]
    starts_right = region in layout.left_regions  # the gutter is to the right of the clients
    ends_right = node_region in layout.left_regions  # the gutter is to the right of the chip
    start = (clients.right + 1 if starts_right else clients.x - 2, clients.y)
    edge = target.right - 1 if ends_right else target.x
    if target.x == source.x:
        edge = source.right - 1 if starts_right else source.x
    return [start, (edge, clients.y), (edge, row), (chip.right if ends_right else chip.x - 1, row)]


def _blocked_approaches(layout: MapLayout, node: str, row: int, column: int) -> tuple[bool, bool]:
    """Return whether a route from the outer side, and one from below, would seem to come out of another chip."""
    node_region = layout.region_of[node]
    chip = layout.chips[node]
    others = [other for name, other in layout.chips.items() if name != node and layout.region_of[name] == node_region]
    beside = [other for other in others if other.y <= row < other.bottom]
    blocked = any(other.x < chip.x if node_region in layout.left_regions else other.x > chip.x for other in beside)
    return blocked, any(other.x <= column < other.right and other.y > chip.y for other in others)


def _draw_pipes(canvas: Canvas, layout: MapLayout, routes: list[list[_Cell]], fg: str, glyphs: dict[str, str]) -> None:
    """Draw all routes of one group. Shared stretches are merged into one branching pipe."""
    for x, y, shape, is_end, in_gutter in _pipe_cells(layout, tuple(map(tuple, routes))):
        glyph = _ARROW_BY_SIDE.get(shape, "▸") if is_end else glyphs.get(shape) or glyphs[_straight_shape(shape)]
        canvas.put(x, y, glyph, fg, canvas.background if in_gutter else None, bold=True)


@lru_cache(256)
def _pipe_cells(
    layout: MapLayout, routes: tuple[tuple[_Cell, ...], ...]
) -> tuple[tuple[int, int, str, bool, bool], ...]:
    """Return (x, y, open sides, is an end, is in the gutter) for each cell of the routes.

    In the gutter a route cuts a hole through any wall. Cached, because routes rarely change.
    """
    open_to: dict[_Cell, set[str]] = {}
    for corners in routes:
        _record_open_sides(list(_cells_along(corners)), open_to)
    ends = {corners[-1] for corners in routes}
    return tuple(
        (
            x,
            y,
            "".join(side for side in "nesw" if side in sides),
            (x, y) in ends,
            not any(rect.x < x < rect.right - 1 for rect in layout.regions.values()),
        )
        for (x, y), sides in open_to.items()
    )


def _record_open_sides(cells: list[_Cell], open_to: dict[_Cell, set[str]]) -> None:
    """Add to `open_to` the sides on which each cell of a route touches its neighbours."""
    open_to.setdefault(cells[0], set())
    for (x0, y0), (x1, y1) in pairwise(cells):
        open_to[x0, y0].add(_SIDE_BY_STEP[x1 - x0, y1 - y0])
        open_to.setdefault((x1, y1), set()).add(_SIDE_BY_STEP[x0 - x1, y0 - y1])


def _straight_shape(side: str) -> str:
    """Return the pipe shape for the first cell of a route, which is open on one side only."""
    return "ns" if side in {"n", "s"} else "ew"


def _cells_along(corners: Sequence[_Cell]) -> Iterable[_Cell]:
    """Yield each cell of the route once, in order."""
    yield corners[0]
    for (x0, y0), (x1, y1) in pairwise(corners):
        step_x, step_y = (x1 > x0) - (x1 < x0), (y1 > y0) - (y1 < y0)
        for step in range(1, max(abs(x1 - x0), abs(y1 - y0)) + 1):
            yield x0 + step_x * step, y0 + step_y * step
