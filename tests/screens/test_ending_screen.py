"""The ending of an act."""

from dataclasses import replace

import pytest

from capgame.game.headless import RunChoices
from capgame.i18n import tr, using_language
from capgame.levels.campaign import levels_in_campaign, main_line, required_level
from capgame.levels.catalogue import find_level, load_all_levels, load_catalogue
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.playground.own_levels import keep_own_copy, list_own_levels
from capgame.records.progress import Progress
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.editor.screen import EditorScreen
from capgame.tui.home.ending_screen import EndingScreen
from capgame.tui.messages import OpenEnding
from capgame.tui.playground.my_levels_screen import MyLevelsScreen
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.courses import write_course
from capgame.tui.puzzles.screens import PuzzleListScreen
from capgame.views.ending import EndingLeads, ending_view
from capgame.views.home import LevelRecord
from tests.released.unlock_rules import FIRST_ORDER, SECOND_ORDER
from tests.support.briefings import open_briefing
from tests.support.command import capgame
from tests.support.players import playing
from tests.support.results import make_result

pytestmark = pytest.mark.slow


def main_levels():
    return main_line(levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN))


def win(progress, levels):
    """Save a win of each level with its reference's design, and a score of 900 plus its number."""
    for level in levels:
        play = next(play for play in level.plays if play.name == "reference")
        config = RunChoices.of_play(play).config(level)
        offer, score = config.offer.name, 900 + level.number
        identity = {"id": level.id, "hash": "", "title": ""}
        progress.record(make_result(level=identity, offer=offer, stars=3, score=score, seed=level.seed))
        run = {"night": level.seed, "offer": offer, "knobs": dict(play.knobs)}
        write_course(progress, level, {"score": score, "course": "", "run": run, "moves": []})
    progress.choose(level=levels[-1].id)


async def open_ending(player, level):
    player.app.campaign.select_level(level.id)
    player.app.post_message(OpenEnding())
    await player.until(lambda: isinstance(player.app.screen, EndingScreen))


@pytest.mark.parametrize(("act", "key"), [(1, "enter"), (3, "enter"), (3, "c")])
async def test_an_act_ends_with_its_scores_and_no_lessons_and_leads_on(tmp_path, act, key):
    won = [level for level in main_levels() if level.act <= act]
    win(Progress(tmp_path), won)
    async with playing(tmp_path, home=True, analysed=False) as player:
        await open_ending(player, won[-1])
        for level in won:
            assert (str(900 + level.number) in player.text) == (level.act == act)
            assert level.teaches.strip() not in player.page_text
        await player.press(key)
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
        assert player.app.campaign.level.id == ("first-cut" if key == "c" else main_levels()[len(won)].id)


def test_a_row_has_the_placement_and_only_the_knobs_that_the_player_changed():
    level = find_level("rolling-blackouts")
    knobs = {"place": "bay:1 mesa:0 glen:2 cape:2", "leader": "glen"}
    run = RunChoices("raft", "KIWI", tuple(knobs.items()), ("30s transfer n4", "40s transfer n5"))
    record = LevelRecord(score=812, stars=2, offer="raft", moves=1, played=3)
    (row,) = ending_view([level], {level.id: record}, {level.id: run}, EndingLeads()).rows
    assert (row.design, row.moves) == ("raft 1-0-2-2 ♛glen", 2)


@pytest.mark.parametrize("language", ["en", "zh_CN"])
async def test_the_finale_shows_every_level_and_its_three_leads_at_80x24(tmp_path, language):
    levels = main_levels()
    win(Progress(tmp_path), levels)
    with using_language(language):
        async with playing(tmp_path, size=(80, 24), home=True, analysed=False) as player:
            await open_ending(player, levels[-1])
            assert not player.app.screen.body.show_vertical_scrollbar
            assert all(str(900 + level.number) in player.text for level in levels)
            assert tr("ending.to-puzzles") in player.text


@pytest.mark.parametrize("key", ["enter", "o", "w", "escape"])
async def test_the_finale_leads_to_on_call_the_puzzles_and_the_editor(tmp_path, key):
    levels = main_levels()
    win(Progress(tmp_path), levels)
    async with playing(tmp_path, size=(80, 24), home=True, analysed=False) as player:
        await open_ending(player, levels[-1])
        await player.press(key)
        await player.until(lambda: not isinstance(player.app.screen, EndingScreen))
        if key == "enter":
            assert player.app.campaign.level.id == "chain-gang"
        elif key == "o":
            assert isinstance(player.app.screen, PuzzleListScreen)
        elif key == "w":
            assert isinstance(player.app.screen, EditorScreen)
            first_drill = next(level for level in levels if level.drill)
            made_by_command = tmp_path / "elsewhere" / "my-drill.yaml"
            made_by_command.parent.mkdir()
            capgame("new", str(made_by_command), "--like", first_drill.id)
            assert (tmp_path / "my-drill.yaml").read_bytes() == made_by_command.read_bytes()
        else:
            assert tr("home.next-campaign") in player.text
            assert "up next" not in player.text
            await player.press("tab")
            assert tr("home.playground-name") in player.text
            await player.press("tab")
            await player.resize(120, 40)
            assert tr("home.next-puzzles") in player.text


async def test_without_an_editor_the_copy_is_listed(tmp_path):
    levels = main_levels()
    win(Progress(tmp_path), levels)
    async with playing(tmp_path, home=True, analysed=False) as player:
        player.app.platform = replace(player.app.platform, desktop=False)
        await open_ending(player, levels[-1])
        await player.press("w")
        await player.until(lambda: isinstance(player.app.screen, MyLevelsScreen))
        assert "My drill" in player.text


def test_an_edited_copy_is_not_replaced(tmp_path):
    progress = Progress(tmp_path)
    file = keep_own_copy(progress, find_level("first-cut"), "mine")
    edited = file.read_text(encoding="utf-8") + "# an edit\n"
    file.write_text(edited, encoding="utf-8")
    assert keep_own_copy(progress, find_level("first-cut"), "mine").read_text(encoding="utf-8") == edited
    assert [level.file for level in list_own_levels(progress)] == [file]


def test_only_the_last_main_level_opens_on_calls_second_topic_and_the_player_resumes_there(tmp_path):
    progress = Progress(tmp_path)
    *earlier, finale = main_levels()
    campaign = Campaign(find_level("first-cut"), progress, load_catalogue)

    def is_open(name):
        return required_level(find_level(name), campaign.levels, campaign.career) is None

    win(progress, earlier)
    assert not is_open("the-last-two-seconds")
    win(progress, [finale])
    assert all(map(is_open, ("the-last-two-seconds", "43-seconds", "chain-gang")))
    assert not is_open("ten-million-likes")
    progress.choose(level="chain-gang")
    campaign.select_where_left_off()
    assert campaign.level.id == "chain-gang"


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
        assert find_level("sold-out").title in player.text
