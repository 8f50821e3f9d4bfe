"""Records what happens to chosen operations during a rerun: the messages about them, and who holds their writes.

Replicas are sampled every `SAMPLE_INTERVAL_US`, which limits the precision of a loss's time. They are also sampled
whenever a traced operation is invoked or completes, so that the order of events is exact.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import dataclass, field

from capgame.checkers.registers.durability import stored_value
from capgame.game.headless import HeadlessRun
from capgame.game.request_path import RequestHop
from capgame.game.results.schema import worst_product_index
from capgame.game.service import Service
from capgame.history.operation import Operation
from capgame.strategies.strategy import Strategy
from capgame.values.units import SECOND_US
from capgame.views.sequence.recording import sample_service, trace_requests

SAMPLE_INTERVAL_US = SECOND_US // 10
REPLICATION_GRACE_US = SECOND_US // 2  # replication messages may follow the answer by this long
REMOVING_OPERATIONS = ("remove", "cancel")  # these take effect when their value is absent
# Updates whose effect can be checked in a replica's state.
TRACEABLE_UPDATES = (
    "write",
    "cas",
    "post",
    "set-acl",
    "add",
    "remove",
    "reserve",
    "cancel",
)


@dataclass(slots=True)
class OperationTrail:
    """The messages that an operation caused, and the replicas that held its update."""

    operation: Operation
    hops: list[RequestHop]
    # (time, replicas holding the update from then on), one entry per change.
    holder_changes: list[tuple[int, tuple[str, ...]]] = field(default_factory=list)

    def holders_at(self, at: int) -> tuple[str, ...]:
        index = bisect_right(self.holder_changes, at, key=lambda change: change[0])
        return self.holder_changes[index - 1][1] if index else ()

    @property
    def lost_at(self) -> int | None:
        """When the last replica dropped the update; None if one still holds it or none ever did."""
        if not self.holder_changes or self.holder_changes[-1][1]:
            return None
        return self.holder_changes[-1][0]


def trace_operations(run: HeadlessRun, operations: Sequence[Operation]) -> dict[int, OperationTrail]:
    """Return the trails of operations of the run's weakest product, by id."""
    product = worst_product_index(run.result.products)
    paths = trace_requests(run, product, operations) if operations else {}
    trails = {op.id: OperationTrail(op, paths[op.id]) for op in operations}
    updates = [trail for trail in trails.values() if trail.operation.f in TRACEABLE_UPDATES]

    def record_holders(service: Service) -> None:
        now = service.timeline.now
        for trail in (trail for trail in updates if trail.operation.at <= now):
            if (holders := _replicas_holding(service, trail.operation)) != trail.holders_at(now):
                trail.holder_changes.append((now, holders))

    end_us = run.result.stopped_us or run.judged.duration
    times = [*range(0, end_us + 1, SAMPLE_INTERVAL_US), *(at for op in operations for at in (op.at, op.ended or op.at))]
    if updates:
        sample_service(run, product, (at for at in times if at <= end_us), record_holders)
        record_holders(run.service)
    return trails


def _replicas_holding(service: Service, op: Operation) -> tuple[str, ...]:
    holders = []
    for name in service.cluster.copies:
        node = service.cluster.machines[name].node
        if isinstance(node, Strategy) and holds_update(node, op):
            holders.append(name)
    return tuple(holders)


def holds_update(node: Strategy, op: Operation) -> bool:
    """Return whether a replica shows the effect of one of `TRACEABLE_UPDATES`."""
    keys: Sequence[str] = node.sequential.keys(op.f, op.key, op.value)
    state = node.copy_of(keys[0])
    value = stored_value(op)
    if state is None:
        return False
    if isinstance(state, tuple):
        return (value in state) is (op.f not in REMOVING_OPERATIONS)
    return bool(state == value)
