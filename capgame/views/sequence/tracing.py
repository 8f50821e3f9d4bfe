"""Records what happens to chosen operations during a rerun: the messages about them, and who holds their writes.

A finished run is simulated twice more: once for its history, which shows what to trace, and once with a tracer. Tracing
does not change the run, because link watchers only listen and replicas are read without messages.

Replicas are sampled every `SAMPLE_INTERVAL_US`, which limits the precision of a loss's time. They are also sampled
whenever a traced operation is invoked or completes, so that the order of events is exact.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from capgame.checkers.registers.durability import stored_value
from capgame.game.headless import SessionHook
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import Operation
from capgame.sim.network import MessageInFlight
from capgame.strategies.strategy import Strategy
from capgame.values.units import SECOND_US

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
    """The messages between nodes that mentioned an operation's key, and the replicas that held its update."""

    operation: Operation
    flights: list[MessageInFlight] = field(default_factory=list)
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


class OperationTracer:
    """Records the trails of some operations during an identical repeat of their run."""

    def __init__(self, operations: Iterable[Operation], product: int, duration_us: int) -> None:
        self.trails = {op.id: OperationTrail(op) for op in operations}
        self._product = product
        self._until_us = duration_us
        self._updates = [trail for trail in self.trails.values() if trail.operation.f in TRACEABLE_UPDATES]

    def hooks(self) -> list[tuple[int, SessionHook]]:
        """Return the (time, hook) pairs to pass to the rerun."""
        if not self.trails:
            return []
        first = min((trail.operation.at for trail in self._updates), default=self._until_us)
        sample_times = range(first - first % SAMPLE_INTERVAL_US, self._until_us + 1, SAMPLE_INTERVAL_US)
        operation_times = {
            at for op in (trail.operation for trail in self.trails.values()) for at in (op.at, op.ended) if at
        }
        return [
            (0, self._watch_links),
            *(
                (at, self.sample_replicas)
                for at in sorted({*sample_times, *operation_times})
                if 0 < at <= self._until_us
            ),
        ]

    def _watch_links(self, session: Session) -> None:
        service = session.services[self._product]
        machines = service.cluster.machines
        for (source, target), link in service.cluster.network.links.items():
            if source in machines and target in machines:
                link.watcher = partial(self._record_flight, link.watcher)

    def _record_flight(self, previous_watcher: Any, flight: MessageInFlight) -> None:
        if previous_watcher is not None:
            previous_watcher(flight)
        for trail in self.trails.values():
            op = trail.operation
            ends = op.at + SECOND_US if op.ended is None else op.ended + REPLICATION_GRACE_US
            if op.at <= flight[2] <= ends and mentions_key(flight[6], op.key):
                trail.flights.append(flight)

    def sample_replicas(self, session: Session) -> None:
        service = session.services[self._product]
        for trail in self._updates:
            if trail.operation.at <= session.now:
                holders = _replicas_holding(service, trail.operation)
                if holders != (trail.holder_changes[-1][1] if trail.holder_changes else ()):
                    trail.holder_changes.append((session.now, holders))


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


def mentions_key(body: Any, key: str) -> bool:
    """Return whether a message contains the key at any depth."""
    if isinstance(body, str):
        return body == key or body.endswith(f".{key}")
    return isinstance(body, tuple) and any(mentions_key(part, key) for part in body)
