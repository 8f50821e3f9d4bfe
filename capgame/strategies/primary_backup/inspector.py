"""What each replica has applied, and what a failover has discarded."""

from __future__ import annotations

from capgame.strategies.inspector import DiscardedUpdate, LogInspector
from capgame.strategies.primary_backup.admin import ALL_KEYS, serving_primary, writes_to_replay
from capgame.strategies.primary_backup.replica import ReplicaState
from capgame.strategies.state_machine import StateMachine


class PrimaryBackupInspector(LogInspector):
    def whole_log(self, name: str) -> StateMachine | None:
        replica = self.component(name, ReplicaState)
        return None if replica is None else replica.log.state_machine.after(replica.log.unapplied())

    def discarded_updates(self) -> list[DiscardedUpdate]:
        primary = serving_primary(self.cluster)
        if primary is None:
            return []
        primaries = {reign.epoch: reign.node for reign in self.cluster.reigns}
        return [
            DiscardedUpdate(record.write.f, record.write.identity, primaries.get(record.epoch, ""))
            for record in writes_to_replay(self.cluster, primary, ALL_KEYS)
        ]
