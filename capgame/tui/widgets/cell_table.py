"""A table with a cursor on one cell. It scrolls sideways, while its first column stays in place."""

from __future__ import annotations

from rich.text import Text as RichText
from textual.coordinate import Coordinate
from textual.widgets import DataTable

from capgame.render.canvas import Span
from capgame.render.screen import WIDE_COLUMNS
from capgame.tui.widgets.scrolling import BlankScrollBarRender
from capgame.tui.widgets.table import Table
from capgame.tui.widgets.text import WrappedText

NARROW_NAME_WIDTH, WIDE_NAME_WIDTH = 17, 31
CELL_WIDTH_MIN, CELL_WIDTH_MAX = 11, 19


class CellTable(Table):
    """The cursor starts in the last column, and never enters the first."""

    def __init__(self) -> None:
        super().__init__(selectable=True)
        self.cursor_type, self.fixed_columns, self.cell_padding = "cell", 1, 0
        self.cursor_foreground_priority = "css"

    def on_mount(self) -> None:
        self.horizontal_scrollbar.renderer = BlankScrollBarRender  # type: ignore[misc]

    def validate_cursor_coordinate(self, value: Coordinate) -> Coordinate:
        column = value.column or self.cursor_column or len(self.columns) - 1
        return super().validate_cursor_coordinate(Coordinate(value.row, column))

    def _fill(self) -> None:
        self._filled_width = self.size.width
        headings, *rows = ([WrappedText(cell, self) for cell in row] for row in self._texts)
        is_wide = self.app.size.width >= WIDE_COLUMNS
        widths = []
        for heading, *column in zip(headings, *rows, strict=True):
            title = heading.to_rich(CELL_WIDTH_MAX, "left").split()[-1]  # the lines above it may wrap
            needed = max(CELL_WIDTH_MIN, title.cell_len, *(cell.flow.width for cell in column))
            widths.append(min(CELL_WIDTH_MAX, needed) + is_wide)
        has_room = WIDE_NAME_WIDTH + (len(widths) - 1) * (CELL_WIDTH_MAX + 1) < self.size.width
        widths[0] = WIDE_NAME_WIDTH if is_wide or has_room else NARROW_NAME_WIDTH
        widths = _whole_columns(widths, self.scrollable_content_region.width)
        cursor, offset = self.cursor_coordinate, self.scroll_offset
        with self.prevent(DataTable.CellHighlighted):
            self.clear(columns=True)
            cells, self.header_height = self._ruled(headings, widths, at_bottom=True)
            for cell, width in zip(cells, widths, strict=True):
                self.add_column(cell, width=width + 1)
            for row in rows:
                cells, height = self._ruled(row, widths)
                self.add_row(*cells, height=height)
            self.scroll_target_x, self.scroll_target_y = self.scroll_x, self.scroll_y = offset
            self.cursor_coordinate = cursor
        self.call_after_refresh(self.move_cursor)  # into view, once the new widths apply

    def _ruled(
        self, row: list[WrappedText], widths: list[int], *, at_bottom: bool = False
    ) -> tuple[list[RichText], int]:
        """Return a row's cells, each with a rule at its right, and their height."""
        rule = WrappedText(Span("│", "dim"), self).to_rich(1, "left")
        wrapped = [[*cell.to_rich(width, "left").split()] for cell, width in zip(row, widths, strict=True)]
        height = max(map(len, wrapped))
        cells = []
        for lines, width in zip(wrapped, widths, strict=True):
            blank = [RichText()] * (height - len(lines))
            padded = blank + lines if at_bottom else lines + blank
            ruled = (line + " " * (width - line.cell_len) + rule for line in padded)
            cells.append(RichText("\n", no_wrap=True).join(ruled))
        return cells, height


def _whole_columns(widths: list[int], room: int) -> list[int]:
    """If the table scrolls, give its columns one width that fills the room, so that none is cut off."""
    name, *others = (width + 1 for width in widths)  # with their rules
    visible = (room - name) // max(others)
    if name + sum(others) <= room or visible < 1:
        return widths
    width, rest = divmod(room - name, visible)
    return [name + rest - 1, *[width - 1] * len(others)]
