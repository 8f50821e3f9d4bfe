"""Reruns give the same account with and without snapshots, in workers, and in turns."""

from __future__ import annotations

import os
import subprocess
import sys
import threading
from dataclasses import replace
from unittest import mock

import pytest

from capgame.analyses.account import nights
from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Basis
from capgame.analyses.reruns import checkpoints
from capgame.analyses.reruns.forking import PLATFORM_CAN_FORK
from capgame.analyses.reruns.steps import finish
from capgame.game.headless import RunChoices, run_level
from capgame.game.runs import PlannedRun
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.runtime.pools import processes
from capgame.runtime.pools.base import WorkerLost
from capgame.runtime.user_errors import print_notice
from capgame.sim.stepped import run_stepped
from capgame.views.playback.result import account_for_result
from tests.analyses.account.reading import items_of

TEXT = """
capgame: 1
id: three-sites
cluster:
  regions:
    a: {nodes: [n1, n2], clients: 6/s}
    b: {nodes: [n3, n4], clients: 3/s}
    c: {nodes: n5, clients: 9/s}
strategies: {raft: {leader: n1}}
workload: {kind: register, keys: 4, reads: 50%}
duration: 16s
moves: {budget: 2, allow: [shed, fence]}
score: {uptime: 80%}
faults:
"""
LEVEL = load_text(TEXT + "  - {at: 3s, cut: c | *, for: 3s}\n  - {at: 9s, cut: halves, for: 4s}")
# There is no attention left for the fence, unless the shedding is left out.
CHOICES = RunChoices("raft", "KIWI", moves=("7s shed a 50", "7.1s fence n1"))


@pytest.fixture(scope="module")
def run():
    return CHOICES.run(LEVEL)


@pytest.mark.slow
@pytest.mark.skipif(not PLATFORM_CAN_FORK, reason="needs fork")
@pytest.mark.parametrize("events", [20_000, 250_000])
def test_snapshots_change_no_account_and_leave_no_process(run, monkeypatch, events):
    monkeypatch.setattr(checkpoints, "can_fork", lambda: False)
    from_the_start = account_of(run, events)
    snapshots = []
    fork_snapshot = checkpoints.fork_first_snapshot
    monkeypatch.setattr(checkpoints, "can_fork", lambda: True)
    monkeypatch.setattr(
        checkpoints, "fork_first_snapshot", lambda at: snapshots.append(fork_snapshot(at)) or snapshots[-1]
    )
    assert account_of(run, events) == from_the_start
    assert snapshots
    for snapshot in snapshots:
        with pytest.raises(ProcessLookupError):
            os.kill(snapshot.pid, 0)


def record_local_reruns(monkeypatch, *, can_fork):
    """Return the list of the reruns that this process plays one at a time."""
    played = []
    play = checkpoints.Checkpoints.branch_before
    monkeypatch.setattr(checkpoints, "can_fork", lambda: can_fork)
    monkeypatch.setattr(nights, "can_fork", lambda: can_fork)
    monkeypatch.setattr(checkpoints.Checkpoints, "branch_before", lambda *args: played.append(args) or play(*args))
    return played


@pytest.fixture
def local_reruns(monkeypatch):
    return record_local_reruns(monkeypatch, can_fork=False)


@pytest.mark.slow
@pytest.mark.skipif(not PLATFORM_CAN_FORK, reason="needs fork")
def test_reruns_that_branch_off_together_change_no_account_and_leave_no_thread(run, monkeypatch):
    played = record_local_reruns(monkeypatch, can_fork=True)
    alone = account_of(run, 30_000)
    played_alone = len(played)
    played.clear()
    threads_before = set(threading.enumerate())

    assert account_of(run, 30_000, jobs=2) == alone
    assert len(played) == played_alone - 3  # two cuts and the shedding
    assert set(threading.enumerate()) <= threads_before


@pytest.mark.slow
@pytest.mark.skipif(not PLATFORM_CAN_FORK, reason="needs fork")
def test_reruns_are_played_one_at_a_time_if_a_snapshot_can_not_be_copied(run, monkeypatch):
    record_local_reruns(monkeypatch, can_fork=True)
    alone = account_of(run, 20_000)
    broken = mock.Mock(side_effect=OSError)
    monkeypatch.setattr(checkpoints.SnapshotProcess, "fork", broken)
    assert account_of(run, 20_000, jobs=2) == alone
    assert broken.called


@pytest.mark.slow
def test_workers_take_over_the_reruns_of_each_suspect_and_change_no_account(run, local_reruns, monkeypatch):
    alone = account_of(run, 30_000)
    played_alone = len(local_reruns)
    local_reruns.clear()
    workers = []
    spawn = processes.spawn_worker
    monkeypatch.setattr(processes, "spawn_worker", lambda: workers.append(spawn()) or workers[-1])
    monkeypatch.setattr(nights, "MIN_EVENTS_FOR_WORKERS", 0)

    assert account_of(run, 30_000, jobs=2) == alone
    assert len(local_reruns) == played_alone - 3  # two cuts and the shedding
    assert [worker._process.poll() is not None for worker in workers] == [True, True]


