"""The rows of the achievements page."""

from __future__ import annotations

from capgame.render.home.achievements import draw_achievements_page
from capgame.render.state import RenderState
from capgame.views.home import AchievementView

SIZE = (100, 24)


def test_earned_achievement_shows_its_level() -> None:
    deeds = (
        AchievementView("By a Hair", "You won with nothing to spare.", True, "Two Rooms"),
        AchievementView("", "", False),
    )
    rows = draw_achievements_page(SIZE, deeds, RenderState()).text().splitlines()
    assert rows[0].endswith("Two Rooms")
    assert "· · ·" in rows[1]
