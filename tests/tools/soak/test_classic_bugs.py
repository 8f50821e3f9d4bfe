"""Soak finds each classic bug, shrinks it to a few requests and shows its messages. The correct twins pass."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from unittest import mock

import pytest

from capgame.levels.hashing import compute_level_hash
from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_text
from capgame.strategies import STRATEGIES
from capgame.tools.soak.case import without_retries
from capgame.tools.soak.counterexample import message_lines
from capgame.tools.soak.generation.case import generate_case
from capgame.tools.soak.generation.sparse import generate_sparse_case
from capgame.tools.soak.level_file import to_level_file
from capgame.tools.soak.runner import FailingCase, SoakPlan, SoakTotals, case_seed, run_soak_plan, shrink_failure
from capgame.tools.soak.trial import run_case
from tests.support.command import capgame
from tests.support.quotes import quote
from tests.support.sampling import soak_size
from tests.tools.soak.classic_bugs import ABD, BUGS, RAFT, loaded

# What a reader needs to see in the messages of each bug.
EVIDENCE = {
    "no-write-back": r"(?s)Store\(.*Has\(tag=\(1,.*Ok\(value=1",
    "equal-tags": r"(?s)Store\(key='k0', (tag=\(.*?\)), value=1\).*Store\(key='k0', \1, value=2\)",
    "no-sync": r"(?s)Stored\(\).*disk: lose.*Has\(tag=\(0,?\)",
    "no-overlap": r"4 nodes|n4|n5",
    "vote-not-stored": r"(?s)(n\d) -> n\d +Vote\((term=\d+), granted=True\).*\1 -> n\d +Vote\(\2, granted=True\)",
}


def first_failure(name: str, generate: Callable[[str, str], Level], *, by_retry: bool = False) -> FailingCase:
    for number in range(200):
        case = generate(name, case_seed("TESTS", number))
        case = case if by_retry else without_retries(case)
        if (violation := run_case(case).violation) and bool(violation.resent) == by_retry:
            return FailingCase(name, case, violation)
    raise AssertionError("no case failed")


def shrunk(failure: FailingCase) -> FailingCase:
    small = shrink_failure(failure, 400, lambda *_: None)
    assert small.key == failure.key
    assert not has_traffic(small.case)
    assert len(small.case.requests) <= 10
    assert run_case(load_text(to_level_file(small.case))).violation == small.violation
    return small


def stop_at_a_failure(totals: SoakTotals) -> None:
    if totals.failures:
        raise KeyboardInterrupt


@pytest.mark.slow
@pytest.mark.parametrize("bug", BUGS)
def test_sparse_case_finds_the_bug_and_its_messages_show_it(bug: str) -> None:
    with loaded(BUGS[bug].source) as name:
        small = shrunk(first_failure(name, generate_sparse_case))
        listing = "\n".join(message_lines(small.case, small.violation))
    assert re.search(EVIDENCE[bug], listing), listing
    with loaded(BUGS[bug].twin.read_text()):
        assert run_case(small.case).violation is None


@pytest.mark.slow
def test_background_traffic_is_shrunk_to_a_few_requests() -> None:
    with loaded(ABD.read_text().replace("len(self.members) // 2 + 1", "1")) as name:
        failure = first_failure(name, generate_case)
        assert has_traffic(failure.case)
        shrunk(failure)


@pytest.mark.soak
def test_retry_that_is_applied_twice_is_named_and_survives_shrinking() -> None:
    with loaded(ABD.read_text()) as name:
        small = shrunk(first_failure(name, generate_sparse_case, by_retry=True))
        assert run_case(without_retries(small.case)).violation is None
    assert any(f"v{request.value}," in small.violation.resent for request in small.case.requests if request.retry)


@pytest.mark.parametrize("retry_held", ["1ms", "2.5s"])
def test_bug_that_needs_no_retry_is_not_blamed_on_one(retry_held: str) -> None:
    """The first write is resent to n2, before or after the second write, which the replicas drop."""
    with loaded(BUGS["no-write-back"].source.replace("if message.tag > ", "if message.value != 2 and message.tag > ")):
        case = load_text(
            """
            capgame: 1
            id: innocent-retry
            cluster: {regions: {us: {nodes: n1 n2 n3, clients: 0/s}}}
            strategies: [abd]
            workload: {kind: register, retry: 1}
            duration: 4s
            faults: [{at: 1ms, for: 700ms, pause: n1}, {at: 1ms, for: HELD, pause: n2}]
            requests:
              - {at: 100ms, to: n1, op: write, key: k0, value: 1, retry: on}
              - {at: 2s, to: n3, op: write, key: k0, value: 2}
              - {at: 3s, to: n3, op: read, key: k0}
            score: {uptime: 50%}
            """.replace("HELD", retry_held)
        )
        violation = run_case(case).violation
    assert violation is not None
    assert (violation.kind, violation.resent) == ("stale-read", "")


def test_retry_does_not_hide_another_failure_of_the_same_kind() -> None:
    with loaded(BUGS["no-sync"].source) as name:
        case = generate_sparse_case(name, "TESTS", retries=False)
        outcome = run_case(case)
    totals = SoakTotals(SoakPlan((name,), "TESTS"))
    for resent in ("a write", "", "another write"):
        totals.add(name, case, replace(outcome, violation=replace(outcome.violation, resent=resent)))
    assert [(failure.violation.resent, totals.failed_runs[failure.key]) for failure in totals.failures] == [
        ("a write", 2),
        ("", 1),
    ]


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_sparse_case_is_a_repeatable_level_without_traffic(strategy: str) -> None:
    case = generate_sparse_case(strategy, "TESTS")
    assert case == generate_sparse_case(strategy, "TESTS")
    assert compute_level_hash(load_text(to_level_file(case))) == compute_level_hash(case)
    assert case.requests
    assert case.faults
    assert not has_traffic(case)


@pytest.mark.slow
def test_no_case_has_retries_if_the_plan_excludes_them() -> None:
    for retries in (True, False):
        with (
            loaded(ABD.read_text()) as name,
            mock.patch("capgame.tools.soak.runner.run_case", side_effect=run_case) as run,
        ):
            run_soak_plan(SoakPlan((name,), "TESTS", runs=4, retries=retries), lambda _: None)
        assert any(call.args[0].workload.retry for call in run.call_args_list) == retries


@pytest.mark.soak
def test_soak_prints_the_messages_and_both_commands_of_a_saved_case_run(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    Path("my abd.py").write_text(BUGS["no-sync"].source, encoding="utf-8")

    def run(*words: str):
        with mock.patch.dict(STRATEGIES):
            return capgame(*words)

    arguments = ("soak", "--load", "my abd.py", "--runs", "13", "--no-retries")
    (case, *_) = json.loads(run(*arguments, "--json").stdout)["cases"]
    assert (case["traffic"], case["applied_twice"]) == (False, None)
    assert any("Store(key=" in line for line in case["messages"])
    again, as_game = (
        shlex.split(line.partition(": capgame ")[2]) for line in Path(case["file"]).read_text().splitlines()[1:3]
    )
    judged = run(*again)
    assert judged.returncode == 1
    assert all(line in judged.stdout for line in case["messages"])
    assert run(*as_game).returncode == 0
    unshrunk = run(*arguments, "--shrink", "0").stdout
    assert quote("soak.not-small") in unshrunk
    assert "Store(key=" in unshrunk


def test_counterexample_in_the_manual_is_real() -> None:
    page = (Path(__file__).parents[3] / "docs" / "soak.md").read_text(encoding="utf-8")
    (text,) = re.findall(r"```yaml\n(.*?)```", page, re.DOTALL)
    with loaded(BUGS["no-write-back"].source):
        case = load_text(text)
        lines = message_lines(case, run_case(case).violation)
    assert "\n".join(f"  {line}".rstrip() for line in lines) in page


@pytest.mark.soak
@pytest.mark.parametrize("bug", BUGS)
def test_bug_is_found_within_200_runs_on_nine_seeds_in_ten(bug: str) -> None:
    seeds = [f"FIND{number}" for number in range(soak_size(10, 2))]
    with loaded(BUGS[bug].source) as name:
        soaks = [run_soak_plan(SoakPlan((name,), seed, runs=200, retries=False), stop_at_a_failure) for seed in seeds]
    print(bug, [totals.runs if totals.failures else None for totals in soaks])
    assert sum(not totals.failures for totals in soaks) <= 1
    assert all(failure.violation.anomaly for totals in soaks for failure in totals.failures)


@pytest.mark.soak
@pytest.mark.parametrize("twin", [ABD, RAFT], ids=lambda twin: twin.stem)
def test_correct_twin_passes_2000_runs(twin: Path) -> None:
    with loaded(twin.read_text()) as name:
        totals = run_soak_plan(SoakPlan((name,), "PAIRS", runs=soak_size(2_000, 20), retries=False), stop_at_a_failure)
    assert not totals.failures, (totals.runs, totals.failures[0].violation)
