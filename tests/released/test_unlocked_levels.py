"""Nothing that a release had unlocked is locked today, and a new save follows only today's order."""

import json
import random
from functools import cache
from pathlib import Path

import pytest

from capgame.levels.catalogue import find_level, load_catalogue
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.records.progress import Progress
from capgame.tui.progress.campaign import Campaign
from tests.released.unlock_rules import (
    FOURTH_ORDER,
    ON_CALL_ACTS,
    RELEASES,
    SECOND_ORDER,
    THIRD_ORDER,
    open_in_release,
    open_on_line,
)
from tests.support.results import make_result

pytestmark = pytest.mark.slow

WON, LOST = {"played": 3, "won": 1, "stars": 2, "score": 700}, {"played": 1, "won": 0, "stars": 0, "score": 90}
ALL = set(" ".join(SECOND_ORDER).split())
ON_CALL = set(" ".join(ON_CALL_ACTS).split())
# Saves from after the campaign got its present order, with what their own release opened.
OPENED = {
    "854b686b": {
        "sold-out",
        "the-like-button",
        "nothing-is-broken",
        "overbooked",
        "one-cart-two-phones",
        "two-out-of-three",
        "scan-now-ask-later",
        "man-overboard",
    },
    "52aa69a7": {"sold-out", "the-like-button", "nothing-is-broken"},
    "80af6014": {
        "sold-out",
        "the-like-button",
        "nothing-is-broken",
        "moving-day",
        "keep-the-receipt",
        "mind-the-gap",
        "rolling-blackouts",
    },
    "9c019404": {"launch-day", "nothing-is-broken", "sold-out", "the-like-button"},
}
OPENED_ON_CALL = {
    "52aa69a7": {"first-cut", "two-rooms", "the-last-two-seconds"},
    "80af6014": {"first-cut", "two-rooms"},
    "9c019404": {
        "43-seconds",
        "chain-gang",
        "first-cut",
        "odd-one-out",
        "r-plus-w",
        "shoot-the-other-node",
        "speed-of-light",
        "the-last-two-seconds",
        "two-rooms",
    },
}
load_once = cache(load_catalogue)


def open_today(folder, first="sold-out"):
    home = Campaign(find_level(first), Progress(folder), load_once).home()
    return {station.id for station in home.stations if station.open}


def win(folder, name):
    Progress(folder).record(make_result(level={"id": name, "hash": "", "title": ""}, stars=1))


@pytest.mark.parametrize("release", RELEASES)
def test_a_save_keeps_its_stars_and_open_levels_when_opened_imported_or_played_on(tmp_path, release):
    (acts, stamp), rng = RELEASES[release], random.Random(release)
    names = " ".join(acts).split()
    careers = [{}, *({name: WON} for name in names)]
    careers += [{name: rng.choice((WON, LOST)) for name in rng.sample(names, 6)} for _ in range(10)]
    for index, levels in enumerate(careers):
        save = {"capgame": 1, **stamp, "levels": levels}
        (tmp_path / "progress.json").write_text(json.dumps(save))
        Progress(tmp_path / str(index)).take_in(save)
        for folder in (tmp_path, tmp_path / str(index)):
            assert open_in_release(acts, save) <= open_today(folder, names[0])
            win(folder, "still-in-charge")
            assert open_in_release(acts, save) <= open_today(folder, names[0])
            assert all(Progress(folder).best(name).stars == entry["stars"] for name, entry in levels.items())


@pytest.mark.parametrize("folder", sorted(Path(__file__).parent.glob("*/save")), ids=lambda path: path.parent.name)
def test_a_released_save_keeps_what_the_last_release_opened_for_it(folder):
    save = {"levels": {}} | json.loads((folder / "progress.json").read_text())
    assert OPENED.get(folder.parent.name, open_in_release(SECOND_ORDER, save) & ALL) <= open_today(folder)
    on_call = OPENED_ON_CALL.get(folder.parent.name, open_in_release(ON_CALL_ACTS, save) & ON_CALL)
    assert on_call <= open_today(folder, "first-cut")


def test_a_win_that_an_older_release_adds_to_a_new_save_keeps_what_it_unlocked_there(tmp_path):
    win(tmp_path, "sold-out")
    save = json.loads((tmp_path / "progress.json").read_text())
    save["levels"]["one-cart-two-phones"] = WON
    (tmp_path / "progress.json").write_text(json.dumps(save))
    assert open_in_release(SECOND_ORDER, save) <= open_today(tmp_path)


