"""The primary-backup node: its declarations, its components and its status for display."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, ClassVar

from capgame.i18n import tr, tr_lazy
from capgame.sim.cluster import Cluster
from capgame.sim.machine import Machine
from capgame.sim.node import MessageWeights, Node
from capgame.strategies.knob import FailureMode
from capgame.strategies.mechanisms import (
    ASYNC_FALLBACK,
    DEPOSED_READER,
    LOSSY_FAILOVER,
    LOST_DISK,
    NOT_PERSISTED,
    OUTLIVED_LEASE,
    OWN_COPY,
    REPEATED_RETRY,
    REPEATED_WRITE,
    STALE_MODE,
    TWO_LEADERS,
)
from capgame.strategies.primary_backup.admin import (
    REPLAY,
    apply_move,
    apply_stale_plan,
    move_outcome,
    noop_reason,
    repair_goal,
)
from capgame.strategies.primary_backup.backup import Backup
from capgame.strategies.primary_backup.failover import FailoverController, FailoverNode
from capgame.strategies.primary_backup.forecast import baseline_latency, initial_primary, partition_outcome
from capgame.strategies.primary_backup.inspector import PrimaryBackupInspector
from capgame.strategies.primary_backup.knobs import (
    DETECT,
    FAILOVER,
    FALLBACK,
    KNOBS,
    LEASE,
    RECOVERY_BLOCK,
    REPLICATION,
    WITNESS_VOTE,
    claimed_model,
)
from capgame.strategies.primary_backup.messages import (
    ConfirmEpochReply,
    Deposed,
    FenceEpoch,
    FenceEpochReply,
    Promote,
    PromoteReply,
    ResyncAck,
    ShipAck,
    ShipEntries,
    ShipReject,
    WipedNotice,
)
from capgame.strategies.primary_backup.primary import Primary
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.primary_backup.shipping import REREAD_COST
from capgame.strategies.primary_backup.witness import WitnessNode
from capgame.strategies.strategy import FuzzScenario, NodeStatus, Strategy
from capgame.values.move_kind import MoveKind
from capgame.values.sequential import SequentialSpec, State


class PrimaryBackup(Strategy):
    """One replica, in the role of primary or backup. It can also act as a monitor site."""

    id = "primary-backup"
    cluster_keys = ("lag",)
    title = "Primary-backup"
    paper = "Alsberg & Day 1976"
    aborts_on_corrupt_log = True
    grants_leases = True
    promises = tr_lazy("strategies.pb-promises")
    fails = tr_lazy("strategies.pb-fails")
    failure_mode = FailureMode.WRONG
    inspector_class = PrimaryBackupInspector
    verbs = (MoveKind.PROMOTE, MoveKind.FORCE, MoveKind.REPAIR, MoveKind.RECONCILE, MoveKind.READS)
    scenarios = (
        FuzzScenario({"replication": "semi-sync", "fallback": "timeout"}, ("cut", "crash")),
        FuzzScenario({"replication": "async", "resync-slots": "1"}, ("cut",)),
        FuzzScenario({"replication": "semi-sync", "failover": "auto", "fencing": "must", "reads": "confirmed"}),
    )
    lax_reads = ("nearest",)
    void: ClassVar[tuple[str, ...]] = ("promote", "force", "replace", "tune", "wipe", "lose-sync", "stale-plan")
    witnesses = True
    controller: ClassVar[type[FailoverController]] = FailoverController
    monitor_node_class: ClassVar[type[Node]] = FailoverNode
    weights: ClassVar[MessageWeights] = {ShipEntries: lambda ship: len(ship.entries), ResyncAck: lambda _: REREAD_COST}
    resync_work = (ResyncAck,)
    message_styles: ClassVar[Mapping[type, str]] = {
        ShipAck: "ack",
        ResyncAck: "ack",
        ShipReject: "ack",
        WipedNotice: "ack",
        ConfirmEpochReply: "ack",
        Deposed: "vote",
        FenceEpoch: "vote",
        FenceEpochReply: "vote",
        Promote: "vote",
        PromoteReply: "vote",
    }
    knobs = KNOBS
    mechanisms = (
        OUTLIVED_LEASE.at(lease="directory"),
        DEPOSED_READER,
        TWO_LEADERS,
        ASYNC_FALLBACK,
        LOSSY_FAILOVER,
        NOT_PERSISTED.at(persistence="snapshot"),
        STALE_MODE,
        OWN_COPY.at(reads="nearest"),
        REPEATED_RETRY,
        REPEATED_WRITE,
        LOST_DISK,
    )
    probes: ClassVar[Mapping[str, str]] = {
        "failover-by-monitor": tr_lazy("strategies.pb-probe-made"),
        "duel": tr_lazy("strategies.pb-probe-two"),
        "tail-thrown-away": tr_lazy("strategies.pb-probe-threw"),
        "fallback-to-async": tr_lazy("strategies.pb-probe-alone"),
        "witness-decided": tr_lazy("strategies.pb-probe-witness"),
        "resync-queued": tr_lazy("strategies.pb-probe-turn"),
    }

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self._replica = self.hold(ReplicaState(self, self.play))
        self.log = self._replica.log
        self.site_monitor = self.hold(self.controller(self))

    async def main(self) -> None:
        if self.log.persistence.uses_snapshots:
            self.spawn(self.log.persistence.save_snapshots)
            if self.boot > 1 and self._replica.primary == self.name:
                self._replica.leave_lost_epoch()
        self.log.apply(self.log.entries.last)
        watches = self.cluster.geography.monitor or self.knob(FAILOVER) == "auto"
        if watches and self.name in self.site_monitor.seats:
            self.spawn(self.site_monitor.run_monitor)
        self.become(Primary(self._replica) if self._replica.primary == self.name else Backup(self._replica))

    def play(self, primary: bool) -> None:
        """Switch to the primary role, or to the backup role if `primary` is false."""
        if primary:
            others = [node.role for node in self.cluster.nodes if node is not self]
            if any(isinstance(role, Primary) and role.can_serve for role in others):
                self.reached("duel")
            self.become(Primary(self._replica))  # always a new role, which announces the epoch to the others
        elif not isinstance(self.role, Backup):
            self.note(f"steps down for {self._replica.primary or 'whoever comes'} in {self._replica.epoch}")
            self.become(Backup(self._replica))

    def copy_of(self, key: str) -> State:
        return self.log.state_machine.states.get(key, self.sequential.initial)

    def salvage(self, key: str) -> State:
        return self.copy_of(key)  # a backup has applied its whole log, and a primary all acknowledged writes

    def expire_timer(self) -> bool:
        site = self.part(FailoverController)
        if site is None or not site.may_fail_over or self.vitals().leads:
            return super().expire_timer()
        site.give_up_on_leader()
        return True

    def view(self) -> NodeStatus:
        primary = isinstance(self.role, Primary)
        revoked = primary and self.machine.fenced
        waiting = self.log.entries.last - self.log.applied
        notes = (
            tr("strategies.pb-unacknowledged", count=waiting) if waiting else "",
            tr("strategies.pb-revoked", epoch=self._replica.epoch) if revoked else "",
            tr("strategies.pb-threw", thrown=self.log.discarded_count) if self.log.discarded_count else "",
            *(self.role.notes() if isinstance(self.role, Primary) else ()),
        )
        return NodeStatus(
            role="" if self.role is None else self.role.word,
            leads=primary and not revoked,
            epoch=self._replica.epoch,
            newest=self.log.entries.last,
            log_from=self.log.entries.start,
            log_tail=self.log.entries.terms(),
            leader=self._replica.primary,
            waits_for=self.role.awaited_backups() if isinstance(self.role, Primary) else (),
            enough=self.role.missing_acks() if isinstance(self.role, Primary) else 0,
            notes=tuple(filter(None, notes)),
            resyncs=self.role.shipping.resyncs() if isinstance(self.role, Primary) else (),
        )

    @classmethod
    def merges(cls, knobs: Mapping[str, Any], sequential: SequentialSpec) -> tuple[str, ...]:
        return (REPLAY,)

    why_no_effect = staticmethod(noop_reason)
    operate = staticmethod(apply_move)
    move_outcome = staticmethod(move_outcome)
    repair_goal = staticmethod(repair_goal)
    stale_plan = staticmethod(apply_stale_plan)

    @classmethod
    def create_node(cls, machine: Machine, cluster: Cluster, boot: int) -> Node:
        node_class = WitnessNode if machine.name in cluster.geography.witnesses else cls
        return node_class(machine, cluster, boot)

    model = staticmethod(claimed_model)

    @classmethod
    def needs(cls, knobs: Mapping[str, Any], nodes: int) -> int:
        # The primary may wait for every backup, and a lease also needs the external directory.
        return nodes if LEASE.of(knobs) == "off" else nodes + 1

    @classmethod
    def recovers_us(cls, knobs: Mapping[str, Any]) -> int:
        return 5_000_000 + 3 * DETECT.of(knobs) + RECOVERY_BLOCK.of(knobs)

    @classmethod
    def first_leader(cls, knobs: Mapping[str, Any], members: Sequence[str]) -> str:
        return initial_primary(knobs, members)

    @classmethod
    def failover_loses_writes(cls, knobs: Mapping[str, Any]) -> bool:
        if REPLICATION.of(knobs) != "semi-sync":
            return REPLICATION.of(knobs) == "async"
        guarded = FALLBACK.of(knobs) == "witness" and WITNESS_VOTE.of(knobs)
        return FALLBACK.of(knobs) != "off" and not guarded

    asked = staticmethod(baseline_latency)
    when_cut = staticmethod(partition_outcome)
