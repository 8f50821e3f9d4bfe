"""`capgame rank` compares only what is comparable, and `--level`, `--seed` and `--seed-per` say what counts."""

from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.records.share_code import encode_run
from capgame.values.seed import seed_from_name
from tests.records.submissions.inbox import LEVEL, code, in_empty_folder, rows  # noqa: F401 - a fixture
from tests.support.command import capgame

EASIER = load_text(LEVEL.source.replace("at: 1s", "at: 1900ms"))
LABEL, EASIER_LABEL = (tr("records.their-own", id="homework", hash=level.hash[:4]) for level in (LEVEL, EASIER))


@pytest.fixture
def chat():
    easy = encode_run(ScoredRun(EASIER, run_level(EASIER).result))
    Path("homework.yaml").write_text(LEVEL.source, "utf-8")
    Path("chat.txt").write_text(f"Gus: {easy}\nAda: {code()}\nBo: {code('PEAR')}\n")
    return "chat.txt"


def test_an_edited_level_has_its_own_places_and_another_seed_gets_a_note(chat):
    ranking = rows(chat)
    assert ranking[-1]["score"] >= ranking[0]["score"]
    assert [(row["rank"], row["level"]) for row in ranking[::2]] == [(1, LABEL), (1, EASIER_LABEL)]
    assert {row["who"]: row["note"] for row in ranking} == {
        "Ada": "",
        "Bo": tr("records.seed-differs", seed="KIWI"),
        "Gus": tr("records.edition-differs", other=LABEL),
    }


def test_runs_that_were_not_assigned_are_listed_apart_with_the_reason(chat):
    words = (chat, "--level=homework.yaml", "--seed=k1w1")
    assert [(row["rank"], row["who"], row["note"]) for row in rows(*words)] == [
        (1, "Ada", ""),
        ("", "Gus", "Gus: " + tr("records.not-assigned-level", level=EASIER_LABEL, assigned=LABEL)),
        ("", "Bo", "Bo: " + tr("records.not-assigned-seed", seed="PEAR", assigned="K1W1")),
    ]
    assert tr("records.set-apart", why="Gus") in capgame("rank", *words, "--html=a.html", "--jobs=1").stdout
    assert "Gus" in Path("a.html").read_text("utf-8").partition(tr("records.set-apart-head"))[2]


def test_seed_per_accepts_each_players_own_seed_only():
    annas, bos = seed_from_name("Anna Wang"), seed_from_name("Bo Li")
    Path("1.txt").write_text(f"From: Wang, Anna <a@example.org>\nTo: Prof\n\n{code(annas)}")
    for name, seed in (("bo_li", bos), ("cy", bos), ("di", "KIWI")):
        Path(f"{name}.txt").write_text(code(seed))
    ranking = {row["who"]: row["note"] for row in rows(".", "--seed-per")}
    assert ranking == {
        "Wang, Anna": "",
        "bo_li": "",
        "cy": "cy: " + tr("records.seed-of-another", seed=bos, other="bo li"),
        "di": "di: " + tr("records.seed-of-nobody", seed="KIWI"),
    }


@pytest.mark.parametrize("words", [["--level=nowhere"], ["--seed=TOOLONG"], ["--seed="], ["--seed=A", "--seed-per"]])
def test_a_bad_assignment_is_refused_before_anything_is_ranked(chat, words):
    done = capgame("rank", chat, *words)
    assert (done.returncode, done.stdout) == (2, "")


def test_a_copy_without_the_solution_counts_as_the_assigned_level(chat):
    solution = "plays: [{name: reference, strategy: crdt}]\nhints: [Wait.]\ndebrief: {aha: Waiting wins.}\n"
    Path("homework.yaml").write_text(LEVEL.source + solution, "utf-8")
    assert [row["who"] for row in rows(chat, "--level=homework.yaml", "--seed=KIWI") if row["rank"]] == ["Ada"]
