"""Lays out a table of figures, with headings of several lines. A table that is too wide continues in another block."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from capgame.render.text import pad, text_width

GAP = "  "


@dataclass(frozen=True, slots=True)
class Column:
    """Printable text: the lines of a heading, and a cell for each row."""

    heading: Sequence[str]
    cells: Sequence[str]
    justify: Callable[[str, int], str] = str.rjust

    @property
    def width(self) -> int:
        return max(map(text_width, (*self.heading, *self.cells)))


def group_columns(title: str, columns: Sequence[Column]) -> Column:
    """Return the columns as one, below a common title."""
    lines = format_columns(columns)
    heading_height = len(lines) - len(columns[0].cells)
    return Column((title, *lines[:heading_height]), lines[heading_height:], str.ljust)


def format_columns(columns: Sequence[Column]) -> list[str]:
    """Return the lines of the heading and of the rows, all of the same width."""
    heading_height = max(len(column.heading) for column in columns)
    padded = []
    for column in columns:
        width = column.width
        blanks = [""] * (heading_height - len(column.heading))
        padded.append([pad(text, width, column.justify) for text in (*blanks, *column.heading, *column.cells)])
    return [GAP.join(texts) for texts in zip(*padded, strict=True)]


def total_width(columns: Sequence[Column]) -> int:
    return sum(column.width for column in columns) + len(GAP) * (len(columns) - 1)


def split_columns(columns: Sequence[Column], width: int) -> list[list[Column]]:
    """Divide the columns into blocks that fit in `width`. A column that is wider has a block of its own."""
    blocks: list[list[Column]] = []
    for column in columns:
        if blocks and total_width([*blocks[-1], column]) <= width:
            blocks[-1].append(column)
        else:
            blocks.append([column])
    return blocks
