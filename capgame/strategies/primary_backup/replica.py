"""The state that every replica keeps in either role: its epoch and its log."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from capgame.sim.handlers import NodeComponent, on
from capgame.sim.requests import Write
from capgame.strategies.primary_backup.knobs import FAILSAFE, FENCING, LEASE_LENGTH, OLD_PRIMARY, PRIMARY
from capgame.strategies.primary_backup.messages import (
    ConfirmEpoch,
    ConfirmEpochReply,
    Deposed,
    DiscardedWrite,
    FailsafeRequest,
    FenceEpoch,
    FenceEpochReply,
    Promote,
    PromoteReply,
    RecoveryTarget,
    ResyncAck,
    ShipAck,
    ShipEntries,
    ShipReject,
    WipedNotice,
)
from capgame.strategies.primary_backup.persistence import LogPersistence
from capgame.strategies.state_machine import StateMachine
from capgame.strategies.stored import open_log, record_applied
from capgame.strategies.strategy import Strategy
from capgame.values.log import LogEntry


class ReplicaState(NodeComponent):
    """A replica's epoch and log, and the handlers that change them.

    `play(True)` is called when the node must become primary, and `play(False)` when it must become a backup.
    """

    def __init__(self, node: Strategy, play: Callable[[bool], None]) -> None:
        self.node, self.play = node, play
        self.log = AppliedLog(node)
        self.others = tuple(name for name in node.copies if name != node.name)
        # It refuses promotion until `vouches_until`. After a restart it assumes a failsafe promise made just before.
        vouched = node.boot > 1 and node.knob(FAILSAFE)
        self.vouches_until = node.now + node.knob(LEASE_LENGTH) if vouched else 0
        if node.boot == 1:  # preloaded, so that a crash at the very start does not lose the first primary
            node.disk.preload("epoch", 1)
            node.disk.preload("primary", node.knob(PRIMARY) or node.copies[0])
        elif node.disk.get("epoch") is None:
            node.disk["blank"] = True
        self.is_blank: bool = node.disk.get("blank", False)  # wiped, and may still lack acknowledged writes
        self._recovery_target: RecoveryTarget | None = None
        self._read_disk()

    def _read_disk(self) -> None:
        """Cache the epoch state from disk, because every message needs it."""
        disk = self.node.disk
        self.epoch: int = disk.get("epoch", 0)  # the newest epoch known; 0 after a wipe
        # None if the replica has been fenced into this epoch but has not heard from its primary.
        self.primary: str | None = disk.get("primary")
        # The backups that count if this node is primary. After `force`, only the named replicas do.
        forced_epoch, survivors = disk.get("only", (0, ()))
        self.backups = (
            tuple(name for name in self.others if name in survivors) if forced_epoch == self.epoch else self.others
        )

    def enter(self, epoch: int, primary: str | None) -> None:
        """Store and sync a new epoch and its primary."""
        assert epoch > self.epoch or (epoch == self.epoch and self.primary is None), "an epoch never goes back"
        disk = self.node.disk
        disk["epoch"], disk["primary"] = epoch, primary
        disk.sync()
        self._read_disk()

    def observe(self, epoch: int, primary: str | None) -> None:
        """Become a backup if the epoch, or its primary, is new to this replica and another node leads it."""
        is_new = epoch > self.epoch or (epoch == self.epoch and self.primary is None and primary is not None)
        if is_new and primary != self.node.name and not self.refuses_to_step_down():
            self.enter(epoch, primary)
            self.play(False)

    def refuses_to_step_down(self) -> bool:
        return self.primary == self.node.name and self.node.knob(OLD_PRIMARY) == "stays"

    def leave_lost_epoch(self) -> None:
        """Move a primary that has restarted from a snapshot out of its epoch, whose last entries it may have lost.

        Reusing their indexes would break rule 2. It takes a new epoch, unless it has been replaced in the meantime.
        """
        cluster = self.node.cluster
        newest = max(cluster.machines[name].disk.get("epoch", 0) for name in cluster.copies)
        if newest > self.epoch:
            self.enter(newest, None)
        else:
            self.enter(cluster.new_epoch(), self.node.name)

    def become_primary(self, epoch: int) -> None:
        """Become the primary of `epoch`."""
        self._finish_recovery()  # its log is authoritative from now on
        self.enter(epoch, self.node.name)
        self.play(True)

    @on(Deposed)
    def on_deposed(self, source: str, news: Deposed) -> None:
        self.observe(news.epoch, news.primary)

    @on(FenceEpoch)
    def leave_epoch(self, source: str, order: FenceEpoch) -> FenceEpochReply | WipedNotice:
        """Stop accepting older epochs, and report where the log ends."""
        self.observe(order.epoch, None)
        if self.is_blank:
            return WipedNotice(self.epoch, self.node.boot)
        return FenceEpochReply(self.epoch, self.log.entries.last_term, self.log.entries.last)

    @on(Promote)
    def on_promote(self, source: str, order: Promote) -> PromoteReply:
        """Accept a promotion, unless the epoch is taken or old, the node is fenced, or a failsafe promise holds."""
        available = order.epoch > self.epoch or (order.epoch == self.epoch and self.primary is None)
        if available and not self.node.machine.fenced and self.node.now >= self.vouches_until:
            self.node.reached("failover-by-monitor")
            self.become_primary(order.epoch)
        return PromoteReply(self.epoch == order.epoch and self.primary == self.node.name)

    @on(ConfirmEpoch)
    def confirm(self, source: str, ask: ConfirmEpoch) -> ConfirmEpochReply:
        """Reply with the current epoch."""
        self.observe(ask.epoch, source)
        return ConfirmEpochReply(self.epoch)

    @on(FailsafeRequest)
    def on_failsafe_request(self, source: str, ask: FailsafeRequest) -> ConfirmEpochReply:
        """Reply with the current epoch. If it is the requester's, refuse promotion for the requested time."""
        self.observe(ask.epoch, source)
        if ask.epoch == self.epoch:
            self.vouches_until = max(self.vouches_until, self.node.now + ask.length_us)
        return ConfirmEpochReply(self.epoch)

    @on(ShipEntries)
    def ship(self, source: str, shipped: ShipEntries) -> None:
        """Store the primary's entries if the log matches the entry before them."""
        epoch, prev, prev_epoch, entries, paced = shipped
        if epoch < self.epoch:
            return self.node.send(source, Deposed(self.epoch, self.primary))
        self.observe(epoch, source)
        if epoch > self.epoch:  # `old-primary: stays`
            return None
        log = self.log.entries
        if not log.matches(prev, prev_epoch):
            upto = log.upto(prev, prev_epoch)
            return self.node.send(source, ShipReject(epoch, upto, log.term(upto)))
        upto = self.log.merge(prev, entries)
        if self.is_blank and self.node.knob(FENCING) == "must":  # only this fencing mode depends on wipe recovery
            self._recover(source, upto)
        return self.node.send(source, ResyncAck(epoch, upto) if paced else ShipAck(epoch, upto))

    def _recover(self, primary: str, upto: int) -> None:
        if self._recovery_target is None or self._recovery_target.epoch != self.epoch:
            self.node.send(primary, WipedNotice(self.epoch, self.node.boot))
        elif upto >= self._recovery_target.upto:
            self._finish_recovery()
            self.node.disk.sync()

    @on(RecoveryTarget)
    def on_recovery_target(self, source: str, owed: RecoveryTarget) -> None:
        if (owed.epoch, owed.boot) == (self.epoch, self.node.boot):
            self._recovery_target = owed

    def _finish_recovery(self) -> None:
        if self.is_blank:
            self.is_blank = self.node.disk["blank"] = False


