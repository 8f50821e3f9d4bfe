"""The causal node: its declarations, its components and its status for display."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, ClassVar

from capgame.i18n import tr, tr_lazy
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography
from capgame.sim.machine import DISK_SYNC_US, Machine
from capgame.sim.node import MessageWeights
from capgame.sim.requests import Read, Write
from capgame.strategies.causal.clocks import ClockSkewGuard
from capgame.strategies.causal.dependencies import DependencyChecker
from capgame.strategies.causal.knobs import (
    CLOCK_BOUND,
    DEPENDENCY_WAIT,
    GET_TRANSACTIONS,
    KNOBS,
    REPLICATION,
    TRANSACTION_COST,
)
from capgame.strategies.causal.messages import (
    MESSAGE_KINDS,
    UNWRITTEN,
    DependencyCheck,
    DependencyCheckReply,
    OwnerPut,
    TimeReply,
    TimeRequest,
)
from capgame.strategies.causal.placement import OwnerPlacement
from capgame.strategies.causal.replication import CausalReplication
from capgame.strategies.causal.sessions import SessionHandler
from capgame.strategies.causal.store import CausalStore, StorageServer
from capgame.strategies.gossip import GossipStrategy
from capgame.strategies.gossip.gossiper import GOSSIP_PROBES
from capgame.strategies.gossip.inspector import GossipInspector
from capgame.strategies.gossip.log import DeltaLog
from capgame.strategies.gossip.messages import Delta, DeltaBatch, GossipAck
from capgame.strategies.gossip.states import stored_state
from capgame.strategies.inspector import SettledCopy, is_register
from capgame.strategies.knob import FailureMode
from capgame.strategies.latency import BaselineLatency, round_trip_us
from capgame.strategies.mechanisms import LOST_DISK, OVERWRITTEN, OWN_COPY, REPEATED_RETRY, SKEWED_TIMESTAMPS
from capgame.strategies.progress import MessageKinds
from capgame.strategies.stored import Stamped, Stored, Waiting
from capgame.strategies.strategy import FuzzScenario, NodeStatus
from capgame.values.move_kind import MoveKind
from capgame.values.rejection import Rejection
from capgame.values.sequential import Feed, Lock, Register, SequentialSpec, State
from capgame.values.version import HybridTimestamp


class CausalInspector(GossipInspector):
    message_kinds: ClassVar[MessageKinds] = {**GossipInspector.message_kinds, **MESSAGE_KINDS}

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Yield a running node's updates that wait for a dependency, and then its versions of these keys."""
        if (node := self.component(name, Causal)) is None:
            return
        for key, update in node.gossip.pending:
            missing = (cause for cause, version in update.needs if not self._is_visible(node, cause, version))
            yield Waiting(key, update.value, next(missing, update.needs[-1][0]))  # or else the check is under way
        yield from self._stamps(name, keys)

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Yield the waiting updates on the node's disk, and then its versions of these keys."""
        for key, update in self.cluster.machines[name].disk.get("pending", ()):
            cause, _ = update.needs[0]  # a restart checks them all again
            yield Waiting(key, update.value, cause)
        yield from self._stamps(name, keys)

    def _stamps(self, name: str, keys: Sequence[str]) -> Iterable[Stamped]:
        """Yield the value, author and timestamp on the node's disk for each of these keys that has been written."""
        for key in keys:
            version, value, _ = stored_state(self.cluster.machines[name].disk, key, UNWRITTEN)
            if version.node:
                yield Stamped(key, value, version.node, version.at, version.tie)

    def rejection(self, name: str, source: str, body: object) -> Rejection | None:
        """Return why the node will turn down a message, such as its own wrong clock or a future timestamp, or None."""
        if (clocks := self.component(name, ClockSkewGuard)) is None:
            return None
        if isinstance(body, OwnerPut):
            is_retry = ("done", body.key, body.identity) in clocks.node.disk
            if clocks.own_is_wrong and not is_retry:
                return Rejection(tr("rejections.label-clock"), tr("rejections.own-clock", node=name))
        if isinstance(body, DeltaBatch):
            limit_us = clocks.time_of_day() + clocks.node.knob(CLOCK_BOUND)
            if any(delta.state.version.at > limit_us for delta in body.deltas):
                return Rejection(tr("rejections.label-clock"), tr("rejections.future-stamp"))
        return super().rejection(name, source, body)

    def _is_visible(self, node: Causal, key: str, version: HybridTimestamp) -> bool:
        owner = self.component(node.placement.here(key), Causal)
        return owner is not None and owner.store.has_shown(key, version)

    def stores(self, name: str, key: str) -> bool | None:
        node = self.component(name, Causal)
        return None if node is None else node.placement.here(key) == name

    def copy_versions(self, name: str, key: str) -> list[HybridTimestamp] | None:
        node = self.component(name, Causal)
        return None if node is None else [node.store.stored(key).version]

    def settled_copy(self, name: str, key: str) -> SettledCopy | None:
        """Return the copy of the key's owner in the node's region, with the versions that are on their way there."""
        node = self.component(name, Causal)
        owner = None if node is None else self.component(node.placement.here(key), Causal)
        if owner is None:
            return None
        stored = owner.store.stored(key)
        for sender in self.components(Causal).values():
            for delta in _deltas_on_their_way(sender, owner):
                if delta.key == key:
                    stored = stored.join(delta.state)
        if is_register(self.cluster):
            applied = self.writes_where(key, lambda version: version <= stored.version)
        else:
            applied = self.updates_behind(key, [stored.version])
        return SettledCopy(owner.sessions.value_of(stored), applied)


