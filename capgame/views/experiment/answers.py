"""A request's answer in a few words, for its node on the map and for a cell of the comparison."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.game.ledger.entries import UpdateState
from capgame.game.requests import RequestReport
from capgame.game.service import Service
from capgame.game.update_holders import find_holdings
from capgame.i18n import tr
from capgame.sim.workloads.base import SESSION_ANOMALIES
from capgame.strategies.knob import FailureMode
from capgame.values.sequential import READ, READ_OPERATIONS, WRITE, LockState
from capgame.views.copy_picture import Mark
from capgame.views.requests import Answer
from capgame.views.shift.view import ShiftView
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
    took_us = op.ended - op.at
    if anomaly is not None:
        return Answer(text, FailureMode.WRONG, _verdict(anomaly.kind), took_us)
    if not op.in_time:
        return Answer(text, FailureMode.UNANSWERED, tr("experiment.late"), took_us)
    return Answer(text, took_us=took_us)


def current_answer(view: ShiftView | None, service: Service, op: Operation) -> Answer:
    answer = describe_answer(op, service.requests.anomaly_of(op))
    if is_seen_lost(view, service, op):
        return answer._replace(harm=FailureMode.WRONG, verdict=tr("requests.lost"))
    return answer


def describe_verdict(report: RequestReport, operations: Iterable[Operation]) -> str:
    """Return why an answer is wrong. A checker speaks of versions, so a register's usual anomalies are reworded."""
    op, anomaly = report.operation, report.anomaly
    if anomaly is None:
        return ""
    if anomaly.kind is AnomalyKind.LOST_WRITE and op.f == WRITE:
        return tr("experiment.lost-write", node=op.node, key=op.key, value=op.value)
    if anomaly.kind in SESSION_ANOMALIES and op.f in READ_OPERATIONS:  # a checker knows clients only by number
        message_id = "experiment.went-back" if anomaly.kind is AnomalyKind.WENT_BACK else "experiment.missed-own"
        return tr(message_id, client=report.sender, node=op.node, key=op.key, seen=format_state(op.value))
    for write in operations if anomaly.kind is AnomalyKind.STALE_READ and op.f == READ else ():
        is_earlier = write.f == WRITE and write.completion is OK and (write.returned or 0) < op.called
        if is_earlier and write.id in anomaly.operations and write.value != op.value:
            return tr(
                "experiment.missed-write", node=op.node, key=op.key, seen=op.value, other=write.node, value=write.value
            )
    return str(anomaly.sentence)


def is_seen_lost(view: ShiftView | None, service: Service, op: Operation) -> bool:
    """The checkers report a lost update only at the end, so the ledger is asked.

    That is slow, so it is skipped if there is a `view` of this product and its replicas show no loss.
    """
    if op.completion is not OK or op.f in READ_OPERATIONS:
        return False
    if view and not any(picture.number(Mark.LOST) or picture.number(Mark.WAITING) for picture in view.copies):
        return False
    state = service.live_ledger().states.get(op.id)
    return state in (UpdateState.LOST, UpdateState.WAITING)


def is_applied_anywhere(service: Service, op: Operation) -> bool:
    return any(holding.is_applied for holding in find_holdings(service, op).values())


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
