"""`capgame run`: run a level without a screen, print its debrief, and save its replay, history or trace.

Scripts call it in loops, and a short level takes less time to play than to import. So each kind of output imports its
modules only when it is asked for.
"""

from __future__ import annotations

import argparse
import json
import time
from collections.abc import Iterable, Iterator
from dataclasses import replace
from pathlib import Path

from capgame.api.headless import play
from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand
from capgame.cli.hidden_answers import ANSWER_FLAGS, check_answer_flags, level_to_share
from capgame.cli.output import print_error, print_if_interactive, print_json
from capgame.cli.progress import DelayedProgressBar, RunProgress, account_status
from capgame.cli.run_options import FAULT, POLICY, RunRequest, check_history_option, resolve_run_request
from capgame.game.expectations import ExpectationChecker
from capgame.game.headless import HeadlessRun
from capgame.game.real import SIMULATOR
from capgame.game.results.serialization import as_json
from capgame.game.runs import ScoredRun
from capgame.game.shell_commands import command_for_run
from capgame.i18n import tr, tr_lazy, tr_reason
from capgame.levels.validation.claims import claim_warnings
from capgame.runtime import file_kinds
from capgame.runtime.named_files import write_text
from capgame.sim.nemesis.descriptions import describe_unmet, fault_label
from capgame.sim.nemesis.kinds import FaultKind
from capgame.values.units import format_seconds, parse_shown_instant

RUN_ARGUMENTS = (
    arguments.LEVEL,
    arguments.STRATEGY,
    arguments.KNOB,
    arguments.SEED,
    arguments.SEED_PER,
    arguments.CAUSE,
    arguments.MOVE,
    arguments.MOVES,
    arguments.PLAY,
    FAULT,
    POLICY,
    arguments.LOAD,
    arguments.BACKEND,
    CliArgument("--until", tr_lazy("usage.run-until"), "TIME"),
    CliArgument("--expect", tr_lazy("usage.run-expect"), "CLAIM", repeatable=True),
    CliArgument("--save", tr_lazy("usage.run-save"), "FILE", writes=file_kinds.REPLAY),
    *ANSWER_FLAGS,
    CliArgument("--history", tr_lazy("usage.run-history"), "FILE", writes=file_kinds.HISTORY),
    CliArgument("--trace", tr_lazy("usage.run-trace"), "FILE", writes=file_kinds.TRACE),
    CliArgument("--account", tr_lazy("transcript.help-account")),
    arguments.JSON,
    arguments.LEVELS,
)
RUN_EXAMPLES = ('capgame run first-cut --move "16s route eu n1"', 'capgame run first-cut --json --expect "stars is 3"')


def run_headless(options: argparse.Namespace) -> int:
    """Play a level without a screen, print its result and write the requested files. Return 1 if a claim fails."""
    until_us = None if options.until is None else parse_shown_instant(options.until, "--until")
    check_answer_flags(options, shares_level=options.save is not None, advice=tr("answers.add-save"))
    if options.backend not in (None, SIMULATOR):
        from capgame.cli.real_run import run_on_real_servers  # imports trio

        return run_on_real_servers(options)
    request = resolve_run_request(options)
    check_history_option(options, request.run.level)
    claims = request.claims()
    stopped = until_us is not None and until_us < request.run.level.duration_us
    for message in claim_warnings(request.run.level, request.expect, stopped=stopped):
        print_error(message)
    started = time.perf_counter()
    run = _run_with_progress(request, claims, until_us, keep_trace=options.trace is not None)
    wall_s = round(time.perf_counter() - started, 3)
    _write_outputs(options, run)
    if options.json:
        edition = {"edition": request.edition} if request.edition else {}
        document = _result_json(run, with_account=options.account)
        print_json({**document, **edition, "wall_s": wall_s})
    else:
        print(_debrief_text(run, all_items=options.account))
        if options.save is not None:
            print_if_interactive(tr("cli.saved", path=Path(options.save).absolute()))
    for at, node in sorted(abort for service in run.session.services for abort in service.cluster.aborts):
        print_error(tr("crashes.at", at=format_seconds(at), event=tr("crashes.aborted", node=node)))
    for notice in _faults_without_effect(run):
        print_error(notice)
    failed = claims.failed(run.result)
    for judgement in failed:
        print_error(f"{judgement}\n  {command_for_run(run)}")
    return 1 if failed else 0


def _faults_without_effect(run: HeadlessRun) -> Iterator[str]:
    yield from map(describe_unmet, run.session.message_faults.unmet)
    for active in run.session.nemesis.begun:
        if active.in_vain and active.fault.word == FaultKind.TIME_OUT:
            yield tr("console.fault-failed", fault=fault_label(active.fault), why=tr_reason(active.why))


def _run_with_progress(
    request: RunRequest, claims: ExpectationChecker, until_us: int | None, *, keep_trace: bool
) -> HeadlessRun:
    runs = RunProgress(request.run.night_count * (1 if until_us is None else 2))
    with DelayedProgressBar(request.run.level.id, runs.fraction):
        run = play(
            request.run,
            policy=request.policy,
            until_us=until_us,
            keep_trace=keep_trace,
            hooks=list(claims.hooks()),
            begun=runs.begin,
        )
    return replace(run, level_arguments=request.level_arguments)


def _result_json(run: HeadlessRun, *, with_account: bool) -> dict[str, object]:
    document: dict[str, object] = as_json(run.result)
    if with_account:
        document |= _account_json(run)
    return document


def _account_json(run: HeadlessRun) -> dict[str, object]:
    from capgame.analyses.account.investigation import account_of
    from capgame.api.account import account_json

    with account_status(run.result.events):
        return account_json(ScoredRun.of(run), account_of(run, jobs=arguments.available_cores()))


def _debrief_text(run: HeadlessRun, *, all_items: bool) -> str:
    from capgame.render.report.text import text_report

    with account_status(run.result.events):
        return text_report(run, all_items=all_items, jobs=arguments.available_cores())


def _write_outputs(options: argparse.Namespace, run: HeadlessRun) -> None:
    if options.save is not None:
        from capgame.records.replay_file import format_replay

        shared = ScoredRun(level_to_share(run.config.level, options), run.result)
        write_text(options.save, "--save", [format_replay(shared)])
    if options.history is not None:
        from capgame.api.history_export import product_histories, write_histories

        write_histories(product_histories(run.session), options.history, "--history")
    if options.trace is not None:
        records = (json.dumps({"index": index, "text": text}) for index, text in enumerate(run.trace))
        write_text(options.trace, "--trace", _with_newlines(records))


def _with_newlines(texts: Iterable[str]) -> Iterator[str]:
    return (f"{text}\n" for text in texts)


RUN_COMMAND = CliCommand(RUN_ARGUMENTS, RUN_EXAMPLES, run_headless)
