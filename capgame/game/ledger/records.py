"""One record for each replica: which acknowledged updates it holds.

The workload's reader finds that from a replica's values, with the strategy's report if there is one. Reports are used
for all replicas or for none, and for none if any value contradicts its report.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence, Set
from dataclasses import dataclass, field, replace

from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState, FinalValues, Promotions
from capgame.checkers.history.operation import Operation
from capgame.game.ledger.earlier import EarlierHarms
from capgame.sim.workloads.copies.reader import NO_GAPS, CopyReader, Gaps, IdsByKey, UpdateReport, UpdatesByKey
from capgame.sim.workloads.copies.sums import SumReader
from capgame.values.sequential import State

Reports = Mapping[str, Mapping[str, UpdateReport]]  # by key, then by node
NodesByKey = Mapping[str, Collection[str]]


@dataclass(frozen=True, slots=True)
class Copies:
    """What was read from the replicas at one moment. The fields from `unreplaced` on matter only after the shift."""

    values: FinalValues
    reports: Reports = field(default_factory=dict)  # one for each value, or none at all
    may_have_discarded: bool = False  # the replicas follow a leader, and one has restarted or been replaced
    unreplaced: Sequence[Operation] = ()  # without a leader: the acknowledged writes that no value has replaced
    followers: Set[str] = frozenset()  # nodes that only copy a leader
    fenced: Set[str] = frozenset()  # nodes that the player left fenced
    outside: Set[str] = frozenset()  # silent nodes that the cluster goes on without
    may_lag: NodesByKey = field(default_factory=dict)  # values that prove no fork, unless there are reports
    unreadable: NodesByKey = field(default_factory=dict)  # nodes that owe a value and show none
    forked: Mapping[str, Set[int] | None] = field(default_factory=dict)  # what each held in a fork; None if unknown
    earlier: EarlierHarms = field(default_factory=EarlierHarms)


@dataclass(frozen=True, slots=True)
class ReplicaRecord:
    """The ids of acknowledged updates. One whose key the replica doesn't show is in none of these."""

    held: Set[int]  # it has them, or had them and has replaced them
    missing: IdsByKey
    superseded: IdsByKey  # it never had them, but has something that may have replaced them

    @property
    def all_lacking(self) -> Set[int]:
        """The updates of any key that it is missing, or never had."""
        return set[int]().union(*self.missing.values(), *self.superseded.values())

    def lacks(self, key: str) -> Set[int]:
        return {*self.missing.get(key, ()), *self.superseded.get(key, ())}


@dataclass(frozen=True, slots=True)
class ClusterRecords:
    replicas: Mapping[str, ReplicaRecord]
    copies: Copies  # without what proved unusable
    updates: UpdatesByKey
    estimated: Set[str]  # the keys whose gaps are guesses
    contradicted: str  # a key whose values contradict the report, which was then ignored; or empty
    counted: bool = False  # the values are sums, and each is exactly what the updates in its report add up to

    def missing_from_all(self, nodes: Collection[str]) -> dict[str, set[int]]:
        """Return, by key, the updates that none of these replicas has."""
        lost = {}
        for key in self.keys_with_gaps(nodes):
            showing = (self.replicas[node] for node in self.copies.values[key] if node in nodes)
            if ids := set.intersection(*(set(record.missing.get(key, ())) for record in showing)):
                lost[key] = ids
        return lost

    def applied_to(self, key: str) -> set[int]:
        """Return the key's updates that some replica has. Only reports show those that were not acknowledged."""
        ids = {op.id for op in self.updates.get(key, ())}
        if reports := self.copies.reports.get(key):
            return {op_id for op_id in ids if any(report.includes(op_id) for report in reports.values())}
        return ids & set[int]().union(*(replica.held for replica in self.replicas.values()))

    def keys_with_gaps(self, nodes: Collection[str]) -> list[str]:
        records = (record for node, record in self.replicas.items() if node in nodes)
        return sorted({key for record in records for key in (*record.missing, *record.superseded)})

    def values_of(self, nodes: Collection[str]) -> FinalValues:
        if all(node in nodes for node in self.replicas):
            return self.copies.values
        values = self.copies.values.items()
        return {key: {node: value for node, value in by_node.items() if node in nodes} for key, by_node in values}


