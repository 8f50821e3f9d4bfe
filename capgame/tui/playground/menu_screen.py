"""A menu beside or below the map. One click or one key chooses an entry."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Container, Vertical
from textual.content import Content

from capgame.i18n import tr_lazy
from capgame.render.canvas import Canvas, ClickTarget, Rect, Span
from capgame.render.footer import draw_footer
from capgame.render.glyphs import ENTER
from capgame.render.screen import draw_too_small_notice, is_too_small
from capgame.render.shift.screen import SIDE_WIDTH
from capgame.render.text import clip, pad, text_width
from capgame.tui.playground.backdrop import REFRESH_S, Backdrop
from capgame.tui.preferences.keys import BACK_KEY, key_for_label
from capgame.tui.widgets.canvas_block import Paragraph
from capgame.tui.widgets.list_screen import RowList
from capgame.tui.widgets.page_screen import PageScreen, ScreenSize

MENU_KEYS = (("↑↓", tr_lazy("keys.choose")), (ENTER, tr_lazy("keys.confirm")), BACK_KEY)
MAP_TARGETS = ("node", "link", "border", "cut")


@dataclass(frozen=True, slots=True)
class MenuEntry:
    """An entry, or without `run` a heading. `key` is the label of its shortcut, if it has one."""

    label: str
    run: Callable[[], object] | None = None
    key: str = ""
    help: str = ""


class _MenuList(RowList):
    """Highlights the row under the pointer, so that its help can be read and a single click selects it."""

    def on_mouse_move(self, event: events.MouseMove) -> None:
        self._highlight(event)

    def on_mouse_down(self, event: events.MouseDown) -> None:
        self._highlight(event)

    def _highlight(self, event: events.MouseEvent) -> None:
        index = event.style.meta.get("option")
        if index is not None and index < self.option_count and not self.options[index].disabled:
            self.highlighted = index


class MenuScreen(PageScreen, inherit_bindings=False):
    """Closes before it runs the chosen entry. A click on the map closes it too, and goes to the shift."""

    DEFAULT_CSS = """
    MenuScreen > #menu {
        position: absolute;
        padding: 0 1 0 0;
        background: $cap-panel;
        border: round $cap-you;
        border-title-color: $cap-you;
        border-title-style: bold reverse;
        & > RowList { background: $cap-panel; }
        & > Container { dock: bottom; height: 6; padding: 1 0 0 1; }
        &.-below-map > Container { dock: right; width: 36; height: 100%; padding: 0 0 0 2; }
    }
    """
    BINDINGS = [
        Binding("up,shift+tab", "move_cursor('cursor_up')", tr_lazy("keys.up"), id="list.up"),
        Binding("down,tab", "move_cursor('cursor_down')", tr_lazy("keys.down"), id="list.down"),
        Binding("enter", "choose", tr_lazy("keys.confirm"), id="list.choose"),
        Binding("escape", "dismiss", tr_lazy("keys.back"), id="list.close"),
    ]

    def __init__(self, title: str, entries: Sequence[MenuEntry], backdrop: Backdrop, highlighted: int = -1) -> None:
        super().__init__("menu")
        self.entries, self._backdrop = entries, backdrop
        self._list = _MenuList(self._draw_entry)
        headings = [index for index, entry in enumerate(entries) if entry.run is None]
        first = next(index for index in range(len(entries)) if index not in headings)
        self._rows = len(entries), max(first, highlighted), headings
        self._help = Paragraph(id="help", colour="muted")
        self._box = Vertical(self._list, Container(self._help), id="menu")
        self._box.border_title = Content(str(title))

    def compose(self) -> ComposeResult:
        yield from super().compose()
        self._place_box(*self.app.size)
        self._list.set_rows(*self._rows)
        yield self._box

    def on_mount(self) -> None:
        self._show_help()
        if self._backdrop.refresh is not None:
            self.set_interval(REFRESH_S, self.repaint)

    def on_resize(self, event: events.Resize) -> None:
        self._place_box(*event.size)

    def paint(self, size: ScreenSize) -> Canvas:
        render_state = self.render_state(MENU_KEYS)
        if is_too_small(*size):
            canvas = render_state.canvas(*size)
            draw_too_small_notice(canvas)
            return canvas
        canvas = self._backdrop.paint(size, self._area(size))
        draw_footer(canvas, render_state)
        return canvas

    def _entry_for(self, key: str) -> MenuEntry | None:
        return next((entry for entry in self.entries if entry.key and key_for_label(entry.key) == key), None)

    def uses_key(self, key: str) -> bool:
        return super().uses_key(key) or self._entry_for(key) is not None

    async def on_key(self, event: events.Key) -> None:
        entry = self._entry_for(self.resolve_key(event.key))
        if entry is None:
            await super().on_key(event)
            return
        event.stop()
        event.prevent_default()
        self._run(entry.run)

    async def action_move_cursor(self, action: str) -> None:
        await self._list.run_action(action)

    def action_choose(self) -> None:
        self._run(self.entries[self._list.index].run)

    def on_option_list_option_highlighted(self) -> None:
        self._show_help()

    def on_option_list_option_selected(self) -> None:
        self.action_choose()

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        if target[0] in MAP_TARGETS:
            self._run(lambda: self._backdrop.shift.handle_click(target, clicks))
        else:
            self._run(None)

    def _run(self, action: Callable[[], object] | None) -> None:
        if self.app.screen is not self:  # a double click chooses twice
            return
        self.dismiss()
        if action is not None:
            self._backdrop.shift.call_later(action)

    def _show_help(self) -> None:
        self._help.update(self.entries[self._list.index].help)

    def _area(self, size: ScreenSize) -> Rect:
        return self._backdrop.panel_area(size, SIDE_WIDTH)

    def _place_box(self, width: int, height: int) -> None:
        area = self._area((width, height))
        styles = self._box.styles
        styles.offset, styles.width, styles.height = (area.x, area.y), area.width, max(1, area.height)
        self._box.set_class(area.width == width, "-below-map")
        self._box.visible = not is_too_small(width, height)

    def _draw_entry(self, canvas: Canvas, index: int) -> None:
        entry, palette, labels = self.entries[index], canvas.palette, self.game.appearance.key_labels
        if entry.run is None:
            canvas.heading(1, 0, canvas.width - 1, entry.label)
            return
        key = labels.get(entry.key, entry.key)
        x = canvas.put_spans(2, 0, Span(pad(key, max(1, text_width(key))) + " ", palette.you, bold=True))
        canvas.put(x, 0, clip(entry.label, canvas.width - x), palette.text)
