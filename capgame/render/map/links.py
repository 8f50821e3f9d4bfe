"""Links between replicas, drawn as thin dotted lines, and the messages that travel along them."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from itertools import pairwise
from operator import attrgetter

from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.layout import MapLayout
from capgame.render.map.walls import free_cell_on_link, isolated_node, ring_rect
from capgame.render.state import MessageDot, RenderState
from capgame.render.text import text_width
from capgame.values.units import format_ms
from capgame.views.shift.view import CutView, ShiftView

_MESSAGE_GLYPHS = {"data": "●", "ack": "•", "vote": "◆", "hint": "■"}


def link_gaps(layout: MapLayout, cuts: Iterable[CutView]) -> dict[tuple[str, str], LinkGap]:
    """Return the gap in each directed link that a wall currently blocks. Cuts of single links get marks instead."""
    return {
        link: link_gap(layout, *link, isolated_node(layout, cut) if cut.kind == "ring" else None)
        for cut in cuts
        if not cut.open and cut.kind in {"regions", "ring"}
        for link in cut.links
        if link[0] in layout.chips and link[1] in layout.chips
    }


def draw_links(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> None:
    """Draw every replica link. A cut link is dashed and stops before the wall; a crashed node has no links."""
    palette = canvas.palette
    down = {node.name for node in view.nodes if node.state == "down"}
    gaps = link_gaps(layout, view.cuts)
    busy = {(flight.source, flight.target) for flight in view.flights} if state.reduced_motion else set()
    for a, b in view.links:
        if a in down or b in down or a not in layout.chips or b not in layout.chips:
            continue
        ends = layout.centre(a), layout.centre(b)
        if (a, b) in gaps or (b, a) in gaps:
            gap = gaps[a, b] if (a, b) in gaps else gaps[b, a]
            canvas.line(*(ends if (a, b) in gaps else ends[::-1]), palette.dim, 0, gap=gap, dash=(1, 2))
        elif (a, b) in busy or (b, a) in busy:
            canvas.line(*ends, palette.data, 2)
        else:
            canvas.line(*ends, palette.link, 1)


def draw_round_trips(canvas: Canvas, view: ShiftView, layout: MapLayout) -> None:
    for a, b, time_us in view.round_trips:
        if position := _label_position(layout, a, b):
            text = f" {format_ms(time_us)} "
            canvas.put(position[0] - text_width(text) // 2, position[1], text, canvas.palette.data)


@lru_cache(64)
def _label_position(layout: MapLayout, a: str, b: str) -> tuple[int, int] | None:
    is_drawn = a in layout.chips and b in layout.chips
    return free_cell_on_link(layout, a, b, list(layout.regions.values())) if is_drawn else None


def draw_chain_arrows(canvas: Canvas, view: ShiftView, layout: MapLayout) -> None:
    """Draw an arrowhead where each link of a chain enters the next member, from the head to the tail."""
    chain = sorted((node for node in view.nodes if node.place and node.name in layout.chips), key=attrgetter("place"))
    for node, successor in pairwise(chain):
        if successor.place != node.place + 1 or "down" in (node.state, successor.state):
            continue
        (x0, y0), (x1, y1) = layout.centre(successor.name), layout.centre(node.name)
        steps = max(abs(x1 - x0), abs(y1 - y0))
        for step in range(steps):
            x, y = (x0 + (x1 - x0) * step // steps) // 2, (y0 + (y1 - y0) * step // steps) // 4
            if arrow := _arrow_into(layout.chips[successor.name], x, y):
                canvas.put(x, y, arrow, canvas.palette.data, bold=True)
                break


def _arrow_into(chip: Rect, x: int, y: int) -> str:
    """Return the arrowhead that points from a cell towards the chip; empty for a cell inside it."""
    sides = {"▸": x < chip.x, "◂": x >= chip.right, "▾": y < chip.y, "▴": y >= chip.bottom}
    return next((arrow for arrow, is_on_side in sides.items() if is_on_side), "")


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
    canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout
) -> Iterable[tuple[int, int, Span]]:
    """Yield (x, y, glyph) for each message in flight. A lost message stops at the wall as a `✕`."""
    if state.reduced_motion:
        return
    palette = canvas.palette
    colours = {"ack": palette.muted, "vote": palette.text}
    gaps = link_gaps(layout, view.cuts)
    down = {node.name for node in view.nodes if node.state == "down"}
    linked = layout.chips.keys() - down
    for dot in exact_dots(view) if state.dots is None else state.dots:
        if dot.source not in linked or dot.target not in linked:
            continue  # a crashed node has no links to draw the message on
        gap_start = gaps.get((dot.source, dot.target), (0.5, 0.5))[0]
        stopped = dot.lost and dot.progress >= gap_start
        x0, y0 = layout.centre(dot.source)
        x1, y1 = layout.centre(dot.target)
        progress = gap_start if stopped else dot.progress
        x, y = int(x0 + (x1 - x0) * progress) // 2, int(y0 + (y1 - y0) * progress) // 4
        colour = palette.fault if stopped else colours.get(dot.kind, palette.data)
        yield x, y, Span("✕" if stopped else _MESSAGE_GLYPHS.get(dot.kind, "●"), colour, bold=True)


# The part of a cut link that is not drawn, as (from, to) fractions of its length. Lost messages stop where it begins.
LinkGap = tuple[float, float]

_DEFAULT_GAP: LinkGap = (0.36, 0.64)
_RING_SEARCH_STEPS = 48  # samples along a link when finding where it enters a ring


@lru_cache(512)
def link_gap(layout: MapLayout, a: str, b: str, isolated: str | None) -> LinkGap:
    """Return the gap in the cut link from `a` to `b`. `isolated` is the node inside a ring-shaped wall, if any."""
    if isolated in (a, b):
        enters = _ring_entry_fraction(layout, a if isolated == b else b, isolated)
        return (enters, 1.0) if isolated == b else (0.0, 1.0 - enters)
    region_a = layout.regions[layout.region_of[a]]
    region_b = layout.regions[layout.region_of[b]]
    x0, y0 = layout.centre(a)
    x1, y1 = layout.centre(b)
    if region_a == region_b:
        return _DEFAULT_GAP
    if region_a.x == region_b.x:
        return _gap_around_wall(4 * min(region_a.bottom, region_b.bottom) + 2, y0, y1, 5)
    return _gap_around_wall(2 * layout.gutter_x + 1, x0, x1, 6)


def _gap_around_wall(wall: int, start: int, end: int, margin: int) -> LinkGap:
    """Return the gap that keeps `margin` dots clear on each side of `wall`. All are dot coordinates on one axis."""
    if start == end:
        return _DEFAULT_GAP
    fractions = sorted(((wall - margin - start) / (end - start), (wall + margin - start) / (end - start)))
    return max(0.0, min(1.0, fractions[0])), max(0.0, min(1.0, fractions[1]))


def _ring_entry_fraction(layout: MapLayout, outer: str, isolated: str) -> float:
    x0, y0 = layout.centre(outer)
    x1, y1 = layout.centre(isolated)
    ring = ring_rect(layout, isolated)
    for step in range(_RING_SEARCH_STEPS + 1):
        x, y = (x0 + (x1 - x0) * step / _RING_SEARCH_STEPS) / 2, (y0 + (y1 - y0) * step / _RING_SEARCH_STEPS) / 4
        if ring.x - 1 <= x <= ring.right and ring.y - 0.5 <= y <= ring.bottom + 0.5:
            return step / _RING_SEARCH_STEPS
    return 1.0
