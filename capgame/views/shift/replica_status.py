"""How each replica has been serving its customers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from itertools import takewhile

from capgame.checkers.history.operation import Operation
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.session import Session
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US
from capgame.views.shift.traffic import STALE_KINDS
from capgame.views.shift.view import ReplicaStatus

STATUS_WINDOW_US = 2 * SECOND_US  # the same as for the customers' bars
STATUS_SAMPLE_SIZE = 2  # requests of a kind that must agree: few, so that a replica's status follows a move quickly
FAILURES = (ResponseStatus.REFUSED, ResponseStatus.UNANSWERED)  # an overdue request is often refused a moment later


def replica_statuses(session: Session) -> dict[str, ReplicaStatus]:
    """Return how each replica has answered its recent requests. A charged anomaly overrides the rest."""
    service = session.service
    now = session.now
    since_us = max(now - STATUS_WINDOW_US + 1, session.night_began_us)
    operations = service.judge.history.operations
    asked: dict[str, list[Operation]] = defaultdict(list)  # newest first
    for op in takewhile(lambda op: op.at >= since_us, reversed(operations)):
        if op.asked and (op.completion is not None or op.at + op.deadline_us < now):
            asked[op.asked].append(op)
    expected = [f for f in service.workload.operations if service.workload.expects(f)]
    has_reads = any(f in READ_OPERATIONS for f in expected)
    has_updates = any(f not in READ_OPERATIONS for f in expected)
    kinds = 2 if has_reads and has_updates else 1
    statuses = {name: _status_from_requests(ops, kinds=kinds) for name, ops in asked.items()}
    for charge in takewhile(lambda charge: charge.anomaly.at >= since_us, reversed(service.judge.charges)):
        name = operations[charge.anomaly.operations[0] - 1].asked
        if name and charge.price and statuses.get(name) is not ReplicaStatus.WRONG:
            statuses[name] = ReplicaStatus.STALE if charge.anomaly.kind in STALE_KINDS else ReplicaStatus.WRONG
    return statuses


def _status_from_requests(operations: list[Operation], *, kinds: int) -> ReplicaStatus:
    """Derive a status from a replica's latest requests, newest first. `kinds` is 2 if customers read and write."""
    reads = [response_status(op) for op in operations if op.f in READ_OPERATIONS][:STATUS_SAMPLE_SIZE]
    writes = [response_status(op) for op in operations if op.f not in READ_OPERATIONS][:STATUS_SAMPLE_SIZE]
    failure = ReplicaStatus.REFUSING if ResponseStatus.REFUSED in (*reads, *writes) else ReplicaStatus.SILENT
    for statuses, of_all, of_reads, of_writes in (
        (FAILURES, failure, ReplicaStatus.READS_FAILING, ReplicaStatus.WRITES_FAILING),
        ((ResponseStatus.LATE,), ReplicaStatus.LATE, ReplicaStatus.READS_LATE, ReplicaStatus.WRITES_LATE),
    ):
        hits_reads = _all_among(reads, statuses)
        hits_writes = _all_among(writes, statuses)
        if hits_reads + hits_writes == kinds:
            return of_all
        if hits_reads or hits_writes:
            return of_reads if hits_reads else of_writes
    return ReplicaStatus.ANSWERING if _all_among([*reads, *writes], (ResponseStatus.IN_TIME,)) else ReplicaStatus.IDLE


def _all_among(statuses: Sequence[ResponseStatus], wanted: Sequence[ResponseStatus]) -> bool:
    return bool(statuses) and all(result in wanted for result in statuses)
