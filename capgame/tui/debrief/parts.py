"""Widgets that several pages of the debrief use."""

from __future__ import annotations

from collections.abc import Iterable

from textual.geometry import Region
from textual.widgets import OptionList
from textual.widgets.option_list import Option

from capgame.render.charts.overview import draw_shift_overview
from capgame.render.flow import Flow, StyledText
from capgame.tui.widgets.drawing import Draw
from capgame.tui.widgets.scrolling import SCROLLBAR_CSS, BlankScrollBarRender, ScrollArea
from capgame.tui.widgets.text import WrappedText
from capgame.views.debrief.causes import CauseView
from capgame.views.debrief.view import DebriefView


class TextList(OptionList, can_focus=False, inherit_bindings=False):
    """A list of wrapped texts. Its keys are bound by the screen, which lets players rebind them."""

    DEFAULT_CSS = f"TextList {{ {SCROLLBAR_CSS} }}"

    def __init__(self, id: str) -> None:  # noqa: A002
        super().__init__(id=id)
        self._rows: list[StyledText] = []

    def on_mount(self) -> None:
        self.vertical_scrollbar.renderer = BlankScrollBarRender  # type: ignore[misc]

    def on_resize(self) -> None:
        self.call_after_refresh(self.scroll_to_highlight)

    def show(self, rows: Iterable[StyledText], selected: int | None, headings: Iterable[int] = ()) -> None:
        """Replace the rows if they have changed. `headings` are the indices of those that can't be selected."""
        rows, headings = list(rows), list(headings)
        if rows != self._rows:
            self._rows = rows
            self.set_options(
                Option(WrappedText(row, self), disabled=index in headings) for index, row in enumerate(rows)
            )
        self.highlighted = selected
        if selected == 1 and 0 in headings:  # the arrow keys would never bring it back into view
            self.scroll_home(animate=False)

    def scroll_page_to_highlight(self) -> None:
        """Scroll the container to the highlighted row, for a list that is as tall as its rows."""
        if self.highlighted is not None and isinstance(self.parent, ScrollArea):
            *above, height = (len(Flow(row).lines(self.size.width)) for row in self._rows[: self.highlighted + 1])
            self.parent.scroll_to_region(Region(0, self.virtual_region.y + sum(above), 1, height), animate=False)


def overview(report: DebriefView, selected: CauseView | None = None) -> Draw:
    """Return the drawing of the shift's faults, requests and moves over time."""
    return lambda canvas: draw_shift_overview(canvas, report, selected)
