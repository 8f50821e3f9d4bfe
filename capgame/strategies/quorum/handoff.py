"""Hinted handoff: a stand-in keeps a write for an unreachable home and delivers it later (Dynamo, section 4.6).

A hint exists on one disk only and is lost with it. Until it is delivered, the home answers without that write, whatever
R + W is.
"""

from __future__ import annotations

from collections.abc import Iterator

from capgame.sim.disk import Disk
from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.quorum.detector import QuorumFailureDetector
from capgame.strategies.quorum.messages import HintedPut, HintRequest
from capgame.strategies.quorum.store import VersionStore
from capgame.strategies.strategy import Strategy
from capgame.values.siblings import EMPTY_VERSION_SET, VersionSet

HINTS_PER_HEARTBEAT = 50  # avoids flooding a home that has just recovered

HintKey = tuple[str, str]  # (home, key)


def stored_hints(disk: Disk) -> dict[HintKey, VersionSet]:
    """Return the undelivered hints on a disk."""
    return {name: disk[name] for name in disk if type(name) is tuple and disk[name]}


class HintedHandoff(NodeComponent):
    """Stores and delivers hints. `numbers` is shared with the polls, because both are answered by `ReplicaAck`."""

    def __init__(
        self, node: Strategy, store: VersionStore, detector: QuorumFailureDetector, numbers: Iterator[int]
    ) -> None:
        self.node, self.store, self.detector, self.numbers = node, store, detector, numbers
        self.hints = stored_hints(node.disk)
        self.waiting: list[HintKey] = []  # hints queued for delivery
        self.under_way: dict[int, tuple[HintKey, VersionSet]] = {}  # unacknowledged deliveries, by number

    def keep(self, key: str, cell: VersionSet, home: str) -> None:
        """Merge a write into the hint for (`home`, `key`) and sync it."""
        hint_key = home, key
        self.hints[hint_key] = self.node.disk[hint_key] = self.store.merge(
            (self.hints.get(hint_key, EMPTY_VERSION_SET), cell)
        )
        self.node.disk.sync()

    def hand_off(self, home: str = "") -> None:
        """Queue the hints for `home`, or all hints, for delivery. Hints already queued for other homes stay queued."""
        self.under_way = {
            number: delivery for number, delivery in self.under_way.items() if home not in ("", delivery[0][0])
        }
        others = [hint_key for hint_key in self.waiting if home not in ("", hint_key[0])]
        self.waiting = [hint_key for hint_key in self.hints if home in ("", hint_key[0])] + others
        self.run_round()

    def run_round(self) -> None:
        """Send the next batch of queued hints. Unacknowledged ones are sent again at the next hand-off."""
        batch, self.waiting = self.waiting[:HINTS_PER_HEARTBEAT], self.waiting[HINTS_PER_HEARTBEAT:]
        for hint_key in batch:
            home, key = hint_key
            if hint_key in self.hints and home in self.detector.last_healthy:
                number, cell = next(self.numbers), self.hints[hint_key]
                self.under_way[number] = hint_key, cell
                self.node.send(home, HintedPut(number, key, cell, home))

    @on(HintRequest)
    def wanted(self, source: str, want: HintRequest) -> None:
        """Deliver the hints that `source` asks for."""
        self.hand_off(source)

    def delivered(self, number: int) -> bool:
        """Return whether `number` acknowledges a hint. If so, delete the hint unless it has changed since."""
        if number not in self.under_way:
            return False
        hint_key, cell = self.under_way.pop(number)
        if self.hints.get(hint_key) == cell:
            del self.hints[hint_key]
            self.node.disk[hint_key] = None
            self.node.reached("hint-delivered")
        return True
