"""The figures that the screens show about gossiping replicas."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence

from capgame.i18n import tr
from capgame.strategies.gossip.gossiper import Gossiper
from capgame.strategies.gossip.log import first_actor, stored_actor
from capgame.strategies.gossip.messages import MESSAGE_KINDS
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.stored import Amounts, Stamped, Stored, actor_node
from capgame.values.crdt import LWWRegister, MVRegister, ORSet, PNCounter


class GossipInspector(ReplicaInspector):
    merges_updates = True
    shows_all_data = True
    message_kinds = MESSAGE_KINDS

    def may_show_uncommitted(self, *, is_leader: bool) -> bool:
        return False

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        if (gossiper := self.component(name, Gossiper)) is not None:
            for key in keys:
                yield from _crdt_contents(key, gossiper.states.get(key))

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


def _crdt_contents(key: str, state: object) -> Iterable[Stored]:
    match state:
        case LWWRegister(at_us, actor, value) if actor:
            yield Stamped(key, value, actor_node(actor), at_us)
        case MVRegister(store):
            yield from (Stamped(key, value, actor_node(dot.actor)) for dot, value in store.entries)
        case ORSet(store) if store.entries:
            yield _by_node(tr("stores.added", key=key), Counter(dot.actor for dot, _ in store.entries).items())
        case PNCounter(plus, minus) if plus or minus:
            yield _by_node(tr("stores.totals", key=key), (*plus, *((actor, -total) for actor, total in minus)))


def _by_node(label: str, by_actor: Iterable[tuple[str, int]]) -> Amounts:
    totals = Counter[str]()
    for actor, amount in sorted(by_actor):
        totals[actor_node(actor)] += amount
    return Amounts(label, totals)
