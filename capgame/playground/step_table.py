"""The same steps under every strategy: the comparison of a playground without traffic.

A column is a request, and a row is one run. `step_runs.py` plays those.
"""

from __future__ import annotations

from itertools import takewhile
from typing import NamedTuple

from capgame.game.requests import RequestReport
from capgame.game.service import Service
from capgame.levels.level import Level
from capgame.levels.sections.requests import ManualRequest
from capgame.playground.quick_requests import SESSION_MODELS
from capgame.values.units import SECOND_US
from capgame.views.experiment.steps import Step, list_steps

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
