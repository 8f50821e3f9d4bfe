"""Collects the ledger's input from a cluster: the replicas' own copies, and the strategy's report."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Set
from dataclasses import replace
from typing import TYPE_CHECKING

from capgame.checkers.final_state import FinalValues
from capgame.game.known_answers import is_built_in
from capgame.game.ledger.entries import AppliedUpdates, LiveLedger, StrategyReport, acknowledged_updates
from capgame.history.operation import Operation
from capgame.sim.auditor import as_final_value
from capgame.strategies.inspector import LogInspector, ReplicaInspector
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import Bank, Counter, Feed, Register, SequentialSpec, State, is_read_result

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState

StateReader = Callable[[Strategy, str], State]


def own_copy(node: Strategy, key: str) -> State:
    return node.copy_of(key)


def local_value(service: ServiceState, name: str, key: str, state_of: StateReader = own_copy) -> State:
    """Return what a final read of one replica's own state would give, or None if that state is unavailable."""
    sequential, f = service.workload.sequential, service.workload.final
    node = service.cluster.machines[name].node
    states = [state_of(node, part) if isinstance(node, Strategy) else None for part in sequential.keys(f, key, None)]
    if None in states:
        return None
    value = sequential.step(f, None, *states)[1].value
    return as_final_value(value) if is_read_result(sequential, value) else None


def local_values(service: ServiceState, key: str, state_of: StateReader = own_copy) -> dict[str, State]:
    """Return each replica's own value for `key`, or an empty dict if any replica's state is unavailable."""
    values = {name: local_value(service, name, key, state_of) for name in service.cluster.copies}
    return {} if None in values.values() else values


def final_report(service: ServiceState, values: FinalValues, salvaged: Set[str]) -> StrategyReport:
    """Report on the final values that don't speak for themselves. Those of the `salvaged` keys are not answers."""
    if not is_built_in(service.config.strategy):
        return _report(service, {})
    is_sum = isinstance(service.workload.sequential, Bank | Counter)
    in_doubt = {key: copies for key, copies in values.items() if is_sum or len(set(copies.values())) > 1}
    inspector, applied = service.inspector, {}
    for key, updates in _updates_by_key(service, in_doubt).items():
        sources = {name: name for name in values[key]} if key in salvaged else _sources(service, key, values[key])
        if copies := _applied_updates(service, inspector, key, sources):
            applied[key] = {name: updates & ids for name, ids in copies.items()}
    return replace(_report(service, applied), stranded=_stranded_writes(service, inspector, values))


def read_live_ledger(service: ServiceState) -> LiveLedger:
    """Return the ledger as it stands, without changing the run. It takes time linear in the history."""
    from capgame.game.ledger.live import RunningReplicas, live_ledger  # imported late: a scripted run doesn't need it

    judge, spec, inspector = service.judge, service.workload.sequential, service.inspector
    running = [name for name in service.cluster.copies if service.cluster.machines[name].node is not None]
    values, applied = {}, {}
    contenders = _contenders(service, running)
    for key in _keys_in_doubt(service, inspector, contenders[0]):
        values[key] = {name: value for name in running if (value := _live_value(service, name, key)) is not None}
        if copies := _applied_updates(service, inspector, key, {name: name for name in values[key]}):
            applied[key] = copies
    is_complete = (bool(applied) or inspector.merges_updates) and not _may_hold_more(service)
    replicas = RunningReplicas(values, contenders, is_complete)
    report = _report(service, applied)
    return live_ledger(
        spec,
        judge.history.operations,
        replicas,
        report=report,
        refunds=judge.ticket_refunds,
        counts_seats=judge.counts_seats,
    )


def _report(service: ServiceState, applied: AppliedUpdates) -> StrategyReport:
    cluster, operation_id = service.cluster, service.cluster.evidence.operation_id
    discarded = service.inspector.discarded_updates() if service.workload.final else ()
    followers = {name for name, status in service.statuses().items() if cluster.reigns and not status.leads}
    replayed = set(map(operation_id, cluster.recovery.replayed))
    return StrategyReport(applied, tuple(operation_id(update.identity) for update in discarded), replayed, followers)


