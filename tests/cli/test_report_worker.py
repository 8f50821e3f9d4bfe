"""A report is the same whether a worker or the command itself works out its account and its compared plays."""

import os
from pathlib import Path
from unittest import mock

import pytest

from capgame.analyses.reruns.forking import PLATFORM_CAN_FORK
from capgame.cli import report_worker
from capgame.render.report import capture
from capgame.runtime.pools import processes
from capgame.runtime.pools.base import WorkerLost
from tests.support.command import capgame
from tests.support.drills import ANY_REGION, TWO_PRODUCTS, level_file

pytestmark = pytest.mark.slow
needs_fork = pytest.mark.skipif(not PLATFORM_CAN_FORK, reason="needs fork")

SHORT_LEVEL = ANY_REGION.replace("duration: 12s", "duration: 5s")


@pytest.fixture(autouse=True)
def _in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def save_run(text, *options):
    capgame("run", str(level_file(Path(), text)), "--json", "--save", "a.capreplay", *options)


def report(monkeypatch, *, cores, can_fork):
    """Return the page, and whether the command worked out the account itself."""
    Path("a.html").unlink(missing_ok=True)
    with monkeypatch.context() as patch:
        summarize = mock.Mock(wraps=capture.summarize_run)
        patch.setattr(capture, "summarize_run", summarize)
        patch.setattr(os, "process_cpu_count", lambda: cores)
        patch.setattr(report_worker, "can_fork", lambda: can_fork)
        assert capgame("report", "a.capreplay", "--out", "a.html").returncode == 0
    return Path("a.html").read_text(encoding="utf-8"), summarize.called


@needs_fork
@pytest.mark.parametrize(
    ("text", "options"),
    [(SHORT_LEVEL, ("--move", "3.5s route eu n4")), (SHORT_LEVEL, ("--until", "3s")), (TWO_PRODUCTS, ())],
    ids=["a move", "stopped", "a drill of two products"],
)
def test_a_forked_worker_takes_over_the_analysis_and_changes_no_page(monkeypatch, text, options):
    save_run(text, *options)
    page, was_analysed_here = report(monkeypatch, cores=1, can_fork=True)
    assert was_analysed_here
    assert report(monkeypatch, cores=2, can_fork=True) == (page, False)


def test_without_fork_only_a_long_night_gets_a_worker(monkeypatch):
    save_run(SHORT_LEVEL)
    monkeypatch.setattr(report_worker, "MIN_DURATION_WITHOUT_FORK_US", 5_000_001)
    page, was_analysed_here = report(monkeypatch, cores=2, can_fork=False)
    assert was_analysed_here
    monkeypatch.setattr(report_worker, "MIN_DURATION_WITHOUT_FORK_US", 5_000_000)
    assert report(monkeypatch, cores=2, can_fork=False) == (page, False)


@pytest.mark.parametrize(("failing", "error"), [("submit", RuntimeError), ("_run", WorkerLost)])
def test_the_command_does_the_analysis_if_its_worker_fails(monkeypatch, failing, error):
    save_run(SHORT_LEVEL, "--until", "3s")
    expected = report(monkeypatch, cores=1, can_fork=False)
    broken = mock.Mock(side_effect=error)
    monkeypatch.setattr(processes.ProcessPool, failing, broken)
    monkeypatch.setattr(report_worker, "MIN_DURATION_WITHOUT_FORK_US", 0)
    assert report(monkeypatch, cores=2, can_fork=False) == expected
    assert broken.called
