"""Reads the running replicas for the ledger: their own copies, and the strategy's report on them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence, Set
from typing import TYPE_CHECKING

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState, FinalValues, is_disagreement
from capgame.game.ledger.entries import LiveLedger, StrategyReport
from capgame.game.ledger.final import close_ledger
from capgame.game.ledger.records import ClusterRecords, Copies, Reports, build_records
from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.sim.auditor import as_final_value
from capgame.sim.workloads.copies import UpdateReport
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import State

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

CHECKED_KEYS = 16  # of the keys that a report calls safe, the live ledger reads this many, to check that report


class ReplicaProbe:
    """Reads one service at one instant. A strategy's hooks are optional, so one that fails stops nothing."""

    def __init__(self, service: ServiceState) -> None:
        self._service = service
        self.inspector = service.inspector
        nodes = {name: service.cluster.machines[name].node for name in sorted(service.cluster.copies)}
        self.nodes = {name: node for name, node in nodes.items() if isinstance(node, Strategy)}

    def value(self, name: str, key: str, *, salvage: bool = False) -> State:
        """Return a replica's own value of a stored key, or None if it shows none."""
        try:
            state = self.nodes[name].salvage(key) if salvage else self.nodes[name].copy_of(key)
            value = None if state is None else self._as_answer(state)
            (value,) = {value}  # the ledger compares values in sets
        except Exception:  # `copy_of` may well fail for a key that hasn't arrived yet
            return None
        return value

    def settled_value(self, name: str, key: str) -> State:
        """Return what a replica would answer for a stored key after the shift, or None if it shows no copy."""
        copy = self.inspector.settled_copy(name, key)
        return self.value(name, key) if copy is None else self._as_answer(copy.state)

    @property
    def shows_copies(self) -> bool:
        return any(type(node).copy_of is not Strategy.copy_of for node in self.nodes.values())

    @property
    def has_restarted(self) -> bool:
        cluster = self._service.cluster
        return any(cluster.machines[name].boots > 1 for name in cluster.copies)

    @property
    def may_have_discarded(self) -> bool:
        """Whether the replicas follow a leader, and a change of leader or a restart may have cost them updates."""
        leaderships = self._service.cluster.leaderships
        return len(leaderships) > 1 or (bool(leaderships) and self.has_restarted)

    def states(self, name: str, keys: Sequence[str]) -> list[State]:
        """Return a replica's states as it keeps them, which is much faster than asking for each `value`."""
        try:
            states = list(map(self.nodes[name].copy_of, keys))
        except Exception:
            return [self.value(name, key) for key in keys]
        if all(issubclass(kind, (int, tuple)) for kind in set(map(type, states))):
            return states
        return [self.value(name, key) for key in keys]  # a mutable state would change after it was read

    def stores(self, name: str, key: str) -> bool:
        """Return whether the replica is meant to have the key or, if the strategy doesn't say, whether it has."""
        known = self.inspector.stores(name, key)
        if known is not None:
            return known
        initial = self._service.workload.sequential.initial
        return self.nodes[name].keeps_every_key or self.value(name, key) not in (None, initial)

    def stored_values(self, names: Sequence[str], key: str) -> dict[str, State]:
        """Return the value on each of these replicas that `stores` the key; None if that can't be told."""
        values = {name: self.value(name, key) for name in names if self.stores(name, key)}
        is_readable = self.inspector.shows_all_data or any(value is not None for value in values.values())
        if not is_readable or self.inspector.polls_copies:
            return values
        initial = self._service.workload.sequential.initial
        return {name: initial if value is None else value for name, value in values.items()}

    def applied(self, name: str, key: str) -> Set[int] | None:
        """Return that part of a `report` which is in the value. The ledger gives the notice if it fails."""
        try:
            return self.inspector.reported_updates(name, key)
        except Exception:
            return None

    def values(self, key: str, *, salvage: bool = False) -> dict[str, State]:
        return {name: value for name in self.nodes if (value := self.value(name, key, salvage=salvage)) is not None}

    def report(self, name: str, key: str) -> UpdateReport | None:
        try:
            applied = self.inspector.reported_updates(name, key)
            return None if applied is None else UpdateReport(applied, self.inspector.pending_updates(name))
        except Exception as error:
            print_notice(tr("ledger.report-failed", offer=self._service.config.offer.name, why=repr(error)))
            return None

    def reports(self, values: FinalValues, responders: Mapping[str, str] | None = None) -> Reports:
        """Return a report for every value, or none. Pass the `responders` if the values are answers to reads."""
        reports: dict[str, dict[str, UpdateReport]] = {}
        for key, by_node in values.items():
            for name, value in by_node.items():
                responder = responders.get(name) if responders else None
                report = self.report(name, key) if responder is None else self._answer_report(responder, key, value)
                if report is None:
                    if responders and any(self.report(other, key) for other in self.nodes):
                        source = name if responder is None else self._source(key, value, responder)
                        print_notice(tr("ledger.report-partial", offer=self._service.config.offer.name, node=source))
                    return {}
                reports.setdefault(key, {})[name] = report
        return reports

    def recovery(self) -> StrategyReport:
        cluster, operation_id = self._service.cluster, self._service.cluster.evidence.operation_id
        discarded = self.inspector.discarded_updates() if self._service.workload.final else ()
        replayed = set(map(operation_id, cluster.recovery.replayed))
        return StrategyReport(tuple(operation_id(update.identity) for update in discarded), replayed)

    def records(self, keys: Iterable[str] | None = None) -> ClusterRecords:
        """Return what each running replica holds of these stored keys; by default, of all that have updates."""
        reader, operations = self._service.workload.reader, self._service.judge.history.operations
        values = {key: self.values(key) for key in (reader.updates_by_key(operations) if keys is None else keys)}
        return build_records(reader, operations, Copies(values, self.reports(values), self.may_have_discarded))

    def _as_answer(self, state: State) -> State:
        workload = self._service.workload
        return as_final_value(workload.reader.value_of(state, workload.final))

    def _answer_report(self, responder: str, key: str, answer: State) -> UpdateReport | None:
        """Return the report on the copy that a final answer rests on."""
        copy = self.inspector.settled_copy(responder, key)
        if copy is not None and self._as_answer(copy.state) == answer and not self._has_own_report(responder):
            return UpdateReport(copy.applied)
        return self.report(self._source(key, answer, responder), key)

    def _has_own_report(self, name: str) -> bool:
        return type(self.nodes[name]).reported_updates is not Strategy.reported_updates

    def _source(self, key: str, answer: State, responder: str) -> str:
        """Return whose copy an answer came from. A coordinator may have asked others."""
        return next((name for name in (responder, *self.nodes) if self.value(name, key) == answer), responder)


