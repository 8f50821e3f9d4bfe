"""Fits a picture into a grid, which fills column by column.

The layout depends only on the sizes of the parts, so it is the same on every replica. Every part gets at least one
cell: a single lost update never rounds away.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from itertools import count
from math import ceil
from typing import NamedTuple

from capgame.render.indicators import allocate_cells
from capgame.render.text import text_width
from capgame.views.copy_picture import HARM_MARKS, CopyPicture, Mark, Part, Scale

MIN_NAMED_ITEMS = 6  # fewer names than this say less than a bar
_FEW_SEATS = 5  # each unit of such a stock gets a box
_MIN_SEAT_WIDTH, _MAX_SEAT_WIDTH = 3, 16


class Cell(NamedTuple):
    mark: Mark
    name: str = ""
    is_over: bool = False


class Grid(NamedTuple):
    cells: tuple[Cell, ...]
    rows: int
    cell_width: int = 1
    limit_column: int | None = None  # the limit is drawn before this column


def name_width(pictures: Sequence[CopyPicture]) -> int:
    """Return the width of the longest name in any of these pictures."""
    return max(map(text_width, {name for own in pictures for part in own.parts for name in part.names}), default=0)


def fit_picture(picture: CopyPicture, width: int, rows: int, names: int = 0) -> Grid:
    """`names` is the `name_width` of all the pictures that are drawn together."""
    if picture.beyond is not None:
        return _fit_stock(picture.parts, picture.beyond, width, rows)
    parts, room = picture.parts, width * rows
    columns = (width + 1) // (names + 3) if names else 0  # a mark, a space, the name and a gap
    if picture.scale is Scale.NAMED_KEYS and MIN_NAMED_ITEMS <= columns * rows < len(parts):
        parts = _differing_first(parts)[: columns * rows]
    if picture.scale in (Scale.KEYS, Scale.NAMED_KEYS):
        return _fit_keys(parts, width, rows, columns)
    if columns * rows >= max(MIN_NAMED_ITEMS, len(parts)):
        return Grid(_named_cells(parts, columns * rows), rows, (width + 1) // columns)
    if picture.scale is Scale.RECENT:
        rest = sum(part.size for part in parts[1:])
        parts = (
            parts[0]._replace(size=min(parts[0].size, max(room - rest, rest))),
            *parts[1:],
        )
        room = min(room, parts[0].size + rest)
    elif picture.scale is Scale.GROWING:
        total = sum(part.size for part in parts)
        unit = next(unit for power in count() for step in (1, 2, 5) if (unit := step * 10**power) * room >= total)
        room = min(room, max(ceil(total / unit), sum(bool(part.size) for part in parts)))
    return Grid(_spread(parts, room), rows)


def _fit_stock(parts: Sequence[Part], beyond: Sequence[Part], width: int, rows: int) -> Grid:
    """The limit stays in place until the spill outgrows a fifth of the width."""
    size, spill = (sum(part.size for part in side) for side in (parts, beyond))
    needed = max(ceil((width - 1) * spill / max(1, size + spill)), ceil(len(beyond) / rows))
    spill_columns = min(width // 2, max(width // 5, needed))
    columns = width - 1 - spill_columns
    if size <= columns:
        rows = 1 if spill <= spill_columns else rows
    columns = min(columns, ceil(size / rows))
    inside = _spread(parts, min(size, columns * rows))
    spilt = max(len(beyond), ceil(spill * len(inside) / size)) if size else spill
    padding = (Cell(Mark.ABSENT),) * (columns * rows - len(inside))
    cells = (*inside, *padding, *_spread(beyond, min(spilt, (width - 1 - columns) * rows)))
    cell_width = min(_MAX_SEAT_WIDTH, (width - 1 - spill_columns) // size) if 0 < size <= _FEW_SEATS else 1
    return Grid(cells, rows, cell_width if cell_width >= _MIN_SEAT_WIDTH else 1, columns)


def _fit_keys(parts: Sequence[Part], width: int, rows: int, named_columns: int) -> Grid:
    if not parts:
        return Grid((), rows)
    if len(parts) <= named_columns * rows and len(parts) > 1:
        rows = ceil(len(parts) / ceil(len(parts) / rows))
        cells = tuple(Cell(part.mark, "".join(part.names)) for part in parts)
        return Grid(cells, rows, (width + 1) // ceil(len(parts) / rows))
    if len(parts) <= width * rows:
        rows = ceil(len(parts) / ceil(len(parts) / rows))
        return Grid(tuple(Cell(part.mark) for part in parts), rows, width // ceil(len(parts) / rows))
    sizes = Counter(part.group for part in parts)
    marks = {part.group: part.mark for part in parts} | {0: Mark.SHARED}
    return Grid(_spread([Part(marks[group], sizes[group]) for group in sorted(sizes)], width * rows), rows)


def _differing_first(parts: Sequence[Part]) -> tuple[Part, ...]:
    """Take the groups of keys in turn, so that a small one isn't pushed out by a large one."""
    turns = {part.group: count() for part in parts}
    return tuple(sorted(parts, key=lambda part: (not part.group, next(turns[part.group]))))


def _named_cells(parts: Sequence[Part], room: int) -> tuple[Cell, ...]:
    """Name the items that differ first, the harmed ones before the others. The shared ones get the rest, or a fifth."""
    shared, *others = parts
    others.sort(key=lambda part: part.mark not in HARM_MARKS)
    wanted = tuple(len(part.names) for part in others)
    sizes = allocate_cells(wanted, min(max(len(others), room - min(room // 5, len(shared.names))), sum(wanted)))
    cells = [Cell(part.mark, name) for part, size in zip(others, sizes, strict=True) for name in part.names[:size]]
    return (*cells, *(Cell(shared.mark, name) for name in shared.names[: room - len(cells)]))


def _spread(parts: Sequence[Part], room: int) -> tuple[Cell, ...]:
    """Divide `room` cells among the parts. If there are too many parts, the smallest harmless ones go."""
    parts = [part for part in parts if part.size]
    while len(parts) > room:
        del parts[min(range(len(parts)), key=lambda index: (parts[index].mark in HARM_MARKS, parts[index].size))]
    cells: list[Cell] = []
    for part, size in zip(parts, allocate_cells(tuple(part.size for part in parts), room), strict=True):
        cells += [Cell(part.mark, is_over=part.is_over)] * size
    return tuple(cells)
