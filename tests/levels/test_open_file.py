"""The editor's file: external changes and full disks never lose text."""

from __future__ import annotations

import errno
import os
from pathlib import Path
from typing import Any

import pytest

from capgame.errors import BadInput
from capgame.levels.editing.open_file import OpenFile
from tests.support.quotes import quote, refusal


def opened(folder: Path, text: str = "id: night\n") -> OpenFile:
    path = folder / "night.yaml"
    path.write_text(text)
    return OpenFile(path, folder / "drafts")


def test_external_change_is_reported_once_the_file_is_stable(tmp_path: Path) -> None:
    """Editors may write in two steps, or rename another file over it."""
    file = opened(tmp_path)
    assert file.poll() is None
    file.path.write_text("id: ni")
    assert file.poll() is None
    file.path.write_bytes(b"id: night\n# theirs\n")
    assert file.poll() is None
    assert file.poll() == b"id: night\n# theirs\n"
    assert file.poll() is None
    (tmp_path / "new").write_bytes(b"id: other\n")
    file.path.unlink()
    assert file.poll() is None
    (tmp_path / "new").rename(file.path)
    assert [file.poll(), file.poll()] == [None, b"id: other\n"]


def test_saving_over_an_external_change_keeps_a_backup(tmp_path: Path) -> None:
    file = opened(tmp_path)
    file.path.write_text("theirs\n")
    kept = file.save("mine\n")
    assert kept is not None
    assert (file.path.read_text(), kept.read_text()) == ("mine\n", "theirs\n")
    assert file.save("mine again\n") is None


def test_failed_save_is_reported_and_leaves_the_file_unchanged(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    file = opened(tmp_path)
    file.path.chmod(0o444)
    with refusal("night.yaml…read-only…" + quote("loader.text-kept")):
        file.save("mine\n")
    file.path.chmod(0o644)

    def full(*_: Any) -> None:
        raise OSError(errno.ENOSPC, os.strerror(errno.ENOSPC))

    monkeypatch.setattr("capgame.levels.editing.open_file.write_document", full)
    with pytest.raises(BadInput, match="no space left"):
        file.save("mine\n")
    assert file.path.read_text() == "id: night\n"


def test_draft_persists_until_the_file_is_saved(tmp_path: Path) -> None:
    file = opened(tmp_path)
    assert file.draft() is None
    file.keep_draft("id: night\n# not yet saved\n")
    later = OpenFile(file.path, tmp_path / "drafts")
    assert later.draft() == "id: night\n# not yet saved\n"
    later.save("id: night\n# not yet saved\n")
    assert OpenFile(file.path, tmp_path / "drafts").draft() is None
