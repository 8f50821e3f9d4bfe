"""How each replica has itself been answering.

A request that is late, or that gets no reply, says nothing about the node that was asked: the customer may be far away
or cut off, or the leader may be down. Nor does a refusal by a healthy node that lacks a leader or a quorum because
others are down or slow. The map shows those as the customers' outcomes.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from itertools import takewhile

from capgame.checkers.history.operation import OK, Operation
from capgame.game.session import Session
from capgame.i18n import as_reason
from capgame.i18n.reasons import ReasonCode, reason_code
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US
from capgame.views.shift.traffic import STALE_KINDS
from capgame.views.shift.view import ReplicaStatus

STATUS_WINDOW_US = 2 * SECOND_US  # the same as for the customers' bars
STATUS_SAMPLE_SIZE = 2  # requests of a kind that must agree: few, so that a replica's status follows a move quickly
OWN_CONDITIONS = (
    ReasonCode.FENCED, ReasonCode.FROZEN, ReasonCode.OVERLOADED, ReasonCode.DISK_FULL, ReasonCode.WIPED,
    ReasonCode.NO_SHARE,
)  # fmt: skip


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
    statuses = {name: _status_from_requests(ops, kinds, _is_cut_off(session, name)) for name, ops in asked.items()}
    for charge in takewhile(lambda charge: charge.anomaly.at >= since_us, reversed(service.judge.charges)):
        name = operations[charge.anomaly.operations[0] - 1].asked
        if name and charge.price and statuses.get(name) is not ReplicaStatus.WRONG:
            statuses[name] = ReplicaStatus.STALE if charge.anomaly.kind in STALE_KINDS else ReplicaStatus.WRONG
    return statuses


def _is_cut_off(session: Session, node: str) -> bool:
    """Return whether a cut separates a node from any other, in either direction."""
    links = session.cluster.network.links
    peers = (peer for peer in session.cluster.machines if peer != node)
    return any(links[node, peer].down or links[peer, node].down for peer in peers)


def _status_from_requests(operations: Sequence[Operation], kinds: int, is_cut_off: bool) -> ReplicaStatus:
    """Derive a status from a replica's latest requests, newest first. `kinds` is 2 if customers read and write."""
    reads, writes = _latest_by_kind([op for op in operations if op.completion is OK or op.why])
    refuses_reads = bool(reads) and all(_is_own_refusal(op, is_cut_off) for op in reads)
    refuses_writes = bool(writes) and all(_is_own_refusal(op, is_cut_off) for op in writes)
    if refuses_reads + refuses_writes == kinds:
        return ReplicaStatus.REFUSING
    if refuses_reads:
        return ReplicaStatus.REFUSING_READS
    if refuses_writes:
        return ReplicaStatus.REFUSING_WRITES
    reads, writes = _latest_by_kind(operations)  # now also those without a reply
    return ReplicaStatus.ANSWERING if all(op.completion is OK for op in (*reads, *writes)) else ReplicaStatus.IDLE


def _latest_by_kind(operations: Sequence[Operation]) -> tuple[list[Operation], list[Operation]]:
    """Return the first few reads, and the first few updates."""
    reads = [op for op in operations if op.f in READ_OPERATIONS]
    writes = [op for op in operations if op.f not in READ_OPERATIONS]
    return reads[:STATUS_SAMPLE_SIZE], writes[:STATUS_SAMPLE_SIZE]


def _is_own_refusal(op: Operation, is_cut_off: bool) -> bool:
    """Return whether the node that was asked replied with an error about itself, or with any while it was cut off."""
    if op.completion is OK or op.node != op.asked:
        return False
    if is_cut_off and reason_code(op.why) in (ReasonCode.CANNOT_REACH, ReasonCode.NO_ANSWER):
        return True
    reason = as_reason(op.why)
    if reason is not None and reason.params.get("node", op.asked) != op.asked:
        return False
    return is_cut_off or reason_code(op.why) in OWN_CONDITIONS
