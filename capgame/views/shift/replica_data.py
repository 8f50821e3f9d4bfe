"""Each replica's copy of one key as text, for the policies that observe a level with `show` and get no pictures."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import replace
from itertools import islice

from capgame.checkers.history.operation import OK
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.strategies.knob import FailureMode
from capgame.strategies.strategy import Strategy, implements
from capgame.values.sequential import READ_OPERATIONS, WRITE, State
from capgame.views.shift.replica_status import replica_statuses
from capgame.views.shift.view import NodeView, ReplicaData, ReplicaStatus
from capgame.views.shift.visibility import VisibilityFilter
from capgame.views.shift.workload_state import describe_key_share
from capgame.views.wording.values import format_value, value_subject


def with_replica_data(session: Session, nodes: tuple[NodeView, ...]) -> tuple[NodeView, ...]:
    """Add each visible replica's value of the watched key, its status, and whether it differs from its peers.

    A monitor doesn't see data, so there is none in fog.
    """
    service = session.service
    if not value_subject(service) or not VisibilityFilter(session).shows_protocol:
        return nodes
    key = watched_key(session)
    replicas = {
        node.name: replica
        for node in nodes
        if node.name in service.cluster.copies
        and node.state != "down"
        and not node.seen_us_ago
        and isinstance(replica := service.cluster.machines[node.name].node, Strategy)
    }
    states = {name: _displayed_state(service, replica, key) for name, replica in replicas.items()}
    states = {name: state for name, state in states.items() if state is not None}
    statuses = replica_statuses(session)
    references = _reference_replicas(session, [node for node in nodes if node.name in states])

    def described(node: NodeView) -> NodeView:
        if node.name not in states:
            return node
        status = statuses.get(node.name, ReplicaStatus.IDLE)
        if share := describe_key_share(service, node.name, key):
            return replace(node, data=ReplicaData(share, status))
        # Connected replicas differ briefly after every write, which is not worth showing.
        peers = [name for name in references if name not in node.hears or status.is_incorrect]
        differs = any(_states_differ(service, key, states[name], states[node.name]) for name in peers)
        return replace(node, data=ReplicaData(format_value(service, states[node.name]), status, differs))

    return tuple(map(described, nodes))


def _reference_replicas(session: Session, nodes: Sequence[NodeView]) -> list[str]:
    """Return the replicas that a copy is compared with: the newest leader, or else those that can take writes."""
    if leaders := [node for node in nodes if node.leads]:
        return [max(leaders, key=lambda node: node.epoch).name]
    strategy, cluster = session.service.config.strategy, session.cluster

    def can_write(node: NodeView) -> bool:
        side = (node.name, *node.hears)
        return strategy.when_cut(cluster.geography, cluster.knobs, side, WRITE) is not FailureMode.UNANSWERED

    writers = [node for node in nodes if can_write(node)] if implements(strategy, "when_cut") else []
    return [node.name for node in writers or nodes]


def _key_count(service: Service) -> int | None:
    """Return the number of keys, or None if every write uses a new key."""
    count: int | None = service.workload.demand.parameters[service.workload.words.keys]
    return count


def watched_key(session: Session) -> str:
    """Return the key to display; an empty string where every write has a key of its own.

    Among many keys a fixed one might not be written during a partition, so it is the first one that was updated after
    the latest visible fault began.
    """
    workload = session.service.workload
    count = _key_count(session.service)
    if count is None:
        return ""
    if count > 1 and workload.demand.parameters.get("hot") is None:
        operations = session.judge.history.operations
        starts = [active.began for active in session.nemesis.begun if not active.fault.unseen_us]
        for start in reversed([0, *starts]):
            later = islice(operations, bisect_left(operations, start, key=lambda op: op.at), None)
            if key := next(
                (op.key for op in later if op.f not in READ_OPERATIONS and op.completion is OK and not op.no), ""
            ):
                return key
    return f"{workload.key_prefix}0"


def _displayed_state(service: Service, replica: Strategy, key: str) -> State:
    """Return the replica's state of the key, or None if it reports none or does not store that key."""
    sequential = service.workload.sequential
    if not key:
        writes = (op for op in reversed(service.judge.history.operations) if op.f == WRITE)
        return next((op.value for op in writes if replica.copy_of(op.key)), sequential.initial)
    states = tuple(_stored_copy(service, replica, part) for part in _stored_keys(service, key))
    return states if len(states) > 1 else states[0]


def _stored_keys(service: Service, key: str) -> tuple[str, ...]:
    return service.workload.sequential.keys(service.workload.final, key, None)


def _stored_copy(service: Service, replica: Strategy, key: str) -> State:
    state = replica.copy_of(key)
    return None if state == service.workload.sequential.initial and not replica.keeps_every_key else state


def _states_differ(service: Service, key: str, state: State, other: State) -> bool:
    if len(_stored_keys(service, key)) > 1:  # compare only the parts that both replicas hold
        return any(None not in parts and parts[0] != parts[1] for parts in zip(state, other, strict=True))
    return bool(state != other)
