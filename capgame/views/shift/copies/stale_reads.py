"""Finds the replicas that serve stale reads where the level allows them, so that no checker reports them."""

from __future__ import annotations

from collections.abc import Iterator

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.history.operation import OK, Operation
from capgame.values.sequential import READ_OPERATIONS
from capgame.views.copy_picture import Mark
from capgame.views.shift.copies.sight import Sight, Standing
from capgame.views.shift.replica_status import STATUS_WINDOW_US


def replicas_with_allowed_stale_reads(sight: Sight) -> set[str]:
    """Return the replicas that have just answered a stale read, if the level's model allows those.

    A stale read lacks an update that was acknowledged before the read was sent.
    """
    gaps = [standing for standing in sight.groups if standing.mark is Mark.MISSING and standing.holders]
    if not gaps or not sight.has_traffic:
        return set()
    service = sight.service
    if AnomalyKind.STALE_READ in service.workload.possible_anomalies(service.judge.model):
        return set()
    replicas: set[str] = set()
    for node, read in _recent_answers(sight):
        if node not in replicas and any(_missed_update(sight, node, read, gap) for gap in gaps):
            replicas.add(node)
    return replicas


def _recent_answers(sight: Sight) -> Iterator[tuple[str, Operation]]:
    """Yield the reads that each replica has answered since it last failed one, newest first.

    They go back no further than the latest fault, before which a replica may have heard other peers.
    """
    since_us = max(sight.service.timeline.now - STATUS_WINDOW_US, sight.last_fault_us)
    failing: set[str | None] = set()
    for op in reversed(sight.service.judge.history.operations):
        if op.at < since_us:
            return
        if op.f not in READ_OPERATIONS or op.completion is None:
            continue
        if op.completion is not OK:
            failing.add(op.asked)
        elif op.node and op.node not in failing:
            yield op.node, op


def _missed_update(sight: Sight, node: str, read: Operation, gap: Standing) -> bool:
    """Return whether the node's answer to a read lacked an update of the gap that was acknowledged before it."""
    ids = sight.groups[gap].get(read.key)
    if not ids or node not in gap.lacking:
        return False
    oldest = sight.service.judge.history.operations[min(ids) - 1]
    if oldest.returned is None or oldest.returned > read.called:
        return False
    if gap.holders.isdisjoint(sight.nodes[node].hears):
        return True
    # A coordinator that is behind may have answered from a peer's copy.
    own_copy = sight.tracker.copies[read.key].values[node]
    return bool(own_copy == read.value)
