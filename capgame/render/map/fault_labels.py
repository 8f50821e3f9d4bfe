"""The labels of walls, and the marks on single links that a fault hits. They go on top of everything else.

Rules:
1. A wall's label shows CUT or ON/OFF and the cut's age, never its remaining time. A wall has the label of its oldest
   cut. In a narrow gutter it has none, and the link under it says that it is cut.
2. A cut link gets `╳╳╳`, and a one-way cut `▸▸╳`, pointing in the blocked direction. A degraded link gets `≈≈≈`, unless
   it is also cut. A node whose links are all degraded gets the label LINK.
3. A fault whose label or marks would cover something is named in the title row of its region, as in `n1╳n4`.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.layout import MapLayout
from capgame.render.map.links import NodePair, is_direct, links_hit_alone
from capgame.render.map.walls import has_room_for_ring, isolated_node, walled_gutters
from capgame.render.text import text_width
from capgame.views.region_links import RegionLink
from capgame.views.shift.view import CutView, ShiftView

_LABEL_OVERHANG = 2  # a wall's label may be this much wider than its gutter
_MARK_WIDTH = len(" ╳╳╳ ")


class FaultLabels:
    """Draws the labels and marks of one map, each where it covers no chip, no customers and no other label."""

    def __init__(self, canvas: Canvas, layout: MapLayout, titles: Sequence[Rect]) -> None:
        self._canvas = canvas
        self._layout = layout
        self._titles = dict(zip(layout.regions, titles, strict=True))
        self._taken = [*layout.chips.values(), *layout.customers.values(), *titles]
        self._notes: dict[str, list[Span]] = {}  # by region

    def draw(self, view: ShiftView, region_links: Sequence[RegionLink]) -> None:
        palette = self._canvas.palette
        for cut in view.cuts:
            tenths = cut.age_us // 100_000
            word = tr("screens.wall-flap") if cut.flapping else tr("screens.wall-cut")
            self._label_wall(cut, f" {word} {tenths // 10}.{tenths % 10}s ", "╳", palette.fault)
            if not cut.open:
                self._mark_links(cut, links_hit_alone(self._layout, cut, region_links), "╳", palette.fault)
        cut_links = {link for cut in view.cuts if not cut.open for link in cut.links}
        for noise in view.noise:
            if noise.kind == "ring" and not cut_links.issuperset(noise.links):
                self._label_wall(noise, f" {tr('screens.wall-link')} ", "≈", palette.unanswered)
            passable = [link for link in links_hit_alone(self._layout, noise, region_links) if link not in cut_links]
            self._mark_links(noise, passable, "≈", palette.unanswered)
        for region, notes in self._notes.items():
            self._draw_notes(region, notes)

    def _label_wall(self, fault: CutView, text: str, sign: str, colour: str) -> None:
        """Label a fault's ring, or the first of its walls that has room."""
        layout, width = self._layout, text_width(text)
        gutters = [gutter for gutter in walled_gutters(layout, fault) if width <= gutter.width + _LABEL_OVERHANG]
        places = [Rect(own.x + own.width // 2 - width // 2, own.height // 2, width, 1) for own in gutters]
        node = isolated_node(layout, fault)
        if node is not None and has_room_for_ring(layout, node):
            chip = layout.chips[node]
            left = chip.x + (chip.width - width) // 2
            places = [Rect(left, chip.y - 1, width, 1), Rect(chip.right - width, chip.y - 1, width, 1)]
        place = next(filter(self._is_free, places), None)
        if place is not None:
            self._taken.append(place)
            self._canvas.put(
                place.x, place.y, text, self._canvas.palette.background, colour, bold=True, meta=("cut", fault.text)
            )
        elif node is not None:
            self._note(node, f"{node}{sign}*", fault, colour)

    def _mark_links(self, fault: CutView, links: Sequence[NodePair], sign: str, colour: str) -> None:
        if fault.kind not in ("links", "one-way"):
            return
        for a, b in links:
            is_both_ways = (b, a) in links
            if is_both_ways and b < a:
                continue
            place = self._place_on_link(a, b)
            if place is None:
                self._note(a, f"{a}{sign}{b}" if is_both_ways else f"{a}▸{sign}{b}", fault, colour)
                continue
            mark = 3 * sign
            if not is_both_ways:
                mark = f"▸▸{sign}" if self._layout.centre(a)[0] <= self._layout.centre(b)[0] else f"{sign}◂◂"
            self._taken.append(place)
            target = "cut", fault.text
            self._canvas.put(place.x, place.y, f" {mark} ", colour, bold=True, meta=target)
            self._canvas.put(place.x + 1, place.y, mark, colour, self._canvas.palette.wall_band, bold=True)

    def _place_on_link(self, a: str, b: str) -> Rect | None:
        """Return the free place nearest to a link's middle; None if it has none, or passes behind another chip."""
        layout = self._layout
        if not is_direct(layout, a, b, is_stepped=True):
            return None
        (x0, y0), (x1, y1) = layout.centre(a), layout.centre(b)
        fractions = [0.5 + side * step / 50 for step in range(20) for side in (-1, 1)]
        cells = [(int(x0 + (x1 - x0) * way) // 2, int(y0 + (y1 - y0) * way) // 4) for way in fractions]
        others = [chip for name, chip in layout.chips.items() if name not in (a, b)]
        if any(chip.overlaps(Rect(x, y, 1, 1)) for x, y in cells for chip in others):
            return None
        return next(filter(self._is_free, (Rect(x - _MARK_WIDTH // 2, y, _MARK_WIDTH, 1) for x, y in cells)), None)

    def _is_free(self, place: Rect) -> bool:
        is_inside = place.x >= 0 and place.right <= self._layout.width
        return is_inside and not any(place.overlaps(rect) for rect in self._taken)

    def _note(self, node: str, text: str, fault: CutView, colour: str) -> None:
        note = Span(f" {text}", colour, True, self._canvas.palette.area, ("cut", fault.text))
        self._notes.setdefault(self._layout.region_of[node], []).append(note)

    def _draw_notes(self, region: str, notes: Sequence[Span]) -> None:
        """Draw the notes after a region's title, and count those that don't fit."""
        title = self._titles[region]
        x, right = title.right - 1, self._layout.regions[region].right
        for index, note in enumerate(notes):
            later = len(notes) - index - 1
            if x + text_width(note.text) + (len(f" +{later}") if later else 0) > right:
                sign = "╳" if note.fg == self._canvas.palette.fault else "≈"
                self._canvas.put_spans(x, title.y, note._replace(text=f" {'+' if index else sign}{later + 1}"))
                return
            x = self._canvas.put_spans(x, title.y, note)
