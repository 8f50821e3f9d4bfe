"""A report is the same whether a worker or the command itself works out its account and its compared plays."""

import os
import re
from pathlib import Path
from unittest import mock

import pytest

from capgame.analyses.reruns.forking import PLATFORM_CAN_FORK
from capgame.cli import report_worker
from capgame.render.report import capture
from capgame.runtime.pools import processes
from capgame.runtime.pools.base import WorkerLost
from tests.support.command import capgame
from tests.support.drills import ANY_REGION, CLUSTER, TWO_PRODUCTS, level_file

pytestmark = pytest.mark.slow
needs_fork = pytest.mark.skipif(not PLATFORM_CAN_FORK, reason="needs fork")

SHORT_LEVEL = ANY_REGION.replace("duration: 12s", "duration: 5s")
NAMED_PLACES = (
    CLUSTER.replace("duration: 12s", "duration: 5s").replace("election-timeout: 500ms", "election-timeout: 3s")
    + """\
faults: [{at: 1s, crash: east}]
plays: [{name: reference, strategy: raft, knobs: {place: 1-2-2, leader: west}}]
debrief: {nouns: {places: {west: Oregon}}}
"""
)


@pytest.fixture(autouse=True)
def _in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def save_run(text, *options):
    capgame("run", str(level_file(Path(), text)), "--json", "--save", "a.capreplay", *options)


def report(monkeypatch, *options, cores, can_fork, exit_code=0):
    """Return the report in three formats, and whether the command worked out the account itself."""
    paths = [Path("a.html"), Path("a.md"), Path("a.cast")]
    with monkeypatch.context() as patch:
        summarize = mock.Mock(wraps=capture.summarize_run)
        patch.setattr(capture, "summarize_run", summarize)
        patch.setattr(os, "process_cpu_count", lambda: cores)
        patch.setattr(report_worker, "can_fork", lambda: can_fork)
        outputs = [f"--out={path}" for path in paths]
        assert capgame("report", "a.capreplay", *outputs, *options).returncode == exit_code
    return [path.read_text(encoding="utf-8") for path in paths], summarize.called


@needs_fork
@pytest.mark.parametrize(
    ("text", "options"),
    [(SHORT_LEVEL, ("--move", "3.5s route eu n4")), (SHORT_LEVEL, ("--until", "3s")), (TWO_PRODUCTS, ())],
    ids=["a move", "stopped", "a drill of two products"],
)
def test_a_forked_worker_takes_over_the_analysis_and_changes_no_report(monkeypatch, text, options):
    save_run(text, *options)
    texts, was_analysed_here = report(monkeypatch, cores=1, can_fork=True)
    assert was_analysed_here
    assert report(monkeypatch, cores=2, can_fork=True) == (texts, False)


@needs_fork
def test_the_advice_of_a_worker_has_the_levels_own_words(monkeypatch):
    save_run(NAMED_PLACES, "--include-answers", "--knob", "place=1-2-2")
    texts, _ = report(monkeypatch, "--include-answers", cores=1, can_fork=True)
    assert "leader in OREGON" in texts[1]
    assert report(monkeypatch, "--include-answers", cores=2, can_fork=True) == (texts, False)


@needs_fork
def test_a_worker_analyses_a_replay_whose_result_differed_under_older_rules(monkeypatch):
    save_run(SHORT_LEVEL)
    replay = Path("a.capreplay")
    replay.write_text(re.sub("rules: .*", "rules: 4\nuntil: 3s", replay.read_text()))
    texts, _ = report(monkeypatch, cores=1, can_fork=True, exit_code=3)
    assert report(monkeypatch, cores=2, can_fork=True, exit_code=3) == (texts, False)


@needs_fork
def test_the_worker_ends_if_the_replay_is_refused(monkeypatch):
    save_run(SHORT_LEVEL)
    replay = Path("a.capreplay")
    replay.write_text(re.sub("score: .*", "score: 999", replay.read_text(), count=1))
    workers = []
    fork_worker = processes.fork_worker
    monkeypatch.setattr(processes, "fork_worker", lambda: workers.append(fork_worker()) or workers[-1])
    monkeypatch.setattr(os, "process_cpu_count", lambda: 2)
    monkeypatch.setattr(report_worker, "can_fork", lambda: True)
    assert capgame("report", "a.capreplay", "--out", "a.html").returncode == 1
    assert [worker._process.returncode is not None for worker in workers] == [True]
    assert not Path("a.html").exists()


def test_without_fork_only_a_long_run_gets_a_worker(monkeypatch):
    save_run(SHORT_LEVEL, "--until", "3s")
    monkeypatch.setattr(report_worker, "MIN_DURATION_WITHOUT_FORK_US", 3_000_001)
    texts, was_analysed_here = report(monkeypatch, cores=2, can_fork=False)
    assert was_analysed_here
    monkeypatch.setattr(report_worker, "MIN_DURATION_WITHOUT_FORK_US", 3_000_000)
    assert report(monkeypatch, cores=2, can_fork=False) == (texts, False)


@pytest.mark.parametrize(("failing", "error"), [("submit", RuntimeError), ("_run", WorkerLost)])
def test_the_command_does_the_analysis_if_its_worker_fails(monkeypatch, failing, error):
    save_run(SHORT_LEVEL, "--until", "3s")
    expected = report(monkeypatch, cores=1, can_fork=False)
    broken = mock.Mock(side_effect=error)
    monkeypatch.setattr(processes.ProcessPool, failing, broken)
    monkeypatch.setattr(report_worker, "MIN_DURATION_WITHOUT_FORK_US", 0)
    assert report(monkeypatch, cores=2, can_fork=False) == expected
    assert broken.called
