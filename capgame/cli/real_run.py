"""`capgame run --backend NAME`: play a level on real servers and print the result."""

from __future__ import annotations

import argparse
import time

from capgame.account.investigation import observed_account
from capgame.api.history_export import product_histories, write_histories
from capgame.api.real_runs import play_real, reject_simulator_options
from capgame.cli.output import print_error, print_json
from capgame.cli.progress import DelayedProgressBar, RunProgress
from capgame.cli.run_options import resolve_run_request
from capgame.errors import Undecided, sanitize
from capgame.game.headless import HeadlessRun
from capgame.game.rerun import rerun_command
from capgame.game.results.serialization import as_json
from capgame.i18n import tr
from capgame.levels.validation.claims import claim_warnings
from capgame.real.headless import RealRun
from capgame.render.text import wrap_document
from capgame.report.text import PAGE_WIDTH, debrief_text, min_wrong_answers, min_wrong_answers_line
from capgame.views.debrief.summary import DebriefSummary

SIMULATOR_OPTIONS = ("policy", "until", "save", "trace")


def run_on_real_servers(options: argparse.Namespace) -> int:
    reject_simulator_options(options.backend, {f"--{name}": getattr(options, name) for name in SIMULATOR_OPTIONS})
    resolved = resolve_run_request(options, lambda _: True)
    request = resolved.value
    claims = request.claims()
    for message in filter(None, (resolved.notice, *claim_warnings(request.level, request.expect, stopped=False))):
        print_error(message)
    started = time.perf_counter()
    progress = RunProgress()
    description = f"{request.level.id}, {options.backend}"
    with DelayedProgressBar(description, progress.fraction):
        run = play_real(request.level, request.choices, options.backend, list(claims.hooks()), progress.begin)
    wall_s = round(time.perf_counter() - started, 3)
    if options.history is not None:
        write_histories(product_histories(run.session), options.history, "--history")
    if options.json:
        result = {"outcome": "inconclusive"} if run.result is None else as_json(run.result)
        edition = resolved.edition_document()
        print_json({**result, "backend": run.describe(), **({"edition": edition} if edition else {}), "wall_s": wall_s})
    if run.result is None:
        raise Undecided(run.session.lag.explain(run.session.server))
    command = sanitize(rerun_command(run.result, request.level, request.level_arguments))
    command += f" --backend {options.backend}"
    if not options.json:
        print(_report(run), command, sep="\n")
    failed = claims.failed(run.result)
    for judgement in failed:
        print_error(f"{judgement}\n  {command}")
    return 1 if failed else 0


def _report(run: RealRun) -> str:
    """Return the debrief without its analysis of causes, which would need simulated reruns."""
    assert run.result is not None
    session = run.session
    fewest = min_wrong_answers_line(len(session.judge.standing_charges), min_wrong_answers(session.judge))
    played_on = tr("real.played-on", server=session.server, worst=session.lag.worst_us // 1000)
    account = observed_account(HeadlessRun(session.config, (), session, run.result, session))
    report = debrief_text(run.result, session.level, DebriefSummary(account), fewest)
    return "\n".join([report, "", *wrap_document(played_on, PAGE_WIDTH, 2)])
