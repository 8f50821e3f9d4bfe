"""The base class of pages that are made of widgets: a title row, a scrolling body and a row of key hints."""

from __future__ import annotations

from itertools import starmap
from typing import TYPE_CHECKING

from textual import events, on
from textual.app import ComposeResult
from textual.binding import Binding
from textual.geometry import Offset, Region
from textual.strip import Strip
from textual.widget import Widget
from textual.widgets import Input, OptionList

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Span
from capgame.render.flow import SPACER, StyledText, join_styled, unbroken
from capgame.render.footer import hint_spans, split_keys
from capgame.render.screen import MIN_HEIGHT, MIN_WIDTH, TALL_ROWS, WIDE_COLUMNS, is_too_small, too_small_notice
from capgame.tui.engine.extras import Extra, contain_errors
from capgame.tui.widgets.appearance import Appearance
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.game_screen import GameScreen
from capgame.tui.widgets.group import background_lines
from capgame.tui.widgets.scrolling import ScrollArea
from capgame.tui.widgets.text import Text

if TYPE_CHECKING:
    from capgame.tui.widgets.table import Table
    from capgame.tui.widgets.text_list import TextList

WIDTH_CLASSES = [(0, "-too-narrow"), (MIN_WIDTH, "-narrow"), (WIDE_COLUMNS, "-wide")]
HEIGHT_CLASSES = [(0, "-too-short"), (MIN_HEIGHT, "-short"), (TALL_ROWS, "-tall")]


