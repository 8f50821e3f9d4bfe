"""Argument parsing, exit codes, and behaviour in a pipe."""

from __future__ import annotations

import gc
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from capgame.cli import arguments
from capgame.cli.app import run
from capgame.cli.arguments import parse_arguments
from capgame.cli.output import print_table
from capgame.cli.run_options import parse_knobs
from capgame.errors import BadInput, CapgameError
from capgame.runtime.named_files import read_text, write_text
from tests.support.platforms import needs_posix_shell
from tests.support.quotes import QuotableText, is_not, quote, refusal

ROOT = Path(__file__).parents[2]
CAPGAME = [sys.executable, "-m", "capgame"]


def test_unknown_command_exits_2_and_suggests_the_nearest(capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["fault"]) == 2
    output = capsys.readouterr()
    assert not output.out
    assert (
        output.err
        == "capgame: " + is_not("fault", "cli.a-command") + " — " + quote("errors.did-you-mean", names="faults") + "\n"
    )


@pytest.mark.parametrize("words", [["--saves", "mine", "run", "first-cut"], ["--ink", "line", "run", "--seed", "7"]])
def test_command_after_an_option_gets_advice_to_put_it_first(
    words: list[str], capsys: pytest.CaptureFixture[str]
) -> None:
    assert run(words) == 2
    assert (
        capsys.readouterr().err
        == "capgame: " + is_not("run", "cli.an-option") + " — " + quote("cli.command-first", command="run") + "\n"
    )


def test_unknown_option_suggests_the_nearest() -> None:
    """A misspelt option is not taken for a value."""
    with refusal("errors.did-you-mean", names="--seed"):
        parse_arguments("capgame run", [arguments.LEVEL, arguments.SEED], ["--sed", "7", "first-cut"])


@pytest.mark.parametrize("words", [[], ["first-cut", "--seed"]])
def test_missing_argument_points_at_help(words: list[str]) -> None:
    with pytest.raises(CapgameError, match=quote("cli.see-help", prog="capgame run").pattern):
        parse_arguments("capgame run", [arguments.LEVEL, arguments.SEED], words)


@pytest.mark.parametrize("words", [["--seed", ""], ["--seed="], ["--move", ""]])
def test_empty_option_value_is_rejected(words: list[str]) -> None:
    """An unset shell variable must not select the default."""
    with refusal("cli.empty-advice"):
        parse_arguments("capgame run", [arguments.LEVEL, arguments.SEED, arguments.MOVE], ["first-cut", *words])


@pytest.mark.parametrize("pair", ["reads", "=local", "reads=local reads=log"])
def test_malformed_or_repeated_knob_is_rejected(pair: str) -> None:
    with pytest.raises(BadInput):
        parse_knobs(pair.split())


@pytest.mark.slow
def test_play_without_a_terminal_exits_2_and_suggests_run() -> None:
    for words in ([], ["play", "first-cut"]):
        completed = subprocess.run(
            [*CAPGAME, *words], cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, check=False
        )
        assert completed.returncode == 2
        assert not completed.stdout
        assert completed.stderr.count(b"\n") == 1
        assert b"capgame run" in completed.stderr


@pytest.mark.parametrize("words", [[], ["play", "first-cut"]])
def test_a_folder_with_a_broken_level_is_refused_before_the_game_opens(
    words: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("capgame.cli.terminal._is_terminal", lambda _stream: True)
    monkeypatch.setattr("capgame.tui.app.launch.launch_game", lambda *_args, **_more: 0)
    (tmp_path / "port.yaml").write_text("- 80\n")
    assert run([*words, "--levels", str(tmp_path)]) == 2
    assert "port.yaml:1:1: file: " + quote("errors.is-not-at-all", expected=quote("loader.no-mapping")) in QuotableText(
        capsys.readouterr().err
    )
    assert gc.isenabled()  # or every later test leaves its runs in memory: gigabytes


@pytest.mark.slow
@needs_posix_shell
def test_closed_stdin_is_not_treated_as_a_terminal() -> None:
    """`sys.stdin` is None when the shell closes it."""
    completed = subprocess.run(
        ["sh", "-c", f"{sys.executable} -m capgame <&-"], cwd=ROOT, capture_output=True, check=False
    )
    assert (completed.returncode, completed.stdout) == (2, b"")


@pytest.mark.slow
def test_broken_pipe_prints_no_error() -> None:
    reader, writer = os.pipe()
    os.close(reader)
    completed = subprocess.run([*CAPGAME, "moves"], cwd=ROOT, stdout=writer, stderr=subprocess.PIPE, check=False)
    os.close(writer)
    assert completed.stderr == b""


@pytest.mark.slow
@pytest.mark.skipif(not Path("/dev/full").exists(), reason="needs /dev/full")
def test_full_disk_exits_2_with_one_line() -> None:
    with Path("/dev/full").open("w") as full:
        completed = subprocess.run([*CAPGAME, "moves"], cwd=ROOT, stdout=full, stderr=subprocess.PIPE, check=False)
    assert completed.returncode == 2
    assert QuotableText(completed.stderr.decode()).startswith(quote("cli.stdout-failed"))
    assert completed.stderr.count(b"\n") == 1


def test_output_works_in_an_ascii_locale() -> None:
    environment = os.environ | {"PYTHONIOENCODING": "ascii", "PYTHONUTF8": "0"}
    completed = subprocess.run([*CAPGAME, "fault"], cwd=ROOT, env=environment, capture_output=True, check=False)
    assert completed.returncode == 2
    assert quote("errors.did-you-mean", names="faults") in QuotableText(completed.stderr.decode())


@pytest.mark.parametrize("name", ["faults", "moves", "strategies", "levels"])
def test_list_commands_print_one_json_document(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    """`--json` prints one document with the list under the command's name."""
    assert run([name, "--json"]) == 0
    assert json.loads(capsys.readouterr().out)[name]


@pytest.mark.parametrize("name", ["faults", "moves", "strategies", "levels"])
def test_list_commands_fit_80_columns(name: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run([name]) == 0
    assert max(map(len, capsys.readouterr().out.splitlines())) <= 80


@pytest.mark.parametrize("words", [["faults", "cutt"], ["strategies", "rafd"], ["--ink", "ful"]])
def test_unknown_list_entry_suggests_the_nearest(words: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert run(words) == 2
    assert quote("errors.did-you-mean") in QuotableText(capsys.readouterr().err)


def test_print_table_strips_terminal_escapes(capsys: pytest.CaptureFixture[str]) -> None:
    """Cells may come from untrusted levels."""
    print_table(("a", "b"), [("\x1b[31m", "x")])
    assert "\x1b" not in capsys.readouterr().out


def test_unusable_file_error_names_the_option(tmp_path: Path) -> None:
    """Missing, too long, not text, not writable."""
    (tmp_path / "long").write_bytes(b"x" * 11)
    (tmp_path / "binary").write_bytes(b"\xff")
    for name in ("missing", "long", "binary", "."):
        with pytest.raises(BadInput, match="--moves"):
            read_text(str(tmp_path / name), "--moves", 10)
    with pytest.raises(BadInput, match="--save"):
        write_text(str(tmp_path / "no" / "where"), "--save", [])
