"""The way along the main line: from home, through side levels, and back from a friend's code."""

import asyncio

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level, load_main_campaign
from capgame.records.best_known import Distinction
from capgame.records.progress import Progress
from capgame.records.share_code import encode_run
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.home.tutorial_screen import TutorialScreen
from capgame.tui.messages import CodePasted, OpenBriefing
from capgame.tui.progress.first_launch import is_first_launch
from capgame.tui.progress.way_on import SIDE_LEVEL_KEYS
from capgame.tui.sharing import screens
from capgame.tui.sharing.code_screen import CodeScreen
from tests.support.players import FIRST_CUT, idle_result, playing
from tests.support.results import make_result
from tests.support.sampling import soak_except

pytestmark = pytest.mark.slow
LEVELS = load_main_campaign().levels
PARENTS = sorted({level.branch.parent for level in LEVELS if level.branch})


async def arrive(player, screen):
    await player.until(lambda: isinstance(player.app.screen, screen))
    return player.app.campaign.key


async def win(player):
    level = player.app.campaign.level
    play = next(play for play in level.plays if play.name == "reference")
    run = run_level(level, strategy=play.strategy, knobs=dict(play.knobs), moves=play.moves, seed=play.seed)
    await player.end_with(run.result)
    await player.until_analysed()


@pytest.mark.soak
@pytest.mark.parametrize("size", [(80, 24), pytest.param((100, 32), marks=pytest.mark.soak), (120, 40)])
@pytest.mark.parametrize("stars", [pytest.param(0, marks=pytest.mark.soak), 3])
async def test_home_shows_every_level_without_scrolling_and_a_click_selects_it(tmp_path, size, stars):
    progress = Progress(tmp_path)
    for level in LEVELS if stars else ():
        progress.record(make_result(level={"id": level.id, "hash": "", "title": ""}, stars=stars, score=900))
        progress.record_distinction(level.id, Distinction("KIWI", 900, 880))
    async with playing(tmp_path, size=size, home=True, level=LEVELS[0]) as player:
        for level in reversed(LEVELS):
            await player.click(level.title)
            assert player.app.campaign.key == level.id
            assert player.app.screen.body.max_scroll_y == 0


@pytest.mark.soak
@pytest.mark.parametrize("parent", soak_except(PARENTS, "just-looking", "rolling-blackouts"))
async def test_a_win_offers_its_side_levels_without_scrolling(tmp_path, parent):
    sides = [level for level in LEVELS if level.branch and level.branch.parent == parent]
    sides = sides[: len(SIDE_LEVEL_KEYS)]  # the others are offered once these are won
    async with playing(tmp_path, size=(80, 24), home=True) as player:
        player.app.post_message(OpenBriefing(parent))
        await arrive(player, BriefingScreen)
        await win(player)
        assert [level for level in LEVELS if level.branch and level.title in player.text] == sides
        assert player.app.screen.body.max_scroll_y == 0
        await player.click(sides[-1].title)
        assert await arrive(player, BriefingScreen) == sides[-1].id


async def test_a_side_level_offers_its_sibling_and_leads_back_to_the_main_line(tmp_path):
    async with playing(tmp_path, size=(80, 24), level=find_level("sold-out")) as player:
        await win(player)
        await player.do("side_level(0)")
        assert await arrive(player, BriefingScreen) == "the-like-button"
        await win(player)
        assert "x Nothing Is Broken" in player.text
        await player.press("enter")
        assert await arrive(player, BriefingScreen) == "just-looking"


async def beat_a_friend(player):
    player.app.post_message(CodePasted(encode_run(ScoredRun(FIRST_CUT, idle_result()))))
    await player.until(lambda: isinstance(player.app.screen, CodeScreen) and player.app.screen.view.result)
    await player.press("enter")
    assert await arrive(player, BriefingScreen) == "first-cut"
    player.app.campaign.save_plan()
    await win(player)
    await player.press("enter")


@pytest.mark.soak
async def test_the_tutorial_goes_on_where_a_friends_code_interrupted_it(tmp_path):
    async with playing(tmp_path, tutorial=None) as player:
        await player.do("write", "read")
        await beat_a_friend(player)
        await arrive(player, TutorialScreen)
        assert player.app.screen.tutorial.index == 2
        assert is_first_launch(Progress(tmp_path))
        await player.press("escape")
        assert await arrive(player, HomeScreen) == "sold-out"
        assert not is_first_launch(Progress(tmp_path))


@pytest.mark.soak
async def test_a_friends_code_leaves_the_players_place_in_the_campaign_alone(tmp_path):
    Progress(tmp_path).record(make_result(level={"id": "sold-out", "hash": "", "title": ""}, stars=2))
    async with playing(tmp_path) as player:
        await beat_a_friend(player)
        assert await arrive(player, HomeScreen) == "just-looking"


async def test_only_escape_closes_a_code_that_is_still_replaying(tmp_path, monkeypatch):
    monkeypatch.setattr(screens, "verify_code", lambda *_: asyncio.Event().wait())
    async with playing(tmp_path, home=True) as player:
        player.app.post_message(CodePasted(encode_run(ScoredRun(FIRST_CUT, idle_result()))))
        await arrive(player, CodeScreen)
        await player.press("enter", "space")
        assert isinstance(player.app.screen, CodeScreen)
        await player.press("escape")
        assert isinstance(player.app.screen, HomeScreen)
