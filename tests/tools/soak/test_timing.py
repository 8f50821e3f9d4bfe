"""Soak finds bugs that need a late message, a pause or a wrong clock, and says what it excused."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.levels.loader import load_text
from capgame.tools.soak.counterexample import message_lines
from capgame.tools.soak.generation.timing import generate_timing_case
from capgame.tools.soak.level_file import to_level_file
from capgame.tools.soak.runner import FailingCase, SoakPlan, SoakTotals, case_seed, run_soak_plan, shrink_failure
from capgame.tools.soak.summary import strategy_lines
from capgame.tools.soak.trial import run_case, without_needless_excuses
from tests.support.command import capgame
from tests.support.quotes import quote
from tests.support.sampling import soak_size
from tests.tools.soak.classic_bugs import CASES, TIMING_BUGS, loaded

WALL_CLOCK = TIMING_BUGS["wall-clock"]
SKEWED = (CASES / "skewed-clock.yaml").read_text(encoding="utf-8")
NEEDED_FAULT = {"stale-promise": "link", "wall-clock": "clock", "lease-ignores-pauses": "pause"}


@pytest.mark.slow
@pytest.mark.parametrize("bug", TIMING_BUGS)
def test_timing_case_finds_the_bug_with_the_fault_that_it_needs(bug: str) -> None:
    with loaded(TIMING_BUGS[bug]) as name:
        cases = (generate_timing_case(name, case_seed("TESTS", number), retries=False) for number in range(60))
        case = next(case for case in cases if run_case(case).finding)
        assert run_case(load_text(to_level_file(case))).finding.anomaly
        others = tuple(fault for fault in case.faults if fault.word != NEEDED_FAULT[bug])
        assert run_case(replace(case, faults=others)).finding is None


def test_listing_shows_the_message_that_overtook_another() -> None:
    with loaded(TIMING_BUGS["stale-promise"]):
        case = load_text((CASES / "late-accept.yaml").read_text().replace("  caspaxos: {is: caspaxos}\n", ""))
        lines = message_lines(case, run_case(case).violation)
    (line,) = (line for line in lines if "overtakes" in line)
    assert re.search(r"n2 -> n3 +Accept\(.*value=2.*overtakes n1's Accept of 0\.11", line)


@pytest.mark.parametrize(
    ("declaration", "counts", "is_shown"),
    [
        ("", False, True),
        ("void = (*Strategy.void, 'retry')", False, True),
        ("void = ('clock', 'wipe')", False, False),
        ("void = ('wipe',)", True, False),
    ],
)
def test_only_an_inherited_assumption_has_its_failure_shown(declaration: str, counts: bool, is_shown: bool) -> None:
    with loaded(f"{WALL_CLOCK}\n    {declaration}\n"):
        outcome = run_case(load_text(SKEWED))
    assert (outcome.violation is not None, outcome.excused is not None) == (counts, is_shown)


def test_bug_that_needs_no_wrong_clock_is_not_excused_by_one() -> None:
    with loaded(WALL_CLOCK.replace("self.wall,", "10 - w.value,")) as name:
        case = load_text(SKEWED)
        outcome = run_case(case)
        control, finding = without_needless_excuses(case, outcome)
        assert (outcome.excused.assumptions, control.faults, finding.assumptions) == (("clock",), (), ())
        totals = SoakTotals(SoakPlan((name,), "A"))
        totals.add(name, case, outcome)
        (failure,) = totals.excused
        totals.replace_example(failure, shrink_failure(failure, 20, lambda *_: None))
    assert (totals.excused, totals.violations) == ([], {(name, "register", "stale-read"): 1})


def test_summary_counts_what_was_tried_and_excused() -> None:
    paused = SKEWED.replace("clock: n1, skew: 5s", "for: 1ms, pause: n1").replace("op: read,", "op: cas, value: 2 3,")
    with loaded(WALL_CLOCK) as name:
        totals = SoakTotals(SoakPlan((name,), "A"))
        for case in map(load_text, (SKEWED, SKEWED.replace("5s", "1ms"), paused, paused, paused)):
            totals.add(name, case, run_case(case))
    assert list(strategy_lines(totals, name)) == [
        "wall-clock",
        "  claim        linearizable (register)",
        "  tried        runs: 5 (0 with steady traffic, 0 checked for liveness)",
        "               pause (3)",
        "  claim void   clock (2)",
        "  not checked  assumed not to happen: clock, force, lose-sync, replace, stale-plan, wipe",
        "               clients that retry",
        "               workloads: config, counter, cart, feed, bank, tickets, lock",
        "               operations that never succeeded: cas",
        "  result       no safety violation",
        "               fails if clocks differ (1 of 5 runs)",
    ]


def test_excused_case_exits_with_zero_and_its_advice_makes_it_count() -> None:
    finished = capgame("soak", "--load", str(CASES / "wall_clock.py"), "--case", str(CASES / "skewed-clock.yaml"))
    assert finished.returncode == 0
    assert quote("soak.fails-if", conditions="clocks differ") in finished.stdout
    (advice,) = re.findall(r"void = .*", finished.stdout)
    with loaded(f"{WALL_CLOCK}\n    {advice}\n".replace("wall-clock", "advised")):
        assert run_case(load_text(SKEWED.replace("wall-clock", "advised"))).violation.kind == "stale-read"


@pytest.mark.soak
def test_short_soak_shows_that_wall_clock_ordering_fails_if_clocks_differ(tmp_path: Path) -> None:
    options = ("--runs", "40", "--no-retries", "--out", str(tmp_path), "--json")
    finished = capgame("soak", "--load", str(CASES / "wall_clock.py"), *options)
    document = json.loads(finished.stdout)
    assert (finished.returncode, document["violations"], document["cases"]) == (0, [], [])
    assert [(case["assumptions"], case["requests"] <= 3) for case in document["excused"]] == [(["clock"], True)]


@pytest.mark.soak
@pytest.mark.parametrize("bug", TIMING_BUGS)
def test_bug_is_found_within_300_runs_on_eight_seeds_in_ten(bug: str) -> None:
    def is_the_bug(failure: FailingCase) -> bool:
        excuse = ("clock",) if bug == "wall-clock" else ()
        return failure.violation.anomaly is not None and failure.key.assumptions == excuse

    def stop_when_found(totals: SoakTotals) -> None:
        if any(map(is_the_bug, totals.examples.values())):
            raise KeyboardInterrupt

    seeds = [f"TIME{number}" for number in range(soak_size(10, 1))]
    with loaded(TIMING_BUGS[bug]) as name:
        soaks = [run_soak_plan(SoakPlan((name,), seed, runs=300, retries=False), stop_when_found) for seed in seeds]
    print(bug, [totals.runs if totals.interrupted else None for totals in soaks])
    assert sum(totals.interrupted for totals in soaks) >= 0.8 * len(seeds)
