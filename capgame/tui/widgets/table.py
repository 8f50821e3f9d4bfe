"""A table whose cells wrap, so that it never scrolls sideways."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from rich.text import Text as RichText
from textual.widgets import DataTable

from capgame.render.flow import StyledText
from capgame.tui.widgets.scrolling import SCROLLBAR_CSS, BlankScrollBarRender
from capgame.tui.widgets.text import WrappedText

CELL_GAP = 2


class Table(DataTable[RichText], can_focus=False, inherit_bindings=False):
    """`figures` are the indices of the columns that align right. A `selectable` table has a cursor on one row."""

    DEFAULT_CSS = f"Table {{ {SCROLLBAR_CSS} }}"

    def __init__(
        self, rows: Sequence[Sequence[StyledText]] = (), *, figures: Collection[int] = (), selectable: bool = False
    ) -> None:
        super().__init__(cursor_type="row", show_cursor=selectable, cursor_foreground_priority="renderable")
        self._texts, self._figures = rows, figures
        self._filled_width = 0

    def show(self, rows: Sequence[Sequence[StyledText]]) -> None:
        """Replace the rows. The first has the headings."""
        self._texts = rows
        if self.is_mounted:
            self._fill()

    def scroll_lines(self, count: int) -> None:
        self.move_cursor(row=(self.cursor_row + count) % max(1, self.row_count))

    def scroll_pages(self, count: int) -> None:
        self.move_cursor(row=self.cursor_row + count * self.size.height)

    def on_mount(self) -> None:
        self.vertical_scrollbar.renderer = BlankScrollBarRender  # type: ignore[misc]
        self._fill()

    def on_resize(self) -> None:
        if self.size.width != self._filled_width:
            self._fill()

    def _fill(self) -> None:
        self._filled_width = self.size.width or self.app.size.width
        rows = [[WrappedText(cell, self) for cell in row] for row in self._texts]
        widths = [max(cell.flow.width for cell in column) for column in zip(*rows, strict=True)]
        while sum(widths) + CELL_GAP * len(widths) >= self._filled_width and max(widths) > 2:
            widths[widths.index(max(widths))] -= 1
        cursor, scroll_y = self.cursor_coordinate, self.scroll_y
        with self.prevent(DataTable.RowHighlighted):
            self.clear(columns=True)
            for index, row in enumerate(rows):
                cells = [
                    cell.to_rich(widths[x], "right" if x in self._figures else "left") for x, cell in enumerate(row)
                ]
                height = 1 + max(cell.plain.count("\n") for cell in cells)
                if index:
                    self.add_row(*cells, height=height)
                else:
                    self.header_height = height
                    for cell, width in zip(cells, widths, strict=True):
                        self.add_column(cell, width=width)
            self.scroll_target_y = self.scroll_y = scroll_y
            self.cursor_coordinate = cursor
