"""The save survives a kill, a full disk, a concurrent game, a symlink and a newer version."""

from __future__ import annotations

import json
import os
import signal
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from capgame.game.results.schema import RunResult
from capgame.records.progress import Progress
from capgame.records.save_file import SAVE_FILE_NAME
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result
from tests.support.sampling import soak_size

resource = pytest.importorskip("resource", reason="needs POSIX resource limits and fork")
SYSTEM = ("posix", "_io", "fcntl")  # modules whose functions reach the system


def ending(level: str = "first-cut") -> RunResult:
    return make_result(level={"id": level, "hash": "", "title": ""}, offer="raft", outcome="won", stars=3, score=861)


def played(folder: Path) -> int:
    progress = Progress(folder)
    assert progress.warning == ""
    return progress.played


def forked(act: Callable[[], None]) -> int:
    """Run `act` in a child process and return its pid."""
    child = os.fork()
    if not child:
        try:
            act()
        finally:
            os._exit(0)
    return child


def killed_at(call: int, folder: Path) -> bool:
    """Record a run in a child that is killed after its n-th system call. Return whether it was killed."""
    left = call

    def count(_: object, event: str, function: Any) -> None:
        nonlocal left
        if event == "c_return" and (getattr(function, "__module__", None) or _home(function)) in SYSTEM:
            left -= 1
            if not left:
                os.kill(os.getpid(), signal.SIGKILL)

    def record() -> None:
        progress = Progress(folder)
        sys.setprofile(count)
        progress.record(ending())
        sys.setprofile(None)

    return os.WIFSIGNALED(os.waitpid(forked(record), 0)[1])


def _home(function: Any) -> str:
    """Methods of files have no module of their own."""
    return type(getattr(function, "__self__", None)).__module__


@pytest.mark.slow
def test_kill_at_any_system_call_leaves_a_valid_save(tmp_path: Path) -> None:
    """It is the old or the new one, and the next write removes temporary files."""
    Progress(tmp_path).record(ending())
    call, found, seen = 0, 1, set()
    while killed_at(call := call + 1, tmp_path):
        assert played(tmp_path) - found in {0, 1}
        seen |= {path.name for path in tmp_path.iterdir()}
        found = played(tmp_path)
    assert call > 15
    assert seen == {SAVE_FILE_NAME, f".{SAVE_FILE_NAME}.new", f".{SAVE_FILE_NAME}.lock"}
    assert played(tmp_path) == found + 1
    assert [path.name for path in tmp_path.iterdir()] == [SAVE_FILE_NAME]


@contextmanager
def room_for(size: int) -> Iterator[None]:
    """Limit the size of files that this process writes."""
    soft, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, hard))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, (soft, hard))


@pytest.mark.parametrize("stride", [37, pytest.param(soak_size(1, 7), marks=pytest.mark.soak)])
def test_disk_full_at_any_byte_loses_nothing(tmp_path: Path, stride: int) -> None:
    """The old file stays until there is space, and then gets all the pending runs."""
    progress = Progress(tmp_path)
    progress.record(ending())
    before = (tmp_path / SAVE_FILE_NAME).read_bytes()
    for size in range(0, len(before), stride):
        with room_for(size):
            progress.record(ending())
        assert quote("records.not-saved") in QuotableText(progress.warning)
        assert (tmp_path / SAVE_FILE_NAME).read_bytes() == before
    assert [path.name for path in tmp_path.iterdir()] == [SAVE_FILE_NAME]
    progress.catch_up()
    assert played(tmp_path) == size // stride + 2
    assert progress.warning == ""


def test_pending_changes_are_merged_with_those_of_another_game(tmp_path: Path) -> None:
    one, other = Progress(tmp_path), Progress(tmp_path)
    with room_for(10):
        one.record(ending())
        one.choose(plans={"a": 1})
    other.record(ending("two-rooms"))
    other.choose(plans={"b": 2})
    one.catch_up()
    assert played(tmp_path) == 2
    assert Progress(tmp_path).chosen("plans") == {"a": 1, "b": 2}


@pytest.mark.parametrize("rounds", [25, pytest.param(soak_size(1_000, 50), marks=pytest.mark.soak)])
def test_concurrent_games_lose_no_run(tmp_path: Path, rounds: int) -> None:
    def play() -> None:
        progress = Progress(tmp_path)
        for number in range(rounds):
            progress.record(ending(f"level-{number % 7}"))

    for game in (forked(play), forked(play)):
        assert os.waitpid(game, 0)[1] == 0
    assert played(tmp_path) == 2 * rounds
    assert [path.name for path in tmp_path.iterdir()] == [SAVE_FILE_NAME]


def test_symlinked_save_keeps_its_link_and_file_mode(tmp_path: Path) -> None:
    """The target need not exist yet."""
    kept, saves = tmp_path / "dotfiles" / "mine.json", tmp_path / "saves"
    kept.parent.mkdir()
    saves.mkdir()
    (saves / SAVE_FILE_NAME).symlink_to(kept)
    Progress(saves).record(ending())
    kept.chmod(0o640)
    Progress(saves).record(ending())
    assert (saves / SAVE_FILE_NAME).is_symlink()
    assert json.loads(kept.read_text())["levels"]["first-cut"]["played"] == 2
    assert kept.stat().st_mode & 0o777 == 0o640


def test_unreadable_newer_save_is_not_treated_as_damaged(tmp_path: Path) -> None:
    newer = json.dumps({"capgame": 2, "levels": [["first-cut", 3]]})
    (tmp_path / SAVE_FILE_NAME).write_text(newer)
    progress = Progress(tmp_path)
    progress.record(ending())
    assert quote("records.saved-by-newer") in QuotableText(progress.warning)
    assert progress.won_any
    assert [path.read_text() for path in tmp_path.iterdir()] == [newer]