def build_records(
    reader: CopyReader, operations: Sequence[Operation], copies: Copies, promotions: Promotions = ()
) -> ClusterRecords:
    updates = reader.updates_by_key(operations)
    contradicted = _contradicted_key(reader, updates, copies)
    estimates = {}
    if contradicted or not copies.reports:
        copies = _without_reports(copies)
        estimates = reader.estimate_gaps(FinalState(operations, copies.values, promotions), updates)
    gaps = {
        key: _read_gaps(reader, key, updates[key], values, copies.reports.get(key, {}))
        for key, values in copies.values.items()
        if key in updates and key not in estimates
    }
    gaps = {key: by_node for key, by_node in (gaps | estimates).items() if by_node}
    replicas = _by_replica(updates, copies.values, gaps)
    return ClusterRecords(replicas, copies, updates, set(estimates), contradicted, _is_counted(reader, updates, copies))


def _is_counted(reader: CopyReader, updates: UpdatesByKey, copies: Copies) -> bool:
    if not (isinstance(reader, SumReader) and copies.reports):
        return False
    for key, reports in copies.reports.items():
        if reader.reported_sums(key, updates.get(key, ()), reports) != copies.values[key]:
            return False
    return True


def _contradicted_key(reader: CopyReader, updates: UpdatesByKey, copies: Copies) -> str:
    for key, reports in copies.reports.items():
        if reader.contradicts(key, updates.get(key, ()), copies.values[key], reports):
            return key
    return ""


def _without_reports(copies: Copies) -> Copies:
    """Also drop the outsiders' values that may lag, since no guess can tell them from a fork."""
    values = dict(copies.values)
    for key, nodes in copies.may_lag.items():
        values[key] = {node: value for node, value in values[key].items() if node not in copies.outside & {*nodes}}
    return replace(copies, values=values, reports={})


def _read_gaps(
    reader: CopyReader,
    key: str,
    updates: Sequence[Operation],
    values: Mapping[str, State],
    reports: Mapping[str, UpdateReport],
) -> dict[str, Gaps]:
    """Return the gaps of the nodes that have any."""
    gaps: dict[str, Gaps] = {}
    if not reports:
        for value in dict.fromkeys(values.values()):
            if (found := reader.gaps(key, updates, value, None)) != NO_GAPS:
                gaps |= {node: found for node in values if values[node] == value}
        return gaps
    own = {node: reader.gaps(key, updates, value, reports[node]) for node, value in values.items()}
    for node, (missing, superseded) in own.items():
        # Copies that have reached the same value agree, even if one of them skipped some writes on the way.
        equals = (own[other].superseded for other in own if values[other] == values[node])
        if missing or superseded:
            gaps[node] = Gaps(missing, set(superseded).intersection(*equals))
    return gaps


def _by_replica(
    updates: UpdatesByKey, values: FinalValues, gaps: Mapping[str, Mapping[str, Gaps]]
) -> dict[str, ReplicaRecord]:
    acknowledged = {op.id for key in values for op in updates.get(key, ()) if took_effect(op)}
    records = {}
    for node in sorted(set[str]().union(*values.values())):
        own = {key: by_node[node] for key, by_node in gaps.items() if node in by_node}
        missing = {key: found.missing for key, found in own.items() if found.missing}
        superseded = {key: found.superseded for key, found in own.items() if found.superseded}
        unknown = (op.id for key, by_node in values.items() if node not in by_node for op in updates.get(key, ()))
        held = acknowledged.difference(unknown, *missing.values(), *superseded.values())
        records[node] = ReplicaRecord(held, missing, superseded)
    return records