class WidgetScreen(GameScreen, inherit_bindings=False):
    """Subclasses implement `page_title` and `compose_body`. Sizes and colours are in `tui/styles/`.

    Every active binding has a key hint, unless it has `show=False`. Of two bindings of one key, the first that
    `check_action` allows is active. A page with a menu (see `TextList`) also has `update_body` and `action_choose`.
    """

    ALLOW_SELECT = True
    HORIZONTAL_BREAKPOINTS, VERTICAL_BREAKPOINTS = WIDTH_CLASSES, HEIGHT_CLASSES
    BINDINGS = [
        Binding("up,k", "scroll_lines(-1)", tr_lazy("keys.up"), show=False, id="page.up"),
        Binding("down,j", "scroll_lines(1)", tr_lazy("keys.down"), id="page.down"),
        Binding("pageup", "scroll_pages(-1)", tr_lazy("keys.page-up"), show=False, id="page.page_up"),
        Binding("pagedown", "scroll_pages(1)", tr_lazy("keys.page-down"), id="page.page_down"),
        Binding("home", "scroll_pages(-1000)", tr_lazy("keys.to-the-top"), show=False, id="page.top"),
        Binding("end", "scroll_pages(1000)", tr_lazy("keys.to-the-end"), show=False, id="page.end"),
    ]

    def __init__(self, name: str = "") -> None:
        super().__init__(name)
        self._title_row, self._hint_row = Text(id="title"), _HintRow(id="keys")
        self.body: ScrollArea = _Body(id="body")
        self._shape = False, False  # `is_wide` and `is_tall` at the last resize
        self._seen_appearance: Appearance | None = None

    def page_title(self) -> StyledText:
        raise NotImplementedError

    def title_note(self) -> StyledText:
        """Return what is shown at the right end of the title row."""
        return ""

    def compose_body(self) -> ComposeResult:
        raise NotImplementedError

    def compose_pinned(self) -> ComposeResult:
        """Yield what stays in place between the scrolling body and the key hints. `repaint` keeps these widgets."""
        yield from ()

    def layout_changed(self) -> None:
        """Called when a resize has changed `is_wide` or `is_tall`, for pages that then have other things to say."""

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.id in ("page.down", "page.page_down"):
            if not isinstance(self.scroll_area, ScrollArea):
                return ("↑↓", tr("keys.choose")) if binding.id == "page.down" else None
            arrows_scroll = any(active.binding.id == "page.down" for active in self.active_bindings.values())
            if not self.scroll_area.show_vertical_scrollbar or arrows_scroll != (binding.id == "page.down"):
                return None
            return "↑↓" if arrows_scroll else "pagedown", tr("keys.scroll")
        return super().key_hint(binding)

    @property
    def scroll_area(self) -> ScrollArea | TextList | Table:
        """What the scrolling keys move. In a list or a table, they choose a row."""
        return self.body

    @property
    def is_tall(self) -> bool:
        return self.app.size.height >= TALL_ROWS

    @property
    def is_typing(self) -> bool:
        return isinstance(self.focused, Input)

    def hint_text(self, key: str, label: str) -> StyledText:
        """Return a clickable hint, with the key that the player has bound."""
        appearance = self.game.appearance
        return unbroken(hint_spans(appearance.palette, split_keys(key, appearance.key_labels), label))

    def compose(self) -> ComposeResult:
        # Textual would add these classes only after the first layout, and then style and lay out everything again.
        for size, breakpoints in zip(self.app.size, (WIDTH_CLASSES, HEIGHT_CLASSES), strict=True):
            self.add_class(max(entry for entry in breakpoints if entry[0] <= size)[1], update=False)
        self.app.stylesheet.apply(self)
        self._shape = self.is_wide, self.is_tall
        self.repaint_frame()
        yield self._title_row
        yield from self.compose_content()
        yield self._hint_row

    def compose_content(self) -> ComposeResult:
        yield self.body
        yield from self.compose_pinned()

    def on_mount(self) -> None:
        self.bindings_updated_signal.subscribe(self._hint_row, lambda _: self.repaint_frame())
        self.watch(self, "selections", self.repaint_frame, init=False)

    @on(events.ScreenResume)
    def _catch_up(self, event: events.ScreenResume) -> None:
        """Apply the ink and the keys that the player may have changed while the settings covered this page."""
        seen, self._seen_appearance = self._seen_appearance, self.game.appearance
        if seen is None:
            event.refresh_styles = False  # the widgets have just been styled
        elif seen != self._seen_appearance:
            self.repaint()

    def on_resize(self, _: events.Resize) -> None:
        if self._shape != (self.is_wide, self.is_tall):
            self._shape = self.is_wide, self.is_tall
            self.layout_changed()
        self.repaint_frame()

    def body_resized(self) -> None:
        """Override this to keep a selection in view."""

    @on(OptionList.OptionHighlighted, ".-menu")
    def _follow_menu(self) -> None:
        self.update_body()
        self.repaint_frame()

    @on(OptionList.OptionSelected, ".-menu")
    async def _choose_from_menu(self) -> None:
        if self.app.screen is self:  # a double click selects twice
            await self.run_action("choose")

    def on_scroll_area_overflow_changed(self) -> None:
        self.repaint_frame()

    def repaint_frame(self) -> None:
        """Update the title row and the key hints."""
        if is_too_small(*self.app.size):
            self._title_row.update(join_styled("\n", too_small_notice(*self.app.size)))
            return
        with contain_errors(Extra.PAGE):
            title = self.page_title()
            if title and not isinstance(title, list | tuple):
                title = Span(str(title), bold=True)
            self._title_row.update(join_styled(SPACER, (title, self.title_note())))
            self._hint_row.update(
                join_styled("   " if self.is_wide else "  ", starmap(self.hint_text, self.footer_keys()))
            )

    def repaint(self) -> None:
        for text in self.query(Text):  # the ink may have changed
            text.refresh()
        for drawing in self.query(Drawing):
            drawing.update()
        with contain_errors(Extra.PAGE):
            self.update_body()
        self.repaint_frame()

    def update_body(self) -> None:
        """Compose the body again. A page that keeps its widgets updates them here instead, which is much faster."""
        self.clear_selection()
        self.body.refresh(recompose=True)

    def action_scroll_lines(self, count: int) -> None:
        self.scroll_area.scroll_lines(count)

    def action_scroll_pages(self, count: int) -> None:
        self.scroll_area.scroll_pages(count)

    def render_lines(self, crop: Region) -> list[Strip]:
        return background_lines(self, crop) if self.styles.background.a else super().render_lines(crop)

    def get_widget_and_offset_at(self, x: int, y: int) -> tuple[Widget | None, Offset | None]:
        """Skip a widget that was removed since the last layout. Textual would crash on selecting its text."""
        widget = next((widget for widget, _ in self.get_widgets_at(x, y)), None)
        return super().get_widget_and_offset_at(x, y) if widget is not None and widget.is_attached else (None, None)


class _HintRow(Text):
    ALLOW_SELECT = False  # a selection changes the hints


class _Body(ScrollArea):
    def render_lines(self, crop: Region) -> list[Strip]:
        return background_lines(self, crop)

    def on_resize(self) -> None:
        assert isinstance(self.screen, WidgetScreen)
        self.screen.body_resized()

    def compose(self) -> ComposeResult:
        assert isinstance(self.screen, WidgetScreen)
        with contain_errors(Extra.PAGE):
            yield from self.screen.compose_body()
            return
        yield Text(tr(Extra.PAGE.value))
