"""The output of `capgame soak`: its JSON document, its text summary, and the files of failing cases."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from capgame.game.config import configure_run
from capgame.game.puzzles.claims import ClaimViolation
from capgame.game.shared_state import shared_state_notice
from capgame.i18n import join_names, tr
from capgame.levels.level import Level, has_traffic
from capgame.runtime import shell
from capgame.strategies import STRATEGIES
from capgame.tools.soak.case import PLAY_NAME
from capgame.tools.soak.claims import claim_for, voiding_conditions
from capgame.tools.soak.counterexample import FEW_REQUESTS, is_small, message_lines, retry_lines
from capgame.tools.soak.level_file import to_level_file
from capgame.tools.soak.liveness import STUCK
from capgame.tools.soak.runner import FailingCase, SoakTotals
from capgame.tools.soak.summary import describe_excuse, strategy_lines
from capgame.values.units import SECOND_US, format_seconds

THOROUGH_RUNS = 1_000  # for each strategy
RARE_BUG_ONE_IN = 200


class SavedCase(NamedTuple):
    failure: FailingCase
    file: str
    command: str  # runs it again


def soak_document(totals: SoakTotals, saved: Sequence[SavedCase]) -> dict[str, Any]:
    """Return the document for `capgame soak --json`."""
    plan = totals.plan
    return {
        "format": "capgame-soak-1",
        "seed": plan.seed,
        "strategies": list(plan.strategies),
        "interrupted": totals.interrupted,
        "runs": totals.runs,
        "digest": totals.digest,
        "virtual_s": totals.virtual_us // SECOND_US,
        "claimed_s": totals.claimed_us // SECOND_US,
        "answered": totals.answered,
        "liveness_demanded": totals.liveness_runs,
        "pairs": [
            {"strategy": strategy, "workload": workload, "claim": claim, "runs": runs}
            for (strategy, workload, claim), runs in sorted(totals.runs_by_setup.items())
        ],
        "violations": [
            {"strategy": strategy, "workload": workload, "kind": kind, "runs": runs}
            for (strategy, workload, kind), runs in sorted(totals.violations.items())
        ],
        "cases": [_case_document(case) for case in saved if not case.failure.key.assumptions],
        "excused": [
            {**_case_document(case), "runs": totals.failed_runs[case.failure.key]}
            for case in saved
            if case.failure.key.assumptions
        ],
        "coverage": {name: coverage.document() for name, coverage in totals.coverage.items()},
        "reached": {
            name: {probe: totals.reached[name, probe] for probe in STRATEGIES[name].probes} for name in plan.strategies
        },
        "never_reached": totals.never_reached(),
        "shared_state": list(totals.shared_state),
    }


def _case_document(saved: SavedCase) -> dict[str, Any]:
    failure = saved.failure
    return {
        "strategy": failure.strategy,
        "workload": failure.case.workload.kind,
        **violation_document(failure.case, failure.violation),
        "faults": len(failure.case.faults),
        "requests": len(failure.case.requests),
        "traffic": has_traffic(failure.case),
        "file": saved.file,
        "command": saved.command,
    }


def violation_document(case: Level, violation: ClaimViolation) -> dict[str, Any]:
    return {
        "kind": violation.kind,
        "at_us": violation.at,
        "sentence": violation.sentence,
        "applied_twice": violation.resent or None,
        "assumptions": list(violation.assumptions),
        "messages": message_lines(case, violation),
    }


def rerun_command(file: str, loads: Sequence[str], crashes_only: bool = False) -> str:
    """Return the shell command that runs a saved case again."""
    crashes = ["--crashes"] if crashes_only else []
    return shell.join(["capgame", "soak", *_load_arguments(loads), *crashes, "--case", file])


def _load_arguments(loads: Sequence[str]) -> list[str]:
    return [word for path in loads for word in ("--load", path)]


def case_path(failure: FailingCase, folder: str) -> str:
    """Return the path of the failing case's file."""
    name = f"{failure.case.id}.yaml"
    return name if folder in ("", ".") else str(Path(folder) / name)


def case_file_text(failure: FailingCase, file: str, loads: Sequence[str]) -> str:
    """Return the failing case as a level file, headed by comments that describe the violation."""
    violation = failure.violation
    header = (
        f"{violation.kind}: {violation.sentence}",
        f"Judged again: {rerun_command(file, loads, failure.crashes_only)}",
        f"Seen as a game: {shell.join(['capgame', 'run', file, *_load_arguments(loads), '--play', PLAY_NAME])}",
    )
    return to_level_file(failure.case, tuple(" ".join(line.split()) for line in header))


def rerun_lines(case: Level, violation: ClaimViolation | None) -> list[str]:
    """Return the report on a rerun case."""
    config = configure_run(case)
    claim = claim_for(config)
    title = config.strategy.title
    claims = (
        tr("soak.claims", title=title, model=claim.model) if claim.model else tr("soak.claims-nothing", title=title)
    )
    sentence = tr("errors.of-thing", thing=claims, problem=claim.why) if claim.why else claims
    heading = tr("soak.sentence", clause=sentence)
    if violation is None:
        return [heading, tr("soak.nothing-wrong")]
    found = f"{violation.kind}: {violation.sentence}"
    excuse = [f"{title}: {describe_excuse(violation.assumptions)}"] if violation.assumptions else []
    return [heading, *excuse, found, *_advice_lines(case, violation), *_indented(message_lines(case, violation))]


