"""The messages in flight. Each travels along the link between its two machines, if that is drawn, or their regions."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from capgame.render.canvas import Canvas, Span
from capgame.render.map.layout import MapLayout
from capgame.render.map.links import NodePair, link_gaps, region_ends
from capgame.render.map.region_links import Bracket, bracket_in_row, place_links
from capgame.render.state import MessageDot, RenderState
from capgame.views.region_links import RegionLink
from capgame.views.shift.view import ShiftView

_MESSAGE_GLYPHS = {"data": "●", "ack": "•", "vote": "◆", "hint": "■"}
_LOST_ON_LINE, _LOST_ON_BRACKET = 0.5, 0.15  # of the way; a bracket has its label in the middle


class MessageRoute(NamedTuple):
    """A straight line, in braille dot coordinates."""

    start: tuple[int, int]
    end: tuple[int, int]
    lost_at: float  # the fraction of the way at which a lost message stops

    def cell(self, progress: float) -> tuple[int, int]:
        (x0, y0), (x1, y1) = self.start, self.end
        return int(x0 + (x1 - x0) * progress) // 2, int(y0 + (y1 - y0) * progress) // 4


class MessageRoutes:
    """The way that the messages between each two running machines take on one map."""

    def __init__(
        self, view: ShiftView, layout: MapLayout, region_links: tuple[RegionLink, ...], links: Sequence[NodePair]
    ) -> None:
        self._layout = layout
        self._links = links
        self._region_links = {link.ends: link for link in region_links}
        self._brackets = place_links(layout, region_links)
        self._gaps = link_gaps(layout, view.cuts, links)
        self._running = layout.chips.keys() - {node.name for node in view.nodes if node.state == "down"}
        self._routes: dict[NodePair, MessageRoute | None] = {}

    def route(self, source: str, target: str) -> MessageRoute | None:
        """Return the route from one node to another; None if the map has no link on which to draw their messages."""
        if (source, target) not in self._routes:
            self._routes[source, target] = self._find_route(source, target)
        return self._routes[source, target]

    def _find_route(self, source: str, target: str) -> MessageRoute | None:
        layout = self._layout
        if source not in self._running or target not in self._running:
            return None
        is_linked = (source, target) in self._links or (target, source) in self._links
        if is_linked or len(layout.regions) == 1:
            lost_at, _ = self._gaps.get((source, target), (_LOST_ON_LINE, _LOST_ON_LINE))
            return MessageRoute(layout.centre(source), layout.centre(target), lost_at)
        bracket = self._bracket(region_ends(layout, source, target))
        if bracket is None:
            return None
        left = 2 * bracket.left + 2, 4 * bracket.y
        right = 2 * bracket.right - 1, 4 * bracket.y
        if layout.centre(source) < layout.centre(target):
            return MessageRoute(left, right, _LOST_ON_BRACKET)
        return MessageRoute(right, left, _LOST_ON_BRACKET)

    def _bracket(self, ends: tuple[int, int]) -> Bracket | None:
        """Return a link's own bracket or else, unless that would cross a cut, one over those of the first row."""
        if ends in self._brackets:
            return self._brackets[ends]
        link = self._region_links.get(ends)
        if link is None or link.is_cut:
            return None
        first_row = (bracket.link for bracket in self._brackets.values() if bracket.y == self._layout.links.y)
        if any(other.is_cut and other.ends[0] < ends[1] and ends[0] < other.ends[1] for other in first_row):
            return None
        return bracket_in_row(self._layout, link, 0)


def exact_dots(view: ShiftView) -> tuple[MessageDot, ...]:
    """Return every message in flight at its true position, without animation."""
    return tuple(
        MessageDot(
            flight.source,
            flight.target,
            flight.kind,
            (view.now - flight.sent) / (flight.arrives - flight.sent),
            flight.lost,
        )
        for flight in view.flights
        if flight.sent <= view.now < flight.arrives
    )


def message_glyphs(
    canvas: Canvas, view: ShiftView, state: RenderState, routes: MessageRoutes
) -> Iterator[tuple[int, int, Span]]:
    """Yield (x, y, glyph) for each message in flight. A lost message stops on the way as a `✕`."""
    if state.reduced_motion:
        return
    palette = canvas.palette
    colours = {"ack": palette.muted, "vote": palette.text}
    for dot in exact_dots(view) if state.dots is None else state.dots:
        route = routes.route(dot.source, dot.target)
        if route is None:
            continue
        if dot.lost and dot.progress >= route.lost_at:
            yield *route.cell(route.lost_at), Span("✕", palette.fault, bold=True)
        else:
            glyph = Span(_MESSAGE_GLYPHS.get(dot.kind, "●"), colours.get(dot.kind, palette.data), bold=True)
            yield *route.cell(dot.progress), glyph
