"""The places on the playground's map where a click cuts the network: each link, and the border between two regions."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import pairwise

from capgame.i18n import tr
from capgame.render.canvas import Canvas, ClickTarget, Rect, rasterize_line
from capgame.render.map.layout import MapLayout
from capgame.render.map.links import NodePair
from capgame.render.map.region_links import place_links
from capgame.render.text import text_width
from capgame.views.region_links import RegionLink
from capgame.views.shift.view import ShiftView

BORDER_REACH = 2  # columns on each side of a border that belong to it, even where a link crosses


def draw_cut_targets(
    canvas: Canvas, view: ShiftView, layout: MapLayout, region_links: tuple[RegionLink, ...], links: Sequence[NodePair]
) -> None:
    """Make links and borders clickable, and mark the borders. A target's name is the cut, such as `eu | us`."""
    names = list(layout.regions)
    for (first, second), bracket in place_links(layout, region_links).items():
        if not bracket.link.is_faulty:
            canvas.set_click_target(bracket.rect, _border_target(names[first], names[second]))
    for gutter, target in _borders(layout):
        canvas.set_click_target(gutter, target)
    down = {node.name for node in view.nodes if node.state == "down"}
    for a, b in links:
        if down.isdisjoint((a, b)):
            canvas.set_path_target(rasterize_line(layout.centre(a), layout.centre(b)), ("link", f"{a} | {b}"))
    for gutter, target in _borders(layout):
        _draw_border(canvas, gutter, target)


def draw_border_labels(canvas: Canvas, layout: MapLayout) -> None:
    """Invite a click at the foot of each border that has no wall, unless that would cover something."""
    label = tr("playground.border-label")
    for gutter, target in _borders(layout):
        x, y = gutter.x + gutter.width // 2, min(gutter.bottom, layout.links.y) - 1
        columns = range(x - text_width(label) // 2, x + (text_width(label) + 1) // 2)
        covered = [canvas.char(column, y) for column in columns]
        is_free = not any(glyph.isalnum() or glyph == "⌂" for glyph in covered)
        if is_free and canvas.click_target_at(x, y) == target:
            canvas.put(columns.start, y, label, canvas.palette.you, meta=target)


def _borders(layout: MapLayout) -> list[tuple[Rect, ClickTarget]]:
    neighbours = zip(layout.gutters, pairwise(layout.regions), strict=True)
    return [(gutter, _border_target(left, right)) for gutter, (left, right) in neighbours]


def _border_target(left: str, right: str) -> ClickTarget:
    return "border", f"{right} | {left}"


def _draw_border(canvas: Canvas, gutter: Rect, target: ClickTarget) -> None:
    x = gutter.x + gutter.width // 2
    reach = min(BORDER_REACH, gutter.width // 4)
    canvas.set_click_target(Rect(x - reach, gutter.y, 2 * reach + 1, gutter.height), target)
    for y in range(gutter.y, gutter.bottom):
        if canvas.char(x, y) == " ":
            canvas.put(x, y, "┊", canvas.palette.dim)
