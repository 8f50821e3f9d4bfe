"""The commands `lint`, `new` and `schema`."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import time
from functools import partial
from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_file
from capgame.levels.template import new_level_text
from tests.support.quotes import QuotableText, quote

ROOT = Path(__file__).parents[3]
CAPGAME = [sys.executable, "-m", "capgame"]


@pytest.fixture
def quick(tmp_path: Path) -> Path:
    """A level that fails the lint within a few short runs."""
    text = (Path(__file__).parent / "small.yaml").read_text(encoding="utf-8")
    path = tmp_path / "quick.yaml"
    path.write_text(text.replace("id: small", "id: quick").replace("for: 18s", "for: 1s"), encoding="utf-8")
    return path


@pytest.mark.slow
def test_lint_json_lists_findings_and_exits_1(quick: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Each finding has its rule, position, trial, outcome and a command that repeats it."""
    assert run(["lint", str(quick), "--json", "--jobs", "1"]) == 1
    document = json.loads(capsys.readouterr().out)
    assert list(document) == ["format", "clean", "levels", "pack"]
    assert (document["format"], document["clean"]) == ("capgame-lint-1", False)
    (level,) = document["levels"]
    assert list(level) == ["level", "path", "clean", "rules", "skipped", "runs", "nights", "findings", "notes"]
    assert (level["level"], level["path"], level["clean"]) == ("quick", str(quick), False)
    assert level["rules"][0] == "schema"
    rules = {finding["rule"] for finding in level["findings"]}
    assert rules <= set(level["rules"])
    assert {"left-alone", "plays"} <= rules
    for finding in level["findings"]:
        assert list(finding) == ["rule", "where", "tried", "happened", "again"]
        assert finding["again"].startswith("capgame run ")
        assert all(finding.values())


@pytest.mark.slow
def test_lint_text_wraps_prose_but_not_paths_or_commands(quick: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["lint", str(quick), "--jobs", "1"]) == 1
    lines = capsys.readouterr().out.splitlines()
    assert lines[0].startswith(f"{quick}:")
    assert any("[left-alone]" in line for line in lines)
    long = [line for line in lines if len(line) > 80]
    assert all(line.strip().startswith(("capgame run ", str(quick), "quick (")) for line in long)


