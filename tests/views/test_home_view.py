"""The home view follows from the player's progress."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.levels.campaign import CampaignRecord, level_to_resume, next_level
from capgame.levels.level import Level
from capgame.levels.packs import Branch
from capgame.levels.sections.plays import Play
from capgame.tui.home.arrows import step_vertically
from capgame.views.home import LevelRecord, home_view
from tests.support.results import SMALL_CUT as LEVEL

WON = LevelRecord(861, 3, "raft", 1, 4, fewest_moves=1)


def past(*won: str, **more: int) -> CampaignRecord:
    """Return a record with three stars in these levels, plus other results."""
    return CampaignRecord(dict.fromkeys(won, 3) | more)


def test_win_shows_stars_moves_lesson_and_par() -> None:
    """The lesson needs a win, and par needs all stars."""
    won = home_view(CAMPAIGN, {LEVEL.id: WON}, past(LEVEL.id), chosen=LEVEL.id)
    assert (won.stars, won.max_stars) == (3, 12)
    assert (won.stations[0].score, won.stations[0].fewest_moves) == (861, 1)
    assert (won.lesson, won.par) == ("Somebody waits.", 2)
    lost = LevelRecord(317, 0, "raft", 0, 1)
    before = home_view(CAMPAIGN, {LEVEL.id: lost}, past(), chosen=LEVEL.id)
    assert (before.lesson, before.par) == ("", None)


REFERENCE = Play("reference", moves=("16s route eu n1", "20s route eu home"))
OURS = replace(LEVEL, shipped=True, teaches="Somebody waits.", plays=(REFERENCE,))
CAMPAIGN = [
    OURS,
    replace(OURS, id="second", title="Second", number=2),
    replace(OURS, id="third", title="Third", number=3),
    replace(OURS, id="fourth", title="Fourth", act=2, number=4),
]


def open_ones(levels: list[Level], behind: CampaignRecord) -> list[str]:
    home = home_view(levels, {}, behind, chosen=levels[0].id)
    return [station.id for station in home.stations if station.open]


def test_level_unlocks_with_a_win_of_the_previous_one() -> None:
    """Only the first level is open, and a locked level says what unlocks it."""
    assert open_ones(CAMPAIGN, past()) == ["small-cut"]
    assert open_ones(CAMPAIGN, past(**{"small-cut": 0})) == ["small-cut"]
    assert open_ones(CAMPAIGN, past("small-cut")) == ["small-cut", "second"]
    locked = home_view(CAMPAIGN, {}, past(), chosen="third")
    assert locked.unlocked_by == "Second"
    assert home_view(CAMPAIGN, {}, past("small-cut"), chosen="second").unlocks == "Third"


def test_unlocked_level_stays_unlocked() -> None:
    """The player's own levels are always open."""
    assert "third" in open_ones(CAMPAIGN, past(third=0))
    assert "third" in open_ones(CAMPAIGN, CampaignRecord(opened=("third",)))
    mine = replace(LEVEL, id="mine", number=2)
    assert open_ones([OURS, mine, *CAMPAIGN[1:]], past()) == ["small-cut", "mine"]


def test_next_level_is_the_next_unlocked_one() -> None:
    assert next_level(CAMPAIGN, past("small-cut"), "small-cut") is CAMPAIGN[1]
    assert next_level(CAMPAIGN, past(fourth=0), "small-cut") is CAMPAIGN[3]
    assert next_level(CAMPAIGN, past(), "fourth") is None
    assert next_level(CAMPAIGN, past(), "elsewhere") is None


def test_resume_picks_the_last_lost_or_next_unwon_level() -> None:
    """With everything won, it picks the last one played."""

    def on(last: str, *won: str) -> str:
        return level_to_resume(CAMPAIGN, replace(past(*won), last=last, opened=["fourth"])).id

    assert on("fourth", "small-cut") == "fourth"
    assert on("small-cut", "small-cut") == "second"
    assert on("fourth", "small-cut", "fourth") == "second"
    assert on("third", *(level.id for level in CAMPAIGN)) == "third"
    assert on("") == "small-cut"


def test_finished_campaign_lists_offers_that_have_not_won() -> None:
    records = {level.id: WON for level in CAMPAIGN} | {"third": replace(WON, won_with=("raft", "pb-async"))}
    home = home_view(CAMPAIGN, records, past(*records), chosen="third")
    assert home.finished
    assert [offers for _, offers in home.unwon] == [("raft", "pb-async")] * 3
    assert not home_view(CAMPAIGN, {LEVEL.id: WON}, past(LEVEL.id), chosen="third").finished


@pytest.mark.parametrize(("start", "delta", "reached"), [("fourth", 1, "a"), ("a", 1, "b"), ("a", -1, "fourth")])
def test_each_level_outside_a_pack_has_a_row_below_the_line(start: str, delta: int, reached: str) -> None:
    levels = [replace(LEVEL, id="b", act=2), replace(LEVEL, id="a", number=2), *CAMPAIGN]
    assert step_vertically(home_view(levels, {}, past(), chosen=start), delta).id == reached


def test_an_unwon_level_outside_a_pack_is_resumed_before_the_line() -> None:
    levels = [*CAMPAIGN, replace(OURS, id="side", branch=Branch(OURS.id, 1, "a")), replace(LEVEL, id="mine")]
    assert level_to_resume(levels, CampaignRecord({"mine": 0}, last="mine")).id == "mine"
    assert level_to_resume(levels, CampaignRecord({"side": 0}, last="side")) is OURS


@pytest.mark.parametrize(("moves", "shown"), [(8, None), (9, 9)])
def test_a_side_level_is_long_from_nine_reference_moves(moves: int, shown: int | None) -> None:
    parent = replace(OURS, plays=(Play("reference", moves=("16s route eu n1",) * moves),))
    side = replace(parent, id="side", branch=Branch(OURS.id, 1, "a"))
    home = home_view([parent, side], {}, past(), chosen="side")
    assert [station.is_long for station in home.stations] == [False, shown is not None]
    assert home.long_moves == shown
