"""A menu beside or below the map. One click or one key chooses an entry."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from textual import events, on
from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import tr_lazy
from capgame.render.canvas import ClickTarget, Span
from capgame.render.flow import COLUMN, StyledText
from capgame.tui.playground.backdrop import Backdrop
from capgame.tui.preferences.keys import key_for_label
from capgame.tui.widgets.group import Group
from capgame.tui.widgets.overlay_screen import OverlayScreen
from capgame.tui.widgets.text import Text, heading
from capgame.tui.widgets.text_list import TextList

MAP_TARGETS = ("node", "link", "border", "cut", "send", "message")


@dataclass(frozen=True, slots=True)
class MenuEntry:
    """An entry, or without `run` a heading. `key` is the label of its shortcut, if it has one."""

    label: str
    run: Callable[[], object] | None = None
    key: str = ""
    help: str = ""


class MenuScreen(OverlayScreen, inherit_bindings=False):
    """Closes before it runs the chosen entry. A click on the map closes it too, and goes to the shift."""

    BINDINGS = [
        Binding("up,shift+tab", "scroll_lines(-1)", tr_lazy("keys.up"), show=False, id="list.up"),
        Binding("down,tab", "scroll_lines(1)", tr_lazy("keys.choose"), key_display="↑↓", id="list.down"),
        Binding("enter", "choose", tr_lazy("keys.confirm"), id="list.choose"),
        Binding("escape", "dismiss", tr_lazy("keys.back"), id="list.close"),
    ]

    def __init__(self, title: str, entries: Sequence[MenuEntry], backdrop: Backdrop, highlighted: int = -1) -> None:
        super().__init__("menu", title, backdrop)
        self.entries, self._shift = entries, backdrop.shift
        self._list, self._help = TextList("entries", menu=True), Text(id="message")
        self._first_index = max(highlighted, next(index for index, entry in enumerate(entries) if entry.run))

    @property
    def scroll_area(self) -> TextList:
        return self._list

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield self._list
        yield Group(self._help, id="aside")

    def update_body(self) -> None:
        headings = [index for index, entry in enumerate(self.entries) if entry.run is None]
        index = self._list.index if self._list.option_count else self._first_index
        self._list.show(map(self._entry_text, self.entries), index, headings)
        self._help.update(self.entries[self._list.index].help)

    @on(events.MouseMove)
    @on(events.MouseDown)
    def _follow_pointer(self, event: events.MouseEvent) -> None:
        """Highlight the row under the pointer, so that its help can be read and a single click selects it."""
        self._list.highlight_at(event)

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

    def action_choose(self) -> None:
        self._run(self.entries[self._list.index].run)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        if target[0] in MAP_TARGETS:
            self._run(lambda: self._shift.handle_click(target, clicks))
        else:
            self._run(None)

    def _run(self, action: Callable[[], object] | None) -> None:
        if self.app.screen is not self:  # a double click chooses twice
            return
        self.dismiss()
        if action is not None:
            self._shift.call_later(action)

    def _entry_text(self, entry: MenuEntry) -> StyledText:
        if entry.run is None:
            return [" ", heading(entry.label)]
        key = self.game.appearance.key_labels.get(entry.key, entry.key)
        return [Span(key or " ", "you", bold=True), COLUMN, entry.label]
