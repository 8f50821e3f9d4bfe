"""The figures that the screens show about a quorum replica's versions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence, Set
from functools import cached_property

from capgame.history.operation import OK, Operation
from capgame.i18n import ReasonCode, reason_code, tr
from capgame.sim.causality import SentMessage
from capgame.strategies.exchange import Exchange
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.progress import Tally
from capgame.strategies.quorum.conflict import LWW, visible_dot, visible_state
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
from capgame.strategies.quorum.store import VersionStore
from capgame.strategies.stored import Hint, ReadVersions, Stamped, Stored, actor_node
from capgame.values.sequential import READ_OPERATIONS, Feed, Register
from capgame.values.siblings import Sibling, VersionSet
from capgame.values.vector import Dot, covers_dot


class QuorumInspector(ReplicaInspector):
    shows_all_data = True
    reads_from_quorum = True
    message_kinds = MESSAGE_KINDS

    @property
    def can_stay_forked(self) -> bool:
        return not (ANTI_ENTROPY_EVERY.of(self.cluster.knobs) or READ_REPAIR.of(self.cluster.knobs))

    @property
    def may_be_forked(self) -> bool:
        return self.can_stay_forked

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

    def sum_versions(self, name: str, key: str) -> list[Dot | None] | None:
        store = self.component(name, VersionStore)
        return None if store is None else [visible_dot(store.cell(key))]

    def applied_updates(self, name: str, key: str) -> Set[int] | None:
        if not isinstance(self.cluster.sequential, Register | Feed):
            return super().applied_updates(name, key)
        store = self.component(name, VersionStore)
        # With repairs a store only lags, and with R > 1 a node's reads see more than its store.
        if store is None or not self.can_stay_forked or R.of(self.cluster.knobs) > 1:
            return None
        context = store.cell(key).context
        writes = self._writes.get(key, ())
        return self.cluster.evidence.operation_ids(identity for dot, identity in writes if covers_dot(context, dot))

    @cached_property
    def _writes(self) -> dict[str, list[tuple[Dot, int]]]:
        """The dot and the identity of every write, by key."""
        writes: dict[str, list[tuple[Dot, int]]] = {}
        for (key, dot), (_, identity) in self.cluster.evidence.lineage.items():
            writes.setdefault(key, []).append((dot, identity))
        return writes
