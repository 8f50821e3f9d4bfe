"""The home screen: the completed campaign, achievements and the week."""

from __future__ import annotations

from dataclasses import replace

import pytest
from quotes import QuotableText, quote

from capgame.i18n import tr
from capgame.records.achievements import ACHIEVEMENTS
from capgame.render.glyphs import RenderMode
from capgame.render.home.achievements import draw_achievements_page
from capgame.render.home.screen import draw_home
from capgame.render.state import RenderState
from capgame.views.home import achievement_views
from tests.render.report_views import home


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_completed_campaign_suggests_what_to_do_next(size: tuple[int, int]) -> None:
    """Missing stars and strategies, and the commands `new`, `soak` and `check`."""
    stations = tuple(replace(station, stars=3 - place % 2, open=True) for place, station in enumerate(home().stations))
    view = replace(home(), stations=stations, unwon=(("A Small Cut", ("pb-async",)),))
    text = QuotableText(draw_home(size, view, RenderState(mode=RenderMode.LINE)).text())
    for words in (
        quote("screens.all-won"), quote("screens.stars-left", count=6),
        quote("screens.level-with", title="A Small Cut", offers="pb-async"),
        "capgame new my-level.yaml", "capgame soak --seconds 2000", "capgame check history.edn --model register",
    ):  # fmt: skip
        assert words in text, text
    assert quote("screens.all-won") not in QuotableText(
        draw_home(size, home(), RenderState(mode=RenderMode.LINE)).text()
    )


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_every_achievement_fits_and_unearned_ones_hide_their_text(size: tuple[int, int]) -> None:
    deeds = achievement_views({deed.id: "Two Rooms" for deed in ACHIEVEMENTS})
    text = draw_achievements_page(size, deeds, RenderState(mode=RenderMode.LINE)).text()
    for deed in ACHIEVEMENTS:
        assert deed.name in text
        assert tr("home.deed-done", description=deed.description) in text
    assert "You " not in draw_achievements_page(size, achievement_views({}), RenderState(mode=RenderMode.LINE)).text()


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_week_progress_is_shown_once_a_night_is_played(size: tuple[int, int]) -> None:
    idle, played = (
        draw_home(size, replace(home(), week=marks), RenderState(mode=RenderMode.LINE)).text() for marks in ("", "✓✗")
    )
    assert tr("week.home" if size[0] > 80 else "screens.tonight") in idle
    assert "✓✗·····" in played
    assert "·····" not in idle


@pytest.mark.parametrize("size", [(120, 40), (80, 24)], ids=["120", "80"])
def test_stars_won_with_rewind_are_counted_separately(size: tuple[int, int]) -> None:
    first, *others = (replace(station, stars=0, hollow_stars=0) for station in home().stations)
    view = replace(home(), stations=(replace(first, stars=3, hollow_stars=2), *others), week="")
    text = draw_home(size, view, RenderState()).text()
    assert f"★ 1 + ✧ 2 {tr('screens.of-most', most=view.max_stars)}" in text
