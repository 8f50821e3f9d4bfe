"""A replica's versions on disk, merged with any that arrive, in any order.

After Dynamo, section 4.4. A delete writes a tombstone, which is a version holding the initial value. Without it, a
replica that missed the delete would restore the old version. Tombstones are collected `grace` after they were written,
so a replica that was away for longer does restore it. An expired tombstone is treated as absent everywhere at once, or
replicas would keep sending it to each other. Cassandra does the same, and there too a fast clock collects too early.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from capgame.sim.handlers import NodeComponent, on
from capgame.strategies.mechanisms import RareState, sight
from capgame.strategies.quorum.conflict import LWW, visible_dots
from capgame.strategies.quorum.knobs import CONFLICT, GRACE
from capgame.strategies.quorum.messages import ReadRepair
from capgame.strategies.strategy import Strategy
from capgame.values.siblings import EMPTY_VERSION_SET, VersionSet, merge_versions
from capgame.values.vector import Dot, VersionVector, covers_dot, total_count


class VersionStore(NodeComponent):
    """The `VersionSet` of each key, on disk."""

    def __init__(self, node: Strategy) -> None:
        self.node = node
        self.disk = node.disk
        self.tombstone_keys: dict[str, None] = {}  # keys that hold a tombstone, as an ordered set
        # Contexts of the tombstones collected since boot; only for a coverage probe.
        self.collected_tombstones: dict[str, VersionVector] = {}
        self.beside: dict[str, None] = {}  # keys with siblings, as an ordered set
        self.count = self.known = self.latest = 0  # for display: keys stored, writes seen, and the highest value
        for key in self.held():
            self._update_statistics(key, EMPTY_VERSION_SET, self.disk[key])

    def held(self) -> Iterator[str]:
        """Return the keys that are or were stored here."""
        return (name for name in self.disk if type(name) is str)

    def cell(self, key: str) -> VersionSet:
        """Return the key's versions. An expired tombstone counts as absent."""
        cell: VersionSet = self.disk.get(key, EMPTY_VERSION_SET)
        return EMPTY_VERSION_SET if key in self.tombstone_keys and self.is_past_grace(cell) else cell

    @property
    def by_clock(self) -> bool:
        """Whether conflicts are resolved by last-writer-wins rather than kept as siblings."""
        return self.node.knob(CONFLICT) == LWW

    def merge(self, cells: Iterable[VersionSet]) -> VersionSet:
        """Merge several states of one key under the current conflict rule."""
        merged, by_clock = EMPTY_VERSION_SET, self.by_clock
        for cell in cells:
            use_as_is = (merged is EMPTY_VERSION_SET or merged == cell) and len(cell.versions) < 2
            merged = cell if use_as_is else merge_versions(merged, cell, by_clock)
        return merged

    def overtaken(self, other: VersionStore) -> int:
        """Return how many more superseded writes `other` has seen, for keys on whose live versions both agree."""
        cells = ((self.cell(key), other.cell(key)) for key in self.held())
        return sum(
            total_count(remote.context) - total_count(local.context)
            for local, remote in cells
            if local.versions == remote.versions
        )

    def take_write(self, key: str, cell: VersionSet) -> None:
        """Store a client's write. Under last-writer-wins it may lose to an existing version."""
        self.learn(key, cell)
        after = self.cell(key).versions
        ignored = cell.versions[0] not in after and self.by_clock
        if ignored and after and after[0].at > self.node.wall:  # it lost to a timestamp in the future
            self.node.reached("write-ignored-by-timestamp")

    @on(ReadRepair)
    def mend(self, source: str, mend: ReadRepair) -> None:
        """Apply a read repair."""
        if self.learn(mend.key, mend.cell):
            self.node.reached("read-repaired")

    def learn(self, key: str, cell: VersionSet) -> bool:
        """Merge and sync versions of a key, and return whether its live versions changed."""
        old = self.cell(key)
        new = merge_versions(old, cell, self.by_clock)
        if new == old:
            return False
        self._record_probes(key, old, new)
        self.write_cell(key, new)
        self.disk.sync()
        return new.versions != old.versions

    def write_cell(self, key: str, cell: VersionSet) -> None:
        """Replace a key's state on disk. The caller must sync."""
        old: VersionSet = self.disk.get(key, EMPTY_VERSION_SET)
        self.disk[key] = cell
        self._update_statistics(key, old, cell)
        if key in self.tombstone_keys:
            self._note_tombstone(key, cell)

    def is_tombstone(self, cell: VersionSet) -> bool:
        return len(cell.versions) == 1 and cell.versions[0].value == self.node.sequential.initial

    def is_past_grace(self, cell: VersionSet) -> bool:
        """Return whether this is a tombstone older than `grace`."""
        return self.is_tombstone(cell) and self.node.wall - cell.versions[0].at >= self.node.knob(GRACE)

    def collect(self) -> None:
        """Delete the expired tombstones, together with their contexts."""
        for key in list(self.tombstone_keys):
            cell = self.disk[key]
            if self.is_past_grace(cell):
                self.collected_tombstones[key] = cell.context
                self.write_cell(key, EMPTY_VERSION_SET)

    def source_dots(self, key: str, cell: VersionSet) -> list[Dot]:
        """Return, for the ledger, the dots of the versions from which a cell has its value.

        An empty cell stands for the key's expired tombstone, if there is one: collecting that loses no update.
        """
        tombstone = self.node.cluster.evidence.tombstones.get(key)
        if not cell.versions and tombstone is not None and self.is_past_grace(tombstone):
            cell = tombstone
        return visible_dots(cell, self.node.sequential)

    def _note_tombstone(self, key: str, cell: VersionSet) -> None:
        tombstones = self.node.cluster.evidence.tombstones
        if key not in tombstones or tombstones[key].versions < cell.versions:
            tombstones[key] = cell

    def _record_probes(self, key: str, old: VersionSet, new: VersionSet) -> None:
        if len(new.versions) > 1 and len(new.versions) > len(old.versions):
            self.node.reached("sibling-made")
            sight(self.node, RareState.SIBLINGS_KEPT, key)
        collected = self.collected_tombstones.get(key) if self.collected_tombstones else None
        if collected and any(
            covers_dot(collected, version.dot) for version in new.versions if version not in old.versions
        ):
            self.node.reached("tombstone-resurrected")
            self.node.note(f"takes back {key}, whose tombstone it has collected")

    def _update_statistics(self, key: str, old: VersionSet, new: VersionSet) -> None:
        versions = new.versions
        self.count += bool(versions) - bool(old.versions)
        self.known += total_count(new.context) - total_count(old.context)
        value = versions[0].value if versions else 0
        self.latest = max(self.latest, value if type(value) is int else self.known)
        if self.is_tombstone(new):
            self.tombstone_keys[key] = None
        elif self.tombstone_keys:
            self.tombstone_keys.pop(key, None)
        if len(versions) > 1:
            self.beside[key] = None
        elif self.beside:
            self.beside.pop(key, None)
