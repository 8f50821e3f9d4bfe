"""Passes the replicas' final state to the checkers, which reveals lost and diverged writes."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState, FinalValues
from capgame.errors import SimulationError
from capgame.game.scoring.judge import MISSING_DATA_KINDS
from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.sim.auditor import as_final_value
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import READ_OPERATIONS, State, is_read_result

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState


def check_final_state(service: ServiceState) -> None:
    """Judge the answers of the settle phase.

    A key that went unanswered is read from the replicas' own copies. If the strategy shows none, the key is empty.
    """
    promotions = [(takeover.at, takeover.node) for takeover in service.cluster.takeovers]
    # Without a leader, a replica answers only for its own copy, so every replica must have answered.
    has_leader = any(status.leads for status in service.statuses().values())
    lacks_leader = not service.config.strategy.leaderless and not has_leader
    answers_needed = len(service.cluster.copies) if lacks_leader else 1
    sequential, f = service.workload.sequential, service.workload.final
    # The order in which the answers arrived is chance. A fork keeps it, because it picks the write that is charged.
    order = list if service.is_forked else sorted
    finals = {
        key: {node: answers[node] for node in order(answers) if is_read_result(sequential, answers[node])}
        for key, answers in service.final_values.items()
    }
    healthy_copies = None if service.is_forked else _healthy_copies(service, finals)
    silent_keys: set[str] = set()
    for key, answers in finals.items():
        if len(answers) >= answers_needed:
            continue
        parts = sequential.keys(f, key, None)
        copies = _local_values(service, key, lambda node, part: node.salvage(part))
        if not copies and not answers:
            copies = _local_values(service, key, lambda node, part: node.copy_of(part))
        if copies:
            finals[key] = copies
            silent_keys.update((key, *parts))
        elif not answers:
            print_notice(tr("judge.unreadable", offer=service.config.offer.name))
            finals[key] = dict.fromkeys(service.cluster.copies, _empty_value(service, key))
    try:
        service.judge.settle(finals, promotions, silent_keys, healthy_copies)
    except (TypeError, ValueError) as error:  # a user's strategy may answer with values of another data type
        message = tr("api.unreadable-final-state", offer=service.config.offer.name, kind=service.workload.id, why=error)
        raise SimulationError(message) from error


def find_losses(service: ServiceState, keys: Iterable[str]) -> list[Anomaly]:
    """Return the data losses at `keys` if the replicas' own copies were final now."""
    keys = dict.fromkeys(keys)
    if not keys:
        return []
    copies = {key: _local_values(service, key, lambda node, part: node.copy_of(part)) for key in keys}
    final_state = FinalState(service.judge.history.operations, copies)
    return [
        anomaly
        for anomaly in service.workload.finish(final_state)
        if anomaly.kind in MISSING_DATA_KINDS and anomaly.key in keys
    ]


def _healthy_copies(service: ServiceState, finals: FinalValues) -> FinalValues:
    """Return the values that have to agree: the answers, and the copies of the healthy members that gave none."""
    cluster = service.cluster
    leaders = sum(status.leads for status in service.statuses().values())
    # A cluster that has lost its leader or its quorum is down. Its copies differ until it commits again.
    if cluster.reigns and (leaders == 0 or (leaders == 1 and not any(finals.values()))):
        return {key: answers for key, answers in finals.items() if len(answers) == len(cluster.copies)}
    copies = {key: dict(answers) for key, answers in finals.items()}
    removed = service.removed_nodes()
    for name in cluster.copies:
        machine = cluster.machines[name]
        if (
            machine.fenced
            or name in removed
            or not (isinstance(machine.node, Strategy) and machine.node.keeps_every_key)
        ):
            continue
        unanswered = [key for key, values in copies.items() if name not in values]
        updated = _keys_updated_by(service, name) if unanswered and machine.node.leaderless else ()
        for key in unanswered:
            value = _local_value(service, name, key, lambda node, part: node.copy_of(part))
            if value is not None and is_read_result(service.workload.sequential, value):
                copies[key][name] = as_final_value(value)
            elif key in updated:  # a follower need not show a copy, but a node that accepts updates must
                copies[key][name] = _empty_value(service, key)
    return copies


def _keys_updated_by(service: ServiceState, name: str) -> set[str]:
    operations = service.judge.history.operations
    return {op.key for op in operations if op.node == name and op.f not in READ_OPERATIONS and took_effect(op)}


def _empty_value(service: ServiceState, key: str) -> State:
    sequential, f = service.workload.sequential, service.workload.final
    return sequential.step(f, None, *(sequential.initial for _ in sequential.keys(f, key, None)))[1].value


def _local_values(service: ServiceState, key: str, state_of: Callable[[Strategy, str], State]) -> dict[str, State]:
    """Return each replica's own value for `key`, or an empty dict if any replica's state is unavailable."""
    values = {name: _local_value(service, name, key, state_of) for name in service.cluster.copies}
    return {} if None in values.values() else values


def _local_value(service: ServiceState, name: str, key: str, state_of: Callable[[Strategy, str], State]) -> State:
    """Return what a final read of one replica's own state would give, or None if that state is unavailable."""
    sequential, f = service.workload.sequential, service.workload.final
    node = service.cluster.machines[name].node
    states = [state_of(node, part) if isinstance(node, Strategy) else None for part in sequential.keys(f, key, None)]
    return None if None in states else sequential.step(f, None, *states)[1].value
