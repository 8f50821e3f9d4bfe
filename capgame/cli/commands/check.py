"""`capgame check`: check histories recorded by another system or by `capgame run --history`."""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from capgame.checkers.budget import DEFAULT_STEPS
from capgame.checkers.history.formats.etcd_folder import group_reports
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.checking.options import INTERPRETATION_ARGUMENTS, STDIN, CheckPlan, build_plan
from capgame.cli.checking.pipeline import check_history, history_name, progress_bar, undecided_result
from capgame.cli.checking.summary import (
    CheckedHistory,
    junit_xml,
    summary_document,
    summary_line,
    total_line,
    worst_exit_code,
)
from capgame.cli.checking.workers import HistoryInput, check_in_parallel, job_count
from capgame.cli.output import print_json, print_log, print_table
from capgame.errors import BadInput, Problem
from capgame.i18n import punctuate, tr, tr_lazy
from capgame.runtime import file_kinds
from capgame.runtime.named_files import write_text

CHECK_ARGUMENTS = (
    CliArgument("HISTORY", tr_lazy("usage.check-history"), repeatable=True),
    CliArgument("--model", tr_lazy("usage.check-model"), "M"),
    CliArgument("--workload", tr_lazy("usage.check-workload"), "W"),
    CliArgument("--format", tr_lazy("usage.check-format"), "F"),
    *INTERPRETATION_ARGUMENTS,
    CliArgument("--order", tr_lazy("usage.check-order"), "O"),
    CliArgument("--operation", tr_lazy("usage.check-operation"), "OP=NAME", repeatable=True),
    CliArgument("--ignore-field", tr_lazy("check.help-ignore-field"), "NAME", repeatable=True),
    CliArgument("--parameter", tr_lazy("usage.check-parameter"), "KEY=VALUE", repeatable=True),
    CliArgument("--steps", tr_lazy("usage.check-steps", steps=DEFAULT_STEPS), "N"),
    CliArgument("--verdict-only", tr_lazy("check.help-verdict-only")),
    CliArgument("--jobs", tr_lazy("check.help-jobs"), "N"),
    CliArgument("--models", tr_lazy("usage.check-models")),
    CliArgument("--look", tr_lazy("usage.check-look")),
    CliArgument("--junit", tr_lazy("usage.check-junit"), "FILE", writes=file_kinds.JUNIT_REPORT),
    arguments.JSON,
)
CHECK_EXAMPLES = ("capgame check history.edn --model cas-register", "capgame check run.jsonl --workload bank --json")


class EarlyOutput:
    """Prints the start of a report while the rest is still being computed."""

    def __init__(self) -> None:
        self._printed = ""

    def start(self, text: str) -> None:
        self._printed = text
        print(text, end="", flush=True)

    def finish(self, lines: Sequence[str]) -> None:
        text = "".join(f"{line}\n" for line in lines)
        if not text.startswith(self._printed) and not self._printed.endswith("\n"):
            print()  # an error has replaced the report that was started
        print(text.removeprefix(self._printed), end="")


def run_check(options: argparse.Namespace) -> int:
    """Return 0 if the history is valid, 1 if invalid, 3 if unknown. With several histories, return the worst."""
    if options.models:
        print_table(
            (tr("check.head-model"), tr("check.head-valid")),
            [(model.id, punctuate("{}: {}", model.title, model.definition)) for model in MODELS.values()],
        )
        return 0
    histories = group_reports(options.history)
    if options.look:
        _validate_look(options, histories)
    plan = build_plan(options, histories)
    jobs = job_count(histories, options.jobs)
    return _check_one(plan, histories[0]) if len(histories) == 1 else _check_many(plan, histories, jobs)


def _check_one(plan: CheckPlan, history: HistoryInput) -> int:
    options, output = plan.options, EarlyOutput()
    checked = check_history(plan, history, None if options.json or options.look else output.start)
    _report_crash(checked)
    if options.json and checked.input_error is None:
        print_json(checked.document)
    elif not (options.look and checked.recorded is not None):
        output.finish(checked.report_lines)
    _write_junit(options, [checked])
    if checked.input_error is not None:
        raise checked.input_error
    if options.look and checked.recorded is not None:
        return _open_history_screen(checked) or worst_exit_code([checked])
    explained = checked.verdict == Verdict.INVALID.value and plan.explains and not options.json
    if explained and history != STDIN and sys.stdout.isatty():
        print(tr("check.look"))
    return worst_exit_code([checked])


def _check_many(plan: CheckPlan, histories: Sequence[HistoryInput], jobs: int) -> int:
    checked = []
    lost = partial(_worker_lost_result, plan)
    with check_in_parallel(partial(check_history, plan), histories, jobs, lost) as stream:
        for history in histories:
            with progress_bar(history_name(history), shown=True):
                checked.append(next(stream))
            _report_crash(checked[-1])
            if not plan.options.json:
                print(summary_line(checked[-1]), flush=True)
    _write_junit(plan.options, checked)
    if plan.options.json:
        print_json(summary_document(checked))
    else:
        print(total_line(checked))
    return worst_exit_code(checked)


def _worker_lost_result(plan: CheckPlan, history: HistoryInput, why: str) -> CheckedHistory:
    return undecided_result(history_name(history), plan.model, why)


def _report_crash(checked: CheckedHistory) -> None:
    if checked.traceback:
        print_log(checked.traceback)


def _write_junit(options: argparse.Namespace, checked: Sequence[CheckedHistory]) -> None:
    if options.junit is not None:
        write_text(options.junit, "--junit", [junit_xml(checked)])


def _validate_look(options: argparse.Namespace, histories: Sequence[HistoryInput]) -> None:
    if options.json or options.verdict_only:
        other = "--json" if options.json else "--verdict-only"
        raise BadInput(Problem("--look", other, tr("cli.with-it"), tr("cli.leave-one-out")))
    if STDIN in options.history:
        raise BadInput(Problem("--look", STDIN, tr("errors.a-file"), tr("cli.look-stdin")))
    if len(histories) > 1:
        raise BadInput(Problem("--look", history_name(histories[1]), tr("cli.with-another"), tr("cli.look-one")))


def _open_history_screen(checked: CheckedHistory) -> int:
    """Show the history on screen. Return 2 if there is no terminal."""
    from capgame.cli.terminal import run_on_terminal  # slow to import

    def load() -> Callable[[], int]:
        from capgame.tui.viewers.recorded import view_history

        assert checked.model is not None, "the history was checked"
        assert checked.result is not None, "the history was checked"
        assert checked.recorded is not None, "the history was checked"
        return partial(view_history, Path(checked.name).name, checked.model, checked.result, checked.recorded)

    return run_on_terminal(load, tr("check.look-terminal"))


def check_histories(options: argparse.Namespace) -> list[CheckedHistory]:
    """Check the histories in this process. `options` are parsed from `CHECK_ARGUMENTS`."""
    histories = group_reports(options.history)
    plan = build_plan(options, histories)
    checked = [check_history(plan, history) for history in histories]
    for outcome in checked:
        _report_crash(outcome)
    return checked


CHECK_COMMAND = CliCommand(CHECK_ARGUMENTS, CHECK_EXAMPLES, run_check)
