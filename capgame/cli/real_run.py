"""`capgame run --backend NAME`: play a level on real servers and print the result."""

from __future__ import annotations

import argparse
import time
from typing import Any

from capgame.analyses.account.investigation import observed_account
from capgame.api.account import account_json
from capgame.api.history_export import product_histories, write_histories
from capgame.api.real_runs import play_real, reject_simulator_options
from capgame.cli.output import print_error, print_json
from capgame.cli.progress import DelayedProgressBar, RunProgress
from capgame.cli.run_options import check_history_option, resolve_run_request
from capgame.errors import Undecided, sanitize
from capgame.game.headless import HeadlessRun
from capgame.game.real.headless import RealRun
from capgame.game.results.serialization import as_json
from capgame.game.runs import ScoredRun
from capgame.game.shell_commands import command_for_result
from capgame.i18n import tr
from capgame.levels.validation.claims import claim_warnings
from capgame.render.report.result_text import PAGE_WIDTH
from capgame.render.report.summary import DebriefSummary
from capgame.render.report.text import report_without_command
from capgame.render.text import wrap_document

SIMULATOR_OPTIONS = ("policy", "until", "save", "trace")


def run_on_real_servers(options: argparse.Namespace) -> int:
    """Play a level on a real database and print the result. Return 1 if a claim fails. Raises Undecided."""
    reject_simulator_options(options.backend, {f"--{name}": getattr(options, name) for name in SIMULATOR_OPTIONS})
    request = resolve_run_request(options)
    check_history_option(options, request.run.level)
    claims = request.claims()
    for message in claim_warnings(request.run.level, request.expect, stopped=False):
        print_error(message)
    started = time.perf_counter()
    progress = RunProgress()
    description = f"{request.run.level.id}, {options.backend}"
    with DelayedProgressBar(description, progress.fraction):
        run = play_real(request.run, options.backend, list(claims.hooks()), progress.begin)
    wall_s = round(time.perf_counter() - started, 3)
    if options.history is not None:
        write_histories(product_histories(run.session), options.history, "--history")
    if options.json:
        result = _document(run, with_account=options.account)
        edition = {"edition": request.edition} if request.edition else {}
        print_json({**result, "backend": run.describe(), **edition, "wall_s": wall_s})
    if run.result is None:
        raise Undecided(run.session.lag.explain(run.session.server))
    command = sanitize(command_for_result(ScoredRun(request.run.loaded_level, run.result), request.level_arguments))
    command += f" --backend {options.backend}"
    if not options.json:
        print(_report(run, all_items=options.account), command, sep="\n")
    failed = claims.failed(run.result)
    for judgement in failed:
        print_error(f"{judgement}\n  {command}")
    return 1 if failed else 0


def _document(run: RealRun, *, with_account: bool) -> dict[str, Any]:
    if run.result is None:
        return {"outcome": "inconclusive"}
    document: dict[str, Any] = as_json(run.result)
    if with_account:
        document |= account_json(ScoredRun(run.session.level, run.result), observed_account(_as_headless(run)))
    return document


def _report(run: RealRun, *, all_items: bool) -> str:
    """Return the debrief without its analysis of causes, which would need simulated reruns."""
    finished = _as_headless(run)
    report = report_without_command(finished, DebriefSummary(observed_account(finished)), all_items=all_items)
    played_on = tr("real.played-on", server=run.session.server, worst=run.session.lag.worst_us // 1000)
    return "\n".join([report, "", *wrap_document(played_on, PAGE_WIDTH, 2)])


def _as_headless(run: RealRun) -> HeadlessRun:
    assert run.result is not None
    return HeadlessRun(run.session.config, (), run.session, run.result, run.session)
