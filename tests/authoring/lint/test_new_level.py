"""The level that `capgame new` writes passes the full lint."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.i18n import tr, using_language
from capgame.levels.loader import load_text
from capgame.levels.template import new_level_text
from capgame.render.text import text_width
from tests.support.command import capgame


@pytest.mark.soak
def test_new_level_passes_the_lint(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = str(tmp_path / "my-level.yaml")
    assert run(["new", path]) == 0
    assert f"capgame lint {path}" in capsys.readouterr().out
    assert run(["lint", path, "--jobs", "2", "--no-cache"]) == 0
    output = capsys.readouterr()
    assert (
        output.out.count(f"my-level ({path}): {tr('pages.lint-runs', verdict=tr('pages.lint-clean'), count=20)}\n") == 1
    )
    assert output.err == ""


def lint_output(folder: Path, text: str) -> str:
    path = folder / "mine.yaml"
    path.write_text(text, encoding="utf-8")
    return " ".join(capgame("lint", str(path), "--jobs=1", "--no-cache").stdout.split())


@pytest.mark.parametrize(("word", "kind"), [("stock", "tickets"), ("balances", "bank")])
def test_another_word_for_a_workload_names_its_kind(tmp_path: Path, word: str, kind: str) -> None:
    output = lint_output(tmp_path, new_level_text("mine").replace("kind: register", f"kind: {word}"))
    assert f"did you mean {kind}?" in output


@pytest.mark.slow
def test_a_level_without_faults_is_advised_to_add_them(tmp_path: Path) -> None:
    text = "capgame: 1\nid: mine\ncluster: {regions: {us: {nodes: n1, clients: 3/s}}}\nduration: 5s\n"
    output = lint_output(tmp_path, text + "strategies: [crdt]\nworkload: {kind: register}\nscore: {uptime: 90%}\n")
    assert output.count("add `faults:`") == 2
    assert "last longer" not in output


@pytest.mark.parametrize(
    ("old", "new", "is_advised"), [("  pb-async:", "  async:", True), ("0s route south", "0s route east", False)]
)
def test_only_unedited_invalid_plays_get_advice_to_search(tmp_path: Path, old: str, new: str, is_advised: bool) -> None:
    output = lint_output(tmp_path, new_level_text("mine").replace(old, new))
    assert "plays[3]" in output
    assert ("--search --write" in output) == is_advised


def test_the_templates_nouns_are_a_valid_example_that_survives_a_renamed_region() -> None:
    text = new_level_text("mine")
    assert load_text(text.replace("north: {", "west: {").replace("north~", "west~")).warnings == ()
    assert load_text(text.replace("# nouns:", "nouns:").replace("#   ", "  ")).debrief != load_text(text).debrief


@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_the_templates_comments_fit_80_columns(language: str) -> None:
    with using_language(language):
        lines = new_level_text("my-level").splitlines()
    assert [line for line in lines if "#" in line and text_width(line) > 80] == []


SMALL = """capgame: 1
id: mine
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}}}
duration: 5s
strategies: [primary-backup]
workload: {kind: bank, accounts: 2, deposit: 30%, withdraw: 30%, balance: 40%}
"""


def test_a_contract_that_cannot_break_is_told_those_that_can() -> None:
    (warning,) = load_text(SMALL + "score: {uptime: 90%, contracts: [no-oversell]}").warnings
    names = warning.advice.removeprefix("choose from ")
    assert "money-conserved" in names
    assert load_text(SMALL + f"score: {{uptime: 90%, contracts: [{names}]}}").warnings == ()


@pytest.mark.slow
def test_the_suggested_lesson_names_the_references_move(tmp_path: Path) -> None:
    rest = "score: {uptime: 50%}\nmoves: {allow: [promote]}\nplays: [{name: reference, moves: [2s promote n2]}]"
    assert "`lesson: {without: [promote]}`" in lint_output(tmp_path, SMALL + rest)
