"""The question that is asked before something is discarded. A covered shift is held meanwhile."""

from __future__ import annotations

from collections.abc import Callable

from textual.app import ComposeResult
from textual.binding import Binding
from textual.containers import Horizontal
from textual.screen import ModalScreen

from capgame.i18n import tr, tr_lazy
from capgame.render.glyphs import ENTER
from capgame.tui.widgets.canvas_block import Paragraph
from capgame.tui.widgets.dialog import Dialog, KeyButton
from capgame.tui.widgets.game_screen import GameScreen


class ConfirmScreen(GameScreen, ModalScreen[None], inherit_bindings=False):
    """Enter or `y` calls `on_confirm`, which `label` describes."""

    DEFAULT_CSS = """
    ConfirmScreen { background: transparent; align: center middle; }
    ConfirmScreen Paragraph { margin: 1 0; }
    """
    BINDINGS = [
        Binding("enter,y", "confirm", tr_lazy("keys.confirm"), id="quit.yes"),
        Binding("escape,space,n", "dismiss", tr_lazy("keys.back"), id="quit.no"),
    ]

    def __init__(
        self, question: str, warning: str, label: str, on_confirm: Callable[[], object], name: str = ""
    ) -> None:
        super().__init__(name)
        self._question, self._warning, self._label, self._on_confirm = question, warning, label, on_confirm

    def action_confirm(self) -> None:
        self.dismiss()
        self.app.screen.call_later(self._on_confirm)

    def compose(self) -> ComposeResult:
        with Dialog(self._question):
            yield Paragraph(self._warning, colour="text", id="warning")
            with Horizontal(classes="buttons"):
                yield KeyButton(self.game.appearance.key_labels.get(ENTER, ENTER), self._label)
                yield KeyButton("esc", tr("keys.back"))
