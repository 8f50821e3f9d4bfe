"""The ending of an act of the main campaign."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas
from capgame.render.home.ending import draw_ending
from capgame.tui.messages import GoHome, OpenBriefing
from capgame.tui.preferences.keys import HELP_KEY, HOME_KEY, KeyHints
from capgame.tui.progress.campaign import Campaign
from capgame.tui.widgets.scrolling_page import ScrollScreen


class EndingScreen(ScrollScreen):
    """Posts `OpenBriefing` for the level to continue with, or `GoHome`."""

    BINDINGS = [
        Binding("enter", "continue", tr_lazy("keys.next-level"), id="ending.next"),
        Binding("escape", "app.home", tr_lazy("keys.home"), id="ending.home"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="ending.help"),
    ]

    def __init__(self, campaign: Campaign) -> None:
        super().__init__()
        self._campaign = campaign

    def page_title(self) -> str:
        return self._campaign.ending().title

    def footer_keys(self) -> KeyHints:
        title = self._campaign.ending().next_title
        return (*((("↵", tr("ending.play", level=title)),) if title else ()), *self.scroll_keys, HOME_KEY, HELP_KEY)

    def paint_page(self, width: int) -> Canvas:
        return draw_ending(width, self._campaign.ending(), self.render_state())

    def action_continue(self) -> None:
        level = self._campaign.ending().next_level
        self.post_message(OpenBriefing(level) if level else GoHome())
