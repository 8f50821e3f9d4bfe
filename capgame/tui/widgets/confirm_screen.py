"""The question that is asked before something is discarded. A covered shift is held meanwhile."""

from __future__ import annotations

from collections.abc import Callable

from textual.app import ComposeResult
from textual.binding import Binding
from textual.screen import ModalScreen

from capgame.i18n import tr_lazy
from capgame.tui.widgets.overlay_screen import OverlayScreen
from capgame.tui.widgets.text import Text


class ConfirmScreen(OverlayScreen, ModalScreen[None], inherit_bindings=False):
    """Enter or `y` calls `on_confirm`, which `label` describes."""

    DEFAULT_CLASSES = "-question"
    BINDINGS = [
        Binding("enter,y", "confirm", tr_lazy("keys.confirm"), id="quit.yes"),
        Binding("escape,space,n", "dismiss", tr_lazy("keys.back"), id="quit.no"),
    ]

    def __init__(
        self, question: str, warning: str, label: str, on_confirm: Callable[[], object], name: str = ""
    ) -> None:
        super().__init__(name, question)
        self._warning, self._label, self._on_confirm = warning, label, on_confirm
        self._buttons = Text()

    def action_confirm(self) -> None:
        self.dismiss()
        self.app.screen.call_later(self._on_confirm)

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield Text(self._warning, id="warning")
        yield self._buttons

    def update_body(self) -> None:
        self._buttons.update(self.buttons(self._label))
