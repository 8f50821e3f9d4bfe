"""Soak accuses no correct protocol, and reports one that blocks as blocking."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.levels.loader import load_text
from capgame.tools.soak.generation.timing import generate_timing_case
from capgame.tools.soak.runner import SoakPlan, run_soak_plan
from capgame.tools.soak.trial import run_case
from tests.support.command import capgame
from tests.support.quotes import quote
from tests.support.sampling import soak_size
from tests.tools.soak.classic_bugs import CASES, COUNTER, LEASE, PAXOS, TWO_PHASE, Bug, loaded

each_protocol = pytest.mark.parametrize("protocol", [TWO_PHASE, LEASE, COUNTER, PAXOS], ids=lambda path: path.stem)
LEVEL = """
capgame: 1
id: blocking
cluster: {{regions: {{us: {{nodes: n1 n2 n3, clients: {rate}/s}}}}, rtt: {{inside: 10ms}}, jitter: 0%}}
strategies: [two-phase-commit]
workload: {{kind: register, keys: 50, reads: 50%, retry: 0}}
duration: 20s
faults: [{fault}]
requests:
  - {{at: 100ms, to: n2, op: write, key: x, value: 9001}}
  - {{at: 1s, to: n1, op: write, key: x, value: 9002}}
score: {{model: linearizable, uptime: 50%}}
"""
COPY_OF = "\n    def copy_of(self, key):\n        return self.load(key)[1]\n"


def violation_of(source: str, fault: str = "", rate: int = 0):
    with loaded(source):
        return run_case(load_text(LEVEL.format(fault=fault, rate=rate))).violation


def test_final_reads_that_pre_empt_each_other_are_no_violation() -> None:
    finished = capgame("soak", "--load", str(CASES / "caspaxos.py"), "--case", str(CASES / "final-refusal.yaml"))
    assert finished.returncode == 0
    assert quote("soak.nothing-wrong") in finished.stdout


def test_two_phase_commit_blocks_only_while_a_node_is_gone() -> None:
    assert violation_of(TWO_PHASE.read_text(), "{at: 2s, crash: n3}", rate=10).kind == "stuck"
    assert violation_of(TWO_PHASE.read_text(), "{at: 2s, for: 1s, crash: n3}", rate=10) is None


@pytest.mark.parametrize("hook", ["", COPY_OF], ids=["plain", "copy_of"])
@pytest.mark.parametrize(
    ("fault", "silent"),
    [("{at: 1010ms, for: 1s, crash: n1}", "n1, n2, n3"), ("{at: 1019ms, for: 1s, cut: n1 | n2}", "n2")],
)
def test_participant_that_stays_in_doubt_blocks_and_loses_nothing(hook: str, fault: str, silent: str) -> None:
    never_asks = Bug(TWO_PHASE, "while True:", "while False:").source
    violation = violation_of(never_asks + hook, fault)
    assert (violation.kind, violation.sentence) == ("stuck", quote("soak.no-final-answer", key="x", nodes=silent))


def test_one_silent_node_does_not_hide_what_the_others_have_lost() -> None:
    forgetful = Bug(TWO_PHASE, "if decision.commit:", "if prepare.value == 9001:").source
    assert violation_of(forgetful.replace("self.is_locked(read.key)", "self.name == 'n3'")).kind == "lost-write"


@pytest.mark.slow
@each_protocol
def test_correct_protocol_passes_cases_that_aim_at_timing(protocol: Path) -> None:
    with loaded(protocol.read_text()) as name:
        outcomes = [run_case(generate_timing_case(name, seed)) for seed in ("A", "B")]
    assert all(outcome.claim and outcome.answered and outcome.finding is None for outcome in outcomes)


@pytest.mark.soak
def test_paxos_that_declares_nothing_has_no_safety_violation() -> None:
    source = (CASES / "caspaxos.py").read_text().replace("StalePromise", "_StalePromise")
    with loaded(source) as name:
        totals = run_soak_plan(SoakPlan((name,), "S0AK", runs=soak_size(40, 13), retries=False), lambda _: None)
    assert [failure.violation for failure in totals.failures if failure.violation.kind != "stuck"] == []


@pytest.mark.soak
@each_protocol
def test_correct_protocol_is_safe_in_1000_runs(protocol: Path) -> None:
    with loaded(protocol.read_text()) as name:
        totals = run_soak_plan(SoakPlan((name,), "PAPER", runs=soak_size(1_000, 13)), lambda _: None)
    claimed = sum(runs for (_, _, claim), runs in totals.runs_by_setup.items() if claim)
    print(f"{name}: {claimed} of {totals.runs} runs under a claim, {totals.violations.total()} failed")
    assert [failure.violation for failure in totals.failures if failure.violation.kind != "stuck"] == []
    assert claimed > totals.runs // 2
