"""Compose the map from regions, links, partition walls, routes, clients and nodes.

Only messages move in every frame. The map is therefore drawn once without them, and each frame adds them to a copy.
Messages appear above links and walls, and are hidden by chips and text.
"""

from __future__ import annotations

from collections.abc import Callable

from capgame.render.canvas import Canvas, Rect
from capgame.render.map.chips import draw_chips
from capgame.render.map.customers import draw_customers
from capgame.render.map.cut_targets import draw_border_labels, draw_cut_targets
from capgame.render.map.fault_labels import FaultLabels
from capgame.render.map.layout import MapLayout, MapShape, PathRows, compute_layout
from capgame.render.map.links import draw_chain_arrows, draw_links, links_machines, machine_links
from capgame.render.map.message_labels import click_margins, labelled_messages
from capgame.render.map.messages import MessageRoutes, message_glyphs
from capgame.render.map.monitor_sites import draw_monitor_sites
from capgame.render.map.region_links import draw_link_labels, draw_region_links
from capgame.render.map.regions import draw_no_machines, draw_region_box, draw_region_title
from capgame.render.map.request_path import draw_request_path
from capgame.render.map.routes import draw_route_preview, draw_routes
from capgame.render.map.walls import draw_chip_walls, draw_walls
from capgame.render.map.workload_panel import draw_workload_strip
from capgame.render.state import RenderState
from capgame.views.shift.link_faults import links_with_faults
from capgame.views.shift.view import ShiftView

MapLayer = Callable[[Canvas, ShiftView, RenderState, MapLayout], None]


def draw_map(
    canvas: Canvas, view: ShiftView, state: RenderState, customers: MapLayer = draw_customers, *, has_path: bool = True
) -> None:
    """Draw the whole map, including messages in flight."""
    cached = CachedMap(canvas.copy(), view, state, customers, has_path=has_path)
    canvas.paste(0, 0, cached.with_messages(view, state))


class CachedMap:
    """A map drawn once without its messages. It keeps the canvas that it is given."""

    def __init__(
        self,
        canvas: Canvas,
        view: ShiftView,
        state: RenderState,
        customers: MapLayer = draw_customers,
        *,
        has_path: bool = True,
    ) -> None:
        self.wall_progress = state.wall_progress
        self._canvas = canvas
        shape = map_shape(view, has_path=has_path)
        if has_path and any(region.name == state.focus for region in view.regions):
            shape = shape._replace(path=PathRows.WANTED)
        self._layout = compute_layout(canvas.width, canvas.height, shape)
        self._region_links = links_with_faults(view)
        self._links = machine_links(view, self._layout, self._region_links)
        self.routes = MessageRoutes(view, self._layout, self._region_links, self._links)
        titles = self._draw_background(view, state)
        self._background = canvas.copy()
        labels = self._draw_foreground(view, state, titles, customers)
        self.opaque_rects = (*labels, *self._layout.chips.values(), *self._layout.customers.values(), *titles)

    def is_current(self, state: RenderState) -> bool:
        """Return whether the cached picture is still valid: no wall has grown. A merge advances with each view."""
        return state.wall_progress == self.wall_progress

    def overlay(self, x: int, y: int, part: Canvas) -> None:
        """Paste `part` over the map. It also hides the messages under it."""
        self._canvas.paste(x, y, part)
        self.opaque_rects += (Rect(x, y, part.width, part.height),)

    def with_messages(self, view: ShiftView, state: RenderState) -> Canvas:
        """Return the map with its messages. The result is read-only: it shares rows with the cache."""
        visible = [
            message
            for message in message_glyphs(self._canvas, view, state, self.routes)
            if self._is_uncovered(*message[:2])
        ]
        if view.requests is not None and not state.drawer:
            visible += labelled_messages(self._canvas, view.requests.messages, self._layout, still=state.reduced_motion)
        margins = [own for own in click_margins(visible, self._layout) if 0 <= own[0].y < self._canvas.height]
        canvas = self._canvas.copy({y for _, y, _ in visible} | {cell.y for cell, _ in margins})
        for cell, target in margins:
            canvas.set_click_target(cell, target)
        for x, y, glyph in visible:
            canvas.put_spans(x, y, glyph)
        return canvas

    def _is_uncovered(self, x: int, y: int) -> bool:
        """Return whether a message at this cell is visible."""
        for left, top, width, height in self.opaque_rects:
            if 0 <= x - left < width and 0 <= y - top < height:
                return False
        return self._canvas.same_cell(x, y, self._background)

    def _draw_background(self, view: ShiftView, state: RenderState) -> list[Rect]:
        """Draw everything under the messages. Return the rectangles of the region titles, which hide them."""
        canvas, layout = self._canvas, self._layout
        for region in view.regions:
            canvas.set_click_target(layout.regions[region.name], ("region", region.name))
            draw_region_box(canvas, layout, region.name, canvas.palette.area)
            if not region.nodes:
                draw_no_machines(canvas, layout, region.name)
        draw_links(canvas, view, state, layout, self._links)
        if state.is_editable:
            draw_cut_targets(canvas, view, layout, self._region_links, self._links)
        draw_walls(canvas, view, state, layout)
        draw_region_links(canvas, layout, self._region_links)
        # Titles go on top of the wall around a node. If a client group has the region's name, the target key is its.
        groups = {group.name for group in view.groups}
        targets = {name: target for name, target in state.targets.items() if name not in groups}
        return [draw_region_title(canvas, region, layout, targets.get(region.name)) for region in view.regions]

    def _draw_foreground(
        self, view: ShiftView, state: RenderState, titles: list[Rect], customers: MapLayer
    ) -> list[Rect]:
        """Draw what lies over the messages: routes, customers, chips and labels. Return where the links' labels are."""
        canvas, layout = self._canvas, self._layout
        for group in view.groups:  # erase the links under their text
            if rect := layout.customers.get(group.region):
                canvas.fill(*rect, canvas.palette.area)
        labels = draw_link_labels(canvas, layout, self._region_links)
        draw_chain_arrows(canvas, view, layout, self._links)
        draw_routes(canvas, view, layout)
        customers(canvas, view, state, layout)
        draw_chips(canvas, view, state, layout)
        draw_chip_walls(canvas, view, layout)
        draw_route_preview(canvas, view, state, layout)
        if state.is_editable:
            draw_border_labels(canvas, layout)
        draw_monitor_sites(canvas, view, layout, titles)
        if state.side_panel_hidden:
            left = titles[0].right + 2
            draw_workload_strip(canvas, left, 0, canvas.width - left - 2, view.things)
        if layout.path is not None:
            area = layout.path._replace(x=layout.path.x + 1, width=layout.path.width - 2)
            draw_request_path(canvas, area, layout.columns, view, state)
        FaultLabels(canvas, layout, titles).draw(view, self._region_links)
        return labels


def map_layout(width: int, height: int, view: ShiftView, *, has_path: bool = True) -> MapLayout:
    """Return the positions of a view's regions and nodes on a map of this size."""
    return compute_layout(width, height, map_shape(view, has_path=has_path))


def map_shape(view: ShiftView, *, has_path: bool = True) -> MapShape:
    """Return what a view's map has to hold. It stays the same for the whole shift, so that nothing moves."""
    return MapShape(
        regions=tuple((region.name, region.nodes) for region in view.regions),
        links=view.region_links,
        has_customers=not view.is_playground,
        path=PathRows.IF_SPARE if has_path else PathRows.NONE,
        links_machines=links_machines(view) or view.is_playground or len(view.regions) == 1,
    )
