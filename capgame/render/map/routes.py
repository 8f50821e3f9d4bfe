"""Routes from client groups to the nodes that they use, drawn as heavy right-angled pipes.

Routes look different from replica links because they fail differently: a partition between replicas stops links at the
wall, while the clients' route can still pass through it. The first level relies on this picture.

Within its own region a route runs up the outer side to the chip, or enters it from below. From another region it goes
to the facing edge, along that edge, and then in. A larger cluster's map has only the routes that the player has set. No
route passes behind a chip or other customers. Customers whose routes are not drawn name their nodes instead.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import pairwise

from capgame.render.canvas import Canvas, Rect
from capgame.render.map.layout import MapLayout
from capgame.render.map.links import links_machines
from capgame.render.state import RenderState
from capgame.render.text import clip, pad, text_width
from capgame.views.shift.view import GroupView, ShiftView

_Cell = tuple[int, int]
Route = tuple[_Cell, ...]  # its corners, from the customers to the chip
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
        _draw_pipes(canvas, layout, group_routes(view, layout, group), _health_colour(canvas, group), _HEAVY_PIPES)


def group_routes(view: ShiftView, layout: MapLayout, group: GroupView) -> list[Route]:
    """Return a route to each node that a group uses; none if some can't be drawn."""
    if group.region not in layout.customers or not (group.routed or links_machines(view)):
        return []
    nodes = [node for node in group.asks.split() if node in layout.chips]
    if group.cut_off and not group.routed:  # a pipe through the wall would say that its customers can cross
        nodes = [node for node in nodes if layout.region_of[node] == group.region]
    routes = [find_route(layout, group.region, node, _regions_with_customers(view)) for node in nodes]
    return [route for route in routes if route] if all(routes) else []


def draw_route_preview(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> None:
    """Draw the route that the pending move would create as a thin line, labelled with its latency."""
    preview = state.route_preview
    if preview is None or preview.node not in layout.chips:
        return
    region = next((group.region for group in view.groups if group.name == preview.group), preview.group)
    if region not in layout.customers:
        return
    palette = canvas.palette
    route = find_route(layout, region, preview.node, _regions_with_customers(view))
    if not route:
        row = layout.customers[region]
        text = clip(f" ⌂ → {preview.node} {preview.label}", row.width)
        canvas.put(row.x, row.y, pad(text, row.width), palette.background, palette.you, bold=True)
        return
    _draw_pipes(canvas, layout, [route], palette.you, _LIGHT_PIPES)
    (x0, y0), (x1, y1) = max(pairwise(route), key=lambda leg: abs(leg[0][0] - leg[1][0]))
    label = f" {preview.label} "
    if preview.label and text_width(label) < abs(x1 - x0):  # the chip shows the cost too
        x = (x0 + x1 - text_width(label)) // 2 + 1
        canvas.put(x, (y0 + y1) // 2, label, palette.background, palette.you, bold=True)


@lru_cache(512)
def find_route(layout: MapLayout, region: str, node: str, with_customers: tuple[str, ...]) -> Route:
    """Return the corners of the route from a region's customers to the side of a chip; none if every way is blocked."""
    others = [layout.customers[name] for name in with_customers if name != region]
    obstacles = [*layout.chips.values(), *others]
    is_local = layout.region_of[node] == region
    for route in _local_routes(layout, region, node) if is_local else [_remote_route(layout, region, node)]:
        cells = [Rect(x, y, 1, 1) for x, y in _cells_along(route)]
        if not any(cell.overlaps(obstacle) for cell in cells for obstacle in obstacles):
            return route
    return ()


def _health_colour(canvas: Canvas, group: GroupView) -> str:
    """Return the colour of the group's health: over a tenth wrong, over a seventh late or unanswered, or ok."""
    palette = canvas.palette
    failed = group.late + group.not_answered
    total = group.ok + failed + group.wrong
    if (group.wrong - group.old) * 10 > total:
        return palette.wrong
    return palette.unanswered if failed * 7 > total else palette.ok


def _regions_with_customers(view: ShiftView) -> tuple[str, ...]:
    return tuple(group.region for group in view.groups)


def _entry_row(chip: Rect) -> int:
    return chip.y + (chip.height // 2 if chip.height >= 4 else 0)


def _local_routes(layout: MapLayout, region: str, node: str) -> list[Route]:
    """Return the ways that the chip leaves room for: up the outer side, from below, and up the inner side."""
    chip, clients = layout.chips[node], layout.customers[region]
    row, start = _entry_row(chip), clients.y - 1
    column = chip.x + chip.width // 2
    left = [((clients.x, start), (clients.x, row), (chip.x - 1, row))] if chip.x - 1 > clients.x else []
    edge = clients.right - 1
    right = [((edge, start), (edge, row), (chip.right, row))] if chip.right < edge else []
    below = [((column, start), (column, chip.bottom))] if chip.bottom <= start else []
    return [*left, *below, *right] if layout.is_on_left(region) else [*right, *below, *left]


def _remote_route(layout: MapLayout, region: str, node: str) -> Route:
    chip, clients = layout.chips[node], layout.customers[region]
    source, target = layout.regions[region], layout.regions[layout.region_of[node]]
    row = _entry_row(chip)
    if source.x < target.x:
        edge = min(target.x, chip.x - 2)
        return (source.right - 1, clients.y), (edge, clients.y), (edge, row), (chip.x - 1, row)
    edge = max(target.right - 1, chip.right + 1)
    return (source.x, clients.y), (edge, clients.y), (edge, row), (chip.right, row)


def _draw_pipes(canvas: Canvas, layout: MapLayout, routes: Sequence[Route], fg: str, glyphs: dict[str, str]) -> None:
    """Draw all routes of one group. Shared stretches are merged into one branching pipe."""
    for x, y, shape, is_end, in_gutter in _pipe_cells(layout, tuple(routes)):
        glyph = _ARROW_BY_SIDE.get(shape, "▸") if is_end else glyphs.get(shape) or glyphs[_straight_shape(shape)]
        canvas.put(x, y, glyph, fg, canvas.background if in_gutter else None, bold=True)


@lru_cache(256)
def _pipe_cells(layout: MapLayout, routes: tuple[Route, ...]) -> tuple[tuple[int, int, str, bool, bool], ...]:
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
