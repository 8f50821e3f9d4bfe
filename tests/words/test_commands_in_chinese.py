"""Commands speak Chinese to people, and what they write for programs is the same in both languages."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from command import capgame

from capgame.cli.app import COMMANDS
from capgame.draw.cells import width_of
from capgame.levels.catalogue import shipped_folder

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
    assert max(map(width_of, lines)) <= 80
    assert [line for line in lines[:-2] if line and not HAN.search(line)] == []


def test_an_error_and_its_advice_are_translated() -> None:
    assert capgame("runn", "--lang", "zh").stderr == "capgame：'runn' 不是命令。是想写 run 吗？\n"


def test_a_mistake_within_a_cut_has_the_same_column(tmp_path: Path) -> None:
    text = next(shipped_folder().glob("1-*/first-cut.yaml")).read_text("utf-8")
    assert "cut: n3 | n1 n2" in text
    level = tmp_path / "first-cut.yaml"
    level.write_text(text.replace("cut: n3 | n1 n2", "cut: n3 | n1 n3"), "utf-8")
    english, chinese = (capgame("run", str(level), "--lang", language).stderr for language in ("en", "zh"))
    assert HAN.search(chinese)
    assert re.findall(r":\d+:\d+:", english) == re.findall(r":\d+:\d+:", chinese) != []


def test_a_verdict_is_translated_and_junit_is_not(tmp_path: Path) -> None:
    asked = ("check", "-", "--model", "register", "--lang")
    assert capgame(*asked, "zh", given=STALE).stdout.startswith("不合法：")
    for language in ("en", "zh"):
        assert capgame(*asked, language, "--junit", str(tmp_path / language), given=STALE).returncode == 1
    assert (tmp_path / "en").read_bytes() == (tmp_path / "zh").read_bytes()


def test_replays_and_histories_are_the_same_to_the_byte(tmp_path: Path) -> None:
    for language in ("en", "zh"):
        files = ("--save", str(tmp_path / f"{language}.capreplay"), "--history", str(tmp_path / f"{language}.edn"))
        capgame("run", "first-cut", "--strategy", "pb-async", "--until", "20s", *files, "--lang", language)
    for suffix in ("capreplay", "edn"):
        assert (tmp_path / f"en.{suffix}").read_bytes() == (tmp_path / f"zh.{suffix}").read_bytes()
