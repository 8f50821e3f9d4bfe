"""Compute the positions of regions, node chips and client groups on the map.

Rules:
1. Regions form one or two columns with a gutter between them, in which partition walls are drawn.
2. Chips are five rows high. On a map under 18 rows, or in a crowded region, they are two rows or one.
3. In a column of chips, every second one is offset, so that no link is hidden behind a chip.
4. A region at least 56 columns wide arranges its nodes on an ellipse instead.

A layout depends only on size and topology, and is cached.
"""

from __future__ import annotations

import math
from dataclasses import dataclass
from functools import lru_cache

from capgame.render.canvas import Rect

RegionNodes = tuple[tuple[str, tuple[str, ...]], ...]  # regions in order, each with its nodes

CHIP_WIDTH = 17
DATA_CHIP_WIDTH = 21
_LEFT_COLUMN_END, _RIGHT_COLUMN_START = 0.44, 0.60  # fractions of the width; the gutter lies between
_MIN_ELLIPSE_WIDTH = 56
_ROWS_FOR_TALL_CHIPS = 18
_ROWS_WITHOUT_EDGE = 5  # the customers' bar then covers the region's lower edge, so that a chip keeps its second row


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
def compute_layout(width: int, height: int, topology: RegionNodes, chip_width: int = CHIP_WIDTH) -> MapLayout:
    compact = height < _ROWS_FOR_TALL_CHIPS
    columns = _regions_by_column(len(topology))
    rects = _region_rects(width, height, columns)
    regions = {name: rects[index] for index, (name, _) in enumerate(topology)}
    left = frozenset(topology[index][0] for index in columns[0]) if topology else frozenset()
    chips: dict[str, Rect] = {}
    from_below: set[str] = set()
    for name, nodes in topology:
        rect = regions[name]
        chip_rects, below = _chip_rects(rect, len(nodes), compact, name in left, chip_width)
        chips.update(zip(nodes, chip_rects, strict=True))
        from_below.update(nodes if below else ())
    return MapLayout(
        width=width,
        height=height,
        compact=compact,
        regions=regions,
        chips=chips,
        customers={name: _customers_rect(rect, compact) for name, rect in regions.items()},
        region_of={node: name for name, nodes in topology for node in nodes},
        left_regions=left,
        routed_from_below=frozenset(from_below),
        gutter_x=(round(width * _LEFT_COLUMN_END) + round(width * _RIGHT_COLUMN_START)) // 2,
    )


def min_map_height(topology: RegionNodes) -> int:
    """Return the fewest rows in which nothing overlaps. A region needs a title, two columns of chips and three more
    rows.
    """
    heights = [4 + math.ceil(len(nodes) / 2) for _, nodes in topology]
    columns = [[heights[index] for index in column] for column in _regions_by_column(len(topology))]
    return max(len(column) * (max(column, default=0) + 1) - 1 for column in columns)


def _regions_by_column(count: int) -> list[list[int]]:
    """Return the region indices in each column. Of three regions, the first has the left column to itself."""
    if count <= 1:
        return [list(range(count))]
    first = count // 2
    return [list(range(first)), list(range(first, count))]


def _region_rects(width: int, height: int, columns: list[list[int]]) -> dict[int, Rect]:
    rects: dict[int, Rect] = {}
    left_end = round(width * _LEFT_COLUMN_END)
    right_start = round(width * _RIGHT_COLUMN_START)
    spans = [(0, width)] if len(columns) == 1 else [(0, left_end), (right_start, width - right_start)]
    for (x, span), members in zip(spans, columns, strict=True):
        y = 0
        for position, index in enumerate(members):
            region_height = (height - y - (len(members) - 1 - position)) // (len(members) - position)
            rects[index] = Rect(x, y, span, region_height)
            y += region_height + 1  # leave a row for a horizontal wall
    return rects


def _customers_rect(rect: Rect, compact: bool) -> Rect:
    height = 2 if compact else 3
    edge = 0 if compact and rect.height == _ROWS_WITHOUT_EDGE else 1
    return Rect(rect.x + 2, rect.bottom - height - edge, rect.width - 4, height)


