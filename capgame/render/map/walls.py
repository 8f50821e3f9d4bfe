"""Network partitions, drawn as walls.

Rules:
1. A cut between regions is a jagged line on a tinted band. Each pair of regions owns a segment of the gutter, vertical
   for neighbours in a row and horizontal for neighbours in a column, and segments meet at corners. This one rule draws
   `us | eu ap`, `ap | *` and three islands.
2. An isolated node gets a ring around its chip. A single cut link gets `╳╳╳` at its middle, and a one-way cut `▸▸╳`,
   pointing in the blocked direction.
3. A label shows CUT or ON/OFF and the cut's age, never its remaining time. A segment has the label of its oldest
   cut. While a flapping cut lets messages through, its wall is dashed.
4. Degraded links get no wall: each that is not also cut gets `≈≈≈`, or, if there are many, they share the label LINK.
5. A new wall grows from its middle.
6. A cut that customers can cross is a straight, broken line without the band. A full wall is drawn over it.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import combinations, product

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.map.layout import MapLayout
from capgame.render.state import RenderState
from capgame.render.text import text_width
from capgame.views.shift.view import CutView, ShiftView

Cell = tuple[int, int]
CROSSABLE_WALL = "╏"
_MAX_MARKED_LINKS = 3  # more degraded links than this share one label
WallSegment = list[Cell]  # the cells of one straight wall, in order


def draw_walls(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> None:
    """Draw the walls of all active cuts. `draw_wall_labels` labels them later, on top of everything else."""
    for cut in sorted(view.cuts, key=lambda cut: not cut.spares_customers):
        progress = 1.0 if state.reduced_motion else state.wall_progress.get(cut.text, 1.0)
        for segment in wall_segments(layout, cut):
            _draw_segment(canvas, segment, cut, progress)
        if cut.kind == "ring":
            _draw_ring(canvas, layout, cut, progress)


def draw_wall_labels(canvas: Canvas, view: ShiftView, layout: MapLayout) -> None:
    """Label each cut on its best unlabelled segment or on its ring, and mark individually cut or degraded links."""
    labels: dict[Cell, Rect] = {}
    unlabelled_cuts = _label_cuts(canvas, view, layout, labels)
    unlabelled_noise = _label_degraded_links(canvas, view, layout, labels)
    obstacles = list(labels.values())
    for cut in unlabelled_cuts:
        _draw_link_marks(canvas, layout, cut, "╳", canvas.palette.fault, obstacles)
    for noise in unlabelled_noise:
        _draw_link_marks(canvas, layout, noise, "≈", canvas.palette.unanswered, obstacles)


def sides_by_region(layout: MapLayout, cut: CutView) -> list[list[str]]:
    """Return, for each side of the cut, the regions that lie entirely on it."""
    return [
        [
            region
            for region in layout.regions
            if region in side or _all_on_side([node for node, home in layout.region_of.items() if home == region], side)
        ]
        for side in cut.sides
    ]


def wall_segments(layout: MapLayout, cut: CutView) -> list[WallSegment]:
    """Return the gutter segments that separate the sides of a cut between regions; [] for other kinds of cut."""
    if cut.kind != "regions":
        return []
    segments = [
        segment_between(layout, a, b)
        for side, other in combinations(sides_by_region(layout, cut), 2)
        for a, b in product(side, other)
    ]
    return [segment for segment in segments if segment]


def _all_on_side(nodes: list[str], side: tuple[str, ...]) -> bool:
    return bool(nodes) and all(node in side for node in nodes)


def segment_between(layout: MapLayout, a: str, b: str) -> WallSegment:
    """Return the gutter cells between two regions, or [] if they touch only at a corner."""
    first, second = sorted((layout.regions[a], layout.regions[b]))
    middle = layout.gutter_x
    if first.x == second.x:
        inner, outer = (first.x, middle) if a in layout.left_regions else (middle, layout.width - 1)
        return [(x, first.bottom) for x in range(inner, outer + 1)]
    top, bottom = max(first.y, second.y), min(first.bottom, second.bottom)
    if bottom - top < 1:
        return []
    # Extend into the horizontal gutters, so that segments meet.
    return [(middle, y) for y in range(max(0, top - 1), min(layout.height, bottom + 1))]


def _draw_segment(canvas: Canvas, segment: WallSegment, cut: CutView, progress: float) -> None:
    vertical = len(segment) < 2 or segment[0][0] == segment[1][0]
    for index in _grown_indices(len(segment), progress):
        if cut.open and index % 4 >= 2:
            continue
        x, y = segment[index]
        _draw_wall_cell(canvas, x, y, cut, vertical=vertical, margin=" " * vertical)


def _draw_wall_cell(canvas: Canvas, x: int, y: int, cut: CutView, *, vertical: bool, margin: str = "") -> None:
    if cut.spares_customers:
        glyph, band = CROSSABLE_WALL if vertical else "╍", None
    else:
        glyph, band = "╲╱"[(y if vertical else x) % 2], canvas.palette.wall_band
    text = margin + glyph + margin
    canvas.put(x - len(margin), y, text, canvas.palette.fault, band, bold=True, meta=("cut", cut.text))


def _grown_indices(length: int, progress: float) -> range:
    """Return the indices of the cells that a wall covers after growing `progress` of its length from the middle."""
    half = round(length * min(1.0, max(0.0, progress)) / 2)
    return range(max(0, length // 2 - half), min(length, (length + 1) // 2 + half))


def _draw_ring(canvas: Canvas, layout: MapLayout, cut: CutView, progress: float) -> None:
    node = isolated_node(layout, cut)
    if node is None:
        return
    ring = ring_rect(layout, node)
    left = ring.x
    right = ring.right - 1
    top = ring.y
    bottom = ring.bottom - 1

    def is_solid(x: int, y: int) -> bool:
        return not cut.open or (x + 2 * y) % 4 < 2

    for x in (left + index for index in _grown_indices(right - left + 1, progress)):
        for y in (top, bottom):
            if is_solid(x, y):
                _draw_wall_cell(canvas, x, y, cut, vertical=False)
    for x, y in product((left, right), range(top + 1, bottom)):
        if is_solid(x, y):
            _draw_wall_cell(canvas, x, y, cut, vertical=True)


def isolated_node(layout: MapLayout, cut: CutView) -> str | None:
    """Return the node that is alone on its side of the cut, or None."""
    return next((side[0] for side in cut.sides if len(side) == 1 and side[0] in layout.chips), None)


def _label_cuts(canvas: Canvas, view: ShiftView, layout: MapLayout, labels: dict[Cell, Rect]) -> list[CutView]:
    """Draw the cuts' labels and add them to `labels`, by centre. Return the cuts whose links need marks instead."""
    to_mark = []
    for cut in view.cuts:
        positions = _label_positions(layout, cut)
        free = [position for position in positions if position not in labels]
        if free:
            word = tr("screens.wall-flap") if cut.flapping else tr("screens.wall-cut")
            labels[free[0]] = _draw_label(canvas, free[0], cut, word, canvas.palette.fault)
        elif not positions and cut.kind != "ring" and not cut.open:
            to_mark.append(cut)
    return to_mark


