"""`capgame soak`: test strategies on random cases, then shrink and save the ones that violate a claim."""

from __future__ import annotations

import argparse
from functools import partial
from itertools import chain, count
from pathlib import Path

from capgame.cli import arguments
from capgame.cli.arguments import EXIT_INTERRUPTED, CliArgument, CliCommand
from capgame.cli.output import print_error, print_json
from capgame.cli.progress import DelayedProgressBar, ProgressStatus
from capgame.cli.run_options import DASK, make_pool
from capgame.errors import BadInput, Problem, describe_os_error, suggest_name
from capgame.game.shared_state import shared_state_notice
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level
from capgame.runtime import file_kinds
from capgame.runtime.named_files import write_text
from capgame.runtime.output_guard import holds_other_kind
from capgame.runtime.user_errors import print_notice
from capgame.strategies import STRATEGIES
from capgame.tools.soak import shrink as shrinking
from capgame.tools.soak.report import (
    SavedCase,
    case_file_text,
    case_path,
    rerun_command,
    rerun_lines,
    soak_document,
    summary_lines,
    violation_document,
)
from capgame.tools.soak.runner import (
    MAX_SHRUNK_FAILURES,
    FailingCase,
    SoakPlan,
    SoakTotals,
    case_runner,
    run_soak_plan,
    shrink_failure,
)
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US, read_integer

MAX_COUNT = 1_000_000_000
DEFAULT_SECONDS = 1_000
DEFAULT_SEED = "S0AK"

SOAK_ARGUMENTS = (
    CliArgument("--seconds", tr_lazy("usage.soak-seconds", seconds=DEFAULT_SECONDS), "N"),
    CliArgument("--runs", tr_lazy("usage.soak-runs"), "N"),
    CliArgument("--strategy", tr_lazy("usage.soak-strategy"), "S", repeatable=True),
    CliArgument("--seed", tr_lazy("usage.soak-seed", seed=DEFAULT_SEED), "WORD"),
    CliArgument("--no-retries", tr_lazy("usage.soak-no-retries")),
    CliArgument("--crashes", tr_lazy("crashes.soak-help")),
    CliArgument("--jobs", tr_lazy("usage.soak-jobs"), "J"),
    DASK,
    arguments.LOAD,
    CliArgument("--shrink", tr_lazy("usage.soak-shrink", runs=shrinking.DEFAULT_RUNS), "N"),
    CliArgument("--out", tr_lazy("usage.soak-out"), "DIR", writes=file_kinds.FOLDER),
    CliArgument("--case", tr_lazy("usage.soak-case"), "FILE.yaml"),
    arguments.JSON,
)
SOAK_EXAMPLES = (
    "capgame soak --strategy raft --seconds 10000",
    "capgame soak --load mine.py --strategy mine --runs 200",
)


def run_soak(options: argparse.Namespace) -> int:
    """Return 0 if no violation was found, otherwise 1. Ctrl-C reports the results so far."""
    loads = options.user_strategies
    if options.case is not None:
        return _rerun_case(options)
    plan = _build_plan(options, loads)
    shrink_runs = _parse_integer(options.shrink, "--shrink", shrinking.DEFAULT_RUNS, low=0)
    _create_output_folder(options.out)
    status = ProgressStatus()
    with (
        make_pool(options, default_jobs=1, max_jobs=plan.runs) as pool,
        DelayedProgressBar(status.text, status.fraction),
    ):
        totals = run_soak_plan(plan, partial(_on_progress, status, options, []), pool)
    if totals.pool_error:
        print_error(tr("cli.soak-gone", gone=totals.pool_error, count=totals.runs))
    _shrink_failures(totals, shrink_runs)
    saved = [_save_case(failure, options) for failure in (*totals.excused, *totals.failures)]
    if options.json:
        print_json(soak_document(totals, saved))
    else:
        print("\n".join(summary_lines(totals, saved, options.load)))
    if totals.interrupted:
        return EXIT_INTERRUPTED
    return 1 if totals.failures else 0


def _create_output_folder(folder: str | None) -> None:
    """Create the folder up front, so that a long soak does not fail at its end."""
    if folder is not None:
        try:
            Path(folder).mkdir(parents=True, exist_ok=True)
        except OSError as error:
            expected = tr("cli.a-folder-why", why=describe_os_error(error))
            raise BadInput(Problem("--out", folder, expected, tr("cli.folder-advice"))) from None


