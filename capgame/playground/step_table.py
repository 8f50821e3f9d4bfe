"""The same steps under every strategy: the comparison of a playground without traffic.

A column is a request, and a row is one run. `run_steps` simulates, so the screen calls it in a worker.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from itertools import takewhile
from typing import NamedTuple

from capgame.game.config import configure_run
from capgame.game.headless import build_move_script
from capgame.game.request_fates import find_fate
from capgame.game.requests import RequestReport
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import OK
from capgame.levels.level import Level
from capgame.levels.sections.requests import ManualRequest
from capgame.playground.comparison import Candidate, NotMeasured, run_candidate
from capgame.playground.quick_requests import SESSION_MODELS
from capgame.reruns.rerun import Rerun
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US
from capgame.views.experiment.steps import Step, list_steps
from capgame.views.wording.anomalies import shown_report

AFTERMATH_US = 12 * SECOND_US  # for the last request's timeouts and replication

StepReports = tuple[RequestReport, ...]  # one for each column


class StepColumn(NamedTuple):
    step: Step
    before: tuple[Step, ...]  # the faults and heals since the previous request
    subject: str  # its key and product, if the requests differ in those
    race_us: int | None = None  # the time since the previous step, if that may not have been over

    @property
    def label(self) -> str:
        return f"{self.step.label} ({self.subject})" if self.subject else self.step.label


def list_columns(level: Level) -> list[StepColumn]:
    subjects = [".".join(filter(None, (request.product, request.key))) for request in level.requests]
    differ = len(set(subjects)) > 1
    columns = []
    before: tuple[Step, ...] = ()
    steps = list_steps(level)
    previous: Step | None = None
    for step in steps:
        if isinstance(step.event, ManualRequest):
            race_us = step.at - previous.at if previous and step.at - previous.at < SECOND_US else None
            columns.append(StepColumn(step, before, subjects[step.position] if differ else "", race_us))
            before = ()
        else:
            before += (step,)
        if isinstance(step.event, ManualRequest) or step.ends or not step.event.takes_message:
            previous = step
    return columns


def list_clients(service: Service, level: Level, columns: list[StepColumn]) -> list[str]:
    """Return who asks in each column, or nothing unless the model judges by that: the table is short of rows."""
    if service.judge.model not in SESSION_MODELS:
        return []
    sender, indexes = service.requests, (column.step.position for column in columns)
    return [sender.senders.get(index) or sender.client_for(level.requests[index]) for index in indexes]


def list_closing_steps(level: Level) -> list[Step]:
    """Return the faults and heals after the last request. They have no column, but can lose a write."""
    return list(takewhile(lambda step: not isinstance(step.event, ManualRequest), reversed(list_steps(level))))[::-1]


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
