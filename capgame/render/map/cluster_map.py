"""Compose the map from regions, links, partition walls, routes, clients and nodes.

Only messages move in every frame. The map is therefore drawn once without them, and each frame adds them to a copy.
Messages appear above links and walls, and are hidden by chips and text.
"""

from __future__ import annotations

from collections.abc import Callable

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.map.chips import draw_chips
from capgame.render.map.customers import draw_customers
from capgame.render.map.cut_targets import draw_border_labels, draw_cut_targets
from capgame.render.map.layout import MapLayout, compute_layout
from capgame.render.map.links import draw_chain_arrows, draw_links, draw_round_trips, message_glyphs
from capgame.render.map.message_labels import click_margins, labelled_messages
from capgame.render.map.region_title import region_title
from capgame.render.map.routes import draw_route_preview, draw_routes
from capgame.render.map.walls import draw_wall_labels, draw_walls
from capgame.render.map.workload_panel import draw_workload_strip
from capgame.render.state import RenderState, TargetHint
from capgame.render.text import clip, first_that_fits, text_width
from capgame.views.shift.view import MonitorSiteView, RegionView, ShiftView

_REGION_TITLE_WIDTH = 10  # reserved for the first region's name


MapLayer = Callable[[Canvas, ShiftView, RenderState, MapLayout], None]


def draw_map(canvas: Canvas, view: ShiftView, state: RenderState, customers: MapLayer = draw_customers) -> None:
    """Draw the whole map, including messages in flight."""
    canvas.paste(0, 0, CachedMap(canvas.copy(), view, state, customers).with_messages(view, state))


