"""Data for a Lamport space-time diagram of the messages and operations shortly before a moment.

Whatever led to the latest wrong answer is highlighted: the operations that prove it wrong, and the messages that
mention its key between the first of those operations and the answer.
"""

from __future__ import annotations

from functools import partial
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import Operation
from capgame.i18n import tr, tr_term
from capgame.rewind.jobs import advance_and_collect_flights
from capgame.rewind.snapshots import KeeperJob, TimedMoves
from capgame.values.units import SECOND_US
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.wording.anomalies import describe_anomaly

MAX_OPERATIONS = 500  # only the latest operations are scanned
STATUS_MARKS = {
    ResponseStatus.IN_TIME: "✓",
    ResponseStatus.LATE: "~",
    ResponseStatus.REFUSED: "–",
    ResponseStatus.UNANSWERED: "?",
}
WRONG_MARK = "≠"


class SpaceTimeMessage(NamedTuple):
    """A message between two nodes."""

    source: str
    target: str
    sent: int
    arrives: int
    lost: bool
    highlighted: bool


class SpaceTimeCall(NamedTuple):
    """An operation as its client sees it. `ended` is None while it is unanswered."""

    group: str
    text: str  # "r k3 n2"
    node: str
    at: int
    ended: int | None
    mark: str  # from STATUS_MARKS, or WRONG_MARK; empty while pending
    highlighted: bool


class SpaceTimeView(NamedTuple):
    at: int
    groups: tuple[str, ...]
    columns: tuple[str, ...]  # each client group, followed by the nodes of its region
    messages: tuple[SpaceTimeMessage, ...]
    calls: tuple[SpaceTimeCall, ...]
    keys: tuple[str, ...]  # the key of the wrong answer, then the other requested keys, newest first
    wrong: str  # describes the latest wrong answer; empty if there is none
    proof_start_us: int  # invocation time of the first operation in `proof`
    proof: tuple[str, ...]  # operations that cannot all be correct: "write k7 at 17.250 by south, n2"


def space_time_job(shown: int, moves: TimedMoves, until: int, only: str = "") -> KeeperJob[SpaceTimeView]:
    """Return a job that builds one product's diagram from the session's current time to `until`.

    A non-empty `only` restricts the diagram to that key.
    """
    return partial(_build_space_time, shown=shown, moves=moves, until=until, only=only)


async def _build_space_time(session: Session, shown: int, moves: TimedMoves, until: int, only: str) -> SpaceTimeView:
    service = session.services[shown]
    since = session.now
    flights = advance_and_collect_flights(session, service, moves, until)
    anomaly = next((charge.anomaly for charge in reversed(service.judge.charges)), None)
    visibility = VisibilityFilter(session)
    if not visibility.shows_wrong_answers:
        anomaly = None
    key = anomaly.key if anomaly is not None else ""
    proof = anomaly.operations if anomaly is not None else ()
    recent = [
        op
        for op in service.judge.history.operations[-MAX_OPERATIONS:]
        if not op.part_of and (op.ended is None or op.ended >= since)
    ]
    columns = [
        name
        for region in session.level.cluster.regions
        for name in (*((region.name,) if region.name in service.clients else ()), *region.nodes)
    ]
    proof_times = _proof_interval(service, anomaly)
    messages = (
        SpaceTimeMessage(source, target, sent, arrives, lost, sent in proof_times and _mentions_key(body, key))
        for source, target, sent, arrives, lost, _, body in flights
        if not only or _mentions_key(body, only)
    )
    return SpaceTimeView(
        at=session.now,
        groups=tuple(service.clients),
        columns=tuple(columns),
        messages=tuple(messages) if visibility.shows_messages else (),
        calls=tuple(
            _call_view(service, op, visibility, highlighted=op.id in proof) for op in recent if only in ("", op.key)
        ),
        keys=tuple(dict.fromkeys([*filter(None, [key]), *(op.key for op in reversed(recent))])),
        wrong="" if anomaly is None else describe_anomaly(service, anomaly),
        proof_start_us=proof_times.start,
        proof=tuple(_describe_operation(service, number) for number in sorted(proof)),
    )


def _proof_interval(service: Service, wrong: Anomaly | None) -> range:
    """Return the times from the first operation that proves a wrong answer up to the answer; empty if there is none."""
    if wrong is None:
        return range(0)
    return range(min(service.judge.history.operations[number - 1].at for number in wrong.operations), wrong.at + 1)


def _describe_operation(service: Service, number: int) -> str:
    op = service.judge.history.operations[number - 1]
    return tr(
        "console.operation",
        f=tr_term(op.f),
        key=op.key,
        at=op.at // SECOND_US,
        at2=op.at % SECOND_US // 1000,
        group=op.group,
        node=op.node or tr("story.nobody"),
    )


def _call_view(service: Service, op: Operation, visibility: VisibilityFilter, *, highlighted: bool) -> SpaceTimeCall:
    return SpaceTimeCall(
        op.group,
        f"{op.f} {op.key}",
        op.node or op.asked or "",
        op.at,
        op.ended,
        _status_mark(service, op, visibility),
        highlighted,
    )


def _status_mark(service: Service, op: Operation, visibility: VisibilityFilter) -> str:
    if service.judge.meters.is_charged(op) and visibility.shows_wrong_answers:
        return WRONG_MARK
    return "" if op.ended is None else STATUS_MARKS[response_status(op)]


def _mentions_key(body: object, key: str) -> bool:
    """Return whether a message contains the key at any depth."""
    if isinstance(body, str):
        return body == key or body.endswith(f".{key}")
    return isinstance(body, tuple) and any(_mentions_key(part, key) for part in body)
