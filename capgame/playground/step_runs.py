"""Plays a playground's steps under one strategy, for a row of the step table."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from capgame.analyses.reruns.rerun import Rerun
from capgame.checkers.history.operation import OK
from capgame.game.config import configure_run
from capgame.game.headless import build_move_script
from capgame.game.request_fates import find_fate
from capgame.game.requests import RequestReport
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.playground.comparison import Candidate, NotMeasured, run_candidate
from capgame.playground.step_table import StepReports, list_columns
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US
from capgame.views.experiment.steps import list_steps
from capgame.views.wording.anomalies import shown_report

AFTERMATH_US = 12 * SECOND_US  # for the last request's timeouts and replication


def run_steps(text: str, candidate: Candidate) -> StepReports | NotMeasured:
    """Return a candidate's row, with the verdicts of the final check."""
    return run_candidate(text, candidate, partial(_run_steps, candidate.moves))


def _run_steps(moves: tuple[str, ...], level: Level, offer: str) -> StepReports:
    """Play an experiment with one offer and these moves, and return the reports for its row of the table."""
    config = configure_run(level, offer=offer)
    rerun = Rerun.start(config, build_move_script(config, moves))
    session = rerun.session
    positions = [column.step.position for column in list_columns(config.level)]
    last_us = max((step.at for step in list_steps(config.level)), default=0)
    recovery_us = max(part.strategy.recovers_us(part.knobs) for part in config.parts)

    def reports() -> StepReports:
        return tuple(filter(None, (shown_report(session, position) for position in positions)))

    with rerun:
        rerun.advance(last_us + recovery_us + AFTERMATH_US)
        early = reports()  # the final check heals every fault, which would add messages that no step caused
        fates = {
            index: find_fate(session, service, sent)
            for service in session.services
            for index, sent in service.requests.sent.items()
        }
        if moves or any(_may_change(report, session) for report in early):
            rerun.advance(session.duration)
        rerun.settle()
        row = [
            replace(final, path=report.path, fate=fates[index]) if report.operation.completion else final
            for index, report, final in zip(positions, early, reports(), strict=True)
        ]
        if not row:
            return ()
        for fault in session.message_faults.unmet:
            index = next((index for index, report in enumerate(row) if report.request.at >= fault.at), -1)
            row[index] = replace(row[index], unmet=(*row[index].unmet, fault))
        return tuple(row)


def _may_change(report: RequestReport, session: Session) -> bool:
    """Return whether the rest of the shift matters: under a lasting fault, a late failover can still lose a write."""
    operation = report.operation
    is_acknowledged_update = operation.completion is OK and operation.f not in READ_OPERATIONS
    return operation.completion is None or (is_acknowledged_update and bool(session.nemesis.active))
