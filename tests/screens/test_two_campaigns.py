"""Home leads with the main campaign; On Call and the manual are one key away."""

import json

import pytest

from capgame.i18n import using_language
from capgame.levels.campaign import CampaignRecord, levels_in_campaign, position_label, required_level
from capgame.levels.catalogue import find_level, load_all_levels, load_catalogue
from capgame.levels.level import MAIN_CAMPAIGN, ON_CALL_CAMPAIGN
from capgame.records.progress import Progress
from capgame.tui.home.manual_screen import MANUAL_PAGES, page_text
from capgame.tui.home.screen import HomeScreen
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.endings import build_ending, has_ending
from capgame.tui.progress.way_on import find_way_on
from tests.support.command import capgame
from tests.support.players import playing, winning_result
from tests.support.results import make_result


def win(progress, level):
    progress.record(make_result(level={"id": level.id, "hash": "", "title": ""}, stars=3, score=900))
    progress.choose(level=level.id)


def test_levels_command_names_each_campaign():
    levels = json.loads(capgame("levels", "--json").stdout)["levels"]
    assert [level["campaign"] for level in levels[:35]] == [ON_CALL_CAMPAIGN] * 23 + [MAIN_CAMPAIGN] * 12
    assert capgame("levels").stdout.splitlines()[1].startswith("Pick a Side")


def test_each_campaign_unlocks_its_own_levels():
    levels = load_all_levels()
    first, second, *_ = levels_in_campaign(levels, MAIN_CAMPAIGN)
    on_call_won = CampaignRecord({level.id: 3 for level in levels_in_campaign(levels, ON_CALL_CAMPAIGN)})
    assert required_level(first, levels, CampaignRecord()) is None
    assert required_level(second, levels, on_call_won) == first
    required = required_level(find_level("the-last-two-seconds"), levels, CampaignRecord({first.id: 3}))
    assert required == find_level("first-cut")


def test_wins_lead_along_on_calls_line_to_its_ending_and_offer_every_side_level(tmp_path):
    progress = Progress(tmp_path)
    campaign = Campaign(find_level("first-cut"), progress, load_catalogue)
    assert not has_ending(campaign)
    offered = []
    for number in range(1, 9):
        assert position_label(campaign.level) == str(number)
        win(progress, campaign.level)
        way_on = find_way_on(campaign, owes_tutorial=False)
        assert way_on.ends_act == (number == 8)
        offered += way_on.side_levels
        campaign.select_level(way_on.next_level)
    assert len({level.id for level in offered}) == 15
    ending = build_ending(campaign)
    assert (len(ending.rows), ending.leads.following.id, ending.leads.on_call) == (8, "two-rooms", None)
    for level in offered:
        win(progress, level)
    ending = build_ending(campaign)
    assert (len(ending.rows), ending.leads.following) == (23, None)


@pytest.mark.parametrize(("name", "label"), [("one-bad-port@1", "8"), ("two-rooms@1", "1a")])
def test_an_earlier_edition_has_its_levels_place_and_screens(name, label):
    earlier = find_level(name)
    assert position_label(earlier) == label
    assert earlier.show.details == find_level(earlier.id).show.details


def test_home_opens_on_the_main_campaign_until_it_is_tried_and_then_on_the_last_one_played(tmp_path):
    progress, main = Progress(tmp_path), levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN)
    campaign = Campaign(find_level("first-cut"), progress, load_catalogue)
    for level, then in (
        (find_level("first-cut"), main[0]),
        (main[0], main[1]),
        (find_level("first-cut"), find_level("the-last-two-seconds")),
    ):
        win(progress, level)
        campaign.select_where_left_off()
        assert campaign.level == then


@pytest.mark.slow
async def test_one_key_switches_campaigns_and_keeps_the_stars(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        assert str(winning_result().score) in player.text
        await player.do(*["other_campaign"] * (len(load_catalogue().packs) - 1))
        assert "SOLD OUT" in player.text
        assert "★ 0" in player.text
        await player.do("other_campaign")
        assert "★ 2" in player.text


@pytest.mark.slow
async def test_the_manual_is_read_in_the_game(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        for key, page in zip(("r", "tab"), MANUAL_PAGES, strict=True):
            await player.press(key)
            title = page_text(page).splitlines()[0].strip("# ")
            await player.until(lambda title=title: title in player.text)
        await player.press("escape")
        assert isinstance(player.app.screen, HomeScreen)


@pytest.mark.parametrize("page", MANUAL_PAGES)
def test_the_chinese_manual_has_every_section(page):
    with using_language("zh_CN"):
        chinese = page_text(page)
    assert chinese != page_text(page)
    assert chinese.count("\n## ") == page_text(page).count("\n## ")


def test_a_new_players_home_screen_needs_only_the_main_campaign(tmp_path):
    loads = []
    quick = Campaign(find_level("first-cut"), Progress(tmp_path), lambda: loads.append(1) or load_catalogue())
    whole = Campaign(find_level("first-cut"), Progress(tmp_path), load_catalogue)
    quick.preload_main()
    for pack in whole.packs:
        for campaign in (quick, whole):
            campaign.select_where_left_off(pack.id)
        assert quick.home() == whole.home()
        assert bool(loads) == (pack.id != "main")