class AppliedLog:
    """A log on disk, and a state machine that has applied a prefix of it."""

    def __init__(self, node: Strategy) -> None:
        self.node = node
        self.entries = open_log(node)
        self.persistence = LogPersistence(node, self.entries)
        self.state_machine = StateMachine(node.sequential)
        self.applied = 0
        self.discarded_count = 0  # number of entries discarded since boot

    def apply(self, index: int) -> None:
        """Apply the log up to `index`, and signal the waiting tasks."""
        if index > self.applied:
            self.state_machine.follow(self.entries.after(self.applied, index - self.applied))
            record_applied(self.node, self.entries, self.state_machine, self.applied, index)
            self.applied = index
        self.node.signal()

    def unapplied(self) -> Sequence[LogEntry]:
        return self.entries.after(self.applied, self.entries.last)

    def merge(self, prev: int, entries: Sequence[LogEntry]) -> int:
        """Store and apply the primary's entries after the matching index `prev`. Return the last matching index."""
        upto = prev
        if entries:
            upto = self.entries.merge(prev, entries, self._discard_tail)
            self.persistence.after_append()
        self.apply(upto)
        return upto

    def _discard_tail(self, index: int) -> None:
        """Save the writes from `index` on for `reconcile`, and reset the state machine, before they are truncated."""
        log, node = self.entries, self.node
        self.persistence.before_truncate(index)
        self.discarded_count += log.last - index + 1
        for position, entry in enumerate(log.after(index - 1, log.last), index):
            if entry.command is not None and not self._was_refused(entry.command):
                node.disk.log("thrown").append(DiscardedWrite(entry.term, position, entry.command))
        node.reached("tail-thrown-away")
        node.note(f"throws away {index}..{log.last}")
        self.applied = 0
        self.state_machine.clear()

    def _was_refused(self, write: Write) -> bool:
        """Return whether the write had a negative result. It changed nothing, so it must not be replayed."""
        answer = self.state_machine.answers.get(write.identity)
        return answer is not None and bool(answer.no)
