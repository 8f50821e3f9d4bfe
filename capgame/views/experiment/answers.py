"""A request's answer in a few words, for its node on the map and for a cell of the comparison."""

from __future__ import annotations

import re
from typing import Any, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.checkers.messages.phrases import session_name
from capgame.game.requests import RequestReport
from capgame.history.operation import FAIL, OK, Operation
from capgame.i18n import punctuate, tr
from capgame.strategies.knob import FailureMode
from capgame.values.sequential import READ_OPERATIONS, LockState
from capgame.values.units import format_ms
from capgame.views.wording.anomalies import anomaly_name


class Answer(NamedTuple):
    text: str  # "ok", "7", "refused"; empty while the client waits
    harm: FailureMode = FailureMode.NONE
    verdict: str = ""  # what is wrong with it: "stale"
    took_us: int | None = None  # None unless it was served

    @property
    def marked(self) -> str:
        """`7 ✕ stale`, which needs no colour."""
        return f"{self.text} ✕ {self.verdict}" if self.verdict else self.text

    @property
    def wordings(self) -> tuple[str, ...]:
        """`ok, 84 ms`, and then without the time."""
        timed = () if self.took_us is None else (punctuate("{}, {}", self.marked, format_ms(self.took_us)),)
        return *timed, self.marked


def describe_answer(op: Operation, anomaly: Anomaly | None) -> Answer:
    if op.completion is None or op.ended is None:
        return Answer("")
    if op.completion is not OK:
        if op.completion is FAIL and op.why:
            return Answer(tr("experiment.refused"), FailureMode.UNANSWERED)
        is_open = op.completion is not FAIL and op.f not in READ_OPERATIONS
        return Answer(tr("experiment.unknown" if is_open else "experiment.no-answer"), FailureMode.UNANSWERED)
    if op.f in READ_OPERATIONS:
        text = format_state(op.value)
    else:
        text = tr("experiment.declined" if op.no else "experiment.ok")
    if anomaly is None:
        return Answer(text, took_us=op.ended - op.at)
    return Answer(text, FailureMode.WRONG, _verdict(anomaly.kind), op.ended - op.at)


def describe_verdict(report: RequestReport) -> str:
    """Return the checker's sentence. It names sessions and versions (`eu2`, `v7`), but the player wrote values."""
    sentence = str(report.anomaly.sentence) if report.anomaly else ""
    names = report.request.key, *(replica.node for replica in report.replicas)

    def plain(word: re.Match[str]) -> str:
        if word[0] in names:
            return word[0]
        return tr("experiment.a-client") if word[0] == session_name(report.operation) else word[1] or word[0]

    return re.sub(r"v(\d+)\b|[\w-]+", plain, sentence, flags=re.ASCII)


def format_state(value: Any) -> str:
    """Return what a read returns, or the state of a lock, in a few cells."""
    if isinstance(value, LockState):
        return tr("requests.lock-held", token=value.token) if value.worker else tr("requests.lock-free")
    if isinstance(value, tuple):
        return f"[{' '.join(map(str, value))}]"
    return "?" if value is None else str(value)


def _verdict(kind: AnomalyKind) -> str:
    if kind is AnomalyKind.STALE_READ:
        return tr("experiment.stale")
    return tr("requests.lost") if kind in DATA_LOSS_KINDS else anomaly_name(kind, 1)
