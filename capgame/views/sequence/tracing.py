"""What happened to chosen operations during a rerun: the messages about them, and who holds their writes.

Replicas are sampled every `SAMPLE_INTERVAL_US`, which limits the precision of a loss's time. They are also sampled
whenever a traced operation is invoked or completes, so that the order of events is exact.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping
from dataclasses import dataclass, field

from capgame.checkers.history.operation import Operation
from capgame.game.request_path import RequestHop
from capgame.game.update_holders import Holding
from capgame.values.units import SECOND_US

SAMPLE_INTERVAL_US = SECOND_US // 10
REPLICATION_GRACE_US = SECOND_US // 2  # replication messages may follow the answer by this long
# What a holding means if it has lasted since before the invocation. A removal shows where its element never arrived.
SINCE_BEFORE_INVOCATION = {Holding.SHOWN: Holding.SUPERSEDED, Holding.DOWN: Holding.MISSING}

Holdings = Mapping[str, Holding]  # by replica


@dataclass(frozen=True, slots=True)
class Loss:
    at_us: int
    nodes: tuple[str, ...]  # the last replicas that had the update


@dataclass(slots=True)
class OperationTrail:
    """The messages that an operation caused, and the replicas that held its update."""

    operation: Operation
    hops: list[RequestHop]
    is_update: bool
    changes: list[tuple[int, Holdings]] = field(default_factory=list)  # each holds from its time on
    _unchanged: Holdings = field(default_factory=dict)  # the part of the first sample that all later ones repeat

    def record(self, at: int, holdings: Holdings) -> None:
        """Add a sample. The first must be from before the invocation."""
        earlier = self._unchanged if self.changes else holdings
        self._unchanged = {name: holding for name, holding in earlier.items() if holdings.get(name) is holding}
        known = {name: SINCE_BEFORE_INVOCATION.get(holding, holding) for name, holding in self._unchanged.items()}
        if (current := {**holdings, **known}) != self.holdings_at(at):
            self.changes.append((at, current))

    def holdings_at(self, at: int) -> Holdings:
        index = bisect_right(self.changes, at, key=lambda change: change[0])
        return self.changes[index - 1][1] if index else {}

    def holders_at(self, at: int) -> tuple[str, ...]:
        """Return the replicas that are known to have applied the update, even if another has replaced it since."""
        return tuple(name for name, holding in self.holdings_at(at).items() if holding.is_applied)

    @property
    def loss(self) -> Loss | None:
        """When the last replicas were first seen without the update; None unless some had it and all end without."""
        if not self.changes or any(holding is not Holding.MISSING for holding in self.changes[-1][1].values()):
            return None
        for index, (_, holdings) in reversed(list(enumerate(self.changes))):
            if nodes := tuple(name for name, own in holdings.items() if own.is_applied or own is Holding.LOGGED):
                later = self.changes[index:]
                return Loss(next(at for at, own in later if all(own[name] is Holding.MISSING for name in nodes)), nodes)
        return None
