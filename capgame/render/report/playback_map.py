"""The frames of a report's map, which the game's own code draws. `map.js` shows them, and adds the moving messages."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import permutations
from typing import Any, NamedTuple

from capgame.render.canvas import Canvas, Rect
from capgame.render.map.cluster_map import CachedMap, map_layout, map_shape
from capgame.render.map.layout import MapLayout, min_map_height
from capgame.render.map.links import links_machines
from capgame.render.map.request_path import draw_request_path
from capgame.render.report.drawings import PAGE_PALETTE, DrawingStore
from capgame.render.state import RenderState
from capgame.views.request_path import PathView
from capgame.views.shift.view import NodeState, ShiftView

_PATH_ROWS = 3
_SPARE_ROWS = 3  # for the links between regions that are not neighbours, and for walls around a machine
_MAX_ROWS = 16


class _DrawnPath(NamedTuple):
    path: PathView | None
    rows: list[int]


def map_height(view: ShiftView, width: int, free_rows: int) -> int:
    """Return the fewest rows that show as much as the free ones would. Many machines get more than are free."""
    least = min_map_height(width, map_shape(view, has_path=False)) + _SPARE_ROWS
    most = max(least, min(_MAX_ROWS, free_rows - _PATH_ROWS))

    def detail(height: int) -> tuple[int, int]:
        layout = map_layout(width, height, view, has_path=False)
        return layout.links.height, _chip_height(layout)

    return max(range(least, most + 1), key=detail)


def map_data(views: Sequence[ShiftView], width: int, height: int, drawings: DrawingStore) -> dict[str, Any]:
    """Return a map of this size for each view, and under it a request's path for each region with customers."""
    state = RenderState(palette=PAGE_PALETTE)
    layout = map_layout(width, height, views[0], has_path=False)
    paths = _PathDrawer(layout, drawings)
    network_indexes: dict[object, int] = {}
    networks: list[dict[str, Any]] = []
    frames = []
    for view in views:
        canvas = state.canvas(width, height)
        cluster_map = CachedMap(canvas, view, state, has_path=False)
        key = _network_key(view)
        if key not in network_indexes:
            network_indexes[key] = len(networks)
            networks.append(_network_data(cluster_map, layout))
        frames.append({"rows": drawings.add(canvas), "paths": paths.rows(view), "network": network_indexes[key]})
    return {
        "width": width,
        "height": height + _PATH_ROWS,
        "regions": layout.regions,
        "chips": {node: (layout.region_of[node], rect) for node, rect in layout.chips.items()},
        "shows_copies": _chip_height(layout) > 1,
        "links_machines": links_machines(views[0]),
        "networks": networks,
        "frames": frames,
    }


class _PathDrawer:
    """Draws each region's path, again only when it has changed."""

    def __init__(self, layout: MapLayout, drawings: DrawingStore) -> None:
        self._layout = layout
        self._drawings = drawings
        self._latest: dict[str, _DrawnPath] = {}

    def rows(self, view: ShiftView) -> dict[str, list[int]]:
        for group in view.groups:
            path = view.paths.get(group.region)
            if group.region not in self._latest or self._latest[group.region].path != path:
                self._latest[group.region] = _DrawnPath(path, self._draw(view, group.region))
        return {region: drawn.rows for region, drawn in self._latest.items()}

    def _draw(self, view: ShiftView, region: str) -> list[int]:
        canvas = Canvas(self._layout.width, _PATH_ROWS, PAGE_PALETTE)
        area = Rect(0, 0, canvas.width, canvas.height)
        draw_request_path(canvas, area, self._layout.columns, view, RenderState(palette=PAGE_PALETTE, focus=region))
        return self._drawings.add(canvas)


def _chip_height(layout: MapLayout) -> int:
    return min(chip.height for chip in layout.chips.values())


def _network_key(view: ShiftView) -> object:
    """Return all that the messages' routes depend on."""
    faults = tuple((cut.text, cut.open) for cut in (*view.cuts, *view.noise))
    return faults, view.links, tuple(node.state is NodeState.DOWN for node in view.nodes)


def _network_data(cluster_map: CachedMap, layout: MapLayout) -> dict[str, Any]:
    """Return the route between each two machines, and the rectangles that hide a message. Both are in cells."""
    routes = {}
    for source, target in permutations(layout.chips, 2):
        if route := cluster_map.routes.route(source, target):
            routes[f"{source} {target}"] = _cell_centre(route.cell(0)), _cell_centre(route.cell(1)), route.lost_at
    return {"routes": routes, "covered": cluster_map.opaque_rects}


def _cell_centre(cell: tuple[int, int]) -> tuple[float, float]:
    return cell[0] + 0.5, cell[1] + 0.5
