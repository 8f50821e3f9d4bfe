"""The search replaces the plays and promises that came from a template or an earlier search, and keeps the author's."""

import re
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.levels.catalogue import find_level
from capgame.levels.editing.found_plays import load_without_found_scripts, replaceable_play_indexes
from capgame.levels.editing.inherited import inherited_target_names
from capgame.levels.loader import load_file, load_text
from capgame.levels.template import copied_level_text, load_template, new_level_text
from capgame.levels.yaml.layout import read_layout
from tests.support.command import capgame
from tests.support.searches import FILE, REGISTER, TICKETS, search, unwrapped

STALE = TICKETS + "plays:\n  - {name: reference, strategy: gone}  # found by --search\n"
TEMPLATE = new_level_text("mine")
SMALL_TEMPLATE = re.sub(r"  pb-async:.*\n", "", TEMPLATE).replace("12/s", "2/s").replace("8/s", "6/s")

pytestmark = pytest.mark.usefixtures("in_empty_folder")


@pytest.mark.parametrize(
    ("old", "new", "replaceable"),
    [
        ("", "", [0, 1, 2, 3, 4]),
        ("south", "beach", [0, 1, 2, 3, 4]),
        ("`capgame schema", "", [0, 1, 2, 3, 4]),
        ("+ 0s route", "+ 1s route", [0, 1, 2, 4]),
        ("0s route south n1", "0s route south n2", [0, 1, 2, 4]),
        (">= 5]}", ">= 5]}  # mine", [0, 2, 3, 4]),
        ("name: idle", "name: lazy", [1, 2, 3, 4]),
    ],
)
def test_a_play_is_the_templates_until_the_author_edits_it(old, new, replaceable):
    assert replaceable_play_indexes(TEMPLATE.replace(old, new)) == replaceable


def test_a_play_that_equals_the_templates_by_chance_is_the_authors():
    play = "{name: reference, strategy: raft, moves: [page 1 + 3s route eu n1], expect: [stars is 3]}"
    assert replaceable_play_indexes(f"{REGISTER}plays: [{play}]\n") == []


def test_the_plays_of_a_shipped_level_are_replaceable_only_in_a_copy_that_names_it():
    level = find_level("first-cut")
    assert len(replaceable_play_indexes(copied_level_text("mine", level))) == len(level.plays)
    assert replaceable_play_indexes(level.source) == []
    assert replaceable_play_indexes(copied_level_text("mine", load_text(level.source))) == []


def test_an_error_that_stale_plays_hide_is_reported_at_its_own_line():
    text = (
        load_template("failover", "mine").replace("nodes: db2", "nodes: db9").replace("things: {write", "things: {add")
    )
    line = text[: text.index("things:")].count("\n") + 1
    with pytest.raises(BadInput, match=rf"^level:{line}:\d+: debrief.nouns.things"):
        load_without_found_scripts(text)


@pytest.mark.soak
def test_one_search_replaces_the_templates_invalid_plays_and_promises_but_not_the_authors_play():
    mine = "  - {name: mine, strategy: raft}\n"
    done = search(SMALL_TEMPLATE.replace("\nplays:\n", f"\nplays:\n{mine}"), "--write", runs=30)
    assert done.returncode == 0, done.stdout
    assert mine in FILE.read_text()
    assert "pb-async" not in FILE.read_text()
    assert load_file(FILE).score.uptime_ppm < 890_000  # most customers are cut off, so a slow player loses at 89%
    assert capgame("lint", str(FILE), "--jobs=1", "--no-cache").returncode == 0


@pytest.mark.soak
def test_the_authors_promise_stays_and_the_advised_one_works():
    done = search(SMALL_TEMPLATE.replace("89%", "99.9%"), "--write", runs=30)
    assert (done.returncode, "99.9%" in FILE.read_text()) == (1, True)
    advised = re.search(r"To use them, set `uptime: (\S+)` under `score`, and search again", unwrapped(done.stdout))[1]
    assert search(SMALL_TEMPLATE.replace("89%", advised), "--write", runs=30).returncode == 0
    assert capgame("lint", str(FILE), "--jobs=1", "--no-cache").returncode == 0


def test_promises_that_equal_the_templates_by_chance_are_the_authors():
    by_hand = REGISTER.replace("95%", "89%, correctness: 99%, stars: [700, 850]")
    assert not inherited_target_names(read_layout(by_hand))
    copy = copied_level_text("mine", find_level("first-cut"))
    for text in (TEMPLATE, TEMPLATE.replace("`capgame schema", ""), load_template("failover", "mine"), copy):
        assert inherited_target_names(read_layout(text)) == ["uptime", "correctness", "stars"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offer", "lesson"), [("crdt", ""), ("raft", "lesson: {without: [freeze]}")], ids=["weak", "fails the lint"]
)
def test_inherited_promises_are_not_replaced_by_bad_ones(offer, lesson):
    text = REGISTER.replace("95%", "89%, correctness: 99%, stars: [700, 850]").replace("raft, crdt", offer)
    search(f"# `capgame schema > level.schema.json`{text}{lesson}", "--write", runs=4)
    assert "uptime: 89%, correctness: 99%" in FILE.read_text()


@pytest.mark.parametrize(
    ("reference", "others", "replaceable"),
    [
        ("east a", "east a", [0, 1, 2, 3, 4]),
        ("south n1", "south n1", [0, 1, 2, 3, 4]),
        ("west b", "east a", [0, 1]),
        ("west b", "south n1", [0, 1, 3, 4]),
    ],
)
def test_a_renaming_counts_only_if_all_plays_agree_on_it(reference, others, replaceable):
    text = TEMPLATE.replace("n1", "a").replace("n2", "b").replace("south", "east").replace("north", "west")
    text = text.replace("route east a", f"route {others}").replace(f"route {others}", f"route {reference}", 1)
    assert replaceable_play_indexes(text) == replaceable


def test_json_without_write_refuses_a_level_with_invalid_plays():
    assert search(STALE, "--json").returncode == 2


@pytest.mark.slow
@pytest.mark.usefixtures("few_promises")
def test_write_replaces_the_found_plays_of_a_yml_file():
    path = Path("mine.yml")
    path.write_text(STALE)
    capgame("frontier", "./mine.yml", "--search", "--runs=4", "--seeds=1", "--jobs=1", "--write")
    assert "gone" not in path.read_text()
