"""Reads every replica during a shift, including those that are down and can't be asked."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, NamedTuple

from capgame.game.ledger.records import ClusterRecords, Copies, build_records
from capgame.game.replica_reports import ReplicaProbe
from capgame.sim.workloads.copies import UpdateReport
from capgame.values.sequential import State

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

NO_UPDATES = UpdateReport(frozenset())


class Snapshot(NamedTuple):
    """What one node has, by key. A key that is not listed had no updates yet."""

    values: Mapping[str, State]  # None for a key that it doesn't store
    reports: Mapping[str, UpdateReport | None]
    is_follower: bool


class ReplicaSnapshots:
    def __init__(self, service: ServiceState) -> None:
        self._service = service
        self._reader = service.workload.reader
        self._stopped: dict[str, Snapshot] = {}

    def save(self, name: str) -> None:
        """Take a snapshot of a node that is about to crash, to stand in for it while it is down."""
        self._stopped |= self._read_running(name)

    def clear(self, name: str) -> None:
        """Remember that a node's disk is empty."""
        self._stopped[name] = Snapshot({}, {}, is_follower=True)

    def records(self, *names: str) -> ClusterRecords:
        """Return which updates these replicas hold; by default, all replicas."""
        names = names or self._service.cluster.copies
        stopped = {name: self._stopped[name] for name in names if name in self._stopped}
        snapshots = stopped | self._read_running(*names)
        operations = self._service.judge.history.operations
        values: dict[str, dict[str, State]] = {key: {} for key in self._reader.updates_by_key(operations)}
        reports: dict[str, dict[str, UpdateReport]] = {key: {} for key in values}
        is_reported = True
        for key in values:
            for name, snapshot in sorted(snapshots.items()):
                value = snapshot.values.get(key, self._reader.spec.initial)
                if value is None:
                    continue
                values[key][name] = value
                report = snapshot.reports.get(key, NO_UPDATES)
                if report is None:
                    is_reported = False
                else:
                    reports[key][name] = report
        followers = {name for name, snapshot in snapshots.items() if snapshot.is_follower}
        copies = Copies(values, reports if is_reported else {}, followers=followers)
        return build_records(self._reader, operations, copies)

    def _read_running(self, *names: str) -> dict[str, Snapshot]:
        """Return a snapshot of the values and reports of each of these nodes that is running."""
        probe = ReplicaProbe(self._service)
        keys = self._reader.updates_by_key(self._service.judge.history.operations)
        has_leaders = bool(self._service.cluster.leaderships)
        snapshots = {}
        for name in names:
            if name in probe.nodes:
                values = {key: probe.stored_values([name], key).get(name) for key in keys}
                reports = {key: probe.report(name, key) for key in keys}
                # A node that is in the middle of taking the lead may not be able to give its status.
                is_follower = has_leaders and probe.nodes[name].latest_leader_term.epoch == 0
                snapshots[name] = Snapshot(values, reports, is_follower)
        return snapshots