def summary_lines(totals: SoakTotals, saved: Sequence[SavedCase], loads: Sequence[str] = ()) -> Iterator[str]:
    """Yield the text report: each failure with its rerun command, and last, where a terminal shows it, the summary."""
    for name in totals.shared_state:  # first, because it may explain the failures
        yield from (shared_state_notice(name), "")
    failures = [case.failure for case in saved]
    for failure, _, command in saved:
        yield from _failure_lines(totals, failure, command)
        if failure is _smallest_alike(failure, failures):
            yield from _indented(message_lines(failure.case, failure.violation))
        yield ""
    if any(failure.violation.resent for failure in failures):
        yield from (tr("soak.retry-advice"), "")
    for name in () if totals.plan.crashes_only else totals.strategies:
        yield from (*strategy_lines(totals, name), "")
    strategies = ", ".join(totals.strategies) or tr("soak.nobody")
    lasted, claimed = (f"{us // SECOND_US:,}" for us in (totals.virtual_us, totals.claimed_us))
    yield tr("soak.tally", of=strategies, runs=totals.runs, lasted=lasted, claimed=claimed, answered=totals.answered)
    yield _verdict_line(totals)
    if totals.interrupted:
        yield tr("soak.interrupted")
    yield from _coverage_gap_lines(totals)
    yield from _short_test_lines(totals, loads)


def _short_test_lines(totals: SoakTotals, loads: Sequence[str]) -> Iterator[str]:
    plan = totals.plan
    each = totals.runs // len(plan.strategies)
    if any(failure.violation.kind != STUCK for failure in totals.failures) or each >= THOROUGH_RUNS:
        return
    missed = round(100 * (1 - 1 / RARE_BUG_ONE_IN) ** each)
    names = plan.strategies if loads or plan.strategies != tuple(STRATEGIES) else ()
    words = [*_load_arguments(loads), *(word for name in names for word in ("--strategy", name))]
    words += ["--crashes"] * plan.crashes_only + ["--no-retries"] * (not plan.retries)
    yield ""
    yield tr("soak.short-test", rarity=RARE_BUG_ONE_IN, percent=missed)
    yield "  " + shell.join(["capgame", "soak", *words, "--runs", str(THOROUGH_RUNS * len(plan.strategies))])


def _verdict_line(totals: SoakTotals) -> str:
    blocked = sum(runs for key, runs in totals.failed_runs.items() if key.kind == STUCK)
    excused = sum(runs for key, runs in totals.failed_runs.items() if key.assumptions)
    unsafe, none = totals.failed_runs.total() - blocked - excused, tr("pages.none")
    return tr("soak.verdict", total=unsafe or none, blocked=blocked or none, excused=excused or none)


def _advice_lines(case: Level, violation: ClaimViolation) -> list[str]:
    if violation.kind == STUCK:
        return [tr("soak.blocking-advice")]
    if violation.assumptions:
        rest = [json.dumps(word) for word in voiding_conditions(case) if word not in violation.assumptions]
        return [tr("soak.excused-advice"), f"  void = ({', '.join(rest)}{',' * (len(rest) == 1)})"]
    return retry_lines(violation)


def _failure_lines(totals: SoakTotals, failure: FailingCase, command: str) -> Iterator[str]:
    violation, case = failure.violation, failure.case
    times = totals.failed_runs[failure.key]
    if violation.assumptions:
        yield f"{failure.strategy}: {describe_excuse(violation.assumptions)}"
    else:
        kind = tr("soak.blocks") if violation.kind == STUCK else violation.kind
        yield tr("soak.violation", strategy=failure.strategy, kind=kind, count=times, workload=case.workload.kind)
    yield f"  {violation.sentence}"
    yield from (f"  {line}" for line in _advice_lines(case, violation))
    yield tr("soak.at-with", at=format_seconds(violation.at), case=_case_size_text(case))
    if violation.anomaly is not None and not is_small(case):
        yield tr("soak.not-small", most=FEW_REQUESTS)
    yield f"  {command}"


def _smallest_alike(failure: FailingCase, failures: Sequence[FailingCase]) -> FailingCase:
    """Return the smallest of the failures that differ from this one only in their workload."""
    alike = (other for other in failures if other.key._replace(workload="") == failure.key._replace(workload=""))
    return min(alike, key=lambda other: (has_traffic(other.case), len(other.case.requests) + len(other.case.faults)))


def _indented(lines: Sequence[str]) -> list[str]:
    """Return the lines as a block after an empty line, or nothing if there are none."""
    return [f"  {line}".rstrip() for line in ("", *lines)] if lines else []


def _case_size_text(case: Level) -> str:
    faults, nodes = len(case.faults), len(case.cluster.nodes)
    moves = sum(len(play.moves) for play in case.plays)
    parts = [
        tr("soak.traffic") if has_traffic(case) else tr("soak.requests", count=len(case.requests)),
        tr("soak.faults", count=faults),
        tr("soak.moves", count=moves) if moves else "",
        tr("soak.nodes", count=nodes),
    ]
    return join_names([word for word in parts if word], "")


def _coverage_gap_lines(totals: SoakTotals) -> Iterator[str]:
    """List the strategies that were not run and the probes that were never reached."""
    waiting = [name for name in totals.plan.strategies if name not in totals.strategies]
    if waiting:
        yield tr("soak.not-played", waiting=", ".join(waiting))
    missing = totals.never_reached()
    if missing:
        yield ""
        yield tr("soak.rare")
    for name, probes in missing.items():
        for probe in probes:
            yield f"  {name}: {probe} ({STRATEGIES[name].probes[probe]})"