def _rerun_case(options: argparse.Namespace) -> int:
    """Run one saved case and report whether its strategy's claim holds."""
    _reject_options_with_case(options)
    case = find_level(options.case)
    outcome = case_runner(options.crashes)(case)
    violation = outcome.violation
    for name in outcome.shared_state:
        print_notice(shared_state_notice(name))
    if options.json:
        violation_json = None if violation is None else violation_document(case, violation)
        excused = None if outcome.excused is None else violation_document(case, outcome.excused)
        print_json({"claim": outcome.claim, "violation": violation_json, "excused": excused, "digest": outcome.digest})
    elif options.crashes:
        print(tr("crashes.soak-no-crash") if violation is None else f"{violation.kind}: {violation.sentence}")
    else:
        print("\n".join(rerun_lines(case, outcome.finding)))
    return 1 if violation is not None else 0


def _reject_options_with_case(options: argparse.Namespace) -> None:
    for name in ("seconds", "runs", "strategy", "seed", "jobs", "dask", "shrink", "out", "no-retries"):
        if getattr(options, name.replace("-", "_")):
            raise BadInput(Problem(f"--{name}", "", tr("cli.with", other="--case"), tr("cli.case-advice")))


def _build_plan(options: argparse.Namespace, loads: tuple[str, ...]) -> SoakPlan:
    if options.seconds is not None and options.runs is not None:
        raise BadInput(Problem("--runs", options.runs, tr("cli.with", other="--seconds"), tr("cli.leave-one-out")))
    for name in options.strategy:
        if name not in STRATEGIES:
            raise BadInput(Problem("--strategy", name, tr("cli.a-strategy"), suggest_name(name, STRATEGIES)))
    seed = options.seed or DEFAULT_SEED
    canonical_seed(seed, "--seed")
    runs = None if options.runs is None else _parse_integer(options.runs, "--runs", 0)
    seconds = _parse_integer(options.seconds, "--seconds", DEFAULT_SECONDS) if runs is None else None
    names = tuple(dict.fromkeys(options.strategy)) or loads or tuple(STRATEGIES)
    load_paths = tuple(str(Path(path).resolve()) for path in options.load)
    return SoakPlan(names, seed, runs, seconds, load_paths, options.crashes, retries=not options.no_retries)


def _parse_integer(text: str | None, name: str, default: int, *, low: int = 1, high: int = MAX_COUNT) -> int:
    return default if text is None else read_integer(text, low, high, name)


def _on_progress(
    status: ProgressStatus, options: argparse.Namespace, saved_files: list[str], totals: SoakTotals
) -> None:
    """Update the bar, and save and report each new failure at once, in case the soak is killed later."""
    for failure in totals.failures[len(saved_files) :]:
        saved_files.append(_save_case(failure, options).file)
        print_error(f"{failure.strategy}, {failure.violation.kind}: {failure.violation.sentence} ({saved_files[-1]})")
    plan = totals.plan
    done = totals.runs / plan.runs if plan.runs else totals.virtual_us / SECOND_US / (plan.seconds or 1)
    status.update(tr("cli.soak-progress", runs=totals.runs, violations=sum(totals.violations.values())), done)


def _save_case(failure: FailingCase, options: argparse.Namespace) -> SavedCase:
    """Write a failing case. A shrunk case overwrites the original."""
    # Its name isn't known before the soak, so a user's file makes it take another name instead of ending the soak.
    wanted = Path(case_path(failure, options.out or ""))
    numbered = (wanted.with_stem(f"{wanted.stem}-{number}") for number in count(2))
    names = map(str, chain([wanted], numbered))
    file = next(name for name in names if not holds_other_kind(name, "--out", file_kinds.SOAK_CASE))
    write_text(file, "--out", [case_file_text(failure, file, options.load)])
    return SavedCase(failure, file, rerun_command(file, options.load, options.crashes))


def _shrink_failures(totals: SoakTotals, runs: int) -> None:
    """Shrink the first `MAX_SHRUNK_FAILURES` failures. Nothing is shrunk after Ctrl-C or with `--shrink 0`."""
    if totals.interrupted or not runs:
        return
    for failure in (*totals.failures, *totals.excused)[:MAX_SHRUNK_FAILURES]:
        status = ProgressStatus()
        with DelayedProgressBar(status.text, status.fraction):
            shrunk = shrink_failure(failure, runs, partial(_on_shrink_progress, status, failure))
        totals.replace_example(failure, shrunk)


def _on_shrink_progress(status: ProgressStatus, failure: FailingCase, done: int, total: int) -> None:
    status.update(
        tr("cli.soak-shrinking", strategy=failure.strategy, kind=failure.violation.kind, done=done, of=total),
        done / total,
    )


SOAK_COMMAND = CliCommand(SOAK_ARGUMENTS, SOAK_EXAMPLES, run_soak)
