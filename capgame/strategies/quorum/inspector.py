"""The figures that the screens show about a quorum replica's versions."""

from __future__ import annotations

from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.quorum.conflict import visible_dot
from capgame.strategies.quorum.knobs import ANTI_ENTROPY_EVERY, R
from capgame.strategies.quorum.store import VersionStore
from capgame.values.vector import Dot, covers_dot


class QuorumInspector(ReplicaInspector):
    def sibling_count(self, name: str) -> int:
        store = self.component(name, VersionStore)
        return 0 if store is None else len(store.beside)

    def superseded_writes(self) -> dict[str, int]:
        stores = self.components(VersionStore)
        if not stores:
            return {}
        fullest = max(stores.values(), key=lambda store: store.known)
        return {
            name: min(store.overtaken(fullest), fullest.known - store.known)
            for name, store in stores.items()
            if store.known < fullest.known
        }

    def sum_versions(self, name: str, key: str) -> list[Dot | None] | None:
        store = self.component(name, VersionStore)
        return None if store is None else [visible_dot(store.cell(key))]

    def seen_updates(self, name: str) -> set[int] | None:
        store, evidence = self.component(name, VersionStore), self.cluster.evidence
        # With anti-entropy a store only lags, and with R > 1 a node's reads see more than its store.
        if store is None or ANTI_ENTROPY_EVERY.of(self.cluster.knobs) or R.of(self.cluster.knobs) > 1:
            return None
        return {
            evidence.operation_id(identity)
            for (key, dot), (_, identity) in evidence.lineage.items()
            if covers_dot(store.cell(key).context, dot)
        }