def read_live_ledger(service: ServiceState) -> LiveLedger:
    """Return the ledger as it stands, without changing the run. It takes time linear in the history."""
    from capgame.game.ledger.live import RunningReplicas, live_ledger  # imported late: a scripted run doesn't need it

    judge, probe = service.judge, ReplicaProbe(service)
    contenders = _contenders(service, probe)
    records = probe.records(_keys_in_doubt(service, probe, contenders))
    if records.contradicted:
        records = probe.records()
    is_complete = (bool(records.copies.reports) or probe.inspector.shows_all_data) and not may_hold_more(service)
    return live_ledger(
        service.workload.reader,
        judge.history.operations,
        RunningReplicas(records, contenders, is_complete),
        report=probe.recovery(),
        refunds=judge.ticket_refunds,
        counts_seats=judge.counts_seats,
    )


def losses_at(service: ServiceState, keys: Iterable[str]) -> list[Anomaly]:
    """Return the ledger's losses at these stored keys, if the replicas' own copies were final now."""
    probe, workload, keys = ReplicaProbe(service), service.workload, set(keys)
    if not keys or len(probe.nodes) < len(service.cluster.copies):
        return []
    run = FinalState(service.judge.history.operations, {})
    ledger = close_ledger(workload.reader, run, probe.records(sorted(keys)), workload.finish)
    losses = workload.reader.blamed_losses(run, ledger.anomalies).values()
    return [anomaly for anomaly in losses if anomaly.key in keys and not is_disagreement(anomaly)]


def _contenders(service: ServiceState, probe: ReplicaProbe) -> list[list[str]]:
    running = list(probe.nodes)
    if service.cluster.leaderships:
        leader = service.leader_name()
        return [[leader] if leader in running and service.statuses()[leader].leads else running]
    keeps_newest = service.workload.reader.overwrites or service.config.strategy.by_majority
    is_sharded = not all(node.keeps_every_key for node in probe.nodes.values())
    if keeps_newest or is_sharded or not running or probe.inspector.merges_updates:
        return [running]
    return [[name] for name in running]


def _keys_in_doubt(service: ServiceState, probe: ReplicaProbe, contenders: list[list[str]]) -> list[str]:
    """Return the keys to read. There may be thousands, of which the copy that prevails reports nearly all as safe."""
    workload = service.workload
    updates = workload.reader.updates_by_key(service.judge.history.operations)
    if workload.reader.limit is not None:
        return list(dict.fromkeys((*workload.stocks, *updates)))
    if len(contenders) > 1 or not contenders[0]:
        return list(updates)

    def is_safe(key: str) -> bool:
        if not service.cluster.leaderships and any(map(workload.reader.removes, updates[key])):
            return False  # a merge may bring back what a reported removal took out
        report = probe.report(contenders[0][0], key)
        return report is not None and all(report.includes(op.id) for op in updates[key] if took_effect(op))

    keys = list(updates)
    return [key for key in keys[:-CHECKED_KEYS] if not is_safe(key)] + keys[-CHECKED_KEYS:]


def may_hold_more(service: ServiceState) -> bool:
    """Return whether updates may exist that no running replica's copy shows: on a stopped disk, or as hints."""
    machines = [service.cluster.machines[name] for name in service.cluster.copies]
    if any(machine.node is None and any(True for _ in machine.disk) for machine in machines):
        return True
    return any(status.hinted for status in service.statuses().values())
