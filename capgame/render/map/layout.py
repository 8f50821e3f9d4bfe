"""Compute the positions of regions, node chips and client groups on the map.

Rules:
1. Regions form one or two columns with a gutter between them, in which partition walls are drawn.
2. All chips have one height, the one that gives the most crowded region the largest pictures. Their pictures can then
   be compared cell by cell.
3. In a column of chips, every second one is offset, so that no link is hidden behind a chip. A wide region with more
   than two nodes arranges them in a ring instead, and a low one side by side.

A layout depends only on size and topology, and is cached.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import lru_cache
from itertools import combinations
from typing import NamedTuple

from capgame.render.canvas import Rect

RegionNodes = tuple[tuple[str, tuple[str, ...]], ...]  # regions in order, each with its nodes

FRAMED_CHIP_HEIGHT = 9  # a lower chip has no rows to spare for edges
_MAX_CHIP_HEIGHT, _MAX_LOW_CHIP_HEIGHT = 14, 4
_MIN_CHIP_WIDTH = 12
_GRID_CHIP_WIDTH, _GRID_CHIP_HEIGHT = 19, 5  # for less, the titles and the customers become compact
_GRID_COLUMNS = 3
_STATUS_CHIP_WIDTH = 23  # holds a name and any status; a chip gets this much even if others are narrower
_GUTTER_SHARE, _MAX_GUTTER_WIDTH = 0.15, 22
_MIN_RING_WIDTH = 56
_ROWS_FOR_TALL_CHIPS = 18
_ROWS_WITHOUT_EDGE = (5, 6, 7)  # the customers' bar then covers the region's lower edge, which gives the chips a row


class _Arrangement(NamedTuple):
    """A way to place a region's chips. `points` run from 0 to 1 across the room that a chip has in `area`."""

    area: Rect
    points: list[tuple[float, float]]
    gap: tuple[int, int]  # two chips must be this many columns or this many rows apart
    from_below: bool = False  # whether routes must reach the chips from below

    def widest(self, height: int) -> int:
        """Return the greatest width that chips of this height can have; 0 if they don't fit."""
        if height > self.area.height:
            return 0
        rows = [(x, round(y * (self.area.height - height))) for x, y in self.points]
        beside = (abs(a[0] - b[0]) for a, b in combinations(rows, 2) if abs(a[1] - b[1]) < height + self.gap[1])
        widths = (int((apart * self.area.width - self.gap[0]) / (1 + apart)) for apart in beside)
        return max(0, min(widths, default=self.area.width))

    def place(self, width: int, height: int) -> list[Rect]:
        left, top, columns, rows = self.area
        count = len(self.points)
        margin = max(0, rows - count * (height + self.gap[1])) // (count + 1)  # spare rows go around the chips too
        top, rows = top + margin, rows - 2 * margin
        return [
            Rect(left + round(x * (columns - width)), top + round(y * (rows - height)), width, height)
            for x, y in self.points
        ]


@dataclass(frozen=True, slots=True, eq=False)  # compared by identity, so that it can be a cache key
class MapLayout:
    """The positions of everything on the map, in cells, for one topology and size."""

    width: int
    height: int
    compact: bool
    regions: dict[str, Rect]
    chips: dict[str, Rect]
    customers: dict[str, Rect]  # by region: the client group's text and bar
    region_of: dict[str, str]  # by node
    left_regions: frozenset[str]  # their local routes run up the left side
    routed_from_below: frozenset[str]  # nodes that the local route reaches from below
    gutter_x: int  # the column of vertical walls

    def centre(self, node: str) -> tuple[int, int]:
        """Return the centre of a node's chip, in braille dot coordinates."""
        chip = self.chips[node]
        return 2 * chip.x + chip.width, 4 * chip.y + 2 * chip.height


@lru_cache(64)
def compute_layout(width: int, height: int, topology: RegionNodes, *, customers: bool = True) -> MapLayout:
    if not customers:
        return _lay_out(width, height, topology, compact=True, customers=False)
    if height >= _ROWS_FOR_TALL_CHIPS:
        roomy = _lay_out(width, height, topology, compact=False)
        if all(chip.height >= _GRID_CHIP_HEIGHT and chip.width >= _GRID_CHIP_WIDTH for chip in roomy.chips.values()):
            return roomy
    return _lay_out(width, height, topology, compact=True)


