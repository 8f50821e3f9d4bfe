"""`capgame save reset` and `capgame save path`."""

from __future__ import annotations

import io
import json
import shlex
from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.records.reset import BACKUP_FILE_NAME
from capgame.records.save_file import SAVE_FILE_NAME
from capgame.tui.progress.first_launch import is_first_launch, record_tutorial
from tests.support.command import capgame
from tests.support.platforms import needs_symlinks
from tests.support.results import make_result


class TerminalInput(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.fixture
def saves(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setenv("CAPGAME_SAVES", str(tmp_path))
    progress = Progress(tmp_path)
    progress.record(make_result())
    progress.choose(theme="nord")
    record_tutorial(progress, finished=True)
    return tmp_path


def test_a_reset_leads_to_a_first_launch_with_the_same_settings(saves: Path) -> None:
    assert capgame("save", "reset", "--yes").returncode == 0
    progress = Progress(saves)
    assert is_first_launch(progress)
    assert (progress.opened, progress.chosen("theme")) == (frozenset(), "nord")


def test_the_printed_command_brings_the_progress_back(saves: Path) -> None:
    command = capgame("save", "reset", "--yes").stdout.splitlines()[-1]
    assert capgame(*shlex.split(command)[1:]).returncode == 0
    assert Progress(saves).played == 1


def test_a_second_reset_keeps_the_first_backup(saves: Path) -> None:
    before = (saves / SAVE_FILE_NAME).read_bytes()
    capgame("save", "reset", "--yes")
    capgame("save", "reset", "--yes")
    assert (saves / BACKUP_FILE_NAME).read_bytes() == before


@pytest.mark.parametrize(("answer", "code", "played"), [("y\n", 0, 0), ("\n", 1, 1), ("no\n", 1, 1), ("", 1, 1)])
def test_a_reset_asks_first(saves: Path, monkeypatch: pytest.MonkeyPatch, answer: str, code: int, played: int) -> None:
    monkeypatch.setattr("sys.stdin", TerminalInput(answer))
    assert (run(["save", "reset"]), Progress(saves).played) == (code, played)


def test_without_a_terminal_a_reset_needs_yes(saves: Path) -> None:
    result = capgame("save", "reset", given="y\n")
    assert (result.returncode, Progress(saves).played) == (2, 1)
    assert "--yes" in result.stderr


@needs_symlinks
def test_nothing_is_reset_without_a_backup(saves: Path) -> None:
    (saves / BACKUP_FILE_NAME).symlink_to(saves / "missing" / "folder")
    assert (capgame("save", "reset", "--yes").returncode, Progress(saves).played) == (2, 1)


def test_a_save_from_a_newer_version_is_not_reset(saves: Path) -> None:
    (saves / SAVE_FILE_NAME).write_text(json.dumps({"capgame": 99}))
    assert capgame("save", "reset", "--yes").returncode == 3
    assert json.loads((saves / SAVE_FILE_NAME).read_text()) == {"capgame": 99}


def test_an_open_game_does_not_bring_the_old_progress_back(saves: Path) -> None:
    game = Progress(saves)
    capgame("save", "reset", "--yes")
    game.choose(theme="dracula")
    assert Progress(saves).played == 0


def test_path_prints_the_folder(saves: Path) -> None:
    assert capgame("save", "path").stdout == f"{saves}\n"


@pytest.mark.parametrize("words", [("export",), ("reset", "mine.json", "--yes"), ("path", "--yes"), ("rest",)])
def test_wrong_arguments_change_nothing(saves: Path, words: tuple[str, ...]) -> None:
    assert (capgame("save", *words).returncode, Progress(saves).played) == (2, 1)


def test_a_missing_file_argument_is_called_missing() -> None:
    assert capgame("save", "export").stderr.startswith(f"FILE: {tr('cli.given')} ")
