"""`LEVEL@EDITION`: an earlier edition runs only if it is pinned."""

import json
import shlex

import pytest

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.playtest import load_playtest
from capgame.levels.template import new_level_text
from tests.support.command import capgame

SECOND, CURRENT = "03a82c2ada17e0a3", "f5dcde007c517ef8"  # of first-cut: a shift of 60 s, and one of 46 s
LATE = ("--move", "50s route eu home")
BRIEF = ("--until", "1s", "--json")


@pytest.mark.parametrize("edition", ["2", SECOND, "03a8", "03A82C", "3483796", "3483796a" + "0" * 32, "e7d93b11"])
def test_an_edition_is_selected_by_number_hash_or_commit(edition):
    level = find_level(f"first-cut@{edition}")
    assert (level.id, level.hash, level.shipped) == ("first-cut", SECOND, True)


@pytest.mark.parametrize("edition", ["", "0", "4", "03a", "two", "2@2", "../2", "²"])
def test_an_unknown_edition_is_refused_with_the_known_ones(edition):
    ran = capgame("run", f"first-cut@{edition}")
    assert ran.returncode == 2
    assert "first-cut@1, first-cut@2, first-cut@3" in ran.stderr


def test_a_misspelt_id_with_an_edition_gets_a_suggestion():
    assert tr("errors.did-you-mean", names="first-cut") in capgame("run", "frist-cut@2").stderr


def test_only_shipped_levels_have_editions(tmp_path):
    (tmp_path / "mine.yaml").write_text(new_level_text("mine"), encoding="utf-8")
    for words in (("run", "mine@1"), ("levels", "mine")):
        ran = capgame(*words, "--levels", str(tmp_path))
        assert ran.returncode == 2
        assert tr("editions.only-shipped") in ran.stderr


def test_an_at_sign_in_a_path_is_no_edition(tmp_path):
    path = tmp_path / "v@2" / "mine.yaml"
    path.parent.mkdir()
    path.write_text(new_level_text("mine"), encoding="utf-8")
    assert find_level(str(path)).id == "mine"


def test_editions_are_listed_oldest_first():
    rows = capgame("levels", "first-cut").stdout.splitlines()
    assert [row.split()[0] for row in rows[1:4]] == ["first-cut@1", "first-cut@2", "first-cut@3"]
    listed = json.loads(capgame("levels", "first-cut", "--json").stdout)["editions"]
    assert [edition["current"] for edition in listed] == [False, False, True]
    assert (listed[1]["hash"], listed[1]["duration_us"]) == (SECOND, 60_000_000)
    assert "3483796a" in listed[1]["releases"]


def test_a_bare_id_means_the_current_edition():
    ran = capgame("run", "first-cut", *BRIEF)
    result = json.loads(ran.stdout)
    assert (result["level"]["hash"], ran.stderr) == (CURRENT, "")
    assert "edition" not in result


def test_a_pinned_run_is_silent_and_its_printed_command_stays_pinned():
    ran = capgame("run", "first-cut@2", *BRIEF)
    edition = {"name": "first-cut@2", "number": 2, "hash": SECOND, "fallback": False, "notice": None}
    assert (json.loads(ran.stdout)["edition"], ran.stderr) == (edition, "")
    printed = capgame("run", f"first-cut@{SECOND}", "--until", "1s").stdout.splitlines()[-1]
    assert shlex.split(printed) == ["capgame", "run", "first-cut@2", "--until", "1s"]


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("words", "name"),
    [
        (("first-cut", *LATE), "first-cut@2"),
        (("first-cut", "--move", "page 1 + 40s route eu n1"), "first-cut@2"),
        (("first-cut", "--moves", "-"), "first-cut@2"),
        (("r-plus-w", "--strategy", "one-and-three"), "r-plus-w@3"),
        (("r-plus-w", "--play", "there and back"), "r-plus-w@3"),
    ],
)
def test_a_time_offer_or_play_of_an_earlier_edition_needs_a_pin(words, name):
    bare, *script = words
    moves = "# late\r\n50s route eu home\r\n"
    refused = capgame("run", bare, *script, *BRIEF, given=moves)
    assert (refused.returncode, refused.stdout) == (2, "")
    pinned = capgame("run", name, *script, *BRIEF, given=moves)
    assert json.loads(pinned.stdout)["level"]["hash"] == find_level(name).hash


@pytest.mark.slow
def test_a_sweep_keeps_editions_apart():
    ran = capgame("sweep", "first-cut", "first-cut@1", "--strategies", "raft", "--seeds=1", "--jobs=1", "--json")
    swept = json.loads(ran.stdout)
    assert [run["level"] for run in swept["runs"]] == ["first-cut", "first-cut@1"]
    assert [edition["name"] for edition in swept["editions"]] == ["first-cut@1"]


def test_a_site_refuses_an_earlier_edition_instead_of_linking_to_the_current_one(tmp_path):
    ran = capgame("site", str(tmp_path / "public"), "--level", "first-cut@2")
    assert ran.returncode == 2
    assert "--like first-cut@2" in ran.stderr


def test_lint_and_new_take_an_edition(tmp_path):
    assert capgame("lint", "first-cut@2", "--fast").returncode == 0
    assert capgame("new", str(tmp_path / "mine.yaml"), "--like", "first-cut@2").returncode == 0
    assert find_level(str(tmp_path / "mine.yaml")).duration_us == 60_000_000


def test_a_playtest_needs_a_pin_for_a_time_of_an_earlier_edition(tmp_path):
    path = tmp_path / "a.playtest.yaml"
    plays = "plays: [{name: late, moves: [50s route eu home]}]"
    path.write_text(f"level: first-cut@2\n{plays}\n", encoding="utf-8")
    assert load_playtest(path).level.hash == SECOND
    path.write_text(f"level: first-cut\n{plays}\n", encoding="utf-8")
    with pytest.raises(BadInput, match="46s"):
        load_playtest(path)
