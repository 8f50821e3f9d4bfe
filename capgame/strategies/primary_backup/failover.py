"""Automatic failover: the acting monitor site ends the old epoch, chooses a replica, and promotes it.

Rules:
1. With `failover: auto`, it acts when a quorum of sites have seen no leader for `detect`. It waits `recovery-block`
   after the previous failover, so that a flapping primary is not replaced each time, and promotes only within
   `failover-scope` (orchestrator's RecoveryPeriodBlockSeconds and PreventCrossDataCenterMasterFailover).
2. With `witness-vote`, a majority of the witnesses must agree first.
3. `fencing: try` tells the old primary that its epoch is over, and continues whatever the result. `must` fences the
   replicas, and continues only when (a) every acknowledged write is on a fenced replica and (b) the rest are too few to
   acknowledge another. A wiped replica does not count until a primary has restored it. It also forgets which epochs it
   left and follows the first primary that it meets, even a deposed one, which is why a wipe voids every claim.
4. The most up-to-date replica is promoted: newest epoch of the last entry first, then longest log.

Rule 3 is Oki & Liskov's view change (1988), which Vitess calls revocation and candidacy. If a write waits for k backups
among N replicas, N - k must be fenced. They intersect the k + 1 replicas that hold any acknowledged write, and if the
primary is not among them, at most k - 1 backups remain to acknowledge.
"""

from __future__ import annotations

from functools import partial
from typing import ClassVar

from capgame.i18n import Reason, ReasonCode
from capgame.sim.call import NoQuorum
from capgame.sim.cluster import Cluster
from capgame.sim.machine import Machine
from capgame.sim.monitor import SiteMonitor
from capgame.sim.node import Node
from capgame.strategies.primary_backup.declines import record_decline, record_failed_attempt
from capgame.strategies.primary_backup.directory import LeaseDirectory
from capgame.strategies.primary_backup.knobs import (
    FAILOVER,
    FAILOVER_SCOPE,
    FENCING,
    LEASE,
    RECOVERY_BLOCK,
    WITNESS_VOTE,
    required_acks,
)
from capgame.strategies.primary_backup.messages import (
    FailoverRequest,
    FenceEpoch,
    FenceEpochReply,
    Promote,
    PromoteReply,
    WipedNotice,
    WitnessVote,
)
from capgame.values.declined_failover import FailoverObstacle
from capgame.values.quorum import majority
from capgame.values.units import format_duration

REPLY_TIMEOUT_US = 500_000
RETRY_US = 1_000_000  # delay after a failed attempt

LogPosition = tuple[int, int]  # (epoch, index) of the last entry


