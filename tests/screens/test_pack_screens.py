"""A pack on the home screen: its page, its progress, and its runs on another player's machine."""

import pytest
from textual import events

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level, load_catalogue
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night
from capgame.records.progress import Progress
from capgame.records.share_code import encode_run
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.messages import GoHome
from capgame.tui.progress.campaign import Campaign, find_first_level
from capgame.tui.shift.screen import ShiftScreen
from capgame.web.server.access import Player
from capgame.web.server.results import collect_results
from tests.support.pack_folders import write_pack
from tests.support.players import playing


def open_campaign(saves, *folders):
    campaign = Campaign(find_first_level(folders), Progress(saves), lambda: load_catalogue(folders))
    campaign.select_where_left_off()
    return campaign


def win(campaign, key):
    campaign.select_level(key)
    campaign.save_plan()
    result = run_level(campaign.level).result
    assert result.outcome == "won"
    campaign.record_result(result, ())


def stations(campaign):
    return [(station.id, station.open, station.stars) for station in campaign.home().stations]


def test_each_pack_has_its_own_progress(tmp_path):
    for name in ("a", "b"):
        write_pack(tmp_path / "packs" / name, "first-cut", "second", sequential=True)
    win(open_campaign(tmp_path, tmp_path / "packs"), "a/first-cut")

    campaign = open_campaign(tmp_path, tmp_path / "packs")
    assert campaign.key == "a/second"
    assert stations(campaign) == [("a/first-cut", True, 3), ("a/second", True, 0)]
    campaign.select_where_left_off("b")
    assert stations(campaign) == [("b/first-cut", True, 0), ("b/second", False, 0)]
    campaign.select_where_left_off("on-call")
    assert (campaign.level.shipped, campaign.home().stars) == (True, 0)


def test_class_results_name_the_pack(tmp_path):
    win(open_campaign(tmp_path, write_pack(tmp_path / "a", "first-cut")), "a/first-cut")
    (row,) = collect_results([Player("1", "Ada", tmp_path)], (), ["first-cut", "a/first-cut"])
    assert [standing.level for standing in row.standings] == ["a/first-cut"]


def test_only_a_sequential_pack_locks_levels_and_a_broken_one_locks_nothing(tmp_path):
    free = write_pack(tmp_path / "free", "one", "two")
    assert stations(open_campaign(tmp_path, free)) == [("free/one", True, 0), ("free/two", True, 0)]
    locked = write_pack(tmp_path / "locked", "one", "two", sequential=True)
    (locked / "one.yaml").write_text("id: [")
    assert stations(open_campaign(tmp_path, locked)) == [("locked/two", True, 0)]


def test_a_broken_copy_of_the_first_level_does_not_stop_the_game(tmp_path):
    (tmp_path / "first-cut.yaml").write_text("id: [")
    assert open_campaign(tmp_path, tmp_path).home().stations


def test_a_recorded_level_is_recognized_by_its_hash(tmp_path):
    campaign = open_campaign(tmp_path, write_pack(tmp_path / "a", "first-cut"))
    own = campaign.level
    assert campaign.resolve_level(draw_night(load_text(own.source), "MANGO")) is own
    assert campaign.resolve_level(load_text(own.source.replace("4s", "5s"))) is None
    assert campaign.resolve_level(find_level("first-cut")).shipped


@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
async def test_many_packs_and_many_levels_fit(tmp_path, size):
    for name in "abcdefgh":
        write_pack(tmp_path / "packs" / name, "one", title=f"{name} " + "long " * 7, description="word " * 39)
    write_pack(tmp_path / "packs" / "z", *(f"level-{number}" for number in range(1, 15)), title="Last")
    async with playing(tmp_path, size=size, home=True, folders=[tmp_path / "packs"]) as player:
        player.app.screen.select_level("z/level-14")
        await player.look()
        assert "[Last]" in player.text
        assert "◉ 14▸Level 14" in player.text


@pytest.mark.slow
async def test_a_pack_is_played_from_the_home_screen(tmp_path):
    pack = write_pack(tmp_path / "outages", "first-cut", "second", sequential=True)
    (pack / "notes.yaml").write_text("todo: more levels")
    async with playing(tmp_path, size=(80, 24), home=True, folders=[pack], analysed=False) as player:
        app = player.app
        assert any("notes.yaml" in notice.message for notice in app._notifications)
        await player.do("other_campaign")
        await player.click("Outages")
        assert "OUTAGES" in player.text
        await player.press("enter", "enter")
        await player.until_it_is_over()
        assert (app.progress.best("outages/first-cut").won, app.progress.best("first-cut").played) == (1, 0)
        await player.press("escape")
        await player.until(lambda: isinstance(app.screen, HomeScreen))
        assert app.campaign.key == "outages/second"
        assert "★ 3" in player.text


@pytest.mark.slow
@pytest.mark.parametrize(("name", "key"), [("a/one", "a/one"), ("one", "a/one"), ("first-cut", "first-cut")])
async def test_a_link_opens_the_level_that_it_names(tmp_path, name, key):
    pack = write_pack(tmp_path / "a", "first-cut", "one", sequential=True)
    async with playing(tmp_path, folders=[pack], link=f"level={name}") as player:
        assert isinstance(player.app.screen, BriefingScreen)
        assert player.app.campaign.key == player.app._navigation.current_link.level == key


@pytest.mark.slow
async def test_a_player_without_the_pack_takes_over_a_shared_run_and_returns_home(tmp_path):
    level = find_level(str(write_pack(tmp_path / "a", "two-rooms") / "two-rooms.yaml"))
    code = encode_run(ScoredRun(level, run_level(level).result))
    async with playing(tmp_path, home=True) as player:
        app = player.app
        app.post_message(events.Paste(code))
        await player.until(lambda: f"v {tr('keys.watch')}" in player.text)
        await player.do("watch")
        await player.until(lambda: hasattr(app.screen, "takeover"))
        await player.press("home", "enter")
        await player.until(lambda: isinstance(app.screen, ShiftScreen))
        assert app.campaign.level.hash == level.hash
        await app._navigation.go_home(GoHome())
        assert app.campaign.home().stations
        assert app.progress.played == 0