def _chip_rects(
    rect: Rect, count: int, compact: bool, in_left_column: bool, chip_width: int
) -> tuple[list[Rect], bool]:
    """Return the rectangles of a region's chips, and whether routes must reach them from below."""
    top = rect.y + (1 if compact else 2)
    max_height = _customers_rect(rect, compact).y - (0 if compact else 1) - top
    if rect.width >= _MIN_ELLIPSE_WIDTH:
        ring = _ellipse_rects(rect, count, top, max_height, 2 if compact else 5, chip_width)
        if _are_disjoint(ring):
            return ring, False
    columns, chip_height = _choose_grid(count, rect.width, max_height, compact)
    if columns == 1:
        return _zigzag_rects(rect, count, top, max_height, chip_height, in_left_column, chip_width), False
    return _grid_rects(rect, count, columns, top, max_height, chip_height, chip_width), True


def _choose_grid(count: int, width: int, max_height: int, compact: bool) -> tuple[int, int]:
    """Return (columns, chip height) for the most preferred arrangement that fits."""
    preferred = [(1, 2), (2, 2), (3, 2)] if compact else [(1, 5), (1, 4), (2, 5), (2, 4), (1, 2), (2, 2), (3, 2)]
    for columns, chip_height in preferred:
        wide_enough = columns == 1 or (width - 3) // columns >= 12
        if wide_enough and math.ceil(count / columns) * chip_height <= max_height:
            return columns, chip_height
    return (1, 1) if count <= max_height else (2, 1)


def _zigzag_rects(
    rect: Rect, count: int, top: int, max_height: int, chip_height: int, in_left_column: bool, chip_width: int
) -> list[Rect]:
    inside = rect.width - 7
    width = min(chip_width, inside)
    gap = max(0, min(3, (max_height - count * chip_height) // (count + 1)))
    start = top + max(0, (max_height - count * chip_height - gap * (count - 1)) // 2)
    chips = []
    for index in range(count):
        offset = (inside - width) // 2 if count == 1 else (inside - width) * (index % 2)
        x = rect.x + 5 + offset if in_left_column else rect.x + 2 + inside - width - offset
        chips.append(Rect(x, start + index * (chip_height + gap), width, chip_height))
    return chips


def _grid_rects(
    rect: Rect, count: int, columns: int, top: int, max_height: int, chip_height: int, chip_width: int
) -> list[Rect]:
    width = min(chip_width + 2, (rect.width - 4 - (columns - 1)) // columns)
    lines = math.ceil(count / columns)
    gap = max(0, min(2, (max_height - lines * chip_height) // (lines + 1)))
    x = rect.x + 2
    return [
        Rect(
            x + (index % columns) * (width + 1),
            top + gap + (index // columns) * (chip_height + gap),
            width,
            chip_height,
        )
        for index in range(count)
    ]


def _ellipse_rects(rect: Rect, count: int, top: int, max_height: int, chip_height: int, chip_width: int) -> list[Rect]:
    radius_x = (rect.width - chip_width - 12) / 2
    radius_y = (max_height - chip_height) / 2
    centre_x, centre_y = rect.x + rect.width / 2 + 2, top + max_height / 2
    start_angle = -math.pi / 2 if count == 3 else math.pi
    if count == 1:
        radius_x = radius_y = 0
    return [
        Rect(
            round(centre_x + radius_x * math.cos(start_angle + 2 * math.pi * index / count) - chip_width / 2),
            round(centre_y + radius_y * math.sin(start_angle + 2 * math.pi * index / count) - chip_height / 2),
            chip_width,
            chip_height,
        )
        for index in range(count)
    ]


def _are_disjoint(chips: list[Rect]) -> bool:
    return not any(
        chip.x <= other.right and other.x <= chip.right and chip.y < other.bottom and other.y < chip.bottom
        for index, chip in enumerate(chips)
        for other in chips[:index]
    )
