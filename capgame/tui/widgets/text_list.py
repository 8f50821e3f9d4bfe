"""A list of wrapped texts to choose from."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import TYPE_CHECKING, cast

from textual import events
from textual.css.styles import RulesMap
from textual.geometry import Region
from textual.strip import Strip
from textual.style import Style
from textual.visual import RenderOptions, Visual
from textual.widgets import OptionList
from textual.widgets.option_list import Option

from capgame.i18n import current_language
from capgame.render.canvas import Span
from capgame.render.flow import StyledText
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.scrolling import SCROLLBAR_CSS, BlankScrollBarRender, ScrollArea
from capgame.tui.widgets.text import WrappedText

if TYPE_CHECKING:
    from capgame.tui.widgets.game_screen import GameContext

MARKER = Span("▸", "you", bold=True)
MARKER_WIDTH = 2

Row = StyledText | Callable[[], StyledText]  # a function gives one line, and is called when that comes into view


class TextList(OptionList, can_focus=False, inherit_bindings=False):
    """Its keys are bound by the screen, which lets players rebind them.

    The rows of a `menu` lead somewhere. The highlighted one has a marker, and only a click on that one selects it.
    """

    DEFAULT_CSS = f"TextList {{ {SCROLLBAR_CSS} }}"

    def __init__(self, id: str, *, menu: bool = False) -> None:  # noqa: A002
        super().__init__(id=id, classes="-menu" if menu else None)
        self._is_menu = menu
        self._shown: object = None
        self._rows: list[_RowVisual] = []

    @property
    def index(self) -> int:
        """The index of the highlighted row; 0 if there is none."""
        return self.highlighted or 0

    def show(self, rows: Iterable[Row], selected: int | None, headings: Iterable[int] = ()) -> None:
        """Replace the rows if they have changed. `headings` are the indices of those that can't be selected."""
        rows, headings = list(rows), list(headings)
        if self._shown != (shown := (rows, cast("GameContext", self.app).appearance, current_language())):
            self._shown, scroll_y = shown, self.scroll_y
            self._rows = [
                _RowVisual(self, index, row, MARKER_WIDTH if self._is_menu and index not in headings else 0)
                for index, row in enumerate(rows)
            ]
            self.set_options(Option(row, disabled=index in headings) for index, row in enumerate(self._rows))
            self.scroll_target_y = self.scroll_y = scroll_y
            self._fit_height()
        self.highlighted = selected

    def scroll_lines(self, count: int) -> None:
        if count < 0:
            self.action_cursor_up()
        else:
            self.action_cursor_down()

    def scroll_pages(self, count: int) -> None:
        """Move the highlight by a page, or else to an end."""
        if abs(count) > 1:
            (self.action_first if count < 0 else self.action_last)()
        elif self.size:  # an `OptionList` cannot page before it is laid out
            (self.action_page_up if count < 0 else self.action_page_down)()  # type: ignore[no-untyped-call]

    def scroll_page_to_highlight(self) -> None:
        """Scroll the container to the highlighted row, for a list that is as tall as its rows."""
        if self.highlighted is not None and isinstance(self.parent, ScrollArea):
            *above, height = (row.get_height({}, self.size.width) for row in self._rows[: self.highlighted + 1])
            self.parent.scroll_to_region(Region(0, self.virtual_region.y + sum(above), 1, height), animate=False)

    def highlight_at(self, event: events.MouseEvent) -> bool:
        """Highlight the row under the pointer, and return whether there is one."""
        index: int = event.style.meta.get("option", self.option_count)
        if index < self.option_count and not self.options[index].disabled:
            self.highlighted = index
        return self.highlighted == index

    def watch_highlighted(self, highlighted: int | None) -> None:
        super().watch_highlighted(highlighted)
        if highlighted == 1 and self.options[0].disabled:  # the arrow keys would never bring the heading into view
            self.scroll_home(animate=False, immediate=True)

    def on_mount(self) -> None:
        self.vertical_scrollbar.renderer = BlankScrollBarRender  # type: ignore[misc]

    def on_resize(self) -> None:
        self._fit_height()
        self.call_after_refresh(self.scroll_to_highlight)

    def on_click(self, event: events.Click) -> None:
        event.prevent_default()
        before = self.highlighted
        if not self.highlight_at(event) or not self.screen.is_active:
            return
        if not self._is_menu or (before == self.highlighted and click_target(event.style) is None):
            self.action_select()

    def _fit_height(self) -> None:
        """Make a menu no taller than its rows, so that what follows a short one stays close to it."""
        if self._is_menu:
            width = self.scrollable_content_region.width
            self.styles.max_height = sum(row.get_height({}, width) if width else 1 for row in self._rows)


class _RowVisual(Visual):
    def __init__(self, owner: TextList, index: int, row: Row, indent: int) -> None:
        self._owner, self._index, self._row, self._indent = owner, index, row, indent

    @cached_property
    def _text(self) -> WrappedText:
        return WrappedText(self._row() if callable(self._row) else self._row, self._owner)

    def get_optimal_width(self, rules: RulesMap, container_width: int) -> int:  # noqa: ARG002 (Textual's)
        return container_width

    def get_height(self, rules: RulesMap, width: int) -> int:
        return 1 if callable(self._row) else self._text.get_height(rules, width - self._indent)

    def render_strips(self, width: int, height: int | None, style: Style, options: RenderOptions) -> list[Strip]:
        lines = self._text.render_strips(width - self._indent, height, style, options)
        margins = [Strip.blank(self._indent, style.rich_style)] * len(lines)
        if self._indent and self._index == self._owner.highlighted:
            margins[:1] = WrappedText([MARKER, " "], self._owner).render_strips(self._indent, 1, style, options)
        return [Strip.join(parts) for parts in zip(margins, lines, strict=False)]
