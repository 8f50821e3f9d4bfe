"""The positions of the machines' chips inside their regions.

Rules:
1. All chips have one height, the one that gives the most crowded region the largest pictures. Their pictures can then
   be compared cell by cell.
2. Chips whose links are drawn stand in a column in which every second one is offset, so that no link is hidden behind a
   chip, or in a ring if their region is wide. Other chips, and those that would be too small that way, form a grid.
"""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import combinations
from typing import NamedTuple

from capgame.render.canvas import Rect

FRAMED_CHIP_HEIGHT = 9  # a lower chip has no rows to spare for edges
_STATUS_WIDTH = 11  # holds `♙ n1 down`: the least in which a chip says more than its name
_NAME_WIDTH = len("♙n1")
_NAME_CARD_WIDTH, _NAME_CARD_HEIGHT = 10, 3  # the most for a chip that has only a name
_MIN_PICTURE_WIDTH = 12
_CLEAR_WIDTH = 21  # for less, chips form a grid even if that hides their links
_ANY_STATUS_WIDTH = 23  # holds a name and any status; a chip gets this much even if others are narrower
_MIN_RING_WIDTH = 56
_WIDE_REGION = 26
_MAX_TOUCHING_HEIGHT = 2  # taller chips need a row between them
_ROUTE_LANE_WIDTH = 3


class ChipArea(NamedTuple):
    """The rows that a region has for its chips, over its whole width."""

    rect: Rect
    nodes: tuple[str, ...]
    is_on_left: bool  # its customers' route runs up its left side


class ChipStyle(NamedTuple):
    max_height: int
    names_only: bool
    is_linked: bool
    is_playground: bool  # it draws no routes, and its labelled messages need rows between the chips


