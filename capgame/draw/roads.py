"""The two networks of the map: thin dotted links between replicas, heavy pipes from customers to whom they ask.

They look different because they break differently: a cut between replicas stops links at the wall, while the
customers' pipe crosses the ocean through it. That is level 1, without a word.

A pipe is a walk of right angles. From home it runs up the region's outer side to the chip; from another region it
goes to the edge that faces it, along that edge, and in.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from itertools import combinations, pairwise, product

from capgame.draw.canvas import Canvas, Meta, Rect, Span
from capgame.draw.cells import width_of
from capgame.draw.look import Dot, Look
from capgame.draw.regions import Places, pain_of
from capgame.telling.shift_view import CutView, ShiftView
from capgame.words import say

Point = tuple[int, int]

_DOTS = {"data": "●", "ack": "•", "vote": "◆", "hint": "■"}
# Pipe glyphs by the sides they are open to, in the order of `nesw`.
_HEAVY = dict(zip(("ns", "ew", "es", "sw", "ne", "nw", "nes", "nsw", "esw", "new", "nesw"), "┃━┏┓┗┛┣┫┳┻╋", strict=True))
_LIGHT = dict(zip(_HEAVY, "│─┌┐└┘├┤┬┴┼", strict=True))
_ARROWS = {"e": "◂", "w": "▸", "s": "▴", "n": "▾", "": "▴"}  # by the side that the road comes from
_SIDES = {(0, -1): "n", (1, 0): "e", (0, 1): "s", (-1, 0): "w"}


# -- between replicas


def walled_links(where: Places, cuts: Iterable[CutView]) -> dict[tuple[str, str], Gap]:
    """The directed links that end at a wall just now, and where; single links have marks of their own instead."""
    return {
        link: gap_of(where, *link, alone(where, cut) if cut.kind == "ring" else None)
        for cut in cuts
        if not cut.open and cut.kind in {"regions", "ring"}
        for link in cut.links
        if link[0] in where.chips and link[1] in where.chips
    }


def draw_links(canvas: Canvas, view: ShiftView, look: Look, where: Places) -> None:
    """Every replica link; a cut one is dashed and stops short of the wall, a dead node has none."""
    paint = canvas.palette
    down = {node.name for node in view.nodes if node.state == "down"}
    walled = walled_links(where, view.cuts)
    busy = {(flight.source, flight.target) for flight in view.flights} if look.reduced_motion else set()
    for a, b in view.links:
        if a in down or b in down or a not in where.chips or b not in where.chips:
            continue
        ends = where.centre(a), where.centre(b)
        if (a, b) in walled or (b, a) in walled:
            gap = walled[a, b] if (a, b) in walled else walled[b, a]
            canvas.line(*(ends if (a, b) in walled else ends[::-1]), paint.dim, 0, gap=gap, dash=(1, 2))
        elif (a, b) in busy or (b, a) in busy:
            canvas.line(*ends, paint.data, 2)
        else:
            canvas.line(*ends, paint.link, 1)


def exact_dots(view: ShiftView) -> tuple[Dot, ...]:
    """Every message that is on its way, where it is."""
    return tuple(
        Dot(
            flight.source,
            flight.target,
            flight.kind,
            (view.now - flight.sent) / (flight.arrives - flight.sent),
            flight.lost,
        )
        for flight in view.flights
        if flight.sent <= view.now < flight.arrives
    )


def messages(canvas: Canvas, view: ShiftView, look: Look, where: Places) -> Iterable[tuple[int, int, Span]]:
    """Where each message is on its link, as a cell and a glyph; a lost one dies at the wall."""
    if look.reduced_motion:
        return
    paint = canvas.palette
    hues = {"ack": paint.muted, "vote": paint.text}
    walled = walled_links(where, view.cuts)
    down = {node.name for node in view.nodes if node.state == "down"}  # only asked for membership, as what is left
    linked = where.chips.keys() - down
    for dot in exact_dots(view) if look.dots is None else look.dots:
        if dot.source not in linked or dot.target not in linked:
            continue  # a dead node has no links, and a message without one would hang in the air
        wall = walled.get((dot.source, dot.target), (0.5, 0.5))[0]
        dies = dot.lost and dot.share >= wall
        (x0, y0), (x1, y1) = where.centre(dot.source), where.centre(dot.target)
        share = wall if dies else dot.share
        x, y = int(x0 + (x1 - x0) * share) // 2, int(y0 + (y1 - y0) * share) // 4
        hue = paint.fault if dies else hues.get(dot.kind, paint.data)
        yield x, y, Span("✕" if dies else _DOTS.get(dot.kind, "●"), hue, bold=True)


# -- from customers


def draw_pipes(canvas: Canvas, view: ShiftView, where: Places) -> None:
    """Each group's road to every node it asks, in the hue of what it brings back."""
    for group in view.groups:
        if group.region in where.customers:
            walks = [walk(where, group.region, node) for node in group.asks.split() if node in where.chips]
            _pipe(canvas, where, walks, pain_of(canvas, group), _HEAVY)


