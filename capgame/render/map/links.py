"""Links between two machines, drawn as thin dotted lines.

The links between regions carry most messages. A machine's own links are drawn only where they matter: in a cluster of
up to three, in the stepped playground, and when a fault hits one without hitting all between its two regions.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import lru_cache
from itertools import pairwise
from operator import attrgetter

from capgame.render.canvas import Canvas, Rect
from capgame.render.map.layout import FEW_MACHINES, MapLayout
from capgame.render.map.walls import isolated_node, ring_rect
from capgame.render.state import RenderState
from capgame.views.region_links import RegionLink
from capgame.views.shift.view import CutView, ShiftView

NodePair = tuple[str, str]
# The part of a cut link that is not drawn, as (from, to) fractions of its length. Lost messages stop where it begins.
LinkGap = tuple[float, float]

_DEFAULT_GAP: LinkGap = (0.36, 0.64)
_WALL_MARGIN_DOTS = 6
_RING_SEARCH_STEPS = 48  # samples along a link when finding where it enters a ring


def links_machines(view: ShiftView) -> bool:
    """Return whether the map draws the links between machines even when no fault hits them."""
    return len(view.nodes) <= FEW_MACHINES or view.is_experiment


def machine_links(view: ShiftView, layout: MapLayout, region_links: Sequence[RegionLink]) -> list[NodePair]:
    """Return the links to draw, each with its ends in order."""
    usual = []
    if links_machines(view):
        usual = [link for link in view.links if is_direct(layout, *link, is_stepped=view.is_experiment)]
    faults = (fault for fault in (*view.cuts, *view.noise) if fault.kind in ("links", "one-way"))
    hit = [link for fault in faults for link in links_hit_alone(layout, fault, region_links)]
    return list(dict.fromkeys((min(link), max(link)) for link in (*usual, *hit)))


def is_direct(layout: MapLayout, a: str, b: str, *, is_stepped: bool) -> bool:
    """Return whether a straight line between two chips can be followed.

    It would pass behind a region in between. Of three or more regions, the gutters are too narrow to watch
    messages in, unless the clock goes step by step.
    """
    if a not in layout.chips or b not in layout.chips:
        return False
    apart = abs(layout.index(layout.region_of[a]) - layout.index(layout.region_of[b]))
    return apart == 0 or (apart == 1 and (is_stepped or len(layout.regions) == 2))


def links_hit_alone(layout: MapLayout, fault: CutView, region_links: Sequence[RegionLink]) -> list[NodePair]:
    """Return the directed links of a fault, without those that a link between regions shows as hit by it."""
    shown = {link.ends for link in region_links if link.fault == fault.text}
    drawn = (link for link in fault.links if link[0] in layout.chips and link[1] in layout.chips)
    return [link for link in drawn if region_ends(layout, *link) not in shown]


def region_ends(layout: MapLayout, a: str, b: str) -> tuple[int, int]:
    """Return the indexes of two nodes' regions, in order."""
    first, second = sorted(layout.index(layout.region_of[node]) for node in (a, b))
    return first, second


def link_gaps(layout: MapLayout, cuts: Iterable[CutView], links: Sequence[NodePair]) -> dict[NodePair, LinkGap]:
    """Return the gap in each direction of these links that a wall blocks. Cuts of single links get marks instead."""
    return {
        link: link_gap(layout, *link, isolated_node(layout, cut) if cut.kind == "ring" else None)
        for cut in cuts
        if not cut.open and cut.kind in {"regions", "ring"}
        for link in cut.links
        if link in links or link[::-1] in links
    }


def draw_links(
    canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout, links: Sequence[NodePair]
) -> None:
    """Draw the links. A cut link is dashed and stops before the wall; a crashed node has no links."""
    palette = canvas.palette
    down = {node.name for node in view.nodes if node.state == "down"}
    gaps = link_gaps(layout, view.cuts, links)
    busy = {(flight.source, flight.target) for flight in view.flights} if state.reduced_motion else set()
    for a, b in links:
        if a in down or b in down:
            continue
        ends = layout.centre(a), layout.centre(b)
        if (a, b) in gaps:
            canvas.line(*ends, palette.dim, 0, gap=gaps[a, b], dash=(1, 2))
        elif (b, a) in gaps:
            canvas.line(*ends[::-1], palette.dim, 0, gap=gaps[b, a], dash=(1, 2))
        elif (a, b) in busy or (b, a) in busy:
            canvas.line(*ends, palette.data, 2)
        else:
            canvas.line(*ends, palette.link, 1)


def draw_chain_arrows(canvas: Canvas, view: ShiftView, layout: MapLayout, links: Sequence[NodePair]) -> None:
    """Draw an arrowhead where each of these links that belongs to a chain enters the member nearer to the tail."""
    chain = sorted((node for node in view.nodes if node.place), key=attrgetter("place"))
    for node, successor in pairwise(chain):
        is_drawn = (node.name, successor.name) in links or (successor.name, node.name) in links
        if not is_drawn or successor.place != node.place + 1 or "down" in (node.state, successor.state):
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


@lru_cache(512)
def link_gap(layout: MapLayout, a: str, b: str, isolated: str | None) -> LinkGap:
    """Return the gap in the cut link from `a` to `b`. `isolated` is the node inside a ring-shaped wall, if any."""
    if isolated in (a, b):
        enters = _ring_entry_fraction(layout, a if isolated == b else b, isolated)
        return (enters, 1.0) if isolated == b else (0.0, 1.0 - enters)
    first, second = region_ends(layout, a, b)
    if first == second:
        return _DEFAULT_GAP
    gutter = layout.gutters[first]
    wall = 2 * (gutter.x + gutter.width // 2) + 1
    start, end = layout.centre(a)[0], layout.centre(b)[0]
    edges = (wall - _WALL_MARGIN_DOTS, wall + _WALL_MARGIN_DOTS)
    low, high = sorted(max(0.0, min(1.0, (edge - start) / (end - start))) for edge in edges)
    return low, high


def _ring_entry_fraction(layout: MapLayout, outer: str, isolated: str) -> float:
    x0, y0 = layout.centre(outer)
    x1, y1 = layout.centre(isolated)
    ring = ring_rect(layout, isolated)
    for step in range(_RING_SEARCH_STEPS + 1):
        x, y = (x0 + (x1 - x0) * step / _RING_SEARCH_STEPS) / 2, (y0 + (y1 - y0) * step / _RING_SEARCH_STEPS) / 4
        if ring.x - 1 <= x <= ring.right and ring.y - 0.5 <= y <= ring.bottom + 0.5:
            return step / _RING_SEARCH_STEPS
    return 1.0
