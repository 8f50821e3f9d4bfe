"""`capgame report`: its inputs, outputs and errors."""

from __future__ import annotations

import os
import re
from pathlib import Path

import pytest

from capgame.cli.app import run
from tests.support.platforms import needs_posix
from tests.support.quotes import QuotableText, quote

TESTS = Path(__file__).parents[2]


def test_replay_from_older_rules_is_reported_under_current_rules_with_a_warning(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    replay = (TESTS.parent / "saves/reference/first-cut.capreplay").read_text("ascii")
    old, out = tmp_path / "old.capreplay", tmp_path / "old.svg"
    old.write_text(re.sub("rules: .*", "rules: 4\nuntil: 1s", replay))
    assert run(["report", str(old), "--out", str(out)]) == 3
    assert quote("records.older-rules") in QuotableText(capsys.readouterr().err)
    picture = out.read_text("utf-8")
    assert ">1000<" in picture
    assert ">861<" not in picture


@pytest.mark.parametrize(
    ("words", "expected"),
    [(["--out", "{}/a.pdf"], quote("cli.a-file-ending", endings=".html…")), (["--format", "pdf"], "html")],
)
def test_unknown_format_is_rejected(
    tmp_path: Path, words: list[str], expected: str, capsys: pytest.CaptureFixture[str]
) -> None:
    replay = TESTS.parent / "saves/reference/first-cut.capreplay"
    assert run(["report", str(replay), *(word.format(tmp_path) for word in words)]) == 2
    assert expected in QuotableText(capsys.readouterr().err)


@pytest.mark.slow
def test_a_file_of_another_kind_is_overwritten_only_with_replace(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:  # fmt: skip
    """If one output exists, none is written."""
    replay, (new, old) = tmp_path / "a.capreplay", (tmp_path / "new.svg", tmp_path / "old.svg")
    text = (TESTS / "released/bfe882b/first-cut-stopped.capreplay").read_text("ascii")
    replay.write_text(text)
    old.write_text("my drawing")
    report = ["report", str(replay), "--out", str(new), "--out", str(old)]
    assert run(report) == 2
    assert quote("cli.other-file-there") in QuotableText(capsys.readouterr().err)
    assert (old.read_text(), new.exists()) == ("my drawing", False)
    run([*report, "--replace"])
    assert old.read_text("utf-8") == new.read_text("utf-8") != "my drawing"


def test_code_longer_than_a_file_name_is_accepted(capsys: pytest.CaptureFixture[str]) -> None:
    """A code with an embedded level is that long."""
    code = (TESTS / "released/1dcd161/codes.txt").read_text("ascii").splitlines()[-1].split()[-1]
    assert len(code) > 255
    assert run(["report", code, "--format", "pdf"]) == 2
    assert QuotableText(capsys.readouterr().err).startswith("--format: " + quote("errors.is-not", value="'pdf'"))


@needs_posix
def test_recording_can_be_read_from_a_pipe(capsys: pytest.CaptureFixture[str]) -> None:
    """As in `capgame report <(curl ...)`, which can be read only once."""
    reads, writes = os.pipe()
    with os.fdopen(writes, "wb") as pipe:
        pipe.write((TESTS.parent / "saves/reference/first-cut.capreplay").read_bytes())
    assert run(["report", f"/dev/fd/{reads}", "--format", "pdf"]) == 2
    os.close(reads)
    assert QuotableText(capsys.readouterr().err).startswith("--format: " + quote("errors.is-not", value="'pdf'"))


@pytest.mark.soak
@pytest.mark.parametrize("suffix", ["md", "html"])
def test_report_counts_overdrafts_instead_of_a_share_of_answers(tmp_path, suffix):
    replay, report = str(tmp_path / "r.capreplay"), tmp_path / f"r.{suffix}"
    run(["run", "payday", "--strategy", "crdt", "--json", "--save", replay])
    assert run(["report", replay, "--out", str(report)]) == 0
    text = report.read_text(encoding="utf-8")
    assert "at most 103 overdrafts" in text
    figures = (
        ["51 of 103 overdrafts"] if suffix == "md" else ["OVERDRAFTS</b> (correctness) max 103", "<span>51</span>"]
    )
    assert all(figure in text for figure in figures)
    assert "% correct" not in text