def test_a_new_save_gets_nothing_from_the_earlier_orders(tmp_path):
    assert open_today(tmp_path) == {"sold-out", "the-like-button", "nothing-is-broken"}
    for name in ("sold-out", "nothing-is-broken", "just-looking", "not-for-the-boss"):
        win(tmp_path, name)
    Progress(tmp_path / "copy").take_in(json.loads((tmp_path / "progress.json").read_text()))
    expected = {"sold-out", "the-like-button", "nothing-is-broken", "just-looking", "not-for-the-boss", "overbooked"}
    assert open_today(tmp_path) == open_today(tmp_path / "copy") == expected | {"one-cart-two-phones"}


def test_a_new_save_follows_on_calls_line(tmp_path):
    win(tmp_path, "two-rooms")
    assert open_today(tmp_path, "first-cut") == {"first-cut", "two-rooms"}
    win(tmp_path, "first-cut")
    Progress(tmp_path / "copy").take_in(json.loads((tmp_path / "progress.json").read_text()))
    for folder in (tmp_path, tmp_path / "copy"):
        assert open_today(folder, "first-cut") == {"first-cut", "two-rooms", "the-last-two-seconds"}


@pytest.mark.parametrize(
    "written",
    [{"campaign-wins": []}, {"levels": {"stand-in": WON, "r-plus-w": WON}}],
    ids=["rewrites the stamp", "keeps the stamp and adds a win"],
)
def test_on_call_keeps_what_an_older_release_opened_in_a_new_save(tmp_path, written):
    win(tmp_path, "r-plus-w")
    save = json.loads((tmp_path / "progress.json").read_text()) | written
    (tmp_path / "progress.json").write_text(json.dumps(save))
    win(tmp_path / "merged", "first-cut")
    Progress(tmp_path / "merged").take_in(save)
    for folder in (tmp_path, tmp_path / "merged"):
        assert open_in_release(ON_CALL_ACTS, save) <= open_today(folder, "first-cut")
        assert "two-out-of-three" not in open_today(folder)


def test_new_wins_in_an_old_save_follow_todays_order(tmp_path):
    (tmp_path / "progress.json").write_text(json.dumps(RELEASES["c9090b4c"][1]))
    before = open_today(tmp_path)
    win(tmp_path, "one-cart-two-phones")
    assert open_today(tmp_path) == before


@pytest.mark.parametrize("is_new_save", [False, True])
@pytest.mark.parametrize(
    ("order", "marks"),
    [(THIRD_ORDER, ["on-call/line"]), (FOURTH_ORDER, ["main/placement", "on-call/line"])],
    ids=["without placement", "without drills"],
)
def test_what_an_earlier_main_line_had_opened_stays_open(tmp_path, order, marks, is_new_save):
    """Those releases rewrite the stamp of a newer save too, so both kinds of save look the same afterwards."""
    line = [name for name, *_ in order]
    careers = [dict.fromkeys(line[:count], WON) for count in range(len(line) + 1)]
    careers += [{name: LOST} for name in line]
    for index, levels in enumerate(careers):
        folder = tmp_path / str(index)
        wins = [name for name, entry in levels.items() if entry["stars"]]
        stamp = {"opened": [], "campaign-order": 3, "campaign-wins": [*wins, *marks]}
        save = {"capgame": 1, **stamp, "levels": levels | ({"fire-drill": WON} if is_new_save else {})}
        folder.mkdir()
        (folder / "progress.json").write_text(json.dumps(save))
        Progress(folder / "imported").take_in(save)
        assert open_on_line(order, save) <= open_today(folder) & open_today(folder / "imported")
        win(folder, "still-in-charge")
        assert open_on_line(order, save) <= open_today(folder)
        assert ("any-port" in open_today(folder)) == ("any-port" in open_on_line(order, save))


def test_a_save_that_had_won_the_line_without_drills_may_play_every_level(tmp_path):
    wins = [name for name, *_ in FOURTH_ORDER]
    stamp = {"opened": [], "campaign-order": 3, "campaign-wins": [*wins, "main/placement", "on-call/line"]}
    (tmp_path / "progress.json").write_text(json.dumps({"capgame": 1, **stamp, "levels": dict.fromkeys(wins, WON)}))
    assert open_today(tmp_path) == {level.id for level in load_once().levels if level.campaign == MAIN_CAMPAIGN}


def test_a_new_save_must_win_a_drill_to_pass_it(tmp_path):
    for name in ("moving-day", "two-box-offices"):
        win(tmp_path, name)
    opened = open_today(tmp_path)
    assert {"fire-drill", "second-opinion"} <= opened
    assert opened.isdisjoint({"rolling-blackouts", "volunteers-wanted"})
    win(tmp_path, "storm-warning")
    assert open_today(tmp_path) == opened | {"storm-warning"}
