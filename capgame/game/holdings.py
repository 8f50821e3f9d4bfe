"""The replicas' records in the form that the map draws: for each key, which replicas lack which updates.

`Service.records` reads the whole history. A `HoldingsTracker` keeps what it has read, and looks again only at what has
changed. It is only a cache: its answer doesn't depend on when it was asked before, and it never changes the run.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence, Set
from functools import reduce
from itertools import takewhile
from operator import and_
from typing import TYPE_CHECKING, NamedTuple

from capgame.checkers.events import took_effect
from capgame.checkers.history.operation import Operation
from capgame.game.replica_reports import ReplicaProbe
from capgame.sim.evidence import Evidence
from capgame.sim.workloads.copies.index import UpdateIndex, create_index
from capgame.sim.workloads.copies.reader import NO_GAPS, Gaps
from capgame.values.sequential import State

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

Nodes = frozenset[str]


class Gap(NamedTuple):
    """Acknowledged updates of one key that the same replicas lack."""

    key: str
    ids: Set[int]
    holders: Nodes
    lacking: Nodes


class KeyCopies(NamedTuple):
    values: Mapping[str, State]  # of the replicas that store and show the key
    gaps: tuple[Gap, ...] = ()
    is_known: bool = True  # whether the copies tell which updates they have


class HoldingsTracker:
    def __init__(self, service: ServiceState) -> None:
        self._service = service
        self.indexes: dict[str, UpdateIndex] = {}
        self.copies: dict[str, KeyCopies] = {}  # of each stored key that has updates
        self.unsettled: dict[str, None] = {}  # the keys that may have gaps, or may change without a new request
        self.written: Counter[Nodes] = Counter()  # the keys with an acknowledged update, by who shows them
        self._counted: dict[str, Nodes] = {}  # each key's entry in `written`
        self._acknowledged: list[Operation] = []  # in order of completion
        self.pending: list[Operation] = []
        self._seen = 0
        self._states: dict[str, tuple[State, ...]] = {}  # the replicas' states from which `copies` was made
        self._generation: tuple[object, ...] = ()
        self._ancestries: dict[tuple[str, str], _Ancestry] = {}

    def update(self, probe: ReplicaProbe, names: Sequence[str]) -> None:
        """Read these running replicas, and no others."""
        reader = self._service.workload.reader
        self.catch_up(probe, names)
        keys = list(self.unsettled)
        rows = zip(*(probe.states(name, keys) for name in names), strict=True) if names else [()] * len(keys)
        for key, states in zip(keys, rows, strict=True):
            if self._states.get(key) != states or (reader.is_sum and self._has_other_report(probe, key)):
                self._states[key] = states
                self._read(probe, names, key)

    def catch_up(self, probe: ReplicaProbe, names: Sequence[str]) -> None:
        """Index the new operations, and let the probe reuse the reports on sums. This reads no replica."""
        self._follow_history()
        generation = (*names, *probe.nodes.values(), len(self._service.cluster.leaderships))
        if generation != self._generation:  # after a restart or a takeover, any copy may have lost anything
            self._generation, self._states, self._ancestries = generation, {}, {}
            self.unsettled = dict.fromkeys(self.indexes)
        probe.inspector.trace_versions = self._trace_versions

    def index_of(self, key: str) -> UpdateIndex:
        """Return an empty index, which is not kept, for a key without updates."""
        return self.indexes.get(key) or create_index(self._service.workload.reader, key)

    def acknowledged_since(self, since_us: int) -> set[int]:
        return {op.id for op in takewhile(lambda op: (op.ended or 0) > since_us, reversed(self._acknowledged))}

    def _follow_history(self) -> None:
        operations = self._service.judge.history.operations
        new, self._seen = self._service.workload.reader.updates(operations[self._seen :]), len(operations)
        for op in new:
            for index in self._touch(op):
                index.invoke(op)
        completed = [op for op in (*self.pending, *new) if op.completion is not None]
        self.pending = [op for op in (*self.pending, *new) if op.completion is None]
        for op in sorted(completed, key=lambda op: op.returned or 0):
            for index in self._touch(op):
                index.complete(op)
            if took_effect(op):
                self._acknowledged.append(op)

    def _touch(self, update: Operation) -> Iterable[UpdateIndex]:
        reader = self._service.workload.reader
        for key in reader.spec.keys(update.f, update.key, update.value):
            self.indexes[key] = self.index_of(key)
            self.unsettled[key] = None
            self._states.pop(key, None)
            yield self.indexes[key]

    def _has_other_report(self, probe: ReplicaProbe, key: str) -> bool:
        """A sum can gain or lose updates that cancel out."""
        copies = self.copies[key]
        for name in copies.values if copies.gaps else ():
            applied = probe.applied(name, key) or frozenset()
            for gap in copies.gaps:
                if not (gap.ids <= applied if name in gap.holders else applied.isdisjoint(gap.ids)):
                    return True
        return not copies.is_known

    def _read(self, probe: ReplicaProbe, names: Sequence[str], key: str) -> None:
        index = self.indexes[key]
        stores = probe.stored_values(names, key)
        values = {name: value for name, value in stores.items() if value is not None}
        if index.reader.is_sum:
            found = {name: index.gaps(value, probe.applied(name, key)) for name, value in values.items()}
        else:
            by_value = {value: index.gaps(value, None) for value in dict.fromkeys(values.values())}
            found = {name: by_value[value] for name, value in values.items()}
        gaps = {name: own for name, own in found.items() if own is not None}
        is_known = len(gaps) == len(values)
        self.copies[key] = copies = KeyCopies(values, _split_gaps(key, gaps) if is_known else (), is_known)
        if index.acknowledged:
            self._count(key, frozenset(values))
        # Only a key with one write can settle: a delayed write with a later timestamp may undo any other.
        is_final = index.reader.overwrites and len(index.updates) == 1 and not index.undecided
        if is_final and is_known and len(values) == len(stores) > 0 and not copies.gaps:
            del self.unsettled[key]

    def _count(self, key: str, nodes: Nodes) -> None:
        if key in self._counted:
            self.written[self._counted[key]] -= 1
        self._counted[key] = nodes
        self.written[nodes] += 1

    def _trace_versions(self, name: str, key: str, versions: Iterable[Hashable]) -> Set[int]:
        evidence, heads = self._service.cluster.evidence, list(versions)
        ancestry = self._ancestries.get((name, key))
        if ancestry is None or not ancestry.advance(evidence, key, heads):
            ancestry = self._ancestries[name, key] = _Ancestry()
            ancestry.advance(evidence, key, heads)
        return ancestry.ids


class _Ancestry:
    """What `Evidence.updates_behind` returns for one copy of a sum, kept while that copy only moves forward."""

    def __init__(self) -> None:
        self.ids: set[int] = set()
        self._versions: set[Hashable] = set()
        self._heads: set[Hashable] = set()

    def advance(self, evidence: Evidence, key: str, heads: Sequence[Hashable]) -> bool:
        """Return whether the new heads descend from all the old ones. If not, this object is no longer valid."""
        for version in heads:
            while version not in self._versions and (key, version) in evidence.lineage:
                self._versions.add(version)
                version, identity = evidence.lineage[key, version]
                if identity:
                    self.ids.add(evidence.operation_id(identity))
            self._heads.discard(version)
        descends, self._heads = not self._heads, self._versions.intersection(heads)
        return descends


def _split_gaps(key: str, gaps: Mapping[str, Gaps]) -> tuple[Gap, ...]:
    """Group the updates by who lacks them. One that nobody has, but that somebody may have replaced, is no gap."""
    groups: dict[Nodes, set[int]] = {}
    for name, own in gaps.items():
        if own == NO_GAPS:
            continue
        rest = {*own.missing, *own.superseded}
        for lacking, ids in list(groups.items()):
            if both := ids & rest:
                groups[lacking | {name}] = both
                ids -= both
                rest -= both
        groups[frozenset((name,))] = rest
    everybody = frozenset(gaps)
    if everybody in groups:
        groups[everybody] = set(reduce(and_, (own.missing for own in gaps.values())))
    return tuple(Gap(key, ids, everybody - lacking, lacking) for lacking, ids in groups.items() if ids)
