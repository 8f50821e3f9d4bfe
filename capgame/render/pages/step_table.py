"""The cells of the comparison without traffic."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest

from capgame.game.requests import RequestReport
from capgame.i18n import punctuate, tr
from capgame.playground.comparison import Candidate, CandidateSource, NotMeasured
from capgame.playground.step_table import StepColumn, StepReports
from capgame.render.canvas import Span
from capgame.render.charts.promise_chart import PLAYER_MARKER
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.render.pages.comparison import run_name
from capgame.strategies.knob import FailureMode
from capgame.values.units import format_ms
from capgame.views.experiment.answers import describe_answer
from capgame.views.experiment.steps import Step

HARM_COLOURS = {FailureMode.NONE: "text", FailureMode.UNANSWERED: "unanswered", FailureMode.WRONG: "wrong"}
HEADING_FAULTS_MAX = 2


def fault_labels(steps: Sequence[Step]) -> list[str]:
    """Of many faults and heals, only the last is named."""
    labels = [step.label for step in steps]
    if len(labels) > HEADING_FAULTS_MAX:
        labels[:-1] = [tr("compare.more-runs", count=len(labels) - 1)]
    return labels


def step_headings(columns: Sequence[StepColumn], clients: Sequence[str]) -> list[StyledText]:
    headings: list[StyledText] = [tr("compare.head-strategy")]
    for column, client in zip_longest(columns, clients):
        lines = [
            *(Span(fault, "fault") for fault in fault_labels(column.before)),
            Span(column.label, "text", bold=True),
        ]
        if column.race_us is not None:
            lines.insert(-1, Span(tr("experiment.races", time=format_ms(column.race_us)), "unanswered"))
        if client:
            lines.append(Span(tr("experiment.asked-by", client=client.capitalize()), "muted"))
        headings.append(join_styled("\n", lines))
    return headings


def step_row(
    candidate: Candidate, result: StepReports | NotMeasured | None, columns: int, *, brief: bool
) -> list[StyledText]:
    marker = PLAYER_MARKER if candidate.source is CandidateSource.CURRENT else " "
    colour = "text" if candidate.source is CandidateSource.OFFERED else "you"
    name: StyledText = [Span(marker, "you"), COLUMN, Span(run_name(candidate), colour)]
    if not isinstance(result, tuple):
        return [name, *[Span("…" if result is None else "–", "muted")] * columns]
    return [name, *(answer_cell(report, brief=brief) for report in result)]


def answer_cell(report: RequestReport, *, brief: bool = False) -> Span:
    """Return `ok, 84 ms`. With `brief`, a wrong answer's mark takes the place of its latency."""
    answer = describe_answer(report.operation, report.anomaly)
    text = answer.marked if brief and answer.verdict else answer.wordings[0]
    if report.unmet:
        text = punctuate("{} ({})", answer.marked, tr("compare.none-sent"))
    return Span(text, HARM_COLOURS[answer.harm], bold=bool(answer.verdict))
