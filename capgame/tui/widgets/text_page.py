"""A page of text that opens over another screen."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any, Self

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import tr_lazy
from capgame.render.actions import DETAILS, GO_ON, WATCH, Action
from capgame.render.flow import StyledText
from capgame.tui.preferences.keys import bind, key_label
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen

BASE_STACK_DEPTH = 2  # Textual's default screen plus our first one


class TextPageScreen(WidgetScreen):
    """Shows what `text` returns, and calls it again on `repaint`. `on_open` runs in the background."""

    BINDINGS = [
        bind(GO_ON, f"offered('{GO_ON.key}')", "page.go_on"),
        bind(WATCH, f"offered('{WATCH.key}')", "page.watch"),
        bind(DETAILS, f"offered('{DETAILS.key}')", "page.details"),
        Binding("escape,enter,space,question_mark", "dismiss", tr_lazy("keys.back"), id="page.close"),
    ]

    def __init__(
        self, name: str, title: str, text: Callable[[], StyledText],
        on_open: Callable[[Self], Awaitable[None]] | None = None,
    ) -> None:  # fmt: skip
        super().__init__(name)
        self._title, self._describe, self._text = title, text, Text()
        self._on_open: Callable[[Any], Awaitable[None]] | None = on_open
        self._offers: dict[str, tuple[str, Callable[[], object]]] = {}  # a label and a callback, by key

    def on_mount(self) -> None:
        if self._on_open is not None:
            self.run_worker(self._on_open(self), exit_on_error=False)

    def page_title(self) -> str:
        return self._title

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield self._text

    def update_body(self) -> None:
        self._text.update(self._describe())

    def offer(self, action: Action, callback: Callable[[], object], label: str = "") -> None:
        """Enable `GO_ON`, `WATCH` or `DETAILS`. With nothing to watch, that key is an alias of the first offer."""
        self._offers[action.key] = label or action.name, callback
        if self.is_mounted:
            self.repaint_frame()

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        return action != "offered" or (bool(self._offers) and parameters[0] in (*self._offers, WATCH.key))

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if not binding.action.startswith("offered"):
            return super().key_hint(binding)
        key = key_label(binding.key)
        return (key, self._offers[key][0]) if key in self._offers else None

    def action_offered(self, key: str) -> None:
        _, callback = self._offers.get(key) or next(iter(self._offers.values()))
        callback()

    async def action_dismiss(self, result: None = None) -> None:
        """Close the page, or exit the app if no screen is below it."""
        if len(self.app.screen_stack) > BASE_STACK_DEPTH:
            await super().action_dismiss(result)
        else:
            self.app.exit(0)
