"""What a failover has discarded, for the screens."""

from __future__ import annotations

from capgame.strategies.inspector import DiscardedUpdate, ReplicaInspector
from capgame.strategies.primary_backup.admin import ALL_KEYS, serving_primary, writes_to_replay


class PrimaryBackupInspector(ReplicaInspector):
    def discarded_updates(self) -> list[DiscardedUpdate]:
        primary = serving_primary(self.cluster)
        if primary is None:
            return []
        primaries = {reign.epoch: reign.node for reign in self.cluster.reigns}
        return [
            DiscardedUpdate(record.write.f, record.write.identity, primaries.get(record.epoch, ""))
            for record in writes_to_replay(self.cluster, primary, ALL_KEYS)
        ]
