"""A protocol whose assumptions are broken gives wrong answers or stops a node, but the run ends in a result."""

from __future__ import annotations

import json
import shlex
from math import gcd
from pathlib import Path

import pytest

from capgame.game.events import ConsoleReport
from capgame.game.headless import run_level
from capgame.levels.loader import load_file, load_text
from capgame.sim.nemesis.swarm import fault_keyword
from capgame.strategies import STRATEGIES
from capgame.strategies.raft import Raft
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.tools.soak.case import case_moves
from capgame.tools.soak.generation.combinations import PAIR_STRIDE, fault_move_pairs, generate_combination
from capgame.tools.soak.level_file import to_level_file
from capgame.tools.soak.runner import SoakPlan, run_soak_plan
from tests.support.command import capgame
from tests.support.quotes import quote

LEVELS = Path(__file__).parent / "corrupt_logs"
ABORTING = {  # level: moves, and the node that stops
    "raft-keyerror": (["8s replace n3"], "n2"),
    "chain-indexerror": (["6s restart n1"], "n3"),
    "soak-primary-backup-yy5kh": (["850ms replace n3", "3.915s shed ap 60"], "n1"),
    "soak-primary-backup-yy5n1": (
        ["1.507s force n1 n2 n3 n4 n5 n6", "1.637s force n1 n3 n4 n5", "1.649s restart n1"],
        "n1",
    ),
}


@pytest.mark.sampled
@pytest.mark.parametrize("name", ABORTING)
def test_a_node_with_a_corrupt_log_stops_and_the_pager_says_so(name: str) -> None:
    moves, node = ABORTING[name]
    session = run_level(load_file(LEVELS / f"{name}.yaml"), moves=moves).session
    assert session.cluster.aborts[0][1] == node
    reports = [event.text for event in session.log.events if isinstance(event, ConsoleReport)]
    assert any(report.startswith(node) for report in reports)


def test_both_kernels_stop_the_node_at_the_same_event() -> None:
    level = load_file(LEVELS / "raft-keyerror.yaml")
    stepped, live = (run_level(level, moves=["8s replace n3"], kernel=kernel) for kernel in ("stepped", "live"))
    assert stepped.result.digest == live.result.digest


def test_a_stopped_node_stays_down_until_it_is_restarted() -> None:
    level = load_text((LEVELS / "raft-keyerror.yaml").read_text().replace("[replace]", "[replace, restart], budget: 9"))
    is_up: list[bool] = []
    hooks = [(at, lambda session: is_up.append(session.cluster.machines["n2"].up)) for at in (24_000_000, 28_500_000)]
    run_level(level, moves=["8s replace n3", "25s restart n2"], hooks=hooks)
    assert is_up == [False, True]


@pytest.mark.slow
def test_run_reports_the_stopped_node_and_the_lost_writes() -> None:
    result = capgame("run", str(LEVELS / "lint-crash-power-blip.yaml"), "--move", "22s replace n3", "--json")
    assert result.returncode == 0
    assert json.loads(result.stdout)["counts"]["lost-write"] > 0
    assert quote("crashes.aborted", node="n4") in result.stderr


def test_a_corrupt_log_is_a_bug_in_a_strategy_that_does_not_expect_it(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Raft, "aborts_on_corrupt_log", False)
    result = capgame("run", str(LEVELS / "raft-keyerror.yaml"), "--move", "8s replace n3")
    assert result.returncode == 70
    assert "CorruptLog" in result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["raft", "primary-backup", "escrow"])
def test_one_round_of_cases_has_every_pair_of_a_fault_and_a_move(strategy: str) -> None:
    pairs = fault_move_pairs(STRATEGIES[strategy])
    assert gcd(PAIR_STRIDE, len(pairs)) == 1
    missing = set()
    for number in range(len(pairs)):
        kind, verb = pairs[number * PAIR_STRIDE % len(pairs)]
        case = generate_combination(strategy, f"A{number}", number)
        has_fault = kind == "holder" or fault_keyword(kind) in {fault.word for fault in case.faults}
        if not (has_fault and verb in {move.verb for move in case_moves(case)}):
            missing.add((kind, verb))
    assert {verb for _, verb in missing} <= {"tune"}  # a drawn value may not suit the cluster
    assert len(missing) < 5


def test_generated_combination_is_a_valid_level() -> None:
    for number, strategy in enumerate(BUILTIN_STRATEGIES):
        case = generate_combination(strategy, "KIWI", 37 * number)
        assert load_text(to_level_file(case)).faults == case.faults


@pytest.mark.slow
@pytest.mark.parametrize("strategy", BUILTIN_STRATEGIES)
@pytest.mark.parametrize("runs", [6, pytest.param(26, marks=pytest.mark.soak)])
def test_random_combinations_end_in_a_result(strategy: str, runs: int) -> None:
    totals = run_soak_plan(SoakPlan((strategy,), "KIWI", runs=runs, crashes_only=True), lambda _: None)
    assert (totals.runs, [failure.violation.sentence for failure in totals.failures]) == (runs, [])


@pytest.mark.slow
def test_soak_saves_a_crash_with_the_command_that_repeats_it(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Raft, "view", lambda _: 1 // 0)
    options = ("--strategy", "raft", "--runs", "1", "--shrink", "3", "--out", str(tmp_path), "--json")
    result = capgame("soak", "--crashes", *options)
    (case,) = json.loads(result.stdout)["cases"]
    repeated = capgame(*shlex.split(case["command"])[1:])
    assert (result.returncode, repeated.returncode) == (1, 1)
    assert "ZeroDivisionError" in repeated.stdout
