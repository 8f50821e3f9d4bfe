"""The figures that the screens show about gossiping replicas."""

from __future__ import annotations

from collections.abc import Hashable, Iterable

from capgame.strategies.gossip.gossiper import Gossiper
from capgame.strategies.gossip.log import first_actor, stored_actor
from capgame.strategies.gossip.messages import MESSAGE_KINDS
from capgame.strategies.inspector import ReplicaInspector
from capgame.values.crdt import PNCounter


class GossipInspector(ReplicaInspector):
    merges_updates = True
    shows_all_data = True
    message_kinds = MESSAGE_KINDS

    def may_show_uncommitted(self, *, is_leader: bool) -> bool:
        return False

    def sum_versions(self, name: str, key: str) -> Iterable[Hashable] | None:
        gossiper = self.component(name, Gossiper)
        state = None if gossiper is None else gossiper.states.get(key)
        return state.totals() if isinstance(state, PNCounter) else None

    def unspread_updates(self, name: str) -> int:
        gossiper = self.component(name, Gossiper)
        return 0 if gossiper is None else gossiper.unheard

    def refilled_replicas(self) -> list[str]:
        gossipers = [node.part(Gossiper) for node in self.cluster.nodes]
        all_relay = all(gossiper is not None and gossiper.states.passes_on for gossiper in gossipers)
        return self.wiped_replicas() if gossipers and all_relay else []

    def wiped_replicas(self) -> list[str]:
        """Return the replicas, running or not, whose disks have forgotten their first actor name."""
        return [name for name in self.cluster.copies if not self.remembers(name, first_actor(name))]

    def remembers(self, name: str, actor: str) -> bool:
        """Return whether the node's disk still has this actor name."""
        return stored_actor(self.cluster.machines[name].disk) == actor
