"""What each replica has applied, and what a failover has discarded."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from capgame.checkers.history.operation import Operation
from capgame.i18n import tr
from capgame.sim.causality import SentMessage
from capgame.sim.monitor import PING_INTERVAL_US
from capgame.strategies.exchange import Exchange
from capgame.strategies.inspector import DiscardedUpdate, LogInspector, normal_silence_us
from capgame.strategies.primary_backup.admin import ALL_KEYS, serving_primary, writes_to_replay
from capgame.strategies.primary_backup.failover import FailoverController
from capgame.strategies.primary_backup.knobs import OLD_PRIMARY, PERSISTENCE, READS, required_acks
from capgame.strategies.primary_backup.messages import (
    MESSAGE_KINDS,
    ConfirmEpoch,
    ConfirmEpochReply,
    ResyncAck,
    ShipAck,
    ShipEntries,
)
from capgame.strategies.primary_backup.rejections import check_at_replica, check_at_witness
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.primary_backup.witness import WitnessNode
from capgame.strategies.progress import Quorum, Tally, Timer
from capgame.strategies.state_machine import StateMachine
from capgame.strategies.stored import Stored, log_on_disk, stored_log
from capgame.values.log import LogEntry
from capgame.values.rejection import Rejection
from capgame.values.sequential import READ, READ_OPERATIONS, WRITE


class PrimaryBackupInspector(LogInspector):
    message_kinds = MESSAGE_KINDS

    @property
    def can_stay_forked(self) -> bool:
        return OLD_PRIMARY.of(self.cluster.knobs) == "stays"

    @property
    def may_be_forked(self) -> bool:
        return self.can_stay_forked and len({leadership.node for leadership in self.cluster.leaderships}) > 1

    def may_show_uncommitted(self, *, is_leader: bool) -> bool:
        return not is_leader and required_acks(self.cluster.knobs, len(self.cluster.copies) - 1) > 0

    def stored(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Only a primary that waits for backups has a commit point. A backup applies whatever arrives."""
        if (replica := self.component(name, ReplicaState)) is not None:
            waits = replica.primary == name and required_acks(self.cluster.knobs, len(replica.others)) > 0
            yield stored_log(replica.log.entries, replica.log.applied if waits else None, tr("stores.backups"))

    def on_disk(self, name: str, keys: Sequence[str]) -> Iterable[Stored]:
        """Yield the log that the node will restart with. With snapshot persistence, that is only the saved part."""
        disk = self.cluster.machines[name].disk
        log = log_on_disk(disk, term=disk.get("epoch"))
        if PERSISTENCE.of(self.cluster.knobs) == "snapshot":  # see `LogPersistence`
            log = log._replace(entries=log.entries[: disk.get("saved", 0)])
        yield log

    def rejection(self, name: str, source: str, body: object) -> Rejection | None:
        if (replica := self.component(name, ReplicaState)) is not None:
            return check_at_replica(replica, source, body)
        witness = self.component(name, WitnessNode)
        return None if witness is None else check_at_witness(witness, source, body)

    def log_of(self, name: str) -> tuple[StateMachine, Sequence[LogEntry]] | None:
        replica = self.component(name, ReplicaState)
        return None if replica is None else (replica.log.state_machine, replica.log.unapplied())

    def discarded_updates(self) -> list[DiscardedUpdate]:
        primary = serving_primary(self.cluster)
        if primary is None:
            return []
        primaries = {leadership.epoch: leadership.node for leadership in self.cluster.leaderships}
        return [
            DiscardedUpdate(record.write.f, record.write.identity, primaries.get(record.epoch, ""))
            for record in writes_to_replay(self.cluster, primary, ALL_KEYS)
        ]

    def timer(self, name: str) -> Timer | None:
        site = self.component(name, FailoverController)
        if site is None or not site.sightings or not site.may_fail_over or site.node.vitals().leads:
            return None
        silent_us = site.leader_unseen_us
        is_overdue = silent_us > normal_silence_us(self.cluster, name, PING_INTERVAL_US)
        return Timer("failover", max(0, site.detect_us - silent_us), site.detect_us, is_overdue)

    def quorum(self, name: str, op: Operation) -> Quorum | None:
        replica = self.component(name, ReplicaState)
        nodes = self.cluster.copies
        backups = required_acks(self.cluster.knobs, len(nodes) - 1)
        if replica is None or replica.primary != name or not backups:
            return None
        if op.f not in READ_OPERATIONS:
            return Quorum(WRITE, nodes, backups + 1)
        return Quorum(READ, nodes, backups + 1) if READS.of(self.cluster.knobs) == "confirmed" else None

    def acknowledgements(self, op: Operation, messages: Sequence[SentMessage]) -> tuple[str, Tally] | None:
        exchange = Exchange(op, messages)
        nodes = self.cluster.copies
        if not (backups := required_acks(self.cluster.knobs, len(nodes) - 1)):
            return None
        if entry := exchange.log_entry(ShipEntries):
            ask, index = entry
            repliers = exchange.repliers(ask, lambda ack: ack.body.upto >= index, ShipAck, ResyncAck)
        elif asks := exchange.caused(ConfirmEpoch):
            ask = asks[-1]
            repliers = exchange.repliers(ask, lambda ack: ack.body.epoch == ask.body.epoch, ConfirmEpochReply)
        else:
            return None
        return exchange.tally(ask, "acks", nodes, repliers, backups + 1)
