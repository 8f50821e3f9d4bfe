"""What the screens and the ledger read from a quorum replica's versions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence, Set
from functools import cached_property, partial
from itertools import combinations

from capgame.checkers.history.operation import OK, Operation
from capgame.i18n import ReasonCode, reason_code, tr
from capgame.sim.causality import SentMessage
from capgame.strategies.exchange import Exchange
from capgame.strategies.inspector import ReplicaInspector, SettledCopy, is_register, reads_locally
from capgame.strategies.progress import Quorum, Tally
from capgame.strategies.quorum.conflict import LWW, visible_state
from capgame.strategies.quorum.coordinator import Coordinator
from capgame.strategies.quorum.handoff import HintedHandoff, HintKey, stored_hints
from capgame.strategies.quorum.knobs import ANTI_ENTROPY_EVERY, CONFLICT, READ_REPAIR, N, R, W
from capgame.strategies.quorum.messages import (
    MESSAGE_KINDS,
    HintedPut,
    ReplicaAck,
    ReplicaGet,
    ReplicaGetReply,
    ReplicaPut,
)
from capgame.strategies.quorum.placement import RingPlacement
from capgame.strategies.quorum.replica import QuorumReplica
from capgame.strategies.quorum.store import VersionStore
from capgame.strategies.stored import Hint, ReadVersions, Stamped, Stored, actor_node
from capgame.values.sequential import READ, READ_OPERATIONS, WRITE
from capgame.values.siblings import Sibling, VersionSet
from capgame.values.vector import Dot, covers_dot


class QuorumInspector(ReplicaInspector):
    shows_all_data = True
    records_attempts = True
    reads_from_quorum = True
    message_kinds = MESSAGE_KINDS

    @property
    def can_stay_forked(self) -> bool:
        return not (ANTI_ENTROPY_EVERY.of(self.cluster.knobs) or READ_REPAIR.of(self.cluster.knobs))

    @property
    def may_be_forked(self) -> bool:
        return self.can_stay_forked

    @property
    def never_repairs(self) -> bool:
        cluster = self.cluster
        has_read_repair = READ_REPAIR.of(cluster.knobs) and not reads_locally(cluster, *cluster.copies)
        return not (has_read_repair or ANTI_ENTROPY_EVERY.of(cluster.knobs))

    def acknowledgements(self, op: Operation, messages: Sequence[SentMessage]) -> tuple[str, Tally] | None:
        exchange = Exchange(op, messages)
        if not (asks := exchange.caused(ReplicaGet, ReplicaPut, HintedPut)):
            return None
        asks = [ask for ask in asks if (ask.source, ask.body.poll) == (asks[-1].source, asks[-1].body.poll)]
        first, cluster = asks[0], self.cluster
        homes = min(N.of(cluster.knobs), len(cluster.copies))
        # A poll starts with N targets, and the coordinator sends itself no message.
        asks_itself = sum(ask.sent_us == first.sent_us for ask in asks) < homes
        local = (first.source,) if asks_itself else ()
        asked = (*local, *(ask.target for ask in asks))
        replied = local + exchange.repliers(first, lambda reply: reply.trigger in asks, ReplicaGetReply, ReplicaAck)
        name, knob = ("replies", R) if type(first.body) is ReplicaGet else ("acks", W)
        # The knob may have been tuned since the answer.
        needed = len(replied) if exchange.has_succeeded(first) else min(knob.of(cluster.knobs), homes)
        return first.source, Tally(name, tuple(node for node in cluster.copies if node in asked), replied, needed)

    def quorum(self, name: str, op: Operation) -> Quorum | None:
        """Return the larger quorum for an update that reads first, and None if its keys have different replicas."""
        replica = self._replicas.get(name)
        is_read = op.f in READ_OPERATIONS
        if replica is None or (is_read and reads_locally(self.cluster, name)):
            return None
        placement, spec = replica.placement, self.cluster.sequential
        keys = spec.keys(op.f, op.key, op.value)
        replicas, *others = (tuple(sorted(placement.targets(key))) for key in keys)
        if any(other != replicas for other in others):
            return None
        reads_first = not (spec.blind(op.f) and replica.store.by_clock)
        if is_read or (reads_first and placement.needed(R) > placement.needed(W)):
            return Quorum(READ, replicas, placement.needed(R))
        return Quorum(WRITE, replicas, placement.needed(W))

    def explain_refusal(self, op: Operation) -> str:
        """Return a sentence if an update was refused because the read before it failed, which W has no part in."""
        if reason_code(op.why) is not ReasonCode.TOO_FEW_REPLICAS:
            return ""
        evidence = self.cluster.evidence
        for identity, needed in reversed(evidence.failed_reads.items()):
            if evidence.operation_id(identity) == op.id:
                return tr("rejections.reads-first", needed=needed)
        return ""

    def repaired_by(self, op: Operation) -> Sequence[str]:
        if op.node is None or op.f not in READ_OPERATIONS or op.completion is not OK:
            return ()
        coordinator = self.component(op.node, Coordinator)
        return sorted(set(coordinator.repaired)) if coordinator else ()

    def stores(self, name: str, key: str) -> bool | None:
        placement = getattr(self.cluster.machines[name].node, "placement", None)
        return name in placement.homes(key) if isinstance(placement, RingPlacement) and placement.is_partial else None

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        store, handoff = self.component(name, VersionStore), self.component(name, HintedHandoff)
        if store is None or handoff is None:
            return ()
        return self._contents(handoff.hints, {key: store.cell(key) for key in keys})

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        disk = self.cluster.machines[name].disk
        return self._contents(stored_hints(disk), {key: disk[key] for key in keys if key in disk})

    def _contents(self, hints: Mapping[HintKey, VersionSet], cells: Mapping[str, VersionSet]) -> Iterable[Stored]:
        """Yield what to draw for a replica: its hints for other nodes, and then each version of each key."""
        for (home, key), cell in hints.items():
            yield Hint(key, visible_state(cell, self.cluster.sequential), home)
        for key, cell in cells.items():
            for version in cell.versions:
                yield self._stamped(key, version)

    def _stamped(self, key: str, version: Sibling) -> Stamped:
        """Return a version for display: with its timestamp under last-writer-wins, else with its dot and context."""
        at_us, dot, value = version
        if CONFLICT.of(self.cluster.knobs) == LWW:
            return Stamped(key, value, actor_node(dot.actor), at_us)
        seen = self.cluster.evidence.write_contexts.get((key, dot))
        return Stamped(key, value, actor_node(dot.actor), dot=dot, seen=seen)

    def read_versions(self, op: Operation, messages: Sequence[SentMessage]) -> ReadVersions | None:
        """Return the siblings that a read found, or else the distinct versions in its replies; None if unrecorded."""
        state = self.cluster.evidence.read_states.get(Exchange(op, messages).served_identity)
        if state is None:
            return None
        merged, replies = state
        if len(merged.versions) > 1:
            return ReadVersions([self._stamped(op.key, version) for version in merged.versions], are_siblings=True)
        distinct = sorted({version for reply in replies for version in reply.versions})
        versions = [self._stamped(op.key, version) for version in distinct]
        if not all(reply.versions for reply in replies):
            versions.insert(0, Stamped(op.key, self.cluster.sequential.initial, ""))
        return ReadVersions(versions)

    def sibling_count(self, name: str) -> int:
        store = self.component(name, VersionStore)
        return 0 if store is None else len(store.beside)

    def superseded_writes(self) -> dict[str, int]:
        stores = self.components(VersionStore)
        if not stores:
            return {}
        fullest = max(stores.values(), key=lambda store: store.known)
        return {
            name: min(store.overtaken(fullest), fullest.known - store.known)
            for name, store in stores.items()
            if store.known < fullest.known
        }

    def copy_versions(self, name: str, key: str) -> list[Dot] | None:
        store = self.component(name, VersionStore)
        return None if store is None else store.source_dots(key, store.cell(key))

    def applied_updates(self, name: str, key: str) -> Set[int] | None:
        if not is_register(self.cluster):
            return super().applied_updates(name, key)
        store = self.component(name, VersionStore)
        if store is None or not self.can_stay_forked:  # with repairs, a store only lags
            return None
        return self._updates_in(store, key, store.cell(key))

    def settled_copy(self, name: str, key: str) -> SettledCopy | None:
        """Return the merge of the key's homes if they repair each other, and otherwise a read's result at the node."""
        cluster, replicas = self.cluster, self._replicas
        if len(replicas) < len(cluster.copies):
            return None
        replica = replicas[name]
        cells = {home: replicas[home].store.cell(key) for home in replica.placement.homes(key)}
        if not self.never_repairs:
            cell = replica.store.merge(cells.values())
        elif name in cells and reads_locally(cluster, name):
            cell = cells[name]
        else:
            results = _read_results(replica.store, cells, replica.placement.needed(R))
            cell = results.get(name, next(iter(results.values())))
        return SettledCopy(visible_state(cell, cluster.sequential), self._updates_in(replica.store, key, cell))

    @cached_property
    def _replicas(self) -> dict[str, QuorumReplica]:
        return self.components(QuorumReplica)

    def _updates_in(self, store: VersionStore, key: str, cell: VersionSet) -> Set[int]:
        if is_register(self.cluster):
            return self.writes_where(key, partial(covers_dot, cell.context))
        return self.updates_behind(key, store.source_dots(key, cell))


def _read_results(store: VersionStore, cells: Mapping[str, VersionSet], r: int) -> dict[str, VersionSet]:
    """Return, for each home, what a read there can return from its own cell and those of `r` - 1 others.

    Each home gets the oldest result that no earlier home has, so that a difference between read quorums shows. If
    siblings give more results than the homes can show, return the homes' own cells.
    """
    merged = {quorum: store.merge(map(cells.__getitem__, quorum)) for quorum in combinations(cells, r)}
    results: dict[str, VersionSet] = {}
    for home in cells:
        shown = [cell.versions for cell in results.values()]
        possible = [cell for quorum, cell in merged.items() if home in quorum]
        unshown = [cell for cell in possible if cell.versions not in shown]
        results[home] = min(unshown or possible, key=lambda cell: sorted(cell.versions, reverse=True))
    shown = [cell.versions for cell in results.values()]
    return results if all(cell.versions in shown for cell in merged.values()) else dict(cells)