class FailoverController(SiteMonitor):
    """A site monitor that replaces a missing primary."""

    def __init__(self, node: Node) -> None:
        super().__init__(node)
        self._busy = False
        self._retry_at = node.now
        self._last_reason = ""
        self._record_at = node.now

    def watch(self) -> None:
        if self._busy:
            return
        if self.wants_failover():
            self._busy = True
            self.begin(self._fail_over)
        elif self.leader_unseen_us >= self.detect_us and self.node.now >= self._record_at:
            self._record_at = self.node.now + RETRY_US
            self._record_inaction()

    def _record_inaction(self) -> None:
        """Record why this site makes no attempt. It may also be waiting to retry, or leave the attempt to another."""
        cluster = self.node.cluster
        if FAILOVER.of(cluster.knobs) != "auto":
            return
        if not self.headless:
            record_decline(cluster, self.led_last, FailoverObstacle.FEW_SITES, str(self._quorum()))
        elif FAILOVER_SCOPE.of(cluster.knobs) == "off":
            record_decline(cluster, self.led_last, FailoverObstacle.SCOPE_OFF)
        elif not self.may_fail_over:
            block = format_duration(RECOVERY_BLOCK.of(cluster.knobs))
            record_decline(cluster, self.led_last, FailoverObstacle.RECOVERY_BLOCK, block)

    def wants_failover(self) -> bool:
        """Return whether the primary is missing and this site should act now."""
        return self.may_fail_over and self.node.now >= self._retry_at and self.headless and self.acts

    @property
    def may_fail_over(self) -> bool:
        """Whether the knobs allow a failover now."""
        knobs = self.node.cluster.knobs
        if FAILOVER.of(knobs) != "auto" or FAILOVER_SCOPE.of(knobs) == "off":
            return False
        return not (self.recovered and self.node.now - self.recovered_at < RECOVERY_BLOCK.of(knobs))

    @property
    def leader_unseen_us(self) -> int:
        return self.node.now - self._leader_seen_at

    async def _fail_over(self) -> None:
        try:
            reason = await self.fail_over()
        except NoQuorum as error:
            reason = error.reason
        if reason:
            self._retry_at = self.node.now + RETRY_US
            record_failed_attempt(self.node.cluster, self.led_last, reason)
        if reason != self._last_reason:
            if reason:
                self.node.note(Reason(ReasonCode.NO_FAILOVER, why=reason))
            else:
                self.node.note(Reason(ReasonCode.FAILED_OVER, node=self.last_leader or "the primary"))
            self._last_reason = reason
        self._busy = False

    async def fail_over(self) -> str:
        """Replace the primary. Return "" on success, or the reason for giving up."""
        if not self.candidates():
            return Reason(ReasonCode.NO_CANDIDATE)
        if reason := await self.lease_holds():
            return reason
        epoch = self.node.cluster.new_epoch()
        if reason := await self.witnesses_object(epoch):
            return reason
        target = self.most_caught_up(await self.leave(epoch))
        if target is None:
            return Reason(ReasonCode.CANDIDATES_BEHIND)
        answer: PromoteReply = await self.node.call(target, Promote(epoch), REPLY_TIMEOUT_US)
        if not answer.done:
            return Reason(ReasonCode.EPOCH_REFUSED, node=target, epoch=epoch)
        self.record_recovery(epoch)
        return ""

    @property
    def led_last(self) -> str:
        """The primary to replace: the last leader seen, else the one on this node's disk, else ""."""
        return self.last_leader or self.node.disk.get("primary") or ""

    def candidates(self) -> tuple[str, ...]:
        """Return the replicas in scope that this site sees and no quorum misses, in the level's order."""
        regions = self.node.cluster.geography.nodes
        anywhere = FAILOVER_SCOPE.of(self.node.cluster.knobs) != "region" or not self.led_last
        required_region = "" if anywhere else regions[self.led_last]
        reachable = [name for name in self.node.copies if self.in_sight(name) and not self.missing(name)]
        return tuple(name for name in reachable if required_region in ("", regions[name]))

    def most_caught_up(self, positions: dict[str, LogPosition]) -> str | None:
        """Return the most up-to-date candidate, or None if there is none or `must` fencing found a newer log."""
        # Recompute the candidates: some may have failed during the fencing.
        eligible = [name for name in self.candidates() if name in positions]
        if not eligible:
            return None
        target = max(eligible, key=lambda name: positions[name])  # ties go to the first
        strict = FENCING.of(self.node.cluster.knobs) == "must"
        return None if strict and positions[target] < max(positions.values()) else target

    async def leave(self, epoch: int) -> dict[str, LogPosition]:
        """Fence the older epochs as the `fencing` knob requires, and return the known log position of each replica."""
        fencing, sightings = FENCING.of(self.node.cluster.knobs), self.sightings
        if fencing == "must":
            return await self.fence_epoch(epoch)
        if fencing == "try" and self.last_leader:
            try:
                await self.node.call(self.last_leader, FenceEpoch(epoch), REPLY_TIMEOUT_US)
            except NoQuorum:
                self.node.note(Reason(ReasonCode.CANNOT_FENCE, node=self.last_leader))
        return {name: (sightings[name].vitals.last_term, sightings[name].vitals.last) for name in self.candidates()}

    async def fence_epoch(self, epoch: int) -> dict[str, LogPosition]:
        """Fence enough replicas that no acknowledged write can be missed or added. Raise NoQuorum otherwise."""
        need = len(self.node.copies) - required_acks(self.node.cluster.knobs, len(self.node.copies) - 1)
        if sum(self.in_sight(name) for name in self.node.copies) < need:
            # Fencing too few would only stop them from serving.
            raise NoQuorum(Reason(ReasonCode.TOO_FEW_TO_FENCE, need=need))
        replies: dict[str, FenceEpochReply] = await self.node.quorum(
            FenceEpoch(epoch), need=need, within=REPLY_TIMEOUT_US, accept=partial(_has_left, epoch), to=self.node.copies
        )
        return {name: (answer.last_term, answer.last) for name, answer in replies.items()}

    async def witnesses_object(self, epoch: int) -> str:
        """Get the witnesses' approval if it is required, and return "". Raise NoQuorum if they withhold it."""
        witnesses = self.node.cluster.geography.witnesses
        if not WITNESS_VOTE.of(self.node.cluster.knobs) or not witnesses:
            return ""
        need = majority(len(witnesses))
        self.node.cluster.reached["witness-decided"] += 1
        await self.node.quorum(
            FailoverRequest(epoch), need=need, within=REPLY_TIMEOUT_US, accept=_is_granted, to=witnesses
        )
        return ""

    async def lease_holds(self) -> str:
        """Return why a lease blocks failover (it is still held, or the directory is unreachable), or ""."""
        if LEASE.of(self.node.cluster.knobs) == "off":
            return ""
        directory: LeaseDirectory | None = self.node.cluster.directory
        lease = await directory.holder(self.node) if directory is not None else None
        if lease is None:
            return Reason(ReasonCode.DIRECTORY_SILENT)
        return Reason(ReasonCode.LEASE_HELD, node=lease.holder) if lease.holder else ""


def _has_left(epoch: int, answer: FenceEpochReply | WipedNotice) -> bool:
    return type(answer) is FenceEpochReply and answer.epoch == epoch


def _is_granted(answer: WitnessVote) -> bool:
    return answer.granted


class FailoverNode(Node):
    """The node that runs a `FailoverController` on a monitor site's dedicated machine."""

    controller: ClassVar[type[FailoverController]] = FailoverController

    def __init__(self, machine: Machine, cluster: Cluster, boot: int) -> None:
        super().__init__(machine, cluster, boot)
        self.site_monitor = self.hold(self.controller(self))

    async def main(self) -> None:
        await self.site_monitor.run_monitor()
