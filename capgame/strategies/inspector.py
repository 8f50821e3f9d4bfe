"""Protocol-specific figures that the screens show beside `NodeStatus`, such as escrow shares and siblings.

They are computed on request, because some need several replicas or a pass over all keys. Views ask
`Service.inspector`, and so never need to know which strategy is running or what it stores on disk.
"""

from __future__ import annotations

from typing import NamedTuple, TypeVar

from capgame.sim.cluster import Cluster

T = TypeVar("T")


class DiscardedUpdate(NamedTuple):
    f: str
    identity: int  # the operation's id, or negative if a client's attempts share none
    node: str  # the leader that took it; empty if that is not known


class ReplicaInspector:
    """Reads a cluster without changing it. The defaults suit a protocol that has none of these figures.

    A strategy names its subclass in `Strategy.inspector_class`.
    """

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster

    def shares(self, name: str) -> list[int] | None:
        """Return the node's share of each stock, or None if it is down or stock is not divided."""
        return None

    def share_of(self, name: str, key: str) -> int | None:
        """Return the node's share of one stock, or None if it is down or stock is not divided."""
        return None

    def stock_in_transit(self) -> int:
        """Return the stock granted to nodes that have not heard of it yet, which nobody can use."""
        return 0

    def stranded_stock(self) -> dict[str, int]:
        """Return, by node, the stock that was lost with its disk, as far as the running nodes know."""
        return {}

    def sibling_count(self, name: str) -> int:
        """Return the number of the node's keys that have concurrent versions."""
        return 0

    def unspread_updates(self, name: str) -> int:
        """Return how many of the node's updates have not reached all peers, or 0 if that is not worth showing."""
        return 0

    def superseded_writes(self) -> dict[str, int]:
        """Return, by node, the missed writes that it will never receive because it has their replacements."""
        return {}

    def refilled_replicas(self) -> list[str]:
        """Return the wiped replicas, if the protocol restores whatever any other disk holds; else an empty list."""
        return []

    def discarded_updates(self) -> list[DiscardedUpdate]:
        """Return the updates that a change of leader discarded, and that `reconcile all replay` would apply again."""
        return []

    def component(self, name: str, kind: type[T]) -> T | None:
        """Return the node's component of this type, or None if it has none or is down."""
        node = self.cluster.machines[name].node
        return None if node is None else node.part(kind)

    def components(self, kind: type[T]) -> dict[str, T]:
        """Return each running node's component of this type, by node name."""
        return {name: part for name in self.cluster.machines if (part := self.component(name, kind)) is not None}