def draw_ghost(canvas: Canvas, look: Look, where: Places, region: str) -> None:
    """The road that would be taken, thin and blue, with what it would cost."""
    ghost = look.ghost
    if ghost is None or region not in where.customers or ghost.node not in where.chips:
        return
    paint = canvas.palette
    points = walk(where, region, ghost.node)
    _pipe(canvas, where, [points], paint.you, _LIGHT)
    if ghost.label:
        (x0, y0), (x1, y1) = max(pairwise(points), key=lambda leg: abs(leg[0][0] - leg[1][0]))
        label = f" {ghost.label} "
        if width_of(label) >= abs(x1 - x0):
            return  # the chip says it, and would lose its key
        canvas.put((x0 + x1 - width_of(label)) // 2 + 1, (y0 + y1) // 2, label, paint.background, paint.you, bold=True)


def walk(where: Places, region: str, node: str) -> list[Point]:
    """The corners of the road from a region's customers to a node, ending beside its chip."""
    chip, home = where.chips[node], where.region_of[node]
    foot, here, there = where.customers[region], where.regions[region], where.regions[home]
    row = chip.y + (chip.height // 2 if chip.height >= 4 else 0)
    if region == home:
        column = chip.x + chip.width // 2
        if node in where.from_below or _passes_behind(where, node, row, column):
            # A chip that stands on its customers has the arrow between their words.
            return [(column, max(foot.y - 1, chip.bottom)), (column, chip.bottom)]
        if region in where.left:
            return [(foot.x, foot.y - 1), (foot.x, row), (chip.x - 1, row)]
        return [(foot.right - 1, foot.y - 1), (foot.right - 1, row), (chip.right, row)]
    starts_right = region in where.left  # the gutter is to the right of its customers
    ends_right = home in where.left  # ... and of the chip
    start = (foot.right + 1 if starts_right else foot.x - 2, foot.y)
    edge = there.right - 1 if ends_right else there.x
    if there.x == here.x:
        edge = here.right - 1 if starts_right else here.x
    return [start, (edge, foot.y), (edge, row), (chip.right if ends_right else chip.x - 1, row)]


def _passes_behind(where: Places, node: str, row: int, column: int) -> bool:
    """Whether the road from the side would seem to go on from another node, and the one from below is free."""
    home, chip = where.region_of[node], where.chips[node]
    others = [other for name, other in where.chips.items() if name != node and where.region_of[name] == home]
    beside = [other for other in others if other.y <= row < other.bottom]
    nearer = any(other.x < chip.x if home in where.left else other.x > chip.x for other in beside)
    return nearer and not any(other.x <= column < other.right and other.y > chip.y for other in others)


def _pipe(canvas: Canvas, where: Places, walks: list[list[Point]], fg: str, glyphs: dict[str, str]) -> None:
    """All roads of one group: where they part they are one pipe with a branch."""
    for x, y, shape, ends, free in _course(where, tuple(map(tuple, walks))):
        glyph = _ARROWS.get(shape, "▸") if ends else glyphs.get(shape) or glyphs[_straight(shape)]
        canvas.put(x, y, glyph, fg, canvas.ground if free else None, bold=True)


@lru_cache(256)
def _course(where: Places, walks: tuple[tuple[Point, ...], ...]) -> tuple[tuple[int, int, str, bool, bool], ...]:
    """The cells of some roads together: the sides each is open to, whether a road ends there, and whether it is in the
    gutter, where a road makes a hole in any wall that stands there. Remembered: roads stand still."""
    open_to: dict[Point, set[str]] = {}
    for corners in walks:
        _open_cells(list(_cells(corners)), open_to)
    ends = {corners[-1] for corners in walks}
    return tuple(
        (
            x,
            y,
            "".join(side for side in "nesw" if side in sides),
            (x, y) in ends,
            not any(rect.x < x < rect.right - 1 for rect in where.regions.values()),
        )
        for (x, y), sides in open_to.items()
    )


def _open_cells(cells: list[Point], open_to: dict[Point, set[str]]) -> None:
    """Note for every cell of a walk the sides at which it meets its neighbours."""
    open_to.setdefault(cells[0], set())
    for (x0, y0), (x1, y1) in pairwise(cells):
        open_to[x0, y0].add(_SIDES[x1 - x0, y1 - y0])
        open_to.setdefault((x1, y1), set()).add(_SIDES[x0 - x1, y0 - y1])


def _straight(side: str) -> str:
    """What the beginning of a road looks like, which is open to one side."""
    return "ns" if side in {"n", "s"} else "ew"


def _cells(corners: Sequence[Point]) -> Iterable[Point]:
    """Every cell of the walk once, in order."""
    yield corners[0]
    for (x0, y0), (x1, y1) in pairwise(corners):
        step_x, step_y = (x1 > x0) - (x1 < x0), (y1 > y0) - (y1 < y0)
        for step in range(1, max(abs(x1 - x0), abs(y1 - y0)) + 1):
            yield x0 + step_x * step, y0 + step_y * step


# ── Cuts, as walls.
#
# Rules:
# 1. A cut between regions is a jagged line on a tinted band. Every pair of regions owns a piece of gutter: neighbours
#    in a row an upright piece, neighbours in a column a lying one, and pieces meet in corners. `us | eu ap`, `ap | *`
#    and three islands all come out of this one rule.
# 2. A node cut off alone has the wall round its chip; a single link has `╳╳╳` at its middle; a link that is cut one way
#    has `▸▸╳`, pointing where nothing arrives.
# 3. A label says CUT or FLAP and the age, never what is left. While a flapping cut is open its wall is dashed.
#    Where messages get through and suffer there is no wall: `≈≈≈` on each link that isn't cut, or the label LINK for
#    many. A piece of wall has one label, that of its oldest cut.
# 4. A wall grows from its middle.

Cell = tuple[int, int]
_FEW_LINKS = 3  # so many bad links are marked one by one
Piece = list[Cell]  # the cells of one straight wall, in order


def draw_walls(canvas: Canvas, view: ShiftView, look: Look, where: Places) -> None:
    """The walls of all cuts that are on; their labels come later, over everything."""
    for cut in view.cuts:
        share = 1.0 if look.reduced_motion else look.grown.get(cut.text, 1.0)
        for piece in pieces(where, cut):
            _wall(canvas, piece, cut, share)
        if cut.kind == "ring":
            _ring(canvas, where, cut, share)


def draw_labels(canvas: Canvas, view: ShiftView, where: Places) -> None:
    """One label a cut, at the middle of its longest piece that has none yet or on its ring; links get their marks."""
    paint, taken = canvas.palette, set[Cell]()
    labels: list[Rect] = []
    marks: list[tuple[CutView, str, str]] = []
    for cut in view.cuts:
        spots = _label_spots(where, cut)
        if spot := next((spot for spot in spots if spot not in taken), None):
            word = say("screens.wall-flap") if cut.flapping else say("screens.wall-cut")
            labels.append(_label(canvas, spot, cut, word, paint.fault))
            taken.add(spot)
        elif not spots and cut.kind != "ring" and not cut.open:
            marks.append((cut, "╳", paint.fault))
    down = {link for cut in view.cuts if not cut.open for link in cut.links}  # only asked for membership
    for noise in view.noise:
        passable = noise._replace(links=tuple(link for link in noise.links if link not in down))
        few = noise.kind != "ring" and len({frozenset(link) for link in passable.links}) <= _FEW_LINKS
        spots = [] if few or not passable.links else _label_spots(where, noise)
        if spots and spots[0] not in taken:
            labels.append(_label(canvas, spots[0], noise, say("screens.wall-link"), paint.unanswered, timed=False))
            taken.add(spots[0])
        elif not spots:
            marks.append((passable, "≈", paint.unanswered))
    for cut, sign, hue in marks:
        _link_marks(canvas, where, cut, sign, hue, labels)


def sides_by_region(where: Places, cut: CutView) -> list[list[str]]:
    """The regions that stand wholly on each side."""
    return [
        [
            region
            for region in where.regions
            if region in side or _all_in([node for node, home in where.region_of.items() if home == region], side)
        ]
        for side in cut.sides
    ]


def pieces(where: Places, cut: CutView) -> list[Piece]:
    """The pieces of gutter that a cut between regions stands in."""
    if cut.kind != "regions":
        return []
    found = [
        _piece(where, a, b)
        for side, other in combinations(sides_by_region(where, cut), 2)
        for a, b in product(side, other)
    ]
    return [piece for piece in found if piece]


def _all_in(nodes: list[str], side: tuple[str, ...]) -> bool:
    return bool(nodes) and all(node in side for node in nodes)


def _piece(where: Places, a: str, b: str) -> Piece:
    """The gutter between two regions; nothing when they only meet in a corner."""
    one, two = sorted((where.regions[a], where.regions[b]))
    middle = where.gutter
    if one.x == two.x:
        inner, outer = (one.x, middle) if a in where.left else (middle, where.width - 1)
        return [(x, one.bottom) for x in range(inner, outer + 1)]
    top, bottom = max(one.y, two.y), min(one.bottom, two.bottom)
    if bottom - top < 1:
        return []
    # Over the lying gutters too, so that pieces meet.
    return [(middle, y) for y in range(max(0, top - 1), min(where.height, bottom + 1))]


def _wall(canvas: Canvas, piece: Piece, cut: CutView, share: float) -> None:
    paint, meta = canvas.palette, ("cut", cut.text)
    upright = len(piece) < 2 or piece[0][0] == piece[1][0]
    for index in _standing(len(piece), share):
        if cut.open and index % 4 >= 2:
            continue
        x, y = piece[index]
        if upright:
            canvas.put(x - 1, y, f" {'╲╱'[y % 2]} ", paint.fault, paint.wall_band, bold=True, meta=meta)
        else:
            canvas.put(x, y, "╲╱"[x % 2], paint.fault, paint.wall_band, bold=True, meta=meta)


def _standing(length: int, share: float) -> range:
    """The indices of a wall that has grown so far from its middle."""
    half = round(length * min(1.0, max(0.0, share)) / 2)
    return range(max(0, length // 2 - half), min(length, (length + 1) // 2 + half))


def _ring(canvas: Canvas, where: Places, cut: CutView, share: float) -> None:
    node = alone(where, cut)
    if node is None:
        return
    paint, ring, meta = canvas.palette, ring_of(where, node), ("cut", cut.text)
    left, right, top, bottom = ring.x, ring.right - 1, ring.y, ring.bottom - 1

    def stands(x: int, y: int) -> bool:
        return not cut.open or (x + 2 * y) % 4 < 2

    for x in (left + index for index in _standing(right - left + 1, share)):
        for y in (top, bottom):
            if stands(x, y):
                canvas.put(x, y, "╲╱"[x % 2], paint.fault, paint.wall_band, bold=True, meta=meta)
    _ring_sides(canvas, (left, right), (top + 1, bottom), stands, meta)


def _ring_sides(
    canvas: Canvas, columns: Cell, rows: Cell, stands: Callable[[int, int], bool], meta: Meta
) -> None:  # fmt: skip
    for y in range(*rows):
        for x in columns:
            if stands(x, y):
                canvas.put(x, y, "╲╱"[y % 2], canvas.palette.fault, canvas.palette.wall_band, bold=True, meta=meta)


def alone(where: Places, cut: CutView) -> str | None:
    """The node that a ring goes round: the only one of its side."""
    return next((side[0] for side in cut.sides if len(side) == 1 and side[0] in where.chips), None)


def _label_spots(where: Places, cut: CutView) -> list[Cell]:
    """Where the label's middle may go, the best first."""
    if cut.kind == "ring":
        node = alone(where, cut)
        return [(where.chips[node].x + where.chips[node].width // 2, where.chips[node].y - 1)] if node else []
    standing = sorted(pieces(where, cut), key=lambda piece: (piece[0][0] == piece[-1][0], len(piece)), reverse=True)
    return [piece[len(piece) // 2] for piece in standing]


def _label(canvas: Canvas, middle: Cell, cut: CutView, word: str, hue: str, *, timed: bool = True) -> Rect:
    """With its age; beside a bad link that would be read as its delay. Gives where it stands."""
    tenths = cut.age_us // 100_000
    text = f" {word} {tenths // 10}.{tenths % 10}s " if timed else f" {word} "
    x = max(0, min(middle[0] - width_of(text) // 2, canvas.width - width_of(text)))
    canvas.put(x, middle[1], text, canvas.palette.background, hue, bold=True, meta=("cut", cut.text))
    return Rect(x, middle[1], width_of(text), 1)


def _link_marks(canvas: Canvas, where: Places, cut: CutView, sign: str, hue: str, labels: Sequence[Rect]) -> None:
    """`╳╳╳` on a link that is down both ways, `▸▸╳` where one direction is."""
    down, meta = set(cut.links), ("cut", cut.text)
    for a, b in cut.links:
        both = (b, a) in down
        if a not in where.chips or b not in where.chips or (both and b < a):
            continue
        spot = _clear_middle(where, a, b, labels)
        if spot is None:
            continue
        x, y = spot
        rightward = where.centre(a)[0] <= where.centre(b)[0]
        mark = 3 * sign if both else f"▸▸{sign}" if rightward else f"{sign}◂◂"
        canvas.put(x - 2, y, f" {mark} ", hue, bold=True, meta=meta)
        canvas.put(x - 1, y, mark, hue, canvas.palette.wall_band, bold=True, meta=meta)


def _clear_middle(where: Places, a: str, b: str, labels: Sequence[Rect]) -> Cell | None:
    """The cell nearest to a link's middle where a mark covers no chip, customers or label; nothing, if all would."""
    (x0, y0), (x1, y1) = where.centre(a), where.centre(b)
    spots = [
        (int(x0 + (x1 - x0) * share) // 2, int(y0 + (y1 - y0) * share) // 4)
        for share in (0.5, 0.44, 0.56, 0.38, 0.62, 0.32, 0.68, 0.26, 0.74)
    ]
    taken = [*where.chips.values(), *where.customers.values(), *labels]
    return next(
        ((x, y) for x, y in spots if not any(r.x - 2 <= x < r.right + 2 and r.y <= y < r.bottom for r in taken)),
        None,
    )


# ── Where a cut link stops: short of the wall in the gutter, or at the ring round a node.
#
# Shares run from the link's first node to its second; a lost message dies where the gap begins.

Gap = tuple[float, float]

_MIDDLE: Gap = (0.36, 0.64)
_STEPS = 48  # of a link, when looking for where it enters a ring


@lru_cache(512)
def gap_of(where: Places, a: str, b: str, ringed: str | None) -> Gap:
    """The share of the link a-b that is not there: `ringed` is the node with a wall round it, if one has."""
    if ringed in (a, b):
        enters = _first_inside(where, a if ringed == b else b, ringed)
        return (enters, 1.0) if ringed == b else (0.0, 1.0 - enters)
    one, two = where.regions[where.region_of[a]], where.regions[where.region_of[b]]
    (x0, y0), (x1, y1) = where.centre(a), where.centre(b)
    if one == two:
        return _MIDDLE
    if one.x == two.x:
        return _around(4 * min(one.bottom, two.bottom) + 2, y0, y1, 5)
    return _around(2 * where.gutter + 1, x0, x1, 6)


def ring_of(where: Places, node: str) -> Rect:
    """The rectangle whose edge a ring round the node is drawn on."""
    chip = where.chips[node]
    return Rect(chip.x - 3, chip.y - 1, chip.width + 6, chip.height + 2)


def _around(wall: int, start: int, end: int, margin: int) -> Gap:
    """The gap that keeps `margin` dots from a wall, both in dots along one axis."""
    if start == end:
        return _MIDDLE
    shares = sorted(((wall - margin - start) / (end - start), (wall + margin - start) / (end - start)))
    return max(0.0, min(1.0, shares[0])), max(0.0, min(1.0, shares[1]))


def _first_inside(where: Places, outer: str, ringed: str) -> float:
    (x0, y0), (x1, y1), ring = where.centre(outer), where.centre(ringed), ring_of(where, ringed)
    for step in range(_STEPS + 1):
        x, y = (x0 + (x1 - x0) * step / _STEPS) / 2, (y0 + (y1 - y0) * step / _STEPS) / 4
        if ring.x - 1 <= x <= ring.right and ring.y - 0.5 <= y <= ring.bottom + 0.5:
            return step / _STEPS
    return 1.0
