"""The game's `OptionList`, and the base class of screens that choose a row from one."""

from __future__ import annotations

from collections.abc import Callable, Collection
from typing import cast

from textual import events
from textual.binding import Binding
from textual.css.styles import RulesMap
from textual.strip import Strip
from textual.style import Style
from textual.visual import RenderOptions, Visual
from textual.widgets import OptionList
from textual.widgets.option_list import Option

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas
from capgame.render.flow import Flow, Line, StyledText
from capgame.tui.widgets.canvas_block import CanvasBlock
from capgame.tui.widgets.canvas_widget import click_target, to_strip
from capgame.tui.widgets.game_screen import GameContext
from capgame.tui.widgets.scrolling import SCROLLBAR_CSS, BlankScrollBarRender
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen

MARKER_WIDTH = 2


class RowList(OptionList, can_focus=False, inherit_bindings=False):
    """A list whose rows are painted on canvases, and only when they come into view.

    `draw_row` receives an empty canvas and the row's index. `row_height` receives the width and the index.
    """

    DEFAULT_CSS = f"""
    RowList {{
        height: 1fr;
        padding: 0;
        border: none;
        background: $background;
        {SCROLLBAR_CSS}
        & > .option-list--option-highlighted {{ background: $cap-you-band; text-style: bold; }}
        & > .option-list--option-hover {{ background: $cap-area; }}
    }}
    """

    def __init__(
        self, draw_row: Callable[[Canvas, int], None], row_height: Callable[[int, int], int] = lambda _width, _index: 1
    ) -> None:
        super().__init__()
        self.draw_row, self.row_height = draw_row, row_height

    def on_mount(self) -> None:
        self.vertical_scrollbar.renderer = BlankScrollBarRender  # type: ignore[misc]

    def on_resize(self) -> None:
        self._fit_height()
        self.call_next(self.scroll_to_highlight)

    def _fit_height(self) -> None:
        """Be no taller than the rows, so that what follows a short list stays close to it."""
        rows, width = range(self.option_count), self.scrollable_content_region.width
        self.styles.max_height = sum(self.row_height(width, index) for index in rows) if width else len(rows)

    @property
    def index(self) -> int:
        """The index of the highlighted row; 0 if the list is empty."""
        return self.highlighted or 0

    def set_rows(self, count: int, highlighted: int = 0, headings: Collection[int] = ()) -> None:
        """Replace all rows. `headings` are the indexes of those that cannot be highlighted."""
        self.set_options(Option(_RowVisual(self, index), disabled=index in headings) for index in range(count))
        self.highlighted = highlighted
        self._fit_height()

    def repaint(self) -> None:
        if self.option_count:
            self.replace_option_prompt_at_index(0, _RowVisual(self, 0))  # this clears the cache of every row

    def action_cursor_up(self) -> None:
        """Also bring the first heading into view, which is above every row that can be highlighted."""
        super().action_cursor_up()
        if self.index == 1 and self.options[0].disabled:
            self.scroll_home(animate=False, immediate=True)

    def on_click(self, event: events.Click) -> None:
        """Highlight the clicked row. Select it on a double click or if it was already highlighted.

        A click target within the row is left to the screen.
        """
        event.prevent_default()
        index = event.style.meta.get("option")
        if index is None or index >= self.option_count or self.options[index].disabled:
            return
        was_highlighted, self.highlighted = index == self.highlighted, index
        if (was_highlighted or event.chain > 1) and click_target(event.style) is None:
            self.action_select()


class ListScreen(WidgetScreen, inherit_bindings=False):
    """Subclasses implement `row_text` or else `draw_row`, and `action_choose`. They put `rows` into their body."""

    DEFAULT_CSS = """
    ListScreen Paragraph, ListScreen #body > Text { margin: 1 1 0 1; }
    ListScreen RowList { margin: 1 0 0 1; }
    """
    BINDINGS = [
        Binding("up,k", "in_list('cursor_up')", tr_lazy("keys.up"), show=False, id="list.up"),
        Binding("down,j", "in_list('cursor_down')", tr_lazy("keys.down"), id="list.down"),
        Binding("pageup", "in_list('page_up')", tr_lazy("keys.page-up"), show=False, id="list.page_up"),
        Binding("pagedown", "in_list('page_down')", tr_lazy("keys.page-down"), show=False, id="list.page_down"),
        Binding("home", "in_list('first')", tr_lazy("keys.the-first"), show=False, id="list.first"),
        Binding("end", "in_list('last')", tr_lazy("keys.the-last"), show=False, id="list.last"),
    ]

    def __init__(self, name: str = "") -> None:
        super().__init__(name)
        self.rows = RowList(self.draw_row, self.row_height)

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        return ("↑↓", tr("keys.choose")) if binding.id == "list.down" else super().key_hint(binding)

    def row_text(self, index: int) -> StyledText:
        raise NotImplementedError

    def draw_row(self, canvas: Canvas, index: int) -> None:
        """Draw a row, leaving the first two columns free for the marker unless it is a heading."""
        for y, line in enumerate(self._row_lines(canvas.width, index)):
            spans = (span._replace(fg=getattr(canvas.palette, span.fg or "text")) for span, _ in line.pieces)
            canvas.put_spans(MARKER_WIDTH, y, *spans)

    def row_height(self, width: int, index: int) -> int:
        """Return the height of a row's text. A row that a subclass draws has one line, unless it says otherwise."""
        return len(self._row_lines(width, index)) if type(self).draw_row is ListScreen.draw_row else 1

    def _row_lines(self, width: int, index: int) -> list[Line]:
        return Flow(self.row_text(index)).lines(width - MARKER_WIDTH - 1)

    def action_choose(self) -> None:
        """Act on the highlighted row."""
        raise NotImplementedError

    def show_highlighted(self) -> None:
        """Update what describes the highlighted row. Subclasses extend this."""
        self.repaint_frame()

    def on_mount(self) -> None:
        self.show_highlighted()

    def repaint(self) -> None:
        self.repaint_frame()
        for block in self.query(CanvasBlock):
            block.repaint()
        for text in self.query(Text):
            text.refresh()
        self.rows.repaint()
        self.show_highlighted()

    async def action_in_list(self, action: str) -> None:
        if self.rows.size or not action.startswith("page"):  # an `OptionList` cannot page before it is laid out
            await self.rows.run_action(action)

    def on_option_list_option_highlighted(self) -> None:
        self.show_highlighted()

    def on_option_list_option_selected(self) -> None:
        if self.app.screen is self:  # a double click selects twice
            self.action_choose()


class _RowVisual(Visual):
    def __init__(self, rows: RowList, index: int) -> None:
        self._rows, self._index = rows, index

    def get_optimal_width(self, rules: RulesMap, container_width: int) -> int:  # noqa: ARG002 (Textual's)
        return container_width

    def get_height(self, rules: RulesMap, width: int) -> int:  # noqa: ARG002 (Textual's)
        return self._rows.row_height(width, self._index)

    def render_strips(self, width: int, height: int | None, style: Style, options: RenderOptions) -> list[Strip]:  # noqa: ARG002
        appearance = cast("GameContext", self._rows.app).appearance
        background = None if style.background is None else style.background.hex6
        canvas = Canvas(width, self.get_height(options.rules, width), appearance.palette, appearance.ink, background)
        if self._index == self._rows.highlighted:
            canvas.put(0, 0, "▸", canvas.palette.you, bold=True)
        self._rows.draw_row(canvas, self._index)
        return [to_strip(runs).apply_style(style.rich_style) for runs in canvas.lines()]