@pytest.mark.slow
@pytest.mark.parametrize("failing", ["submit", "_run"])
def test_reruns_that_no_worker_can_play_are_played_here(run, local_reruns, monkeypatch, failing):
    alone = account_of(run, 20_000)
    monkeypatch.setattr(nights, "MIN_EVENTS_FOR_WORKERS", 0)
    broken = mock.Mock(side_effect=WorkerLost)
    monkeypatch.setattr(processes.ProcessPool, failing, broken)
    assert account_of(run, 20_000, jobs=2) == alone
    assert broken.called


def test_a_worker_does_not_repeat_the_warnings_of_a_strategy(monkeypatch, capsys):
    monkeypatch.setattr(nights, "query_from_start", lambda *_: print_notice("a warning that the run has printed"))
    nights._play_in_worker(None, None)
    assert capsys.readouterr().err == ""


@pytest.mark.slow
def test_a_short_night_starts_no_worker(run, local_reruns, monkeypatch):
    monkeypatch.setattr(processes, "ProcessPool", lambda _: pytest.fail("it would take longer to start than to play"))
    account_of(run, 20_000, jobs=2)
    assert len(local_reruns) >= 2


@pytest.mark.soak
def test_a_refused_move_stays_out_of_the_reruns(run):
    assert [move.done for move in run.result.moves] == [True, False]
    assert account_of(run) == account_of(replace(CHOICES, moves=CHOICES.moves[:1]).run(LEVEL))


@pytest.mark.soak
def test_steps_give_the_same_account_even_between_those_of_another_run(run):
    steps = account_for_result(PlannedRun(LEVEL, CHOICES), None)
    other = account_for_result(PlannedRun(LEVEL, RunChoices("raft", "FIG")), None)
    while (preliminary := next(steps)) is None:
        next(other, None)
    assert not any(item.causes for item in preliminary.account.items)
    next(steps)
    finish(other)
    final = finish(steps)
    assert final.account == account_of(run)
    assert final.history_digest == run.result.history_digest


@pytest.mark.slow
@pytest.mark.parametrize("seed", ["KIWI", "FIG", "PEAR"])
def test_leaving_a_fault_out_does_not_redraw_the_sides_of_a_later_one(seed):
    run = run_level(LEVEL, seed=seed)
    session = Session(run.config)
    session.nemesis.left_out = run.config.level.faults[:1]
    run_stepped(session.advance(session.duration))
    assert [active.target for active in session.nemesis.begun] == [run.session.nemesis.begun[1].target]


@pytest.mark.slow
def test_a_stopped_run_is_accounted_for_as_far_as_it_went():
    run = CHOICES.run(LEVEL, until_us=5_000_000)
    [item] = account_of(run).items
    assert item.cost == run.result.uptime.spent
    assert [cause.at_us for cause in item.causes] == [3_000_000]


@pytest.mark.soak
def test_causes_are_found_although_a_hook_of_the_strategy_raises(run, monkeypatch, capsys):
    expected = [item.causes for item in account_of(run).items]
    monkeypatch.setattr(run.config.strategy, "leader_word", lambda: 1 / 0)
    monkeypatch.setattr(run.config.strategy, "asked", lambda *_: 1 / 0)
    assert [item.causes for item in account_of(run).items] == expected
    assert "ZeroDivisionError" in capsys.readouterr().err


@pytest.mark.soak
@pytest.mark.skipif(not PLATFORM_CAN_FORK, reason="needs fork")
def test_strategy_that_writes_to_an_open_file_gets_the_same_account(run, monkeypatch, tmp_path):
    expected = account_of(run)
    send = run.config.strategy.send
    with (tmp_path / "log").open("wb", buffering=0) as log:

        def log_and_send(*args, **named):
            log.write(b".")
            return send(*args, **named)

        monkeypatch.setattr(checkpoints, "can_fork", lambda: True)
        monkeypatch.setattr(run.config.strategy, "send", log_and_send)
        assert account_of(run) == expected
        assert log.tell()


def test_a_run_that_can_not_be_repeated_gets_no_causes():
    run = CHOICES.run(LEVEL, hooks=[(2_000_000, lambda session: session.nemesis.restart("n1"))])
    items = account_of(run).items
    assert {item.basis for item in items} <= {Basis.UNKNOWN, Basis.POOLED}
    assert sum(item.cost for item in items) == run.result.uptime.spent


@pytest.mark.slow
@pytest.mark.parametrize(
    "arguments",
    [
        ["-c", "import capgame; capgame.run('sold-out', strategy='raft')"],
        ["-m", "capgame", "run", "sold-out", "--strategy", "raft", "--json"],
    ],
)
def test_scripts_do_not_even_import_the_investigation(arguments):
    imports = subprocess.run(
        [sys.executable, "-X", "importtime", *arguments], capture_output=True, text=True, check=True
    )
    assert "capgame.game.session" in imports.stderr
    assert "capgame.analyses.account.investigation" not in imports.stderr


@pytest.mark.slow
def test_broken_contract_does_not_leave_the_other_meter_unmeasured():
    assert all(view.item.basis is not Basis.UNKNOWN for view in items_of("keep-the-receipt", strategy="async"))


@pytest.mark.soak
def test_a_budget_of_about_one_rerun_goes_to_the_node_that_was_in_the_way():
    run = run_level(find_level("the-undead-leader"), strategy="raft", seed="OWL")
    main = account_of(run).items[0]
    assert [cause.target for cause in main.causes] == ["r1"]
