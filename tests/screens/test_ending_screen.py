"""The ending of an act."""

import pytest

from capgame.authoring.lint.variations import reference_play
from capgame.game.headless import RunChoices, run_level
from capgame.i18n import tr
from capgame.levels.campaign import levels_in_campaign, main_line
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.records.progress import Progress
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.home.ending_screen import EndingScreen
from capgame.tui.puzzles.screens import PuzzleListScreen
from tests.released.unlock_rules import FIRST_ORDER, SECOND_ORDER
from tests.support.briefings import open_briefing
from tests.support.players import playing
from tests.support.results import make_result

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    ("last", "key", "following"),
    [
        ("moving-day", "enter", "rolling-blackouts"),
        ("closing-night", "enter", "rain-or-shine"),
        ("closing-night", "c", "first-cut"),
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
    result = run_level(level, strategy=reference.strategy, knobs=dict(reference.knobs), moves=reference.moves).result
    async with playing(tmp_path, size=(120, 48), home=True, analysed=False) as player:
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


@pytest.mark.parametrize("key", ["enter", "o", "escape"])
async def test_the_finale_sums_up_the_main_line_and_leads_to_on_call_and_the_puzzles(tmp_path, key):
    progress = Progress(tmp_path)
    *earlier, finale = main_line(levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN))
    for each in earlier:
        progress.record(make_result(level={"id": each.id, "hash": "", "title": ""}, offer=each.offers[0].name, stars=3))
    result = RunChoices.of_play(reference_play(finale)).run(finale).result
    async with playing(tmp_path, size=(80, 24), home=True, analysed=False) as player:
        await open_briefing(player, finale.id)
        await player.end_with(result)
        await player.press("enter")
        await player.until(lambda: isinstance(player.app.screen, EndingScreen))
        assert "in the puzzles" in player.text
        assert all(each.title in player.page_text for each in earlier)
        await player.press(key)
        await player.until(lambda: not isinstance(player.app.screen, EndingScreen))
        await player.look()
        if key == "enter":
            assert player.app.campaign.level.id == "first-cut"
        elif key == "o":
            assert isinstance(player.app.screen, PuzzleListScreen)
        else:
            assert tr("home.next-campaign") in player.text
            assert "up next" not in player.text
            await player.press("tab")
            assert tr("home.playground-name") in player.text
            await player.press("tab")
            await player.resize(120, 40)
            assert tr("home.next-puzzles") in player.text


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
        await player.do("ending")
        assert isinstance(player.app.screen, EndingScreen)
        assert player.text.count("★★✧") == 1


async def test_a_save_that_finished_the_former_first_act_keeps_its_ending(tmp_path):
    progress = Progress(tmp_path)
    for name in FIRST_ORDER[0].split():
        offer = find_level(name).offers[0].name
        progress.record(make_result(level={"id": name, "hash": "", "title": ""}, offer=offer, stars=2))
    async with playing(tmp_path, home=True) as player:
        await open_briefing(player, "sold-out")
        await player.press("escape")
        await player.do("ending")
        await player.until(lambda: isinstance(player.app.screen, EndingScreen))
        assert find_level("sold-out").teaches.strip() in player.page_text