class _Grid(NamedTuple):
    """Chips in rows, in the middle of `area`. Rows are one apart if there is room."""

    area: Rect
    chips: int
    columns: int
    is_spread: bool  # the spare room goes between the chips, and not around them

    @property
    def rows(self) -> int:
        return math.ceil(self.chips / self.columns)

    def widest(self, height: int) -> int:
        """Return the greatest width that chips of this height can have; 0 if they don't fit."""
        needs_gaps = height > _MAX_TOUCHING_HEIGHT
        if self.rows * height + needs_gaps * (self.rows - 1) > self.area.height:
            return 0
        return (self.area.width + 1) // self.columns - 1

    def place(self, width: int, height: int) -> list[Rect]:
        spare_columns = self.area.width - self.columns * width
        spare_rows = self.area.height - self.rows * height
        column_gap = max(1, spare_columns // (self.columns + 1))
        row_gap = int(spare_rows >= self.rows - 1)
        if self.is_spread:
            column_gap = spare_columns // max(1, self.columns - 1)
            row_gap = max(row_gap, spare_rows // self.rows)
        left = self.area.x + (spare_columns - column_gap * (self.columns - 1)) // 2
        top = self.area.y + (spare_rows - row_gap * (self.rows - 1)) // 2
        cells = (divmod(index, self.columns) for index in range(self.chips))
        return [
            Rect(left + column * (width + column_gap), top + row * (height + row_gap), width, height)
            for row, column in cells
        ]


class _Scatter(NamedTuple):
    """Chips at `points`, which run from 0 to 1 across the room that a chip has in `area`."""

    area: Rect
    points: list[tuple[float, float]]
    gap: tuple[int, int]  # two chips must be this many columns or this many rows apart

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
        count = len({y for _, y in self.points})
        margin = max(0, rows - count * (height + self.gap[1])) // (count + 1)  # spare rows go around the chips too
        top += margin
        rows -= 2 * margin
        return [
            Rect(left + round(x * (columns - width)), top + round(y * (rows - height)), width, height)
            for x, y in self.points
        ]


_Arrangement = _Grid | _Scatter


def place_chips(areas: Sequence[ChipArea], style: ChipStyle) -> dict[str, Rect]:
    """Return the rectangle of each node's chip."""
    occupied = [(area, _arrangements(area, style)) for area in areas if area.nodes]
    common_width, height = _chip_size([choices for _, choices in occupied], style)
    chips: dict[str, Rect] = {}
    for area, choices in occupied:
        widest = max(choices, key=lambda choice: choice.widest(height))
        chosen = next((choice for choice in choices if choice.widest(height) >= common_width), widest)
        useful_width = _NAME_CARD_WIDTH if style.names_only else _ANY_STATUS_WIDTH
        width = max(common_width, min(useful_width, chosen.widest(height)))
        chips.update(zip(area.nodes, chosen.place(width, height), strict=True))
    return chips


def least_chip_rows(count: int, region_width: int, *, names_only: bool) -> int:
    """Return the rows of a grid in which each chip has room for its name and, unless `names_only`, a status."""
    room = region_width - 2 * region_margin(region_width)
    chip_width = _NAME_WIDTH if names_only else _STATUS_WIDTH
    columns = max(1, (room + 1) // (chip_width + 1))
    return math.ceil(count / columns)


def region_margin(region_width: int) -> int:
    """Return the columns between a region's side and its contents."""
    if region_width >= _WIDE_REGION:
        return 2
    return int(region_width >= _STATUS_WIDTH - 2)


def chip_inside(chip: Rect) -> Rect:
    """Return the rectangle for a chip's contents. A chip with hardly room for its name has no padding."""
    if chip.width < _STATUS_WIDTH - 2:
        return chip
    edge = int(chip.height >= FRAMED_CHIP_HEIGHT)
    return Rect(chip.x + 1 + edge, chip.y + edge, chip.width - 2 - 2 * edge, chip.height - 2 * edge)


def _arrangements(area: ChipArea, style: ChipStyle) -> list[_Arrangement]:
    """Return the ways to place a region's chips, the clearest first."""
    margin = region_margin(area.rect.width)
    whole = area.rect._replace(x=area.rect.x + margin, width=area.rect.width - 2 * margin)
    count = len(area.nodes)
    grids: list[_Arrangement] = [_Grid(whole, count, columns, style.is_linked) for columns in range(1, count + 1)]
    if not style.is_linked:
        return grids
    clear = _clear_arrangement(whole, area, style)
    least_height = 3 if clear.gap[0] == whole.width else 2
    return [clear] if clear.widest(min(least_height, whole.height)) >= _CLEAR_WIDTH else [clear, *grids]


def _clear_arrangement(whole: Rect, area: ChipArea, style: ChipStyle) -> _Scatter:
    """Return a column or a ring, beside a lane for the customers' route."""
    count = len(area.nodes)
    lane = 0 if style.is_playground else _ROUTE_LANE_WIDTH
    beside_route = whole._replace(x=whole.x + lane * area.is_on_left, width=whole.width - lane)
    if count == 1:
        return _Scatter(beside_route, [(0.5, 0.5)], (whole.width, 0))
    if area.rect.width >= _MIN_RING_WIDTH and count > 2:
        return _Scatter(beside_route._replace(width=beside_route.width - 2), _ring_points(count), (8, 1))
    gap = max(1, min(4, whole.height // (4 * count))) if style.is_playground else 1
    zigzag = [(float((index % 2 == 1) == area.is_on_left), index / (count - 1)) for index in range(count)]
    return _Scatter(beside_route, zigzag, (whole.width, gap))


def _chip_size(regions: list[list[_Arrangement]], style: ChipStyle) -> tuple[int, int]:
    """Return the size with the most room inside that every region can hold, within pleasant proportions."""
    if style.names_only:
        is_roomy = _common_width(regions, _NAME_CARD_HEIGHT) >= _NAME_CARD_WIDTH - 2
        height = _NAME_CARD_HEIGHT if is_roomy else 1
        return min(_NAME_CARD_WIDTH, _common_width(regions, height)), height
    sizes = []
    for height in range(1, style.max_height + 1):
        width = min(max(34, 4 * height + 6), _common_width(regions, height))
        if width >= max(_MIN_PICTURE_WIDTH, 3 * height) or height == 1:
            sizes.append(Rect(0, 0, width, height))
    # The margin favours a width that holds words, and the rest a second row.
    best = max(sizes, key=lambda size: (size.height > 1, (size.width - 8) * chip_inside(size).height))
    return best.width, best.height


def _common_width(regions: list[list[_Arrangement]], height: int) -> int:
    """Return the greatest width that every region's chips can have at this height, but at least 1."""
    widths = (max(choice.widest(height) for choice in choices) for choices in regions)
    return max(1, min(widths, default=1))


def _ring_points(count: int) -> list[tuple[float, float]]:
    """Return points on a circle, starting at the top, pushed towards the sides because chips are wide."""
    angles = [2 * math.pi * index / count for index in range(count)]
    widest = max(map(math.sin, angles))
    lowest = 1 - min(map(math.cos, angles))
    points = ((round(math.sin(angle) / widest, 6), round((1 - math.cos(angle)) / lowest, 6)) for angle in angles)
    return [(0.5 + math.copysign(math.sqrt(abs(x)), x) / 2, y) for x, y in points]
