"""Running out of memory or crashing never exits with 1, which means a failed check."""

from __future__ import annotations

import json
import subprocess
import sys
from dataclasses import replace
from pathlib import Path
from xml.etree import ElementTree

import pytest

from capgame.checkers.history import read as history_read
from capgame.cli.app import run
from capgame.cli.checking import pipeline
from capgame.cli.commands import levels
from tests.support.quotes import QuotableText, quote

VALID = "0 :invoke :write 5\n0 :ok :write 5\n1 :invoke :read nil\n1 :ok :read 5\n"
INVALID = VALID.replace(":ok :read 5", ":ok :read 7")
MEGABYTE = 1 << 20


def full(*_: object, **__: object) -> None:
    raise MemoryError


@pytest.fixture
def histories(tmp_path: Path) -> list[str]:
    """Return the paths of a valid and an invalid history."""
    for name, text in (("a.txt", VALID), ("b.txt", INVALID)):
        (tmp_path / name).write_text(text)
    return [str(tmp_path / "a.txt"), str(tmp_path / "b.txt")]


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux enforces RLIMIT_AS")
def test_history_too_large_for_memory_is_unknown_and_the_next_is_checked(tmp_path: Path, histories: list[str]) -> None:
    """Runs in a subprocess with a real memory limit."""
    large, junit = tmp_path / "large.edn", tmp_path / "junit.xml"
    with large.open("w") as file:
        file.write('{:process 0 :type :invoke :f :write :value "')
        for _ in range(200):
            file.write("x" * MEGABYTE)
        file.write('"}\n')
    limited = f"""
import resource, sys
resource.setrlimit(resource.RLIMIT_AS, ({300 * MEGABYTE},) * 2)
from capgame.__main__ import main
sys.exit(main())"""
    words = ["check", str(large), histories[0], "--model", "register", "--json", "--junit", str(junit)]
    completed = subprocess.run([sys.executable, "-c", limited, *words], capture_output=True, text=True, check=False)
    assert (completed.returncode, completed.stderr) == (3, "")
    found = json.loads(completed.stdout)
    assert [one["verdict"] for one in found["histories"]] == ["unknown", "valid"]
    assert quote("check.no-memory-of", needed=845) in QuotableText(found["histories"][0]["why"])
    wrong = [[it.get("type") for it in case if it.get("type")] for case in ElementTree.parse(junit).getroot()[0]]
    assert wrong == [["unknown"], []]


@pytest.mark.parametrize("part", ["read_history", "report_lines"])
def test_memory_error_at_any_stage_gives_an_unknown_verdict(
    part: str, histories: list[str], monkeypatch, capsys
) -> None:
    monkeypatch.setattr(pipeline, part, full)
    assert run(["check", histories[1], "--model", "register", "--json"]) == 3
    found = json.loads(capsys.readouterr().out)
    assert (found["verdict"], found["operations"]) == ("unknown", None)
    assert QuotableText(found["why"]).startswith(quote("check.no-memory-of"))


@pytest.mark.parametrize("error", [MemoryError, RecursionError])
def test_verdict_is_kept_when_its_explanation_fails(error, histories: list[str], monkeypatch, capsys) -> None:
    def explain(*_: object) -> None:
        raise error

    monkeypatch.setattr(pipeline, "explain_first_anomaly", explain)
    assert run(["check", histories[1], "--model", "register"]) == 1
    output = QuotableText(capsys.readouterr().out)
    assert output.startswith(quote("check.headline-invalid"))
    assert quote("check.unexplained") in output


def test_crash_on_one_file_exits_3_and_the_others_are_checked(histories: list[str], monkeypatch, capsys) -> None:
    def read(file, name: str, **ways: object):
        if name == histories[1]:
            raise RecursionError("too deep")
        return recorded(file, name, **ways)

    recorded = history_read.read_history
    monkeypatch.setattr(pipeline, "read_history", read)
    assert run(["check", *reversed(histories), "--model", "register"]) == 3
    output = capsys.readouterr()
    first, second, _ = output.out.splitlines()
    assert quote("check.crashed", name="RecursionError", error="too deep") in QuotableText(first)
    assert QuotableText(second).startswith(quote("check.headline-valid"))
    assert "Traceback" in output.err


@pytest.mark.parametrize(("error", "code"), [(MemoryError, 3), (RecursionError, 70), (ZeroDivisionError, 70)])
def test_crash_or_memory_error_has_its_own_exit_code(error, code: int, monkeypatch, capsys) -> None:
    def act(_: object) -> int:
        raise error

    monkeypatch.setattr(levels, "LEVELS_COMMAND", replace(levels.LEVELS_COMMAND, run=act))
    assert run(["levels"]) == code
    output = capsys.readouterr().err
    assert ("Traceback" in output) == (code == 70)
    assert QuotableText(output.splitlines()[-1]).startswith(
        quote("cli.no-memory") if code == 3 else quote("cli.crashed", traceback="")
    )