def test_fast_lint_reports_schema_errors_without_running(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """It covers every file of a folder except playtests."""
    (tmp_path / "one.yaml").write_text(new_level_text("one"), encoding="utf-8")
    (tmp_path / "two.yaml").write_text(new_level_text("two").replace("act: 1", "act: one"), encoding="utf-8")
    (tmp_path / "three.yaml").write_text(new_level_text("four"), encoding="utf-8")
    (tmp_path / "not.playtest.yaml").write_text("level: one\n", encoding="utf-8")
    assert run(["lint", "--fast", "--json", str(tmp_path)]) == 1
    levels = json.loads(capsys.readouterr().out)["levels"]
    assert [level["clean"] for level in levels] == [True, False, False]
    assert [level["runs"] for level in levels] == [0, 0, 0]
    places = [finding["where"] for level in levels for finding in level["findings"]]
    assert places == [f"{tmp_path / 'three.yaml'}:5:5", f"{tmp_path / 'two.yaml'}:7:6"]


@pytest.mark.soak
def test_the_shipped_levels_have_no_schema_findings(capsys: pytest.CaptureFixture[str]) -> None:
    """Without a path, all are linted. An id works too."""
    assert run(["lint", "--fast"]) == 0
    assert run(["lint", "--fast", "first-cut"]) == 0
    assert "first-cut" in capsys.readouterr().out


@pytest.mark.parametrize(
    "words",
    [["none.yaml"], ["no-such-level"], ["some.playtest.yaml"], ["--jobs", "0"], ["--jobs", "many"], ["--watch", "-"]],
)
@pytest.mark.slow
def test_bad_lint_argument_exits_2_with_empty_stdout(
    words: list[str], capsys: pytest.CaptureFixture[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    assert run(["lint", *words]) == 2
    output = capsys.readouterr()
    assert output.out == ""
    assert words[-1] in output.err


def test_linting_an_empty_folder_is_an_error(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["lint", str(tmp_path)]) == 2
    assert tr("cli.a-folder-of-levels", suffix=".yaml") in capsys.readouterr().err


def test_lint_rejects_json_with_watch(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["lint", "--json", "--watch"]) == 2
    assert "--watch" in capsys.readouterr().err


@pytest.mark.slow
def test_lint_watch_reports_a_change_and_exits_130_on_interrupt(tmp_path: Path) -> None:
    path = tmp_path / "mine.yaml"
    path.write_text(new_level_text("mine"), encoding="utf-8")
    command = [*CAPGAME, "lint", "--fast", "--watch", str(tmp_path)]
    environment = os.environ | {"PYTHONPATH": str(ROOT)}
    heard = partial(signal.signal, signal.SIGINT, signal.SIG_DFL)  # what a shell starts behind itself ignores it
    with subprocess.Popen(
        command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=environment, preexec_fn=heard
    ) as shell:
        assert shell.stdout is not None
        assert shell.stderr is not None
        try:
            assert shell.stdout.readline().startswith("mine (")
            path.write_text(new_level_text("mine").replace("act: 1", "act: one"), encoding="utf-8")
            assert shell.stdout.readline().startswith(f"{path}:7:6:")
            time.sleep(0.1)
            shell.send_signal(signal.SIGINT)
            assert shell.wait(timeout=10) == 130
            assert shell.stderr.read() == tr("cli.interrupted") + "\n"
        finally:
            shell.kill()


def test_new_rejects_an_existing_or_invalid_path(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "mine.yaml"
    path.write_text("mine", encoding="utf-8")
    for name in (str(path), str(tmp_path / "no" / "where.yaml"), str(tmp_path / "My Level.yaml"), "level"):
        assert run(["new", name]) == 2
        assert Path(name).name in capsys.readouterr().err  # a long path loses its middle
    assert path.read_text(encoding="utf-8") == "mine"


def test_template_takes_its_id_and_title_from_the_name() -> None:
    assert new_level_text("two-clocks").splitlines()[4:6] == ["id: two-clocks", "title: Two clocks"]
    assert new_level_text("two-clocks") != find_level("first-cut").source


def test_new_like_copies_a_level_under_a_new_name(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Comments are kept. An unknown source level leaves no file."""
    path = tmp_path / "my-cut.yaml"
    assert run(["new", str(path), "--like", "first-cut"]) == 0
    assert quote("search.new-like", id="first-cut") in QuotableText(capsys.readouterr().out)
    made, like = load_file(path), find_level("first-cut")
    assert (made.id, made.title, made.faults) == ("my-cut", "My cut", like.faults)
    changed = [line for line in made.source.splitlines() if line not in like.source.splitlines()]
    assert changed == [
        "# yaml-language-server: $schema=level.schema.json",
        "id: my-cut",
        "title: My cut",
        "# copied from first-cut",
    ]
    assert run(["new", str(tmp_path / "other.yaml"), "--like", "first-cat"]) == 2
    assert quote("errors.did-you-mean", names="first-cut…") in QuotableText(capsys.readouterr().err)
    assert not (tmp_path / "other.yaml").exists()


def test_lint_of_a_folder_starts_with_the_invalid_file_and_names_it_last(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    Path("good.yaml").write_text(new_level_text("good"), encoding="utf-8")
    Path("worse.yaml").write_text("", encoding="utf-8")
    assert run(["lint", "--fast", "."]) == 1
    lines = capsys.readouterr().out.splitlines()
    assert lines[0].startswith("worse.yaml:1:1: ")
    assert lines[-1] == tr("lint.failed", failed=1, total=2, names="worse.yaml")
