"""The ending of an act, or of On Call: each level with what the player chose and what it teaches."""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import NO_WORDS, tr, tr_lazy
from capgame.render.actions import GO_ON
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, NEXT_LINE, SPACER, StyledText, join_styled, unbroken
from capgame.render.indicators import cap_label_text
from capgame.strategies.cap import CapLabel
from capgame.tui.messages import GoHome, OpenBriefing
from capgame.tui.preferences.keys import bind
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.endings import build_ending
from capgame.tui.widgets.text import Text, stars
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.ending import LevelChoice


class EndingScreen(WidgetScreen):
    """Posts `OpenBriefing` for the level to continue with, or `GoHome`."""

    BINDINGS = [
        bind(GO_ON, "continue", "ending.next"),
        Binding("c", "on_call", tr_lazy("ending.on-call-key"), id="ending.on_call"),
        Binding("o", "puzzles", tr_lazy("ending.puzzles-key"), id="ending.puzzles"),
        Binding("escape", "app.home", tr_lazy("keys.home"), id="ending.home"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="ending.help"),
    ]

    def __init__(self, campaign: Campaign) -> None:
        super().__init__()
        self.use_words(NO_WORDS)
        self._campaign = campaign
        self._view = build_ending(campaign)

    def retranslate(self) -> None:
        self._view = build_ending(self._campaign)
        self.repaint()

    def page_title(self) -> str:
        return self._view.title

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.action == "continue":
            return ("↵", tr("ending.play", level=self._view.next_title)) if self._view.next_title else None
        return super().key_hint(binding)

    def compose_body(self) -> ComposeResult:
        yield Text(self._view.summary, classes="bold")
        yield Text(Span(self._view.next_steps, "you"), classes="section")
        yield Text(join_styled("\n\n", map(_describe_choice, self._view.choices)), classes="section")

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        if action == "on_call":
            return bool(self._view.on_call_level)
        if action == "puzzles":
            return self._view.is_finale
        return super().check_action(action, parameters)

    def action_puzzles(self) -> None:
        from capgame.tui.puzzles.screens import PuzzleListScreen

        self.app.switch_screen(PuzzleListScreen())

    def action_on_call(self) -> None:
        self.post_message(OpenBriefing(self._view.on_call_level))

    def action_continue(self) -> None:
        self.post_message(OpenBriefing(self._view.next_level) if self._view.next_level else GoHome())


def _describe_choice(choice: LevelChoice) -> StyledText:
    title: StyledText = [Span(f"{choice.number:<2}", "muted"), COLUMN, Span(choice.title, bold=True)]
    if not choice.offer:
        return [title, SPACER, Span(tr("ending.not-played"), "muted")]
    label = "" if choice.label in (None, CapLabel.UNKNOWN) else Span(cap_label_text(choice.label), bold=True)
    result = unbroken(join_styled("  ", (choice.offer, label, stars(choice.stars, choice.hollow_stars))))
    return [title, SPACER, result, [NEXT_LINE, Span(choice.takeaway, "data")] if choice.takeaway else ""]
