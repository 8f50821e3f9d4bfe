"""The primary role."""

from __future__ import annotations

from capgame.i18n import Reason, ReasonCode, join_names, tr
from capgame.sim.handlers import Role, on
from capgame.sim.requests import Read, Refused, Reply, Unsure, Write
from capgame.sim.waiting import Watermark
from capgame.strategies.locks import with_lease_terms
from capgame.strategies.mechanisms import RareState, sight, sight_if_superseded
from capgame.strategies.primary_backup.fallback import AsyncFallback
from capgame.strategies.primary_backup.knobs import FALLBACK, MIN_REPLICAS, READS, WITNESS_VOTE, required_acks
from capgame.strategies.primary_backup.lease import LeaseKeeper
from capgame.strategies.primary_backup.messages import (
    FORWARD_TIMEOUT_US,
    ConfirmEpoch,
    RecoveryTarget,
    ResyncAck,
    ShipAck,
    ShipReject,
    WipedNotice,
    WitnessHeartbeat,
)
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.primary_backup.shipping import LogShipping
from capgame.values.log import LogEntry

HEARTBEAT_US = 100_000


class Primary(Role):
    """Appends writes to the log, ships them to the backups, and replies to clients."""

    word = "primary"

    def __init__(self, copy: ReplicaState) -> None:
        super().__init__()
        self.replica, self.node, self.log = copy, copy.node, copy.log
        self.safe_index = 0  # highest index that is replicated enough to acknowledge
        self.first_index = 0  # index of this epoch's first entry
        self.acknowledged = Watermark(self.acknowledgeable_index)
        self.shipping = LogShipping(copy, lambda: self.node.role is self)
        self.fallback = AsyncFallback(copy, self.shipping, self.update_safe_index)
        self.lease = LeaseKeeper(copy)

    @property
    def can_serve(self) -> bool:
        """Whether it can serve clients: it is running, is not fenced, and has a lease if it needs one."""
        machine = self.node.machine
        return machine.up and not machine.fenced and self.lease.valid

    async def main(self) -> None:
        node = self.node
        node.take_lead(self.replica.epoch)
        self.sight_missing_writes()
        if self.log.entries.last_term < self.replica.epoch:
            self.append(None)
        self.first_index = self.log.entries.upto(self.log.entries.last, self.replica.epoch - 1) + 1
        while True:
            self.lease.renew_if_due()
            self.fallback.on_heartbeat_due(self.safe_index)
            self.update_safe_index()  # a knob change or a fence may release waiting writes
            self.shipping.send_heartbeats()
            self.heartbeat_witnesses()
            await node.sleep(HEARTBEAT_US)

    def sight_missing_writes(self) -> None:
        """Report, for debriefs, each write that a primary has acknowledged and that this log lacks.

        A primary that only restarts has not taken over from anybody, and answers for its own writes alone.
        """
        node, acknowledged = self.node, self.node.cluster.evidence.acknowledged
        takeover = node.cluster.takeovers[-1]
        has_taken_over = (takeover.at, takeover.node) == (node.now, node.name)
        for (index, epoch), (write, by, at) in list(acknowledged.items()):
            if (has_taken_over or by == node.name) and not self.log.entries.matches(index, epoch):
                state = RareState.RESTARTED_WITHOUT_WRITE if by == node.name else RareState.PROMOTED_WITHOUT_WRITE
                sight(node, state, write.key, write.identity, acknowledger=by, at_us=at)
                del acknowledged[index, epoch]

    def heartbeat_witnesses(self) -> None:
        """Send a heartbeat to the witnesses, if the knobs give them a role."""
        node = self.node
        uses_witnesses = node.knob(WITNESS_VOTE) or node.knob(FALLBACK) == "witness"
        if uses_witnesses and not node.machine.fenced:
            node.broadcast(WitnessHeartbeat(self.replica.epoch), node.cluster.geography.witnesses)

    def append(self, command: Write | None) -> int:
        """Append and persist a command, ship it to the backups that are up to date, and return its index."""
        index = self.log.entries.append(LogEntry(self.replica.epoch, command))
        self.log.persistence.after_append()
        self.update_safe_index()
        self.shipping.ship_new_entry()
        return index

    @on(ShipAck, ResyncAck)
    def on_ship_ack(self, source: str, answer: ShipAck | ResyncAck) -> None:
        epoch, upto = answer
        if epoch == self.replica.epoch:
            self.shipping.record_ack(source, upto)
            self.update_safe_index()
            self.shipping.ship(source)

    @on(ShipReject)
    def on_ship_reject(self, source: str, answer: ShipReject) -> None:
        """Rewind a backup that missed a message, lost its disk, or has entries from an older epoch."""
        if answer.epoch == self.replica.epoch:
            self.shipping.rewind(source, self.log.entries.upto(answer.upto, answer.upto_epoch))
            self.shipping.ship(source)

    @on(WipedNotice)
    def on_wiped_notice(self, source: str, blank: WipedNotice) -> None:
        if blank.epoch == self.replica.epoch:
            self.node.send(source, RecoveryTarget(blank.epoch, blank.boot, self.log.entries.last))

    def update_safe_index(self) -> None:
        """Recompute `safe`, apply the log up to it, and wake the waiting requests."""
        self.safe_index = self.replicated_index()
        self.log.apply(self.safe_index)

    def replicated_index(self) -> int:
        """Return the highest index that is on as many disks as the `replication` knob requires."""
        backups = self.replica.backups
        need = required_acks(self.node.cluster.knobs, len(backups))
        if self.fallback.alone or not need:
            return self.log.entries.last
        return sorted([self.shipping.held[name] for name in backups])[-need]

    def acknowledgeable_index(self) -> int:
        """Return the index up to which writes can stop waiting: none without a lease, and all once fenced."""
        if self.node.machine.fenced:
            return self.log.entries.last
        return self.safe_index if self.lease.valid else 0

    def awaited_backups(self) -> tuple[str, ...]:
        """Return the lagging backups, if any write is waiting for acknowledgements."""
        last = self.log.entries.last
        behind = tuple(name for name in self.replica.backups if self.shipping.held[name] < last)
        return behind if self.safe_index < last else ()

    def missing_acks(self) -> int:
        """Return how many of the lagging backups must catch up for all writes to be acknowledged."""
        backups = len(self.replica.backups)
        return required_acks(self.node.cluster.knobs, backups) - (backups - len(self.awaited_backups()))

    def notes(self) -> tuple[str, ...]:
        behind = self.shipping.behind
        return (
            tr("strategies.pb-alone") if self.fallback.alone else "",
            tr("strategies.pb-behind", behind=join_names(behind, ""), count=len(behind)) if behind else "",
            "" if self.lease.valid else tr("strategies.pb-lease-over"),
        )

    @on(Write)
    async def write(self, source: str, write: Write) -> Reply:
        node = self.node
        if not self.lease.valid:
            return Refused(Reason(ReasonCode.LEASE_EXPIRED, node=node.name))
        if (wanted := node.knob(MIN_REPLICAS)) and self.shipping.count_responsive() < wanted:
            return Refused(Reason(ReasonCode.TOO_FEW_BACKUPS, node=node.name))
        index = self.append(with_lease_terms(node, write))
        await node.wait_for((self.acknowledged, index))
        if node.machine.fenced:
            return Unsure(Reason(ReasonCode.FENCED_BEFORE_REPLICATION, node=node.name))
        node.cluster.evidence.acknowledged[index, self.replica.epoch] = write, node.name, node.cluster.timeline.now
        return self.log.state_machine.answer(write, node.name)

    @on(Read)
    async def read(self, source: str, read: Read) -> Reply:
        node = self.node
        if node.knob(READS) == "confirmed":
            await self.confirm_epoch()
        if node.machine.fenced or not self.lease.valid:
            return node.turned_away(Read) or Refused(Reason(ReasonCode.LEASE_EXPIRED, node=node.name))
        sight_if_superseded(node, self.replica.epoch, read.key, read.identity)
        return self.log.state_machine.read(read, node.name)

    async def confirm_epoch(self) -> None:
        """Wait for as many backups as a write needs to confirm the epoch. Raise NoQuorum if they do not."""
        node = self.node
        await node.wait_until(lambda: self.safe_index >= self.first_index)
        need = required_acks(node.cluster.knobs, len(self.replica.backups))
        if need and not self.fallback.alone:
            await node.quorum(
                ConfirmEpoch(self.replica.epoch),
                need=need,
                within=FORWARD_TIMEOUT_US,
                accept=lambda answer: answer.epoch == self.replica.epoch,
                to=self.replica.backups,
            )
