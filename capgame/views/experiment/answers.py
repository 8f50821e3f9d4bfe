"""A request's answer in a few words, for its node on the map and for a cell of the comparison."""

from __future__ import annotations

import re
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.checkers.messages.phrases import session_name
from capgame.game.requests import RequestReport
from capgame.history.operation import FAIL, OK, Operation
from capgame.i18n import tr
from capgame.strategies.knob import FailureMode
from capgame.values.sequential import READ_OPERATIONS, LockState
from capgame.views.requests import Answer
from capgame.views.wording.anomalies import anomaly_name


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
