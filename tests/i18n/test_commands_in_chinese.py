"""Output for people is translated; output for programs is the same in every language."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from capgame.cli.app import COMMANDS, run
from capgame.levels.discovery import shipped_folder
from capgame.levels.loader import load_text
from capgame.render.text import text_width
from tests.support.chinese import last_translated  # noqa: F401 - a fixture
from tests.support.command import capgame
from tests.support.quotes import Quote

pytestmark = pytest.mark.usefixtures("last_translated")

HAN = re.compile("[\u4e00-\u9fff]")
STALE = """{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 0, :type :invoke, :f :write, :value 2}
{:process 0, :type :ok, :f :write, :value 2}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 1}
"""


@pytest.mark.parametrize("name", COMMANDS)
def test_every_line_of_help_is_translated_and_fits(name: str) -> None:
    lines = capgame(name, "--help", "--lang", "zh").stdout.splitlines()
    assert max(map(text_width, lines)) <= 80
    prose = [line for line in lines[:-2] if line and not line.startswith(f"  capgame {name} ")]  # examples are typed
    assert [line for line in prose if not HAN.search(line)] == []


def test_an_error_and_its_advice_are_translated() -> None:
    assert capgame("runn", "--lang", "zh").stderr == Quote(
        r"capgame：'runn' [\u4e00-\u9fff]+。[\u4e00-\u9fff]+ run[^a-z]+\n", "in Chinese"
    )


def test_error_in_a_cut_has_the_same_position_in_both_languages(tmp_path: Path) -> None:
    text = next(shipped_folder().glob("1-*/first-cut.yaml")).read_text("utf-8")
    assert "cut: n3 | n1 n2" in text
    level = tmp_path / "first-cut.yaml"
    level.write_text(text.replace("cut: n3 | n1 n2", "cut: n3 | n1 n3"), "utf-8")
    english, chinese = (capgame("run", str(level), "--lang", language).stderr for language in ("en", "zh"))
    assert HAN.search(chinese)
    assert re.findall(r":\d+:\d+:", english) == re.findall(r":\d+:\d+:", chinese) != []


def test_a_verdict_is_translated_and_junit_is_not(tmp_path: Path) -> None:
    asked = ("check", "-", "--model", "register", "--lang")
    assert HAN.match(capgame(*asked, "zh", given=STALE).stdout)
    for language in ("en", "zh"):
        assert capgame(*asked, language, "--junit", str(tmp_path / language), given=STALE).returncode == 1
    assert (tmp_path / "en").read_bytes() == (tmp_path / "zh").read_bytes()


@pytest.mark.slow
def test_replays_and_histories_are_byte_identical_across_languages(tmp_path: Path) -> None:
    for language in ("en", "zh"):
        files = ("--save", str(tmp_path / f"{language}.capreplay"), "--history", str(tmp_path / f"{language}.edn"))
        capgame("run", "first-cut", "--strategy", "pb-async", "--until", "20s", *files, "--lang", language)
    for suffix in ("capreplay", "edn"):
        assert (tmp_path / f"en.{suffix}").read_bytes() == (tmp_path / f"zh.{suffix}").read_bytes()


def test_ranking_csv_is_byte_identical_across_languages(tmp_path: Path) -> None:
    """Includes the notes for a duplicate and a rejected run."""
    assert capgame("run", "first-cut", "--until", "2s", "--save", str(tmp_path / "a.capreplay")).stderr == ""
    text = (tmp_path / "a.capreplay").read_text("utf-8")
    (tmp_path / "b.capreplay").write_text(text, "utf-8")
    (tmp_path / "c.capreplay").write_text(text.replace("KIWI", "MOLE"), "utf-8")
    runs = map(str, sorted(tmp_path.iterdir()))
    asked = ("rank", *runs, "--jobs", "1", "--csv")
    assert [capgame(*asked, str(tmp_path / one), "--lang", one).returncode for one in ("en", "zh")] == [1, 1]
    assert (tmp_path / "en").read_bytes() == (tmp_path / "zh").read_bytes()


def test_new_level_template_is_translated(tmp_path: Path) -> None:
    capgame("new", str(tmp_path / "mine.yaml"), "--lang", "zh")
    text = (tmp_path / "mine.yaml").read_text("utf-8")
    assert [comment for comment in re.findall("#.*", text)[1:] if not HAN.search(comment)] == []
    assert HAN.search(load_text(text, "mine.yaml").story)


def test_schema_translates_its_hints_but_not_its_rules() -> None:
    hint = re.compile(r'"(?:description|patternErrorMessage)": "(?:\\.|[^"])*"')
    printed = (capgame("schema", "--lang", language).stdout for language in ("en", "zh"))
    english, chinese = (json.dumps(json.loads(one), ensure_ascii=False) for one in printed)
    assert hint.sub("", english) == hint.sub("", chinese)
    assert {one for one in hint.findall(chinese) if not HAN.search(one)} == set()


def test_editor_lint_reports_in_the_editor_language(capsys: pytest.CaptureFixture[str], tmp_path: Path) -> None:
    level = tmp_path / "mine.yaml"
    capgame("new", str(level))
    level.write_text(level.read_text("utf-8").replace("duration: 60s", "duration: long"), "utf-8")
    run(["lint", str(level), "--fast", "--json"], "zh_CN")
    assert HAN.search(str(json.loads(capsys.readouterr().out)["levels"][0]["findings"]))
