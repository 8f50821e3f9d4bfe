"""Playtest files: plays for a level that is defined elsewhere."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.levels.playtest import load_playtest
from capgame.levels.template import new_level_text
from tests.support.quotes import QuotableText, is_not, quote

LATE = "  - {name: late, strategy: raft, moves: [41s route eu n1], expect: [outcome is lost]}\n"


def written(folder: Path, text: str) -> Path:
    path = folder / "mine.playtest.yaml"
    path.write_text(text, encoding="utf-8")
    return path


def complaint_of(folder: Path, text: str) -> str:
    path = written(folder, text)
    with pytest.raises(BadInput) as refused:
        load_playtest(path)
    return QuotableText(str(refused.value).replace(str(path), "mine"))


def test_playtest_loads_a_level_by_id_and_records_play_positions(tmp_path: Path) -> None:
    playtest = load_playtest(written(tmp_path, "level: first-cut\nplays:\n" + LATE))
    (play,) = playtest.plays
    assert (playtest.level.id, play.name, play.moves) == ("first-cut", "late", ("41s route eu n1",))
    assert play.where.endswith("mine.playtest.yaml:3:5")


def test_level_path_is_relative_to_the_playtest(tmp_path: Path) -> None:
    (tmp_path / "own.yaml").write_text(new_level_text("own"), encoding="utf-8")
    playtest = load_playtest(written(tmp_path, "level: own.yaml\nplays: [{name: idle, expect: [stars is 0]}]\n"))
    assert playtest.level.id == "own"


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        (
            "plays: []\n",
            "mine:1:1: level: "
            + quote("errors.is-not-at-all", expected=quote("loader.an-id-or-path"))
            + " — "
            + quote("loader.add", example="level: first-cut"),
        ),
        (
            "level: frist-cut\nplays: []\n",
            "mine:1:8: level: " + is_not("frist-cut", "records.a-level-id") + " — " + quote("errors.did-you-mean"),
        ),
        ("level: none.yaml\nplays: []\n", "mine:1:8: level: "),
        ("level: [first-cut]\nplays: []\n", "mine:1:8: level: "),
        (
            "level: first-cut\n",
            "mine:1:1: playtest: " + quote("errors.is-not-at-all", expected=quote("loader.missing", key="plays")),
        ),
        (
            "level: first-cut\nplay: []\n",
            "mine:2:1: key: "
            + is_not("play", "loader.a-key-of-a", what="playtest")
            + " — "
            + quote("errors.did-you-mean", names="plays"),
        ),
        ("level: first-cut\nplays:\n" + LATE + LATE, "mine:4:12: plays: " + is_not("late", "loader.play-twice")),
        (
            "level: first-cut\nplays:\n" + LATE.replace("eu n1", "eu n9"),
            (
                "mine:3:55: plays[0].moves[0]: "
                + is_not("n9", "moves.choice-here", verb="route")
                + " — "
                + quote("errors.choices", names="n1, n2, n3, home", count=4)
            ),
        ),
        ("level: first-cut@3\nplays:\n" + LATE.replace("41s", "46s"), "mine:3:42: plays[0].moves[0]: '46s route eu n"),
        ("level: first-cut\nplays:\n" + LATE.replace("raft", "rafd"), "mine:3:28: plays[0].strategy: 'rafd'"),
        ("- level\n", "mine:1:1: file: "),
    ],
)
def test_playtest_error_is_reported_with_its_position(tmp_path: Path, text: str, complaint: str) -> None:
    assert complaint in complaint_of(tmp_path, text)


def test_level_error_is_reported_in_the_level_file_not_the_playtest(tmp_path: Path) -> None:
    (tmp_path / "own.yaml").write_text(new_level_text("own").replace("act: 1", "act: one"), encoding="utf-8")
    assert "own.yaml:7:6: act: 'one'" in complaint_of(tmp_path, "level: own.yaml\nplays: []\n")