def _lay_out(width: int, height: int, topology: RegionNodes, *, compact: bool, customers: bool = True) -> MapLayout:
    columns = _regions_by_column(len(topology))
    rects = _region_rects(width, height, columns)
    if len(topology) == 3 and height >= _ROWS_FOR_TALL_CHIPS:
        rects[1], rects[2] = _share_rows(rects[1], rects[2], len(topology[1][1]), len(topology[2][1]), compact)
    regions = {name: rects[index] for index, (name, _) in enumerate(topology)}
    left = frozenset(topology[index][0] for index in columns[0]) if topology else frozenset()
    chips: dict[str, Rect] = {}
    from_below: set[str] = set()
    options = {
        name: _arrangements(regions[name], len(nodes), compact, name in left, customers)
        for name, nodes in topology
        if nodes
    }
    common_width, chip_height = _chip_size(list(options.values()), is_low=customers and height < _ROWS_FOR_TALL_CHIPS)
    for name, nodes in (region for region in topology if region[1]):
        choices = options[name]
        chosen = next((own for own in choices if own.widest(chip_height) >= common_width), choices[-1])
        chip_width = max(common_width, min(_STATUS_CHIP_WIDTH, chosen.widest(chip_height)))
        chips.update(zip(nodes, chosen.place(chip_width, chip_height), strict=True))
        from_below.update(nodes if chosen.from_below else ())
    return MapLayout(
        width=width,
        height=height,
        compact=compact,
        regions=regions,
        chips=chips,
        customers={name: _customers_rect(rect, compact) for name, rect in regions.items() if customers},
        region_of={node: name for name, nodes in topology for node in nodes},
        left_regions=left,
        routed_from_below=frozenset(from_below),
        gutter_x=width // 2,
    )


def chip_inside(chip: Rect) -> Rect:
    """Return the rectangle for a chip's contents."""
    edge = int(chip.height >= FRAMED_CHIP_HEIGHT)
    return Rect(chip.x + 1 + edge, chip.y + edge, chip.width - 2 - 2 * edge, chip.height - 2 * edge)


def min_map_height(topology: RegionNodes) -> int:
    """Return the fewest rows in which nothing overlaps. A region needs a title, two columns of chips and three more
    rows.
    """
    heights = [4 + math.ceil(len(nodes) / 2) for _, nodes in topology]
    return _stacked_height(heights)


def min_map_height_without_customers(topology: RegionNodes, *, chip_height: int) -> int:
    """Return the fewest rows in which each region has its two edges and a grid of chips of this height."""
    chips_per_row = _GRID_COLUMNS if len(topology) == 1 else 2
    heights = [2 + chip_height * max(1, math.ceil(len(nodes) / chips_per_row)) for _, nodes in topology]
    return _stacked_height(heights)


def _stacked_height(region_heights: list[int]) -> int:
    """Return the rows of the higher column of regions. The regions in a column share its rows equally."""
    columns = [[region_heights[index] for index in column] for column in _regions_by_column(len(region_heights))]
    return max(len(column) * (max(column, default=0) + 1) - 1 for column in columns)


def _regions_by_column(count: int) -> list[list[int]]:
    """Return the region indices in each column. Of three regions, the first has the left column to itself."""
    if count <= 1:
        return [list(range(count))]
    first = count // 2
    return [list(range(first)), list(range(first, count))]


def _region_rects(width: int, height: int, columns: list[list[int]]) -> dict[int, Rect]:
    rects: dict[int, Rect] = {}
    half_gutter = min(_MAX_GUTTER_WIDTH, round(width * _GUTTER_SHARE)) // 2
    left_end, right_start = width // 2 - half_gutter, width // 2 + half_gutter
    spans = [(0, width)] if len(columns) == 1 else [(0, left_end), (right_start, width - right_start)]
    for (x, span), members in zip(spans, columns, strict=True):
        y = 0
        for position, index in enumerate(members):
            region_height = (height - y - (len(members) - 1 - position)) // (len(members) - position)
            rects[index] = Rect(x, y, span, region_height)
            y += region_height + 1  # leave a row for a horizontal wall
    return rects