class CachedMap:
    """A map drawn once without its messages. It keeps the canvas that it is given."""

    def __init__(
        self, canvas: Canvas, view: ShiftView, state: RenderState, customers: MapLayer = draw_customers
    ) -> None:
        self.wall_progress = state.wall_progress
        self._layout = map_layout(canvas.width, canvas.height, view)
        titles = _draw_background(canvas, view, state, self._layout)
        self._background = canvas.copy()
        _draw_foreground(canvas, view, state, self._layout, customers)
        self._canvas = canvas
        self._opaque_rects = (*self._layout.chips.values(), *self._layout.customers.values(), *titles)

    def is_current(self, state: RenderState) -> bool:
        """Return whether the cached picture is still valid: no wall has grown. A merge advances with each view."""
        return state.wall_progress == self.wall_progress

    def overlay(self, x: int, y: int, part: Canvas) -> None:
        """Paste `part` over the map. It also hides the messages under it."""
        self._canvas.paste(x, y, part)
        self._opaque_rects += (Rect(x, y, part.width, part.height),)

    def with_messages(self, view: ShiftView, state: RenderState) -> Canvas:
        """Return the map with its messages. The result is read-only: it shares rows with the cache."""
        visible = [
            message
            for message in message_glyphs(self._canvas, view, state, self._layout)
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
        for left, top, width, height in self._opaque_rects:
            if 0 <= x - left < width and 0 <= y - top < height:
                return False
        return self._canvas.same_cell(x, y, self._background)


def _draw_background(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> list[Rect]:
    """Draw everything under the messages. Return the rectangles of the region titles, which hide them."""
    for region in view.regions:
        canvas.set_click_target(layout.regions[region.name], ("region", region.name))
        canvas.soft_box(*layout.regions[region.name], canvas.palette.area)
    draw_links(canvas, view, state, layout)
    if state.is_editable:
        draw_cut_targets(canvas, view, layout)
    draw_walls(canvas, view, state, layout)
    titles = []
    for region in view.regions:  # titles go on top of the wall around a node
        # If a client group has the region's name, the target key belongs to the group.
        has_group = any(group.name == region.name for group in view.groups)
        titles.append(_draw_region_title(canvas, region, layout, None if has_group else state.targets.get(region.name)))
    return titles


def _draw_foreground(
    canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout, customers: MapLayer
) -> None:
    """Draw the parts of the map that lie over the moving messages: routes, customers, chips and labels."""
    for region, rect in layout.customers.items():  # erase links under the clients' text, but not the region's edge
        height = min(rect.height, layout.regions[region].bottom - 1 - rect.y)
        canvas.fill(rect.x, rect.y, rect.width, height, canvas.palette.area)
    if not state.is_editable:  # the playground has its own labels in the gutter
        draw_round_trips(canvas, view, layout)
    draw_chain_arrows(canvas, view, layout)
    draw_routes(canvas, view, layout)
    customers(canvas, view, state, layout)
    draw_chips(canvas, view, state, layout)
    if state.route_preview is not None:
        region_of_group = {group.name: group.region for group in view.groups}
        draw_route_preview(
            canvas, state, layout, region_of_group.get(state.route_preview.group, state.route_preview.group)
        )
    draw_wall_labels(canvas, view, layout)
    if state.is_editable:
        draw_border_labels(canvas, layout)
    draw_monitor_sites(canvas, view, layout)
    if state.side_panel_hidden:
        left = _REGION_TITLE_WIDTH + _place_width(layout, view.regions[0].name)
        draw_workload_strip(canvas, left, 0, canvas.width - left - 2, view.things)


def map_layout(width: int, height: int, view: ShiftView) -> MapLayout:
    """Return the positions of a view's regions and nodes on a map of this size."""
    topology = tuple((region.name, region.nodes) for region in view.regions)
    return compute_layout(width, height, topology, customers=not view.is_playground)


def _draw_region_title(canvas: Canvas, region: RegionView, layout: MapLayout, target: TargetHint | None) -> Rect:
    """Draw a region's name, with its target key and whether it is cut off. Return the rectangle that they cover."""
    palette = canvas.palette
    rect = layout.regions[region.name]
    y = rect.y if layout.compact else rect.y + 1
    x = rect.x + 2
    if target is not None:
        x = canvas.put(x - 1, y, f" {target.key} ", palette.background, palette.you, bold=True) + 1
    max_width = rect.right - 1 - x
    name = region_title(region.name, max_width)
    # Optional: the wall and the colour also show that the region is cut off.
    label = (
        tr("faults.alone-label", side=" ".join(region.nodes)) if region.customers_connected else tr("screens.cut-off")
    )
    status = first_that_fits(max_width - text_width(name), f"  {label}") if region.cut_off else ""
    colour = palette.fault if region.cut_off else palette.text
    end = canvas.put_spans(x, y, Span(name, colour, bold=True), Span(status, palette.fault), bg=palette.area)
    return Rect(rect.x + 1, y, end - rect.x, 1)


def _place_width(layout: MapLayout, region: str) -> int:
    """Return the cells that the level's name for a region adds to its title."""
    title = region_title(region, layout.regions[region].width)
    return max(0, text_width(title) - text_width(region))


_OUTSIDE_SITE_WIDTH = 15  # `◎ cloud ✕ n1 n2`
_MONITOR_MARGIN = 16  # reserved for the name in a region's title row


def draw_monitor_sites(canvas: Canvas, view: ShiftView, layout: MapLayout) -> None:
    """Draw a `◎` for each monitor site that is not a node, with the nodes that it cannot reach.

    A site in a region goes in that region's title row; any other, such as `cloud`, at the bottom of the gutter. An
    unreachable node says something about a network path, not about the machine, so it is listed beside the site.
    """
    outside = [site for site in view.seats if site.region not in layout.regions]
    for site in view.seats:
        if site.region in layout.regions:
            rect = layout.regions[site.region]
            room = rect.width - _MONITOR_MARGIN - _place_width(layout, site.region)
            spans = _monitor_site_spans(canvas, site, view, max(3, room), named=False)
            canvas.put_right(rect.right - 3, rect.y if layout.compact else rect.y + 1, *spans, bg=canvas.palette.area)
    single_region = len(layout.regions) < 2
    for row, site in enumerate(reversed(outside), 1):
        spans = _monitor_site_spans(canvas, site, view, _OUTSIDE_SITE_WIDTH, named=True)
        x = canvas.width - spans_width(spans) - 2 if single_region else layout.gutter_x - spans_width(spans) // 2
        canvas.put_spans(max(0, x), canvas.height - row, *spans, bg=canvas.palette.background)


def _monitor_site_spans(
    canvas: Canvas, site: MonitorSiteView, view: ShiftView, max_width: int, *, named: bool
) -> list[Span]:
    """Return `◎ cloud misses n1 n2`, or only a count if the names do not fit."""
    palette = canvas.palette
    name = f" {site.name}" if named else ""
    misses_all = len(site.misses) == len(view.nodes)
    missed = tr("screens.everybody") if misses_all else " ".join(site.misses)
    candidates = (
        ("",)
        if not site.misses
        else (" " + tr("screens.misses", missed=missed), f" ✕ {missed}", f" ✕{len(site.misses)}")
    )
    text = next((text for text in candidates if 1 + text_width(name) + text_width(text) <= max_width), candidates[-1])
    glyph = Span("◎", palette.unanswered if site.misses else palette.data, bold=True)
    return [glyph, Span(clip(name, max_width), palette.muted), Span(text, palette.unanswered)]
