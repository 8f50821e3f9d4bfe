"""What each replica has applied, and what a failover has discarded."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.strategies.inspector import DiscardedUpdate, LogInspector
from capgame.strategies.primary_backup.admin import ALL_KEYS, serving_primary, writes_to_replay
from capgame.strategies.primary_backup.knobs import OLD_PRIMARY
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.state_machine import StateMachine
from capgame.values.log import LogEntry


class PrimaryBackupInspector(LogInspector):
    @property
    def can_stay_forked(self) -> bool:
        return OLD_PRIMARY.of(self.cluster.knobs) == "stays"

    def log_of(self, name: str) -> tuple[StateMachine, Sequence[LogEntry]] | None:
        replica = self.component(name, ReplicaState)
        return None if replica is None else (replica.log.state_machine, replica.log.unapplied())

    def discarded_updates(self) -> list[DiscardedUpdate]:
        primary = serving_primary(self.cluster)
        if primary is None:
            return []
        primaries = {reign.epoch: reign.node for reign in self.cluster.reigns}
        return [
            DiscardedUpdate(record.write.f, record.write.identity, primaries.get(record.epoch, ""))
            for record in writes_to_replay(self.cluster, primary, ALL_KEYS)
        ]
