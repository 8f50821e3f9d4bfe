"""Progress bars appear on standard error, and only if it is a terminal."""

import io
import os
import re
import sys
import threading
from unittest import mock

import pytest

from capgame.analyses.account import investigation
from capgame.analyses.account.nights import LevelNight
from capgame.cli import progress
from capgame.cli.app import run
from capgame.cli.progress import BatchProgressBar, DelayedProgressBar
from capgame.i18n import tr


class Stream(io.StringIO):
    def __init__(self, terminal):
        super().__init__()
        self._terminal = terminal

    def isatty(self):
        return self._terminal


@pytest.fixture
def stderr_is(monkeypatch):
    """Return a function that replaces stderr. The test must call it, because pytest swaps stderr after set-up."""
    monkeypatch.setattr(progress, "SHOW_AFTER_S", 0)
    monkeypatch.setattr(progress, "REFRESH_INTERVAL_S", 0)
    monkeypatch.setenv("TERM", "xterm")

    def put(terminal):
        monkeypatch.setattr(sys, "stderr", Stream(terminal))
        return sys.stderr

    return put


def test_bar_shows_progress_on_a_terminal_and_is_erased_at_the_end(stderr_is):
    stderr = stderr_is(terminal=True)
    seen, asked = threading.Event(), iter(range(1_000_000))

    def share():
        if next(asked) > 50:
            seen.set()
        return 0.47

    with DelayedProgressBar("first-cut", share):
        assert seen.wait(20)
        shown = stderr.getvalue()
    assert "47%" in shown
    assert "first-cut" in shown
    assert stderr.getvalue().endswith("\x1b[2K"), "the bar is taken away"


def test_bar_has_one_thread_which_has_ended_after_the_block(stderr_is):
    """A thread that outlived the block would keep the next step from forking."""
    stderr_is(terminal=True)
    threads_before = set(threading.enumerate())
    bar_threads = set()
    polled = threading.Event()

    def share():
        bar_threads.update(set(threading.enumerate()) - threads_before)
        polled.set()
        return 0.47

    with DelayedProgressBar("first-cut", share):
        assert polled.wait(20)
    assert [thread.is_alive() for thread in bar_threads] == [False]


def test_bar_is_not_drawn_or_polled_in_a_pipe(stderr_is):
    stderr = stderr_is(terminal=False)
    with DelayedProgressBar("first-cut", lambda: pytest.fail("nobody sees it")):
        pass
    assert stderr.getvalue() == ""


def test_escapes_in_an_item_name_are_sanitized(stderr_is):
    stderr = stderr_is(terminal=True)
    with BatchProgressBar("runs", 1) as bar:
        bar.complete_item("\x1b]0;mine\x07.txt")
    assert "?]0;mine?.txt" in stderr.getvalue()


def test_long_item_name_does_not_push_out_the_counts(stderr_is, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    stderr = stderr_is(terminal=True)
    with BatchProgressBar("runs", 60) as bar:
        bar.complete_item("folder/" * 20)
    shown = re.sub(r"\x1b\[[\d;?]*[a-zA-Z]", "", stderr.getvalue())
    done = tr("cli.bar-of", done=1, total=60, kind=tr("cli.bar-kind-runs"))
    assert re.search(rf" {done} \d:\d\d:\d\d {tr('cli.bar-left')} [\d-]:[\d-]{{2}}:[\d-]{{2}} folder/", shown)


def test_bar_never_moves_backwards(stderr_is, monkeypatch):
    """An item's total may grow, and a cached item reports no runs."""
    stderr_is(terminal=True)
    shown = mock.MagicMock()
    monkeypatch.setattr(progress, "_make_batch_progress", lambda *_: shown)
    with BatchProgressBar("levels", 3) as bar:
        bar.complete_item("remembered")
        bar.update_item("first-cut", 9, 10)
        bar.update_item("two-rooms", 5, 10)
        bar.update_item("two-rooms", 5, 20)
    assert [call.kwargs["completed"] for call in shown.update.call_args_list] == [1, 1, 1.4, 1.4]


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        "run first-cut --until 17s",
        "run first-cut --until 17s --account --json",
        "replay a.capreplay",
        "report a.capreplay --format md",
    ],
)
def test_the_account_may_use_every_core_and_has_no_thread_beside_it_on_a_terminal(
    stderr_is, monkeypatch, tmp_path, command
):
    monkeypatch.chdir(tmp_path)
    run(["run", "first-cut", "--until", "17s", "--json", "--save", "a.capreplay"])
    stderr = stderr_is(terminal=True)
    threads_before = set(threading.enumerate())
    calls = []

    def make_night(config, moves, stopped_us, jobs):
        calls.append((jobs, set(threading.enumerate()) - threads_before))  # a thread would keep it from forking
        return LevelNight(config, moves, stopped_us, jobs)

    monkeypatch.setattr(investigation, "LevelNight", make_night)
    monkeypatch.setattr(os, "process_cpu_count", lambda: 5)
    assert run(command.split()) == 0
    assert calls == [(5, set())]
    assert tr("cli.tracing") in stderr.getvalue()
    assert stderr.getvalue().endswith("\x1b[2K"), "the line is taken away"
