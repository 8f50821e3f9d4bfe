"""The page of achievements: those earned, and hints at the others."""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, SPACER, StyledText, join_styled
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.home import AchievementView


class AchievementsScreen(WidgetScreen):
    BINDINGS = [
        Binding("escape,enter,d", "dismiss", tr_lazy("keys.back"), id="deeds.close"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="deeds.help"),
    ]

    def page_title(self) -> str:
        achievements = self.game.campaign.achievements()
        earned = sum(achievement.done for achievement in achievements)
        return f"{tr('screens.deeds')}  {earned} {tr('screens.of-most', most=len(achievements))}"

    def compose_body(self) -> ComposeResult:
        yield Text(join_styled("\n", map(_row, self.game.campaign.achievements())))


def _row(achievement: AchievementView) -> StyledText:
    if achievement.done:
        level = Span(achievement.level_title, "muted")
        name = [Span("★ ", "ok"), Span(achievement.name, bold=True)]
        return [name, COLUMN, Span(achievement.description, "data"), SPACER, level]
    name = [Span("☆ ", "dim"), Span(achievement.name, "muted") if achievement.name else Span("· · ·", "dim")]
    return [name, COLUMN, Span(achievement.description, "muted")]
