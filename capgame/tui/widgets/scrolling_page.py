"""Pages that open over another screen, and scroll."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any, Self

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import tr_lazy
from capgame.render.canvas import Canvas
from capgame.render.flow import StyledText
from capgame.render.state import RenderState
from capgame.tui.widgets.canvas_block import CanvasBlock
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen

BASE_STACK_DEPTH = 2  # Textual's default screen plus our first one


class OverlayScreen(WidgetScreen):
    """`on_open` runs in the background once the page has opened."""

    BINDINGS = [
        Binding("v", "extra", tr_lazy("keys.look-at-it"), id="page.take_up"),
        Binding("escape,enter,space,question_mark", "dismiss", tr_lazy("keys.back"), id="page.close"),
    ]

    def __init__(self, name: str, title: str, on_open: Callable[[Self], Awaitable[None]] | None = None) -> None:
        super().__init__(name)
        self._title = title
        self._on_open: Callable[[Any], Awaitable[None]] | None = on_open
        self._extra_action: tuple[str, Callable[[], object]] | None = None  # the label and callback of `v`

    def on_mount(self) -> None:
        if self._on_open is not None:
            self.run_worker(self._on_open(self), exit_on_error=False)

    def page_title(self) -> str:
        return self._title

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.action == "extra":
            return self._extra_action and (binding.key, self._extra_action[0])
        return super().key_hint(binding)

    def set_extra_action(self, label: str, callback: Callable[[], object]) -> None:
        """Offer an action on the `v` key."""
        self._extra_action = label, callback
        if self.is_mounted:
            self.repaint_frame()

    async def action_dismiss(self, result: None = None) -> None:
        """Close the page, or exit the app if no screen is below it."""
        if len(self.app.screen_stack) > BASE_STACK_DEPTH:
            await super().action_dismiss(result)
        else:
            self.app.exit(0)

    def action_extra(self) -> None:
        if self._extra_action is not None:
            self._extra_action[1]()


class TextPageScreen(OverlayScreen):
    """Shows what `text` returns. It is called again on `repaint`."""

    def __init__(
        self, name: str, title: str, text: Callable[[], StyledText],
        on_open: Callable[[Self], Awaitable[None]] | None = None,
    ) -> None:  # fmt: skip
        super().__init__(name, title, on_open)
        self._text = text

    def compose_body(self) -> ComposeResult:
        yield Text(self._text())


class ScrollingPageScreen(OverlayScreen):
    """Shows the canvas, of any height, that `paint` returns for the screen's width."""

    def __init__(self, name: str, title: str, paint: Callable[[int, RenderState], Canvas]) -> None:
        super().__init__(name, title)
        self._paint = paint

    def compose_body(self) -> ComposeResult:
        yield CanvasBlock(lambda width: self._paint(width, self.render_state()), "contents")
