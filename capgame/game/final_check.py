"""Passes the replicas' final state to the checkers, which reveals lost and diverged writes."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.final_state import FinalState
from capgame.errors import SimulationError
from capgame.game.scoring.judge import MISSING_DATA_KINDS
from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import State, is_read_result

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
    finals = {
        key: {node: value for node, value in answers.items() if is_read_result(sequential, value)}
        for key, answers in service.final_values.items()
    }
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
            empty = sequential.step(f, None, *(sequential.initial for _ in parts))[1].value
            finals[key] = dict.fromkeys(service.cluster.copies, empty)
    try:
        service.judge.settle(finals, promotions, silent_keys)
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


def _local_values(service: ServiceState, key: str, state_of: Callable[[Strategy, str], State]) -> dict[str, State]:
    """Return each replica's own value for `key`, or an empty dict if any replica's state is unavailable."""
    sequential = service.workload.sequential
    f = service.workload.final
    parts = sequential.keys(f, key, None)
    values = {}
    for name in service.cluster.copies:
        node = service.cluster.machines[name].node
        states = [state_of(node, part) if isinstance(node, Strategy) else None for part in parts]
        if any(state is None for state in states):
            return {}
        values[name] = sequential.step(f, None, *states)[1].value
    return values
