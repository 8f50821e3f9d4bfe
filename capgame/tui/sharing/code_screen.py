"""The page of a share code: its verification status, the run that it describes, and a line to copy."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Self

from textual import events
from textual.app import ComposeResult

from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, NEXT_LINE, ShellFlow, StyledText, join_styled
from capgame.tui.widgets.text import Text, facts, heading
from capgame.tui.widgets.text_page import TextPageScreen
from capgame.views.share_code import CodeState, CodeView

_IMPATIENT_KEYS = "enter", "space", "question_mark"  # these close a page that offers nothing
_LONG_LINE = 450  # characters; more would not fit below the facts on a short screen
_STATE_COLOURS = {
    CodeState.VERIFIED: "ok",
    CodeState.REFUSED: "wrong",
    CodeState.UNUSABLE: "wrong",
    CodeState.SHARED: "you",
    CodeState.PLAYING: "you",
}


class ShellText(Text):
    """Survives being copied with the terminal's own selection, which takes the screen's rows as they are."""

    FLOW = ShellFlow


class CodeScreen(TextPageScreen):
    def __init__(self, name: str, view: CodeView, on_open: Callable[[Self], Awaitable[None]] | None = None) -> None:
        super().__init__(name, view.title, self._verdict, on_open)
        self.view, self._line = view, ShellText(id="line")

    def compose_body(self) -> ComposeResult:
        yield from super().compose_body()
        yield self._line

    async def on_key(self, event: events.Key) -> None:
        """Only Escape gives up on a code that is still being played."""
        if self.view.state is CodeState.PLAYING and self.resolve_key(event.key) in _IMPATIENT_KEYS:
            event.stop().prevent_default()
            self.show_key_notice(tr("shared.still-playing"))
        else:
            await super().on_key(event)

    def show_view(self, view: CodeView) -> None:
        self.view, self._title = view, view.title
        self.repaint()

    def layout_changed(self) -> None:
        self.repaint()

    def update_body(self) -> None:
        super().update_body()
        self._line.update(self.view.line)

    def _verdict(self) -> StyledText:
        view = self.view
        tag = Span(
            f" {tr(f'shared.tag-{view.state.value}')} ", "background", True, _STATE_COLOURS.get(view.state, "muted")
        )
        sections: tuple[StyledText, ...] = (
            [tag, COLUMN, join_styled(NEXT_LINE, view.sentences)],
            Span(view.target, "you", bold=True) if view.target else "",
            join_styled("\n", (Span(message, "you") for message in view.files)),
        )
        is_crowded = len(view.line) > _LONG_LINE and not self.is_tall  # only what is on screen can be selected
        if not is_crowded:
            sections += facts(view.facts), heading(view.heading or tr("screens.the-line")) if view.line else ""
        return join_styled("\n\n", sections)
