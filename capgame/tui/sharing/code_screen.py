"""The page of a share code: its verification status, the run that it describes, and a line to copy."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Self

from textual.app import ComposeResult

from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, NEXT_LINE, ShellFlow, StyledText, join_styled
from capgame.tui.widgets.scrolling_page import OverlayScreen
from capgame.tui.widgets.text import Text, facts, heading
from capgame.views.share_code import CodeState, CodeView

_STATE_COLOURS = {
    CodeState.VERIFIED: "ok",
    CodeState.REFUSED: "wrong",
    CodeState.SHARED: "you",
    CodeState.PLAYING: "you",
}


class ShellText(Text):
    """Survives being copied with the terminal's own selection, which takes the screen's rows as they are."""

    FLOW = ShellFlow


class CodeScreen(OverlayScreen):
    def __init__(self, name: str, view: CodeView, on_open: Callable[[Self], Awaitable[None]] | None = None) -> None:
        super().__init__(name, view.title, on_open)
        self.view = view

    def compose_body(self) -> ComposeResult:
        yield Text(id="verdict")
        yield ShellText(id="line")

    def on_mount(self) -> None:
        self.repaint()

    def show_view(self, view: CodeView) -> None:
        self.view, self._title = view, view.title
        self.repaint()

    def repaint(self) -> None:
        """Update the text in place, so that a selected code stays selected."""
        view = self.view
        tag = Span(
            f" {tr(f'shared.tag-{view.state.value}')} ", "background", True, _STATE_COLOURS.get(view.state, "muted")
        )
        sections: tuple[StyledText, ...] = (
            [tag, COLUMN, join_styled(NEXT_LINE, view.sentences)],
            join_styled("\n", (Span(message, "you") for message in view.files)),
            facts(view.facts),
            heading(tr("screens.the-line")) if view.line else "",
        )
        for text in self.query("#verdict").results(Text):
            text.update(join_styled("\n\n", sections))
        for text in self.query("#line").results(Text):
            text.update(view.line)
        self.repaint_frame()