class Causal(GossipStrategy):
    """A node that owns some of its region's keys and handles client sessions."""

    id = "causal"
    inspector_class = CausalInspector
    cluster_keys = ("shards",)
    title = "Causal+"
    paper = "Lloyd, Freedman, Kaminsky & Andersen 2011 (COPS); Kulkarni et al. 2014"
    promises = tr_lazy("strategies.causal-promises")
    fails = tr_lazy("strategies.causal-fails")
    failure_mode = FailureMode.WRONG
    epoch_letter = "v"
    leaderless = True
    everywhere = True
    verbs = (MoveKind.REPAIR,)
    scenarios = (FuzzScenario({"dependency-wait": "300ms"}, ("cut",), ("route",)),)
    message_styles: ClassVar[Mapping[type, str]] = {
        GossipAck: "ack",
        DependencyCheck: "ack",
        DependencyCheckReply: "ack",
        TimeRequest: "ack",
        TimeReply: "ack",
    }
    weights: ClassVar[MessageWeights] = {OwnerPut: lambda _: 1}
    void: ClassVar[tuple[str, ...]] = ("lose-sync", "replace", "wipe")
    probes: ClassVar[Mapping[str, str]] = {
        "held-back": tr_lazy("strategies.causal-probe-waited"),
        "second-round": tr_lazy("strategies.causal-probe-second-round"),
        "session-refused": tr_lazy("strategies.causal-probe-in-vain"),
        "concurrent-write-dropped": tr_lazy("strategies.causal-probe-replaced"),
        "clock-refused": tr_lazy("strategies.causal-probe-clock"),
        **GOSSIP_PROBES,
    }
    knobs = KNOBS
    mechanisms = (
        SKEWED_TIMESTAMPS,
        OWN_COPY,
        REPEATED_RETRY,
        OVERWRITTEN,
        LOST_DISK,
    )
    gossip: CausalReplication

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.placement = OwnerPlacement(self)
        self.clocks = self.hold(ClockSkewGuard(self))
        self.store = CausalStore(self)
        self.log = DeltaLog(self, self.store)
        self.server = self.hold(StorageServer(self, self.store, self.log, self.clocks))
        self.checks = self.hold(DependencyChecker(self, self.placement, self.store))
        self.gossip = self.hold(CausalReplication(self, self.log, self.clocks, self.checks))
        self.sessions = self.hold(SessionHandler(self, self.placement, self.server, self.checks))

    async def main(self) -> None:
        self.gossip.resume()
        self.spawn(self.clocks.compare)
        await super().main()

    def handling_cost(self, body: Any) -> int:
        return self.request_cost(self.cluster.knobs) if type(body) in (Read, Write) else super().handling_cost(body)

    def copy_of(self, key: str) -> State:
        return self.store.stored(key).value

    def view(self) -> NodeStatus:
        clock = tr("strategies.causal-clock-ahead") if self.clocks.own_is_wrong else ""
        pending = len(self.gossip.pending)
        waiting = tr("strategies.causal-pending", count=pending) if pending else ""
        owns = "" if self.placement.owns_nothing else tr("strategies.causal-owns", region=self.placement.region)
        return NodeStatus(
            role="owner" if owns else "gateway",
            leads=False,
            epoch=len(self.log),
            newest=self.store.versions,
            own_count=True,
            notes=tuple(filter(None, (owns, waiting, clock))),
        )

    @classmethod
    def operate(cls, cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
        return cls.repair(cluster, *args)

    @classmethod
    def round_us(cls, knobs: Mapping[str, Any]) -> int:
        return REPLICATION.of(knobs)

    @classmethod
    def request_cost(cls, knobs: Mapping[str, Any]) -> int:
        return TRANSACTION_COST.of(knobs) if GET_TRANSACTIONS.of(knobs) else 1

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        return "causal" if DEPENDENCY_WAIT.of(knobs) else "eventual"

    @classmethod
    def refuses(cls, sequential: SequentialSpec) -> str:
        return tr("strategies.causal-no-lock") if isinstance(sequential, Lock) else ""

    @classmethod
    def claim(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> str:
        # Last-writer-wins is valid for registers, but loses updates of counters and sets.
        if not isinstance(sequential, Register | Feed):
            return "convergent"
        transactional = isinstance(sequential, Feed) and DEPENDENCY_WAIT.of(knobs) and GET_TRANSACTIONS.of(knobs)
        return "transactional-causal" if transactional else cls.model(knobs)

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        return nodes  # the keys of a failed owner are unavailable

    @classmethod
    def always_answers(cls, geography: Geography, knobs: Mapping[str, Any], sequential: SequentialSpec) -> bool:
        # As in COPS, the nodes of a region divide its keys, so only a node that has a region to itself has them all.
        return len({geography.nodes[node] for node in geography.copies}) == len(geography.copies)

    @classmethod
    def asked(cls, geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> BaselineLatency:
        local_nodes = [other for other, region in geography.nodes.items() if region == geography.nodes[node]]
        round_trips = [round_trip_us(geography, node, owner) for owner in local_nodes]  # any of them may be the owner
        return BaselineLatency(0, sum(round_trips) // len(round_trips) + (DISK_SYNC_US if f == "write" else 0))


def _deltas_on_their_way(sender: Causal, receiver: Causal) -> tuple[Delta, ...]:
    """Return what gossip will still deliver. That is nothing if the receiver has lost what it had acknowledged."""
    heard = receiver.log.heard(sender.log.actor)
    ack = sender.gossip.acknowledged.get(receiver.name)
    if ack is not None and ack.upto > heard:
        return ()
    return sender.gossip.deltas_for(receiver.name, sender.log.entries.slice(heard, len(sender.log)))
