"""A command writes a file completely, or leaves the old one."""

from __future__ import annotations

import os
import threading
from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.runtime import files
from tests.support.quotes import QuotableText, quote

resource = pytest.importorskip("resource", reason="needs POSIX resource limits")
SMALL = str(Path(__file__).parents[1] / "authoring" / "lint" / "small.yaml")
QUICK = ("run", "first-cut", "--until", "1s", "--save")


def test_a_full_disk_leaves_the_old_replay(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """The error names the file, and no temporary file remains."""
    path = tmp_path / "mine.capreplay"
    path.write_text("capgame replay 1, old")
    soft, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (300, hard))
    try:
        assert run([*QUICK, str(path)]) == 2
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, (soft, hard))
    assert quote("errors.is-not", value="…mine.capreplay'", expected=quote("errors.a-writable-file")) in QuotableText(
        capsys.readouterr().err
    )
    assert [file.read_text() for file in tmp_path.iterdir()] == ["capgame replay 1, old"]
    assert run([*QUICK, str(path)]) == 0
    assert path.read_text().startswith("capgame replay 1\n")


def test_dash_is_rejected_as_an_output_path(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """For input it means stdin, so a file named `-` would be a surprise."""
    monkeypatch.chdir(tmp_path)
    assert run([*QUICK, "-"]) == 2
    assert [*tmp_path.iterdir()] == []


def test_sweep_prints_its_results_before_failing_on_a_full_disk(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    soft, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100, hard))
    try:
        sweep = ("sweep", SMALL, "--strategies", "raft", "--seeds", "1", "--jobs", "1")
        assert run([*sweep, "--out", str(tmp_path / "o.csv")]) == 2
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, (soft, hard))
    output = capsys.readouterr()
    assert "small" in output.out
    assert quote("errors.is-not", value="…o.csv'", expected=quote("errors.a-writable-file")) in QuotableText(output.err)


def test_full_disk_leaves_no_partial_new_level(tmp_path: Path) -> None:
    """A partial file would block the next attempt."""
    path = tmp_path / "mine.yaml"
    soft, hard = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (300, hard))
    try:
        assert run(["new", str(path)]) == 2
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, (soft, hard))
    assert run(["new", str(path)]) == 0


def test_fifos_and_open_descriptors_are_written_in_place(tmp_path: Path) -> None:
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    read: list[str] = []
    reader = threading.Thread(target=lambda: read.append(pipe.read_text()), daemon=True)
    reader.start()
    files.write_atomically(pipe, ["one\n", "two\n"])
    reader.join(5)
    assert read == ["one\ntwo\n"]
    with (tmp_path / "open").open("w+") as file:
        files.write_atomically(Path(f"/dev/fd/{file.fileno()}"), "three")
        assert (tmp_path / "open").read_text() == "three"
        assert os.path.samestat(os.fstat(file.fileno()), (tmp_path / "open").stat())
