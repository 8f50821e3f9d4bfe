"""The home screen: its levels, the selected level, the other modes and the achievements."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from capgame.i18n import tr
from capgame.levels.campaign import levels_in_campaign
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import ON_CALL_CAMPAIGN
from capgame.records.achievements import ACHIEVEMENTS
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.preferences.options import PlayerOptions
from tests.support.players import playing
from tests.support.quotes import quote
from tests.support.results import make_result

pytestmark = [pytest.mark.slow, pytest.mark.parametrize("size", [(80, 24), (120, 40)], ids=["80", "120"])]

HOSTILE = "\x1b[31m[red]\u202en1\n\t漢"
SOLD_OUT = find_level("sold-out")


def won(level, stars=2):
    return make_result(level={"id": level.id, "hash": "", "title": level.title}, stars=stars, score=750)


async def show(player, **changes):
    """Show the home screen with some fields of its view replaced."""
    screen, view = player.app.screen, player.app.campaign.home()
    player.app.campaign.home = lambda: replace(view, **changes)
    screen.retranslate()
    await player.look()


@pytest.mark.parametrize("first", ["sold-out", "first-cut"])
async def test_the_arrows_reach_every_level_and_bring_it_into_view(tmp_path, size, first):
    async with playing(tmp_path, size=size, home=True, level=find_level(first)) as player:
        campaign, screen = player.app.campaign, player.app.screen
        titles = {station.id: station.title for station in campaign.home().stations}
        reached, waiting = {first}, [first]
        while waiting:
            start = waiting.pop()
            for move in (screen.action_move_vertically, screen.action_move_sideways):
                screen.select_level(start)
                move(1)
                if campaign.key not in reached:
                    reached.add(campaign.key)
                    waiting.append(campaign.key)
                    await player.look()
                    assert re.search(rf"◉[ \d]*▸{re.escape(titles[campaign.key])}", player.text)
        assert reached == set(titles)


async def test_the_arrows_reach_every_mode_and_key_hint(tmp_path, size):
    async with playing(tmp_path, size=size, home=True, level=SOLD_OUT) as player:
        keys = []
        await player.press("up")
        while key := player.app.screen.focused_key:
            keys.append(key)
            await player.press("left")
        assert {"b", "tab", "?", "q"} <= set(keys)
        await player.press("tab")
        for key in "ctorumd":
            assert player.app.screen.focused_key == key
            await player.press("down")
        await player.press("escape")
        await player.press(*["up"] * (keys.index("b") + 1))
        assert f"▸{tr('home.playground-name')}" in player.text
        await player.press("enter")
        assert isinstance(player.app.screen, PlaygroundScreen)


async def test_any_number_of_levels_is_laid_out(tmp_path, size):
    async with playing(tmp_path, size=size, home=True) as player:
        first = player.app.campaign.home().stations[0]
        others = (
            replace(first, id=f"{act}-{number}", title=f"Night {act}-{number}", level_number="", is_selected=False)
            for act in range(2, 9)
            for number in range(9)
        )
        await show(player, stations=(first, *others))
        assert "Night 2-0" in player.text
        await player.press(*["pagedown"] * 6)
        assert "Night 8-8" in player.text


async def test_a_completed_campaign_suggests_what_to_do_next(tmp_path, size):
    levels, progress = levels_in_campaign(load_all_levels(), ON_CALL_CAMPAIGN), Progress(tmp_path)
    for level in levels[:-1]:
        progress.record(won(level))
    async with playing(tmp_path, size=size, home=True) as player:
        assert quote("screens.all-won") not in player.text
    progress.record(won(levels[-1], stars=3))
    async with playing(tmp_path, size=size, home=True) as player:
        assert quote("screens.stars-left", count=len(levels) - 1) in player.text
        assert all(command in player.text for command in ("capgame new", "capgame soak", "capgame check"))
        assert quote("screens.level-with", title="The First Cut", offers="pb-async") in player.page_text


async def test_the_weeks_progress_own_levels_and_stars_won_by_rewinding_are_shown(tmp_path, size):
    async with playing(tmp_path, size=size, home=True) as player:
        assert "·····" not in player.text
        first, *others = player.app.campaign.home().stations
        stations = replace(first, stars=3, hollow_stars=2, score=900), *others
        await show(player, week="✓✗", stations=stations, own_levels=("Mine",))
        assert "★ 1 + ✧ 2 " in player.text
        assert ("★✧✧ 900" if player.app.screen.is_wide else "★✧✧") in player.text
        await player.press("tab")
        assert "✓✗·····" in player.text
        assert "Mine" in player.text


async def test_achievements_hide_their_text_until_they_are_earned(tmp_path, size):
    async with playing(tmp_path, size=size, won=True) as player:
        await player.do("achievements")
        assert "You " not in player.page_text
        player.app.progress.earn([achievement.id for achievement in ACHIEVEMENTS], won(SOLD_OUT))
        await player.press("escape")
        await player.do("achievements")
        for achievement in ACHIEVEMENTS:
            assert (
                f"{achievement.name}  {tr('home.deed-done', description=achievement.description)}" in player.page_text
            )
        assert player.page_text.count(SOLD_OUT.title) == len(ACHIEVEMENTS)


async def test_level_text_stays_text_and_ascii_ink_marks_the_selection(tmp_path, size):
    async with playing(tmp_path, size=size, home=True, options=PlayerOptions(ink=RenderMode.ASCII)) as player:
        await show(player, title=HOSTILE, story=HOSTILE, lesson=HOSTILE)
        assert "[red]" in player.text
        assert player.text.replace("\n", "").isprintable()
        assert player.text.isascii()
        assert "@  1>The First Cut" in player.text
