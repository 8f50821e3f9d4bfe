"""The page of achievements."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas
from capgame.render.home.achievements import draw_achievements_page
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, KeyHints
from capgame.tui.widgets.scrolling_page import ScrollScreen


class AchievementsScreen(ScrollScreen):
    BINDINGS = [
        Binding("escape,enter,d", "dismiss", tr_lazy("keys.back"), id="deeds.close"),
    ]

    def page_title(self) -> str:
        achievements = self.game.campaign.achievements()
        earned = sum(achievement.done for achievement in achievements)
        return f"{tr('screens.deeds')}  {earned} {tr('screens.of-most', most=len(achievements))}"

    def footer_keys(self) -> KeyHints:
        return (*self.scroll_keys, BACK_KEY, HELP_KEY)

    def paint_page(self, width: int) -> Canvas:
        size = width, self.app.size.height
        return draw_achievements_page(size, self.game.campaign.achievements(), self.render_state())
