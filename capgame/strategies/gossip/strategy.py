"""The base class of the strategies that replicate by gossip, including the operator's `repair` move."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, Self

from capgame.i18n import tr
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography
from capgame.sim.machine import DISK_SYNC_US
from capgame.strategies.gossip.gossiper import GOSSIP_INTERVAL, Gossiper
from capgame.strategies.gossip.inspector import GossipInspector
from capgame.strategies.gossip.log import DeltaLog
from capgame.strategies.gossip.messages import DeltaBatch, FullState
from capgame.strategies.knob import FailureMode
from capgame.strategies.latency import BaselineLatency
from capgame.strategies.strategy import Strategy


class GossipStrategy(Strategy):
    """A node that replicates by gossip. Subclasses set `gossip` in `__init__`."""

    inspector_class = GossipInspector
    gossip: Gossiper

    async def main(self) -> None:
        await self.gossip.run()

    def expire_timer(self) -> bool:
        self.gossip.round_timer.set(0)
        return True

    def turned(self, knob: str) -> None:
        self.gossip.reschedule()

    def handling_cost(self, body: Any) -> int:
        return self.gossip.count_news(body) if type(body) in (DeltaBatch, FullState) else super().handling_cost(body)

    @classmethod
    def round_us(cls, knobs: Mapping[str, Any]) -> int:
        return GOSSIP_INTERVAL.of(knobs)

    @classmethod
    def serving(cls, cluster: Cluster) -> dict[str, Self]:
        """Return the running nodes that the console can reach, by name."""
        return {name: node for name, node in cluster.answering(cls).items() if node.ready}

    @classmethod
    def repair(cls, cluster: Cluster, name: str) -> str | None:
        """Make a node exchange updates with all peers now. Return None on success, or the reason for refusing."""
        nodes = cls.serving(cluster)
        if name not in nodes:
            return tr("strategies.no-answer", name=name)
        nodes.pop(name).gossip.catch_up()
        for other in nodes.values():
            other.gossip.resend_for_repair(name)
        return None

    @classmethod
    def repair_goal(cls, cluster: Cluster, name: str) -> Callable[[], bool]:
        """Return a predicate: the node and each peer have received each other's logs up to their current ends."""

        def logs() -> dict[str, DeltaLog]:
            return {node.name: node.gossip.log for node in cluster.nodes if isinstance(node, GossipStrategy)}

        ends = {sender: (log.actor, len(log)) for sender, log in logs().items()}
        pairs = [pair for peer in ends if peer != name for pair in ((name, peer), (peer, name))]

        def is_reached() -> bool:
            current = logs()
            return all(to in current and current[to].heard(ends[sender][0]) >= ends[sender][1] for sender, to in pairs)

        return is_reached

    @classmethod
    def repair_left(cls, cluster: Cluster, name: str) -> Callable[[], int] | None:
        """Return a function that counts the node's own updates that no peer has acknowledged; None if it has none."""
        gossip = cls.serving(cluster)[name].gossip
        own_positions = [position for position, entry in enumerate(gossip.log.entries) if not entry.source]

        def count_unacknowledged() -> int:
            acknowledged = max((known.upto for known in gossip.acknowledged.values()), default=0)
            return sum(position >= acknowledged for position in own_positions)

        return count_unacknowledged if own_positions else None

    @classmethod
    def asked(cls, geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> BaselineLatency:
        return BaselineLatency(0, DISK_SYNC_US if f == "write" else 0)

    @classmethod
    def when_cut(cls, geography: Geography, knobs: Mapping[str, Any], side: Sequence[str], f: str) -> FailureMode:
        return FailureMode.WRONG if f == "read" else FailureMode.NONE
