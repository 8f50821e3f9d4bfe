"""What is in a folder that may not be entered is neither skipped nor said to be missing."""

import errno
import os
import shutil
from pathlib import Path

import pytest

from capgame.tui.playground.saving import TITLE_ROW, SaveForm
from tests.support.command import capgame
from tests.support.platforms import needs_posix

pytestmark = needs_posix  # on Windows, `Path.exists` doesn't go through `os.stat`

DENIED = os.strerror(errno.EACCES)


@pytest.fixture
def lock(monkeypatch):
    """Return a function that denies access to what a folder holds. `chmod` would not stop root."""

    def lock_folder(folder):
        def guarded(call):
            def guard(path, *arguments, **options):
                if not isinstance(path, int) and folder in Path(os.fsdecode(path)).parents:
                    raise PermissionError(errno.EACCES, DENIED, os.fspath(path))
                return call(path, *arguments, **options)

            return guard

        for name, call in (("os.stat", os.stat), ("io.open", open), ("builtins.open", open)):
            monkeypatch.setattr(name, guarded(call))

    return lock_folder


def test_a_report_with_a_locked_client_gets_no_verdict(tmp_path, lock):
    report = shutil.copytree(Path(__file__).parent / "histories" / "etcd-member-id", tmp_path / "report")
    assert capgame("check", str(report)).returncode == 0
    lock(report / "client-2")
    outcome = capgame("check", str(report))
    assert (outcome.returncode, DENIED in outcome.stderr) == (2, True)


@pytest.mark.parametrize("action", [("reset", "--yes"), ("export", "out.json")])
def test_a_locked_save_is_not_said_to_be_missing(tmp_path, monkeypatch, lock, action):
    monkeypatch.chdir(tmp_path)
    saves = tmp_path / "locked"
    saves.mkdir()
    (saves / "progress.json").write_text('{"capgame": 1}')
    lock(saves)
    outcome = capgame("save", *action, "--saves", str(saves))
    assert (outcome.returncode, DENIED in outcome.stderr.splitlines()[-1]) == (2, True)


def test_the_playground_does_not_take_a_level_in_a_locked_folder_for_a_free_name(tmp_path, lock):
    form = SaveForm(lambda _: False, "", "", folders=True)
    answers = {TITLE_ROW: "Mine", "file": str(tmp_path / "mine.yaml")}
    assert form.validate(answers) == ""
    lock(tmp_path)
    assert DENIED.lower() in form.validate(answers).lower()


@pytest.fixture
def submissions(tmp_path):
    for student in ("ann", "bob"):
        (tmp_path / "class" / student).mkdir(parents=True)
        capgame("run", "first-cut", "--save", str(tmp_path / "class" / student / "run.capreplay"))
    return tmp_path / "class"


@pytest.mark.slow
def test_rank_refuses_a_replay_in_a_locked_folder(submissions, lock):
    lock(submissions / "ann")
    outcome = capgame("rank", str(submissions))
    assert (outcome.returncode, DENIED in outcome.stdout + outcome.stderr) == (1, True)


@pytest.mark.soak
def test_rank_names_a_folder_that_it_cannot_list(submissions, monkeypatch):
    monkeypatch.chdir(submissions.parent)  # the message would shorten a long path
    unlisted = Path("class", "cy")
    unlisted.mkdir()
    assert str(unlisted) not in capgame("rank", "class").stderr
    monkeypatch.setattr("os.access", lambda path, _: Path(path) != unlisted)
    assert str(unlisted) in capgame("rank", "class").stderr
