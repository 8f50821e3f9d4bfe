"""What the screens and the ledger read from gossiping replicas."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence, Set

from capgame.checkers.history.operation import Operation
from capgame.i18n import tr
from capgame.sim.causality import SentMessage
from capgame.sim.cluster import Cluster
from capgame.strategies.exchange import Exchange
from capgame.strategies.gossip.gossiper import Gossiper
from capgame.strategies.gossip.log import first_actor, stored_actor
from capgame.strategies.gossip.messages import MESSAGE_KINDS, DeltaBatch
from capgame.strategies.gossip.states import stored_state
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.rejections import missing_entry, wiped_disk
from capgame.strategies.stored import Amounts, ReadVersions, Stamped, Stored, actor_node
from capgame.values.crdt import DotContext, DotStore, LWWRegister, MVRegister, ORSet, PNCounter
from capgame.values.rejection import Rejection
from capgame.values.vector import Dot


class GossipInspector(ReplicaInspector):
    merges_updates = True
    shows_all_data = True
    records_attempts = True
    message_kinds = MESSAGE_KINDS

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self._set_updates: dict[tuple[str, ORSet], Set[int]] = {}  # replicas that agree share a result

    def may_show_uncommitted(self, *, is_leader: bool) -> bool:
        return False

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        return self.on_disk(name, keys)

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        disk = self.cluster.machines[name].disk
        for key in keys:
            yield from _crdt_contents(key, stored_state(disk, key), self.cluster)

    def read_versions(self, op: Operation, messages: Sequence[SentMessage]) -> ReadVersions | None:
        """Return the siblings that the serving replica had at the time of a read, or None if none were recorded."""
        register = self.cluster.evidence.read_states.get(Exchange(op, messages).served_identity)
        if register is None:
            return None
        return ReadVersions(_siblings(op.key, register, self.cluster), are_siblings=True)

    def rejection(self, name: str, source: str, body: object) -> Rejection | None:
        """Return why the node will turn down a batch of deltas (a wiped disk, or a gap before it), or None."""
        gossiper = self.component(name, Gossiper)
        if gossiper is None or not isinstance(body, DeltaBatch) or not body.deltas:
            return None
        if gossiper.log.is_blank:
            return wiped_disk()
        position = gossiper.log.heard(body.actor)
        return missing_entry(position + 1) if body.since > position else None

    def set_updates(self, key: str, elements: ORSet) -> Set[int]:
        """Return the ids of the operations that a replica's observed-remove set includes."""
        ids = self._set_updates.get((key, elements))
        if ids is None:
            evidence = self.cluster.evidence
            identities = included_updates(elements.store, evidence.deltas.get(key, ()))
            ids = self._set_updates[key, elements] = evidence.operation_ids(identities)
        return ids

    def unspread_updates(self, name: str) -> int:
        gossiper = self.component(name, Gossiper)
        return 0 if gossiper is None else gossiper.unacknowledged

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


def included_updates(store: DotStore, deltas: Iterable[tuple[int, ORSet | MVRegister]]) -> Iterator[int]:
    """Yield the identities of the updates whose deltas a replica's store includes.

    It includes an add once it has seen the add's dot, and a removal once it has seen those dots and holds none of them.
    """
    counts = dict(store.context.vector)
    beyond = set(store.context.beyond)

    def has_seen(dot: Dot) -> bool:
        return dot.number <= counts.get(dot.actor, 0) or dot in beyond

    for identity, delta in deltas:
        added, context = delta.store
        if added:
            is_included = has_seen(added[0][0])
        else:
            is_included = all(has_seen(dot) and store.payload(dot) is None for dot in _all_dots(context))
        if is_included:
            yield identity


def _all_dots(context: DotContext) -> list[Dot]:
    contiguous = [Dot(number, actor) for actor, count in context.vector for number in range(1, count + 1)]
    return [*contiguous, *context.beyond]


def _crdt_contents(key: str, state: object, cluster: Cluster) -> Iterable[Stored]:
    """Yield what to draw for a key's CRDT: a register's versions, or a set's or a counter's amounts by node."""
    match state:
        case LWWRegister(at_us, actor, value) if actor:
            yield Stamped(key, value, actor_node(actor), at_us)
        case MVRegister():
            yield from _siblings(key, state, cluster)
        case ORSet(store) if store.entries:
            yield _by_node(tr("stores.added", key=key), Counter(dot.actor for dot, _ in store.entries).items())
        case PNCounter(plus, minus) if plus or minus:
            yield _by_node(tr("stores.totals", key=key), (*plus, *((actor, -total) for actor, total in minus)))


def _siblings(key: str, register: MVRegister, cluster: Cluster) -> list[Stamped]:
    """Return a register's concurrent values for display, each with its author and what that author had seen."""
    return [
        Stamped(key, value, actor_node(dot.actor), dot=dot, seen=cluster.evidence.write_contexts.get((key, dot)))
        for dot, value in register.store.entries
    ]


def _by_node(label: str, by_actor: Iterable[tuple[str, int]]) -> Amounts:
    totals = Counter[str]()
    for actor, amount in sorted(by_actor):
        totals[actor_node(actor)] += amount
    return Amounts(label, totals)
