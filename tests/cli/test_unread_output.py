"""A command's exit code and files do not depend on whether its output can be written."""

from __future__ import annotations

import errno
import io
import os
import subprocess
import sys
from contextlib import redirect_stderr, redirect_stdout
from pathlib import Path

import pytest

from capgame.cli.app import COMMANDS, run

STALE_READ = """\
{:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok :f :write :value 1}
{:process 0 :type :invoke :f :write :value 2}
{:process 0 :type :ok :f :write :value 2}
{:process 1 :type :invoke :f :read :value nil}
{:process 1 :type :ok :f :read :value 1}
"""
LEVEL = """\
capgame: 1
id: small
cluster: {regions: {dc: {nodes: n1 n2 n3, clients: 4/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register, reads: 50%}
duration: 3s
score: {uptime: 10%}
"""
CHECK = ("check", "stale.edn", "--model", "register", "--junit", "out")
CASES = [  # the command, its exit code, and whether it writes the file `out`
    (CHECK, 1, True),
    ((*CHECK, "--json"), 1, True),
    (("run", "small.yaml", "--expect", "outcome is lost", "--save", "out"), 1, True),
    (("run", "small.yaml", "--save", "out"), 0, True),
    (("lint", "small.yaml", "--no-cache", "--jobs", "1"), 1, False),
    (("sweep", "small.yaml", "--seeds", "2", "--jobs", "1", "--out", "out"), 0, True),
    (("frontier", "small.yaml", "--svg", "out"), 0, True),
    (("run", "missing.yaml"), 2, False),
]


class FailingStream(io.StringIO):
    def __init__(self, number: int) -> None:
        super().__init__()
        self._number = number

    def write(self, _: str) -> int:
        raise OSError(self._number, os.strerror(self._number))


@pytest.fixture(autouse=True)
def inputs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("stale.edn").write_text(STALE_READ)
    Path("small.yaml").write_text(LEVEL)


def run_with_failing_streams(words: tuple[str, ...], number: int) -> int:
    with redirect_stdout(FailingStream(number)), redirect_stderr(FailingStream(number)):
        return run(words)


@pytest.mark.slow
@pytest.mark.parametrize(("words", "code", "writes"), CASES)
def test_a_closed_pipe_changes_nothing(words: tuple[str, ...], code: int, writes: bool) -> None:
    assert (run_with_failing_streams(words, errno.EPIPE), Path("out").exists()) == (code, writes)


@pytest.mark.slow
@pytest.mark.parametrize(("words", "code", "writes"), CASES)
def test_a_full_disk_turns_only_success_into_an_error(words: tuple[str, ...], code: int, writes: bool) -> None:
    assert (run_with_failing_streams(words, errno.ENOSPC), Path("out").exists()) == (code or 2, writes)


@pytest.mark.slow
@pytest.mark.parametrize("command", COMMANDS)
def test_every_command_survives_failing_streams(command: str) -> None:
    assert run_with_failing_streams((command, "--help"), errno.EPIPE) == 0
    assert run_with_failing_streams((command, "--help"), errno.ENOSPC) == 2


@pytest.mark.slow
def test_watching_stops_when_nobody_reads() -> None:
    assert run_with_failing_streams(("lint", "small.yaml", "--fast", "--watch"), errno.EPIPE) == 0


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="needs a POSIX shell and /dev/full")
@pytest.mark.parametrize("redirection", ["", ">&-", ">/dev/full 2>&1"])
def test_a_failed_check_exits_with_1_in_a_real_process(redirection: str) -> None:
    reader, writer = os.pipe()
    os.close(reader)
    script = f'exec "$@" {redirection}'
    finished = subprocess.run(
        ["sh", "-c", script, "sh", sys.executable, "-m", "capgame", *CHECK], stdout=writer, check=False
    )
    os.close(writer)
    assert (finished.returncode, Path("out").exists()) == (1, True)
