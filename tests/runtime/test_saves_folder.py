"""The save is found wherever a version of platformdirs put it."""

from __future__ import annotations

import os
import sys
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.records.progress import Progress
from capgame.runtime.saves_folder import SAVES_VARIABLE, saves_folder
from tests.support.command import capgame

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="simulates macOS and Linux")

LIBRARY = "home/Library/Application Support/capgame"
SHARE = "home/.local/share/capgame"
XDG = "xdg/capgame"


@pytest.fixture(autouse=True)
def installed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("capgame.runtime.saves_folder.__file__", str(tmp_path / "site" / "capgame" / "runtime" / "x"))
    monkeypatch.setenv(SAVES_VARIABLE, "")
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "xdg"))


def simulate(monkeypatch: pytest.MonkeyPatch, platform: str, answer: Path | None) -> None:
    """Make platformdirs give this answer, or raise as it does without a home directory."""

    def user_data_path(*_: object, **__: object) -> Path:
        if answer is None:
            raise RuntimeError("could not determine the home directory")
        return answer

    monkeypatch.setattr("platformdirs.user_data_path", user_data_path)
    monkeypatch.setattr("capgame.runtime.saves_folder.sys", type("sys", (), {"platform": platform}))


@pytest.mark.parametrize("answer", [LIBRARY, XDG])
@pytest.mark.parametrize("saved", [LIBRARY, XDG])
def test_save_on_macos_is_found_in_either_folder(tmp_path: Path, monkeypatch, answer: str, saved: str) -> None:
    simulate(monkeypatch, "darwin", tmp_path / answer)
    assert saves_folder() == tmp_path / LIBRARY
    (tmp_path / answer).mkdir(parents=True)
    Progress(tmp_path / saved).choose(theme="nord")
    assert saves_folder() == tmp_path / saved


@pytest.mark.parametrize(("newer", "older"), [(LIBRARY, XDG), (XDG, LIBRARY)])
def test_newer_of_two_saves_is_used_and_the_older_is_named(tmp_path: Path, monkeypatch, newer: str, older: str) -> None:
    simulate(monkeypatch, "darwin", tmp_path / XDG)
    for folder in (newer, older):
        Progress(tmp_path / folder).choose(theme="nord")
    os.utime(tmp_path / older / "progress.json", (1, 1))
    result = capgame("save", "path")
    assert result.stdout == f"{tmp_path / newer}\n"
    assert str(tmp_path / older) in result.stderr
    assert str(tmp_path / newer) not in result.stderr


def test_data_home_on_linux_is_a_separate_profile(tmp_path: Path, monkeypatch) -> None:
    simulate(monkeypatch, "linux", tmp_path / XDG)
    Progress(tmp_path / SHARE).choose(theme="nord")
    assert saves_folder() == tmp_path / XDG


@pytest.mark.parametrize("answer", [Path(XDG), None])
def test_relative_data_home_is_used_only_if_it_holds_a_save(tmp_path: Path, monkeypatch, answer: Path | None) -> None:
    simulate(monkeypatch, "linux", answer)
    monkeypatch.setenv("XDG_DATA_HOME", "xdg")
    assert saves_folder() == tmp_path / SHARE
    Progress(tmp_path / XDG).choose(theme="nord")
    assert saves_folder() == tmp_path / XDG


@pytest.mark.parametrize("answer", [Path("~/.local/share/capgame"), None])
def test_without_a_home_an_old_save_is_found_but_none_is_started(tmp_path: Path, monkeypatch, answer) -> None:
    simulate(monkeypatch, "linux", answer)
    monkeypatch.delenv("HOME")
    monkeypatch.delenv("XDG_DATA_HOME")
    monkeypatch.setattr("pwd.getpwuid", {}.__getitem__)
    for chosen in (None, "~/saves"):
        with pytest.raises(BadInput, match="--saves"):
            saves_folder(chosen)
    Progress(tmp_path / "~/.local/share/capgame").choose(theme="nord")
    assert saves_folder() == tmp_path / "~/.local/share/capgame"