def _label_degraded_links(
    canvas: Canvas, view: ShiftView, layout: MapLayout, labels: dict[Cell, Rect]
) -> list[CutView]:
    """Label each ring or large group of degraded links, and add the label to `labels`, by centre.

    Return the groups whose links need marks instead, without the links that are also cut.
    """
    to_mark = []
    cut_links = {link for cut in view.cuts if not cut.open for link in cut.links}
    for noise in view.noise:
        passable = tuple(link for link in noise.links if link not in cut_links)
        node_pairs = {frozenset(link) for link in passable}
        shares_label = noise.kind == "ring" or len(node_pairs) > _MAX_MARKED_LINKS
        positions = _label_positions(layout, noise) if passable and shares_label else []
        if not positions:
            to_mark.append(noise._replace(links=passable))
            continue
        best = positions[0]
        if best not in labels:
            word = tr("screens.wall-link")
            labels[best] = _draw_label(canvas, best, noise, word, canvas.palette.unanswered, timed=False)
    return to_mark


def _label_positions(layout: MapLayout, cut: CutView) -> list[Cell]:
    """Return the candidate centres for a cut's label, best first: vertical segments, then the longest."""
    if cut.kind == "ring":
        node = isolated_node(layout, cut)
        return [(layout.chips[node].x + layout.chips[node].width // 2, layout.chips[node].y - 1)] if node else []
    segments = sorted(
        wall_segments(layout, cut), key=lambda segment: (segment[0][0] == segment[-1][0], len(segment)), reverse=True
    )
    return [segment[len(segment) // 2] for segment in segments]


def _draw_label(canvas: Canvas, middle: Cell, cut: CutView, word: str, colour: str, *, timed: bool = True) -> Rect:
    """Draw a label and return its rectangle. `timed` adds the age, which on a slow link would read as a delay."""
    tenths = cut.age_us // 100_000
    text = f" {word} {tenths // 10}.{tenths % 10}s " if timed else f" {word} "
    x = max(0, min(middle[0] - text_width(text) // 2, canvas.width - text_width(text)))
    canvas.put(x, middle[1], text, canvas.palette.background, colour, bold=True, meta=("cut", cut.text))
    return Rect(x, middle[1], text_width(text), 1)


def _draw_link_marks(
    canvas: Canvas, layout: MapLayout, cut: CutView, glyph: str, colour: str, labels: Sequence[Rect]
) -> None:
    """Mark each affected link with `╳╳╳` if both directions are affected, or `▸▸╳` if one is."""
    down = set(cut.links)
    meta = ("cut", cut.text)
    for a, b in cut.links:
        both = (b, a) in down
        if a not in layout.chips or b not in layout.chips or (both and b < a):
            continue
        position = free_cell_on_link(layout, a, b, labels)
        if position is None:
            continue
        x, y = position
        rightward = layout.centre(a)[0] <= layout.centre(b)[0]
        if both:
            mark = 3 * glyph
        elif rightward:
            mark = f"▸▸{glyph}"
        else:
            mark = f"{glyph}◂◂"
        canvas.put(x - 2, y, f" {mark} ", colour, bold=True, meta=meta)
        canvas.put(x - 1, y, mark, colour, canvas.palette.wall_band, bold=True, meta=meta)


def free_cell_on_link(layout: MapLayout, a: str, b: str, labels: Sequence[Rect]) -> Cell | None:
    """Return the cell nearest to a link's middle where a mark covers no chip, clients or label, or None."""
    x0, y0 = layout.centre(a)
    x1, y1 = layout.centre(b)
    positions = [
        (int(x0 + (x1 - x0) * progress) // 2, int(y0 + (y1 - y0) * progress) // 4)
        for progress in (0.5 + side * step / 50 for step in range(20) for side in (-1, 1))
    ]
    taken = [*layout.chips.values(), *layout.customers.values(), *labels]
    return next(
        (
            (x, y)
            for x, y in positions
            if not any(rect.x - 2 <= x < rect.right + 2 and rect.y <= y < rect.bottom for rect in taken)
        ),
        None,
    )


def ring_rect(layout: MapLayout, node: str) -> Rect:
    """Return the rectangle on whose border the ring around `node` is drawn."""
    chip = layout.chips[node]
    return Rect(chip.x - 3, chip.y - 1, chip.width + 6, chip.height + 2)