def _share_rows(upper: Rect, lower: Rect, upper_nodes: int, lower_nodes: int, compact: bool) -> tuple[Rect, Rect]:
    """Divide the rows of two stacked regions in proportion to their nodes."""
    fixed = 3 if compact else 6  # the title and the customers, less the gap that the last chip doesn't need
    rows, weights = upper.height + lower.height - 2 * fixed, [min(2, max(1, n)) for n in (upper_nodes, lower_nodes)]
    shift = fixed + round(rows * weights[0] / sum(weights)) - upper.height
    return upper._replace(height=upper.height + shift), lower._replace(y=lower.y + shift, height=lower.height - shift)


def _customers_rect(rect: Rect, compact: bool) -> Rect:
    height = 2 if compact else 3
    edge = 0 if compact and rect.height in _ROWS_WITHOUT_EDGE else 1
    return Rect(rect.x + 2, rect.bottom - height - edge, rect.width - 4, height)


def _arrangements(rect: Rect, count: int, compact: bool, in_left_column: bool, customers: bool) -> list[_Arrangement]:
    """Return the ways to place a region's chips, the clearest first."""
    top = rect.y + (1 if compact else 2)
    height = _customers_rect(rect, compact).y - (0 if compact else 1) - top
    gap = 1
    if not customers:  # their rows go to the chips, and to the labelled messages between those
        height = rect.height - 2
        gap = max(1, min(4, height // (4 * count)))
    beside_route = Rect(rect.x + (5 if in_left_column else 2), top, rect.width - 7, height)
    if count == 1:
        return [_Arrangement(beside_route, [(0.5, 0.5)], (0, 0))]
    zigzag = [(float((index % 2 == 1) == in_left_column), index / (count - 1)) for index in range(count)]
    column = _Arrangement(beside_route, zigzag, (rect.width, gap))
    if rect.width >= _MIN_RING_WIDTH and count > 2:
        inset = beside_route._replace(width=beside_route.width - 2)
        clear = _Arrangement(inset, _ring_points(count), (8, 1))
        least_height = 2
    else:
        clear, least_height = column, 3
    if clear.widest(least_height) >= _GRID_CHIP_WIDTH:
        return [clear]
    whole = Rect(rect.x + 2, top, rect.width - 4, height)
    most_columns = max(_GRID_COLUMNS, math.ceil(count / max(1, height)))  # more only if the rows would run out
    grids = [
        _Arrangement(whole, _grid_points(count, columns), (1, int(height >= 3 * math.ceil(count / columns))), True)
        for columns in range(2, min(count, most_columns) + 1)
    ]
    return [clear, column._replace(gap=(rect.width, int(height >= 3 * count))), *grids]


def _chip_size(regions: list[list[_Arrangement]], *, is_low: bool) -> tuple[int, int]:
    """Return the size with the most room inside that every region can hold, within pleasant proportions."""
    sizes = []
    for height in range(1, (_MAX_LOW_CHIP_HEIGHT if is_low else _MAX_CHIP_HEIGHT) + 1):
        widths = (max(own.widest(height) for own in arrangements) for arrangements in regions)
        width = min([max(34, 4 * height + 6), *widths])
        if width >= max(_MIN_CHIP_WIDTH, 3 * height) or height == 1:
            sizes.append(Rect(0, 0, width or _MIN_CHIP_WIDTH, height))
    # The margin favours a width that holds words, and the rest a second row.
    best = max(sizes, key=lambda size: (size.height > 1, (size.width - 8) * chip_inside(size).height))
    return best.width, best.height


def _ring_points(count: int) -> list[tuple[float, float]]:
    """Return points on a circle, starting at the top, pushed towards the sides because chips are wide."""
    angles = [2 * math.pi * index / count for index in range(count)]
    widest, lowest = max(map(math.sin, angles)), 1 - min(map(math.cos, angles))
    points = ((round(math.sin(angle) / widest, 6), round((1 - math.cos(angle)) / lowest, 6)) for angle in angles)
    return [(0.5 + math.copysign(math.sqrt(abs(x)), x) / 2, y) for x, y in points]


def _grid_points(count: int, columns: int) -> list[tuple[float, float]]:
    last_row = (count - 1) // columns
    return [
        (index % columns / (columns - 1), index // columns / last_row if last_row else 0.5) for index in range(count)
    ]
