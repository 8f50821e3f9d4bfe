"""The fuzzer: claims hold, a planted bug is found and shrunk, and a seed gives a repeatable result."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from unittest import mock

import pytest

from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_file
from capgame.runtime.pools.processes import ProcessPool
from capgame.runtime.user_files import LOADED_FILES
from capgame.strategies import STRATEGIES
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.strategies.user_strategies import load_strategies
from capgame.tools.soak.generation.case import generate_case
from capgame.tools.soak.level_file import to_level_file
from capgame.tools.soak.liveness import recovery_window
from capgame.tools.soak.report import case_file_text, case_path, soak_document, summary_lines
from capgame.tools.soak.runner import SoakPlan, SoakTotals, case_seed, run_soak_plan, shrink_failure
from capgame.tools.soak.trial import CaseOutcome, run_case
from tests.support.command import CommandResult, capgame
from tests.support.quotes import QuotableText, is_not, quote
from tests.support.sampling import soak_size

PLANTED, AMNESIAC = (str(Path(__file__).parent / name) for name in ("planted.py", "amnesiac.py"))


def run_soak(**choices: object) -> SoakTotals:
    return run_soak_plan(SoakPlan(**{"strategies": tuple(STRATEGIES), "seed": "TESTS", **choices}), lambda _: None)  # type: ignore[arg-type]


def command(*words: str) -> CommandResult:
    """Run `capgame soak`, and unload its strategies afterwards."""
    with mock.patch.dict(STRATEGIES):
        return capgame("soak", *words)


@pytest.fixture(scope="module")
def planted() -> Iterator[str]:
    yield from loaded(PLANTED)


@pytest.fixture(scope="module")
def amnesiac() -> Iterator[str]:
    yield from loaded(AMNESIAC)


def loaded(path: str) -> Iterator[str]:
    """Load the strategy of a file for the duration of a fixture."""
    (name,) = load_strategies(path)
    yield name
    LOADED_FILES[str(Path(path).resolve())].unload()


# ── claims


@pytest.mark.slow
def test_claims_hold_for_a_few_runs_of_each_strategy() -> None:
    tally = run_soak(runs=8)
    assert tally.runs == 8
    assert not tally.violations, [(found.strategy, found.violation) for found in tally.failures]
    assert {strategy for strategy, _, _ in tally.runs_by_setup} == set(BUILTIN_STRATEGIES)
    assert tally.answered > 1_000  # the soak plays thousands


@pytest.mark.soak
def test_claims_hold_for_thousands_of_virtual_seconds() -> None:
    tally = run_soak(seconds=soak_size(20_000, 600))
    assert not tally.violations, [(found.strategy, found.violation, found.case.source) for found in tally.failures]
    assert tally.liveness_runs > soak_size(100, 3)
    print(f"{tally.virtual_us // 1_000_000} s, {tally.runs} runs, never reached: {tally.never_reached()}")


def test_soak_reports_how_much_time_was_covered_by_a_claim() -> None:
    """A run without a claim is only checked for crashes."""
    tally, idle = SoakTotals(SoakPlan(("crdt",), "TESTS")), CaseOutcome("", False, None, 3_000_000)
    case = generate_case("crdt", "TESTS")
    for outcome in (idle, replace(idle, claim="eventual", virtual_us=8_000_000)):
        tally.add("crdt", case, outcome)
    document = soak_document(tally, ())
    assert (document["virtual_s"], document["claimed_s"]) == (11, 8)
    assert quote("soak.tally", lasted=11, claimed=8) in QuotableText("\n".join(summary_lines(tally, ())))


def test_short_soak_lists_the_strategies_that_it_did_not_run() -> None:
    """A rare state that wasn't reached is not a failure."""
    tally = run_soak(runs=2)
    lines = list(summary_lines(tally, ()))
    assert quote("soak.tally", of="raft, majority", runs=2) in QuotableText("\n".join(lines))
    assert tr("soak.not-played", waiting=", ".join(list(STRATEGIES)[2:])) in lines
    assert tr("soak.rare") in lines


def test_generated_case_depends_only_on_its_seed() -> None:
    one, again, other = (generate_case("raft", case_seed("TESTS", number)) for number in (1, 1, 2))
    assert one == again
    assert one != other


@pytest.mark.slow
def test_soak_result_does_not_depend_on_the_number_of_processes() -> None:
    plan = SoakPlan(("crdt",), "TESTS", runs=2)
    with ProcessPool(2) as pool:
        alone, shared = (run_soak_plan(plan, lambda _: None, whoever) for whoever in (None, pool))
    assert (alone.digest, alone.runs_by_setup, alone.reached) == (shared.digest, shared.runs_by_setup, shared.reached)


