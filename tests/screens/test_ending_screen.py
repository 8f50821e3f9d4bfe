"""The ending of an act."""

import pytest

from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.campaign import levels_in_campaign
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.records.progress import Progress
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.home.ending_screen import EndingScreen
from capgame.tui.messages import OpenBriefing
from tests.released.unlock_rules import FIRST_ORDER, SECOND_ORDER
from tests.support.players import playing
from tests.support.results import make_result

pytestmark = pytest.mark.slow


async def open_briefing(player, name):
    player.app.post_message(OpenBriefing(name))
    await player.until(lambda: isinstance(player.app.screen, BriefingScreen))


@pytest.mark.parametrize(
    ("last", "key", "following"),
    [
        ("overbooked", "enter", "two-out-of-three"),
        ("closing-night", "enter", "rain-or-shine"),
        ("closing-night", "c", "first-cut"),
        ("any-port", "enter", "first-cut"),
    ],
)
async def test_an_act_ends_with_a_takeaway_for_each_solved_level_and_leads_on(tmp_path, last, key, following):
    progress, level = Progress(tmp_path), find_level(last)
    played = [each for each in levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN) if each.number <= level.number]
    for each in played[:-1]:
        stars = 2 if each.id in ("sold-out", "just-looking") else 3  # only the second has a move to give away
        progress.record(
            make_result(level={"id": each.id, "hash": "", "title": ""}, offer=each.offers[0].name, stars=stars)
        )
    reference = next(play for play in level.plays if play.name == "reference")
    result = run_level(level, strategy=reference.strategy, moves=reference.moves).result
    async with playing(tmp_path, size=(120, 48), home=True) as player:
        await open_briefing(player, last)
        await player.end_with(result)
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, EndingScreen))
        assert [each for each in played if each.teaches.strip() in player.page_text] == [
            each for each in played if each.act == level.act and each.id != "just-looking"
        ]
        assert tr("ending.also") in player.page_text
        await player.press(key)
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
        assert player.app.campaign.level.id == following


async def test_an_act_that_was_finished_before_its_last_level_was_added_keeps_its_ending(tmp_path):
    progress = Progress(tmp_path)
    for each in map(find_level, " ".join(SECOND_ORDER).split()[:18]):
        progress.record(make_result(level={"id": each.id, "hash": "", "title": ""}, offer=each.offers[0].name, stars=2))
    rewound = make_result(level={"id": "payday", "hash": "", "title": ""}, offer="escrow", stars=3, score=990)
    progress.record(rewound, went_back=True)
    async with playing(tmp_path, home=True) as player:
        await open_briefing(player, "read-the-room")
        await player.press("escape")
        assert player.app.campaign.level.id == "read-the-room"
        await player.press("e")
        assert isinstance(player.app.screen, EndingScreen)
        assert player.text.count("★★✧") == 1


async def test_a_save_that_finished_the_former_first_act_keeps_its_ending(tmp_path):
    progress = Progress(tmp_path)
    for name in FIRST_ORDER[0].split():
        offer = find_level(name).offers[0].name
        progress.record(make_result(level={"id": name, "hash": "", "title": ""}, offer=offer, stars=2))
    async with playing(tmp_path, home=True) as player:
        await open_briefing(player, "sold-out")
        await player.press("escape", "e")
        await player.until(lambda: isinstance(player.app.screen, EndingScreen))
        assert find_level("sold-out").teaches.strip() in player.page_text
