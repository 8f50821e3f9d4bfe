"""Variants of primary-backup, each with one safety rule removed."""

from __future__ import annotations

from dataclasses import replace
from typing import ClassVar

from capgame.checkers.anomaly import AnomalyKind
from capgame.sim.cluster import Cluster
from capgame.sim.geography import MonitorConfig
from capgame.sim.handlers import on
from capgame.sim.machine import Machine
from capgame.sim.node import Node
from capgame.strategies.primary_backup import PrimaryBackup
from capgame.strategies.primary_backup.failover import FailoverController, FailoverNode, LogPosition
from capgame.strategies.primary_backup.messages import (
    FailoverRequest,
    FenceEpoch,
    FenceEpochReply,
    ShipEntries,
    WitnessVote,
)
from capgame.strategies.primary_backup.witness import WitnessNode
from tests.broken_variants.variant import Twin, crash, cut
from tests.support.fault_runs import FIVE, SECOND, Scenario, default_fault_mix


class UnfencedController(FailoverController):
    """Promotes a reachable replica without fencing the old epoch."""

    async def leave(self, epoch: int) -> dict[str, LogPosition]:
        return {name: (seen.vitals.last_term, seen.vitals.last) for name, seen in self.sightings.items()}


class UnfencedSite(FailoverNode):
    controller = UnfencedController


class WithoutFence(PrimaryBackup):
    """Promotes a new primary while the old one and its backups keep running."""

    controller = UnfencedController
    monitor_node_class: ClassVar[type[Node]] = UnfencedSite


class LaggardController(FailoverController):
    """Promotes the least up-to-date fenced replica."""

    def most_caught_up(self, positions: dict[str, LogPosition]) -> str | None:
        eligible = [name for name in self.candidates() if name in positions]
        return min(eligible, key=lambda name: positions[name], default=None)


class LaggardSite(FailoverNode):
    controller = LaggardController


class StalePromote(PrimaryBackup):
    """Makes a lagging replica the primary."""

    controller = LaggardController
    monitor_node_class: ClassVar[type[Node]] = LaggardSite


class ConfirmsUnsynced(PrimaryBackup):
    """Backups acknowledge entries before syncing them."""

    @on(ShipEntries)
    def ship(self, source: str, shipped: ShipEntries) -> None:
        self.disk.sync = lambda: None  # type: ignore[method-assign]  # only while the handler runs
        self._replica.ship(source, shipped)
        del self.disk.sync  # type: ignore[method-assign]


class BreaksPromise(PrimaryBackup):
    """Replicas acknowledge `FenceEpoch` but keep accepting entries from the old epoch."""

    @on(FenceEpoch)
    def leave_epoch(self, source: str, order: FenceEpoch) -> FenceEpochReply:
        return FenceEpochReply(order.epoch, self.log.entries.last_term, self.log.entries.last)


class DoubleVotingWitness(WitnessNode):
    """A witness that allows a fallback and then also allows a failover."""

    @on(FailoverRequest)
    def elect(self, source: str, ask: FailoverRequest) -> WitnessVote:
        self.disk["alone"] = None
        return super().elect(source, ask)


class FickleWitness(PrimaryBackup):
    """Uses a `DoubleVotingWitness`."""

    @classmethod
    def create_node(cls, machine: Machine, cluster: Cluster, boot: int) -> Node:
        node_class = DoubleVotingWitness if machine.name in cluster.geography.witnesses else cls
        return node_class(machine, cluster, boot)


# Safe automatic failover: mandatory fencing and confirmed reads.
SURE = {"failover": "auto", "fencing": "must", "reads": "confirmed", "detect": "700ms", "recovery-block": "1s"}
SEMI = {**SURE, "replication": "semi-sync"}
VOTED = {**SEMI, "fallback": "witness", "witness-vote": "on"}

# Any single site can start a failover, so both sides of a partition can.
DUEL = Scenario(regions=FIVE, keys=None, retry=0, milli=8_000, duration_us=8 * SECOND, monitor=MonitorConfig(quorum=1))
# The same with high latency, so that a fenced replica learns of its new primary late.
SLOW_DUEL = replace(DUEL, far_us=200_000, deadline_us=900_000, reads_ppm=200_000)
SITES = MonitorConfig(sites=("us", "eu", "cloud"))
# One of the two backups lags by a second, and semi-sync does not wait for it.
LATE = Scenario(keys=None, retry=0, duration_us=10 * SECOND, monitor=SITES, lag_us={"n3": SECOND})
PAIR = Scenario(
    regions={"us": ("n1", "n2", "w")},
    keys=None,
    retry=0,
    milli=30_000,
    duration_us=12 * SECOND,
    monitor=MonitorConfig(quorum=1),
    witnesses=("w",),
)

TWINS = {
    "missing fence": Twin(
        WithoutFence,
        AnomalyKind.DIVERGED_WRITE,
        DUEL,
        (cut(3, "n1 n2 | n3 n4 n5", 3),),
        default_fault_mix(DUEL, kinds=("cut",)),
        SEMI,
    ),
    "stale promote": Twin(
        StalePromote,
        AnomalyKind.LOST_WRITE,
        LATE,
        (crash(4, "leader", 3),),
        default_fault_mix(LATE, kinds=("crash",)),
        SEMI,
    ),
    "confirmed before it is on disk": Twin(
        ConfirmsUnsynced,
        AnomalyKind.LOST_WRITE,
        LATE,
        (crash(4, "n1", 6), crash(4, "n2", 0.3, "lose")),
        default_fault_mix(LATE, kinds=("crash",), disks=("lose",)),
        SEMI,
    ),
    # The other replicas are fenced, then hear the old primary again before they hear a new one.
    "a promise to leave that is not kept": Twin(
        BreaksPromise,
        AnomalyKind.DIVERGED_WRITE,
        SLOW_DUEL,
        (cut(3, "n1 | n2", 3), cut(3, "n1 | n3 n4 n5", 1.3)),
        default_fault_mix(SLOW_DUEL, kinds=("one-way", "isolate")),
        SEMI,
    ),
    "a witness with two words": Twin(
        FickleWitness,
        AnomalyKind.LOST_WRITE,
        PAIR,
        (crash(3, "n2", 3), crash(6, "n1", 4)),
        default_fault_mix(PAIR, kinds=("cut", "crash")),
        VOTED,
    ),
}
