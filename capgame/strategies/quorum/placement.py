"""Which nodes store a key: its N homes, and their stand-ins in a sloppy quorum (Dynamo, sections 4.3 and 4.6)."""

from __future__ import annotations

from capgame.sim.geography import Geography
from capgame.strategies.knob import Count
from capgame.strategies.quorum.detector import QuorumFailureDetector
from capgame.strategies.quorum.knobs import SLOPPY, N
from capgame.strategies.strategy import Strategy
from capgame.values.ring import HashRing


def build_ring(geography: Geography) -> HashRing:
    """Return the hash ring of all nodes that store data."""
    return HashRing(geography.copies, geography.prefer, geography.shards)


class RingPlacement:
    def __init__(self, node: Strategy, detector: QuorumFailureDetector) -> None:
        self.node = node
        self.detector = detector
        self.ring = build_ring(node.cluster.geography)
        self.n = min(node.knob(N), len(self.ring.nodes))  # number of homes per key

    def homes(self, key: str) -> tuple[str, ...]:
        """Return the first N nodes of the key's preference list."""
        return self.ring.preference(key)[: self.n]

    def targets(self, key: str) -> dict[str, str]:
        """Return the nodes to contact, each mapped to the home that it stands in for, or to "" if it is a home."""
        preference, healthy = self.ring.preference(key), self.detector.last_healthy
        targets = dict.fromkeys(preference[: self.n], "")
        if self.n == len(preference) or not self.node.knob(SLOPPY):
            return targets
        unreachable = [home for home in targets if home not in healthy]
        stand_ins = [node for node in preference[self.n :] if node in healthy] if unreachable else []
        for home, node in zip(unreachable, stand_ins, strict=False):
            del targets[home]
            targets[node] = home
        return targets

    def needed(self, knob: Count) -> int:
        """Return the value of the quorum knob, limited to the number of homes."""
        return min(self.node.knob(knob), self.n)

    @property
    def is_partial(self) -> bool:
        """Whether each key is stored on only some of the nodes."""
        return self.n < len(self.ring.nodes)
