"""Every command has `--help` and `--version`."""

from __future__ import annotations

import pytest

from capgame.cli.app import COMMANDS, run
from capgame.render.text import text_width


@pytest.mark.sampled
@pytest.mark.parametrize("words", [[], *([name] for name in COMMANDS)], ids=["capgame", *COMMANDS])
def test_help_fits_80_columns(words: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert run([*words, "--help"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert max(map(len, lines)) <= 80


@pytest.mark.parametrize("language", ["en", "zh"])
def test_the_overview_has_one_line_per_command_with_the_game_first(language, capsys) -> None:
    assert run(["--help", "--lang", language]) == 0
    lines = capsys.readouterr().out.splitlines()
    names = [line.split()[0] for line in lines if line.startswith("  ")]
    assert names[: len(COMMANDS)] == list(COMMANDS)
    assert names[0] == "play"
    assert max(map(text_width, lines)) <= 80


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_accepts_version(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run([name, "--version"]) == 0
    assert capsys.readouterr().out.startswith("capgame ")
