"""The daily shift, which doesn't affect campaign progress."""

import asyncio
from datetime import timedelta

import pytest

from capgame.i18n import tr
from capgame.records import daily as of
from capgame.records.daily import daily_best, shift_for_date, today
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.week.tonight_screen import TonightScreen
from tests.support.players import idle_result, playing
from tests.support.quotes import quote


@pytest.mark.slow
def test_daily_shift_is_played_from_home_without_affecting_the_campaign(tmp_path, monkeypatch):
    monkeypatch.setattr(of, "ROTATIONS", (of.DailyRotation(of.FIRST_DATE, of.ROTATIONS[0].levels[:1]),))

    async def play():
        async with playing(tmp_path, won=True, analysed=False) as player:
            app = player.app
            levels, chosen = app.progress._levels, app.campaign.level
            await player.press("tab")
            await player.until(lambda: quote("home.week-name") in player.text)
            await player.do("weeks", "daily_shifts")
            assert isinstance(app.screen, TonightScreen)
            await player.do("share")
            await player.press("enter")
            assert isinstance(app.screen, BriefingScreen)
            drawn = shift_for_date(today())
            assert (app.campaign.level.id, drawn.seed in player.text) == (drawn.level, True)
            assert tr("week.daily-tag") in player.text.splitlines()[0]
            await player.choose_strategy("raft")
            await player.press("enter")
            assert isinstance(app.screen, ShiftScreen)
            assert player.shift.config.seed == drawn.seed
            await player.end_with(idle_result())
            assert tr("week.daily-tag") in player.text.splitlines()[0]
            assert daily_best(app.progress, today()).tries == 1
            assert app.progress._levels == levels
            await player.do("retry")
            assert player.shift.config.seed == drawn.seed
            await player.leave_shift()
            await player.until(lambda: isinstance(app.screen, HomeScreen))
            assert (app.campaign.level, app.campaign.level_tag) == (chosen, "")

    asyncio.run(play())


@pytest.mark.slow
def test_any_day_since_the_first_can_be_played(tmp_path, monkeypatch):
    monkeypatch.setattr(of, "ROTATIONS", (of.DailyRotation(of.FIRST_DATE, of.ROTATIONS[0].levels[:1]),))
    monkeypatch.setattr("capgame.tui.week.tonight_screen.today", lambda: of.FIRST_DATE + timedelta(days=40))

    async def play():
        async with playing(tmp_path, won=True) as player:
            await player.press("tab")
            await player.until(lambda: quote("home.week-name") in player.text)
            await player.do("weeks", "daily_shifts")
            await player.press("end")
            await player.until(lambda: str(of.FIRST_DATE) in player.text)
            await player.click(str(of.FIRST_DATE + timedelta(days=1)))
            await player.press("enter")
            assert player.app.campaign.day == of.FIRST_DATE + timedelta(days=1)

    asyncio.run(play())
