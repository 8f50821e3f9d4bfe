"""The quorum node: its declarations, its components, its background loop and its status for display."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from itertools import count
from typing import Any, ClassVar

from capgame.i18n import tr, tr_lazy
from capgame.sim.cluster import Cluster
from capgame.sim.geography import Geography
from capgame.sim.handlers import on
from capgame.sim.machine import Machine
from capgame.strategies.knob import SWITCH_VALUES, FailureMode
from capgame.strategies.latency import BaselineLatency, mean_latency
from capgame.strategies.mechanisms import (
    FAILED_WRITES,
    LOST_DISK,
    MERGED_SIBLINGS,
    NO_OVERLAP,
    NO_WRITE_BACK,
    OVERWRITTEN,
    REPEATED_RETRY,
    REPEATED_WRITE,
    SKEWED_TIMESTAMPS,
    STALE_MODE,
    STAND_INS,
)
from capgame.strategies.quorum.admin import clocks_disagree, reconcile, reconcile_noop_reason, repair
from capgame.strategies.quorum.anti_entropy import AntiEntropy
from capgame.strategies.quorum.conflict import LWW, MERGE, is_set_type, visible_state, why_cannot_reconcile
from capgame.strategies.quorum.coordinator import Coordinator
from capgame.strategies.quorum.detector import HEARTBEAT_US, QuorumFailureDetector
from capgame.strategies.quorum.forecast import operation_latency_us, sample_home_sets, side_can_serve
from capgame.strategies.quorum.handoff import HintedHandoff
from capgame.strategies.quorum.inspector import QuorumInspector
from capgame.strategies.quorum.knobs import (
    ANTI_ENTROPY_EVERY,
    CONFLICT,
    HANDOFF_EVERY,
    KNOBS,
    READ_REPAIR,
    SLOPPY,
    N,
    R,
    W,
)
from capgame.strategies.quorum.messages import (
    BucketExchange,
    HintedPut,
    HintRequest,
    MerkleDigests,
    QuorumHeartbeat,
    ReadRepair,
    ReplicaAck,
    ReplicaGet,
    ReplicaGetReply,
    ReplicaPut,
)
from capgame.strategies.quorum.placement import RingPlacement
from capgame.strategies.quorum.polls import PollTracker
from capgame.strategies.quorum.replica import QuorumReplica
from capgame.strategies.quorum.store import VersionStore
from capgame.strategies.strategy import NodeStatus, Strategy
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import Feed, Lock, Register, SequentialSpec, State
from capgame.values.siblings import EMPTY_VERSION_SET, VersionSet
from capgame.values.units import SECOND_US

PROMPT_REPAIR_US = 10 * SECOND_US  # repairs at least this frequent finish before the final reads


class Quorum(Strategy):
    """A replica and coordinator in a Dynamo-style store."""

    id = "quorum"
    cluster_keys = ("shards", "prefer")
    title = "Quorum"
    paper = "DeCandia et al. 2007 (Dynamo); Lakshman & Malik 2010 (Cassandra)"
    promises = tr_lazy("strategies.quorum-promises")
    fails = tr_lazy("strategies.quorum-fails")
    failure_mode = FailureMode.WRONG
    epoch_letter = "v"
    leaderless = True
    inspector_class = QuorumInspector
    verbs = (MoveKind.REPAIR, MoveKind.RECONCILE, MoveKind.READS)
    message_styles: ClassVar[Mapping[type, str]] = {
        HintedPut: "hint",
        ReplicaGet: "ack",
        ReplicaGetReply: "ack",
        ReplicaAck: "ack",
        QuorumHeartbeat: "ack",
        HintRequest: "ack",
        MerkleDigests: "ack",
    }
    weights: ClassVar[Mapping[type, Callable[[Any], int]]] = {
        ReplicaPut: lambda _: 1,
        HintedPut: lambda _: 1,
        ReadRepair: lambda _: 1,
        BucketExchange: lambda swap: len(swap.cells),
    }
    probes: ClassVar[Mapping[str, str]] = {
        "hint-delivered": tr_lazy("strategies.quorum-probe-handed"),
        "hint-lost": tr_lazy("strategies.quorum-probe-hints-lost"),
        "sibling-made": tr_lazy("strategies.quorum-probe-siblings"),
        "tombstone-resurrected": tr_lazy("strategies.quorum-probe-resurrected"),
        "read-repaired": tr_lazy("strategies.quorum-probe-read-repair"),
        "anti-entropy-repaired": tr_lazy("strategies.quorum-probe-anti-entropy"),
        "write-ignored-by-timestamp": tr_lazy("strategies.quorum-probe-future"),
    }
    void: ClassVar[tuple[str, ...]] = ("lose-sync",)
    knobs = KNOBS
    mechanisms = (
        REPEATED_RETRY,
        OVERWRITTEN,  # once an update is lost, every later read of the key is wrong, whichever replicas it asks
        STALE_MODE,
        SKEWED_TIMESTAMPS.at(conflict="lww"),
        STAND_INS,
        NO_OVERLAP,
        FAILED_WRITES,
        NO_WRITE_BACK,
        MERGED_SIBLINGS.at(conflict="siblings"),
        REPEATED_WRITE,
        LOST_DISK,
    )

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        numbers = count(boot * 1_000_000_000 + 1)  # poll numbers, higher than those of any earlier incarnation
        self.detector = self.hold(QuorumFailureDetector(self))
        self.placement = RingPlacement(self, self.detector)
        self.store = self.hold(VersionStore(self))
        self.handoff = self.hold(HintedHandoff(self, self.store, self.detector, numbers))
        self.replica = self.hold(QuorumReplica(self, self.placement, self.store, self.handoff))
        self.anti_entropy = self.hold(AntiEntropy(self, self.placement, self.store))
        self.polls = self.hold(PollTracker(self, self.placement, self.replica, numbers))
        self.coordinator = self.hold(Coordinator(self, self.replica, self.polls))

    async def main(self) -> None:
        """Send heartbeats, collect tombstones, deliver hints and run anti-entropy, each at its own interval."""
        last_handoff = last_comparison = self.now
        while True:
            if self.detector.send_heartbeats(len(self.handoff.hints)):
                self.polls.wake_coordinators()
            await self.sleep(HEARTBEAT_US)
            self.store.collect()
            self.handoff.run_round()
            if self.now - last_handoff >= self.knob(HANDOFF_EVERY):
                last_handoff = self.now
                self.handoff.hand_off()
            if 0 < self.knob(ANTI_ENTROPY_EVERY) <= self.now - last_comparison:
                last_comparison = self.now
                self.anti_entropy.compare_with_followers()

    def expire_timer(self) -> bool:
        self.handoff.hand_off()
        if self.knob(ANTI_ENTROPY_EVERY):
            self.anti_entropy.compare_with_followers()
        return True

    @on(ReplicaAck)
    def on_ack(self, source: str, ack: ReplicaAck) -> None:
        if not self.handoff.delivered(ack.poll):
            self.polls.record_reply(source, ack.poll, EMPTY_VERSION_SET)

    def view(self) -> NodeStatus:
        store, held_hints, is_partial = self.store, self.handoff.hints, self.placement.is_partial
        keys, homes = tr("strategies.keys", count=store.count), dict.fromkeys(home for home, _ in held_hints)
        hints = tr("strategies.quorum-hints", count=len(held_hints)) if held_hints else ""
        notes = (
            keys,
            tr("strategies.quorum-hints-for", hints=hints, homes=" ".join(homes)) if hints else "",
            tr("strategies.quorum-with-siblings", count=len(store.beside)) if store.beside else "",
        )
        return NodeStatus(
            role="replica",
            leads=False,
            epoch=store.known,
            newest=store.latest,
            log_from=store.known,
            own_count=is_partial,
            meter=hints or (keys if is_partial else ""),
            notes=tuple(filter(None, notes)),
            hinted=tuple(key for _, key in held_hints),
        )

    def copy_of(self, key: str) -> State:
        return visible_state(self.store.cell(key), self.sequential)

    def deliver_hints(self) -> None:
        self.handoff.hand_off()

    @property
    def keeps_every_key(self) -> bool:
        return not self.placement.is_partial

    @classmethod
    def round_us(cls, knobs: Mapping[str, Any]) -> int:
        every_us = ANTI_ENTROPY_EVERY.of(knobs)
        return every_us if every_us > PROMPT_REPAIR_US else 0

    @classmethod
    def merges(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        return tuple(way for way in (LWW, MERGE) if not why_cannot_reconcile(way, sequential, CONFLICT.of(knobs)))

    @classmethod
    def why_no_effect(cls, cluster: Cluster, verb: str, args: tuple[str, ...]) -> str | None:
        return reconcile_noop_reason(cluster, *args) if verb == MoveKind.RECONCILE else None

    @classmethod
    def operate(cls, cluster: Cluster, verb: str, args: tuple[str, ...], epoch: int) -> str | None:
        if verb == MoveKind.REPAIR:
            return repair(cluster, *args)
        if verb == MoveKind.RECONCILE:
            return reconcile(cluster, *args)
        return tr("strategies.has-no-verb", title=cls.title, verb=verb)

    @classmethod
    def move_outcome(cls, cluster: Cluster, verb: str, args: tuple[str, ...]) -> str:
        if verb == MoveKind.RECONCILE and clocks_disagree(cluster):
            return tr("strategies.quorum-done-clocks-apart", text=" ".join((verb, *args)))
        return ""

    @classmethod
    def repair_goal(cls, cluster: Cluster, name: str) -> Callable[[], bool]:
        return partial(_is_repair_complete, cluster, name, _versions_to_repair(cluster, name))

    @classmethod
    def refuses(cls, sequential: SequentialSpec) -> str:
        supported = not isinstance(sequential, Lock)
        return "" if supported else tr("strategies.quorum-no-lock")

    @classmethod
    def describe_failures(cls, values: Mapping[str, str]) -> str:
        is_sloppy = SWITCH_VALUES.get(values.get(SLOPPY.name, SLOPPY.default))
        return tr("strategies.quorum-fails-sloppy") if is_sloppy else cls.fails

    @classmethod
    def model(cls, knobs: Mapping[str, Any]) -> str:
        repairs = READ_REPAIR.of(knobs) or 0 < ANTI_ENTROPY_EVERY.of(knobs) <= PROMPT_REPAIR_US
        delivers_hints = not SLOPPY.of(knobs) or HANDOFF_EVERY.of(knobs) <= PROMPT_REPAIR_US
        return "eventual" if repairs and delivers_hints else ""

    @classmethod
    def claim(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> str:
        if not cls.model(knobs):
            return ""
        by_clock = CONFLICT.of(knobs) == LWW
        if isinstance(sequential, Register | Feed):
            if not by_clock:
                return "convergent"  # a read may return the older of two siblings
            quorums_overlap = not SLOPPY.of(knobs) and R.of(knobs) + W.of(knobs) > N.of(knobs)
            return "regular" if quorums_overlap else "eventual"  # a read overlaps every earlier acknowledged write
        # Updates read, modify and write. Timestamps lose concurrent ones, but set siblings keep all adds.
        return "no-lost-adds" if is_set_type(sequential) and not by_clock else "convergent"

    @classmethod
    def voids(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        claim = cls.claim(knobs, sequential)
        if claim in ("", "convergent"):
            return cls.void
        # A write may be on a single disk, and a retry through another node is a separate update.
        void = (*cls.void, "reconcile", "replace", "retry", "wipe")
        if claim == "regular":
            void += ("reads", "tune")  # a local read can be stale, and a new R need not overlap an old W
        return (*void, "clock") if CONFLICT.of(knobs) == LWW else void

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        homes = min(N.of(knobs), nodes)
        return nodes - homes + max(R.of(knobs), W.of(knobs))

    @classmethod
    def always_answers(cls, geography: Geography, knobs: Mapping[str, Any], sequential: SequentialSpec) -> bool:
        single_nodes = ((node,) for node in geography.copies)
        home_sets = sample_home_sets(geography, knobs)
        return all(
            side_can_serve(knobs, side, key, f) for side in single_nodes for key in home_sets for f in ("read", "write")
        )

    @classmethod
    def asked(cls, geography: Geography, knobs: Mapping[str, Any], node: str, f: str) -> BaselineLatency:
        return mean_latency(
            [
                BaselineLatency(0, operation_latency_us(geography, knobs, node, homes, f))
                for homes in sample_home_sets(geography, knobs)
            ]
        )

    @classmethod
    def when_cut(cls, geography: Geography, knobs: Mapping[str, Any], side: Sequence[str], f: str) -> FailureMode:
        others = [node for node in geography.nodes if node not in side]
        served = [side_can_serve(knobs, side, homes, f) for homes in sample_home_sets(geography, knobs)]
        # If the other side accepts writes, reads here miss them and writes here conflict with them.
        written = [side_can_serve(knobs, others, homes, "write") for homes in sample_home_sets(geography, knobs)]
        if any(here and there for here, there in zip(served, written, strict=True)):
            return FailureMode.WRONG
        return FailureMode.NONE if all(served) else FailureMode.UNANSWERED


def _running_replicas(cluster: Cluster) -> dict[str, Quorum]:
    return {node.name: node for node in cluster.nodes if isinstance(node, Quorum)}


def _versions_to_repair(cluster: Cluster, name: str) -> list[tuple[str, str, VersionSet]]:
    """Return (home, key, versions) for everything that repairing node `name` must deliver, including hints."""
    replicas, deliveries = _running_replicas(cluster), []
    for sender, replica in replicas.items():
        for key in replica.store.held():
            homes = [home for home in replica.placement.homes(key) if home in replicas]
            deliveries += [
                (home, key, replica.store.cell(key)) for home in homes if sender in homes and name in (sender, home)
            ]
        deliveries += [
            (home, key, cell) for (home, key), cell in replica.handoff.hints.items() if name in (sender, home)
        ]
    return deliveries


def _is_repair_complete(cluster: Cluster, name: str, deliveries: list[tuple[str, str, VersionSet]]) -> bool:
    """Return whether the node's links are up and every home has these versions or newer ones.

    The link check is needed because both sides of a partition may already agree without having communicated.
    """
    stores = {home: replica.store for home, replica in _running_replicas(cluster).items()}
    pairs = (pair for peer in stores if peer != name for pair in ((name, peer), (peer, name)))
    if any(cluster.network.links[pair].down for pair in pairs):
        return False
    for home, key, cell in deliveries:
        if home not in stores:
            return False
        stored = stores[home].cell(key)
        if stores[home].merge((stored, cell)).versions != stored.versions:
            return False
    return True