def _live_value(service: ServiceState, name: str, key: str) -> State:
    try:
        return local_value(service, name, key)
    except Exception:  # a user's `copy_of` may fail for a key that hasn't arrived yet, and looking must not stop a run
        if is_built_in(service.config.strategy):
            raise
        return None


def _stranded_writes(service: ServiceState, inspector: ReplicaInspector, values: FinalValues) -> dict[int, str]:
    """Return the writes that only unread nodes have seen. The other side's later writes would hide them."""
    spec, read = service.workload.sequential, {name for copies in values.values() for name in copies}
    unread = [name for name in service.cluster.copies if name not in read]
    if not (unread and isinstance(spec, Register | Feed)):
        return {}
    seen = {name: inspector.seen_updates(name) or set() for name in service.cluster.copies}
    survivors = set().union(*(ids for name, ids in seen.items() if name in read))
    return {
        op.id: name
        for op in acknowledged_updates(spec, service.judge.history.operations)
        for name in unread
        if op.id in seen[name] and op.id not in survivors
        if local_value(service, name, op.key) not in values[op.key].values()
    }


def _updates_by_key(service: ServiceState, keys: Iterable[str]) -> dict[str, set[int]]:
    spec = service.workload.sequential
    updates: dict[str, set[int]] = {key: set() for key in keys}
    for op in acknowledged_updates(spec, service.judge.history.operations if updates else ()):
        for key in _updated_keys(spec, op):
            if key in updates:
                updates[key].add(op.id)
    return updates


def _sources(service: ServiceState, key: str, answers: Mapping[str, State]) -> dict[str, str]:
    """Return whose copy each node answered with, or nothing if that is unclear. A node may have asked others."""
    own = {name: local_value(service, name, key) for name in service.cluster.copies}
    holders = {value: name for name, value in own.items()}
    if not holders.keys() >= set(answers.values()):
        return {}
    return {name: name if own[name] == value else holders[value] for name, value in answers.items()}


def _applied_updates(
    service: ServiceState, inspector: ReplicaInspector, key: str, sources: Mapping[str, str]
) -> dict[str, Set[int]]:
    """Return what each node's source has applied, or nothing unless that is known for all."""
    if not is_built_in(service.config.strategy):  # a subclass may keep updates where its inspector doesn't look
        return {}
    reports = {name: inspector.applied_updates(source, key) for name, source in sources.items()}
    known = {name: ids for name, ids in reports.items() if ids is not None}
    return known if len(known) == len(reports) else {}


def _contenders(service: ServiceState, running: list[str]) -> list[list[str]]:
    if service.cluster.reigns:
        leader = service.leader_name()
        return [[leader] if leader in running and service.statuses()[leader].leads else running]
    keeps_newest = isinstance(service.workload.sequential, Register | Feed) or service.config.strategy.by_majority
    is_sharded = not all(node.keeps_every_key for node in service.cluster.nodes if isinstance(node, Strategy))
    if keeps_newest or is_sharded or not running or service.inspector.merges_updates:
        return [running]
    return [[name] for name in running]


def _keys_in_doubt(service: ServiceState, inspector: ReplicaInspector, prevailing: list[str]) -> list[str]:
    """Return the updated keys, without those whose updates are all in the leader's log. There may be thousands."""
    spec, strategy = service.workload.sequential, service.config.strategy
    updates = acknowledged_updates(spec, service.judge.history.operations)
    if prevailing and isinstance(inspector, LogInspector) and is_built_in(strategy):
        logged = inspector.seen_updates(prevailing[0]) or set()
        updates = [op for op in updates if op.id not in logged]
    return list({key: None for op in updates for key in _updated_keys(spec, op)})


def _updated_keys(spec: SequentialSpec, op: Operation) -> tuple[str, ...]:
    return spec.keys(op.f, op.key, op.value) if isinstance(spec, Bank) else (op.key,)


def _may_hold_more(service: ServiceState) -> bool:
    """Return whether updates may exist that no running replica's copy shows: on a stopped disk, or as hints."""
    machines = [service.cluster.machines[name] for name in service.cluster.copies]
    if any(machine.node is None and any(True for _ in machine.disk) for machine in machines):
        return True
    return any(status.hinted for status in service.statuses().values())