@pytest.mark.slow
def test_saved_case_replays_with_the_same_digest(tmp_path: Path) -> None:
    for strategy in ("raft", "escrow"):
        cases = [generate_case(strategy, case_seed("TESTS", number)) for number in range(20)]
        case = min(cases, key=lambda case: case.duration_us)
        path = tmp_path / f"{case.id}.yaml"
        path.write_text(to_level_file(case), encoding="utf-8")
        read = load_file(path)
        assert run_case(read).digest == run_case(case).digest
        moves = next(play.moves for play in read.plays if play.name == "soak")
        assert run_level(read, moves=moves, until_us=2_000_000).result.outcome == "pending"


def test_liveness_is_checked_in_many_generated_cases() -> None:
    cases = [generate_case("raft", case_seed("TESTS", number)) for number in range(40)]
    recoveries = [recovery for case in cases if (recovery := recovery_window(configure_run(case)))]
    assert len(recoveries) >= 15
    assert all(recovery.healed_at < recovery.required_from for recovery in recoveries)


# ── a violation


@pytest.mark.slow
def test_planted_bug_is_found_and_shrunk(planted: str, tmp_path: Path) -> None:
    def until_found(tally: SoakTotals) -> None:
        if any(found.violation.kind == "stale-read" for found in tally.failures):
            raise KeyboardInterrupt

    wrong = run_soak_plan(SoakPlan((planted,), "TESTS", runs=30), until_found).failures[-1]
    small = shrink_failure(wrong, 100, lambda *_: None)
    assert small.violation.kind == "stale-read"
    assert len(small.case.faults) <= 4
    assert len(small.case.faults) <= len(wrong.case.faults)
    assert small.case.duration_us <= wrong.case.duration_us
    again = run_case(small.case).violation
    assert again == small.violation
    file = tmp_path / Path(case_path(small, "")).name
    file.write_text(case_file_text(small, str(file), [PLANTED]), encoding="utf-8")
    assert run_case(load_file(file)).violation == small.violation


@pytest.mark.slow
def test_replicas_that_agree_only_by_losing_all_writes_are_caught(amnesiac: str) -> None:

    def until_found(tally: SoakTotals) -> None:
        if tally.failures:
            raise KeyboardInterrupt

    for word in ("ONE", "TWO"):
        assert run_soak_plan(SoakPlan((amnesiac,), word, runs=8), until_found).violations


@pytest.mark.slow
def test_printed_command_reproduces_the_violation(tmp_path: Path) -> None:
    completed = command(
        "--load", PLANTED, "--seed", "TWO", "--runs", "1", "--shrink", "1", "--out", str(tmp_path / "new"), "--json"
    )
    assert completed.returncode == 1, completed.stderr
    assert quote("cli.load-runs") in completed.stderr
    document = json.loads(completed.stdout)
    case = document["cases"][0]
    assert case["file"] in completed.stderr  # said when it was found: a long hunt may not live to its end
    assert f"--case {case['file']}" in case["command"].replace('"', "")  # Windows quotes its paths
    again = command("--load", PLANTED, "--case", case["file"])
    assert again.returncode == 1
    assert case["sentence"] in again.stdout.replace("\n", " ")


# ── the command


@pytest.mark.slow
def test_soak_json_prints_one_document() -> None:
    completed = command("--runs", "2", "--strategy", "crdt", "--json")
    assert completed.returncode == 0, completed.stderr
    document = json.loads(completed.stdout)
    assert list(document)[:5] == ["format", "seed", "strategies", "interrupted", "runs"]
    assert (document["format"], document["runs"], document["violations"]) == ("capgame-soak-1", 2, [])
    assert set(document["reached"]["crdt"]) == set(STRATEGIES["crdt"].probes)


@pytest.mark.parametrize(
    ("words", "complaint"),
    [
        (("--runs", "none"), "--runs: " + is_not("none", "errors.a-number-between")),
        (("--runs", "1", "--seconds", "1"), quote("cli.leave-one-out")),
        (("--strategy", "rafd"), quote("errors.did-you-mean", names="raft")),
        (("--load", "nothing.py"), "--load: " + is_not("nothing.py", "strategies.python-file")),
        (("--case", "x.yaml", "--runs", "2"), quote("cli.case-advice")),
    ],
)
def test_invalid_soak_arguments_are_rejected(words: tuple[str, ...], complaint: str) -> None:
    completed = command(*words)
    assert completed.returncode == 2
    assert complaint in completed.stderr


@pytest.mark.slow
def test_interrupted_soak_reports_its_partial_results() -> None:
    """Ctrl-C comes after the third run."""

    def interrupt(tally: SoakTotals) -> None:
        if tally.runs == 3:
            raise KeyboardInterrupt

    tally = run_soak_plan(SoakPlan(("crdt",), "TESTS", runs=1_000), interrupt)
    assert tally.interrupted
    assert tally.runs == 3
    assert soak_document(tally, [])["interrupted"] is True
