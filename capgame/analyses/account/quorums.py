"""Finds the replicas that a request has to wait for, and why too few of them answered in time."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from capgame.analyses.account import reasons
from capgame.analyses.account.obstacles import STOPPED, ClusterState
from capgame.checkers.history.operation import Operation
from capgame.game.distance import baseline_at_node
from capgame.game.inspection import ask
from capgame.game.service import Service
from capgame.strategies.progress import Quorum
from capgame.values.quorum import majority
from capgame.values.sequential import READ, READ_OPERATIONS, WRITE


def find_quorum(service: Service, state: ClusterState, op: Operation, server: str) -> Quorum | None:
    """Return the replicas that `server` needs for a request, or None if it needs no others or that is unknown."""
    if state.nodes[server].outage in STOPPED:
        return None
    if quorum := ask(service.inspector.quorum, server, op):
        return quorum
    voters = state.nodes[server].voters
    if state.is_chain or not voters:
        return None
    if not (service.config.strategy.leaderless or service.statuses()[server].leads):
        return None
    f = READ if op.f in READ_OPERATIONS else WRITE
    waits = baseline_at_node(service, service.cluster.geography, server, f, server).agreement_us > 0
    return Quorum("majority", voters, majority(len(voters))) if waits else None  # a read under a lease doesn't wait


def replicas_in_reach(state: ClusterState, server: str, quorum: Quorum) -> list[str]:
    """Return those of a quorum's replicas that are running and linked to `server`, which may be one of them."""
    return _in_reach(state, server, quorum.nodes)


def small_quorum(service: Service, state: ClusterState, op: Operation, node: str) -> Iterator[reasons.Reason]:
    """Yield a reason if the coordinator `node` reaches fewer than R or W of the key's replicas."""
    if not service.inspector.reads_from_quorum or service.config.strategy.by_majority:
        return
    quorum = find_quorum(service, state, op, node)
    if quorum is None or not service.is_connected(op.group, node):
        return
    in_reach = replicas_in_reach(state, node, quorum)
    total = len(quorum.nodes)
    if len(in_reach) >= quorum.needed:
        return
    if total == len(state.members):
        yield reasons.TooFewReplicas(node, len(in_reach), total, quorum.needed, quorum.name)
        return
    if len(_in_reach(state, node, state.members)) < quorum.needed:  # no other place for the copies would do
        return
    regions = service.cluster.geography.nodes
    lost = [name for name in quorum.nodes if name not in in_reach]
    region = regions[lost[0]]
    if len(lost) > 1 and lost == [name for name in quorum.nodes if regions[name] == region]:
        yield reasons.CopiesTogether(region, len(lost), total, quorum.needed, quorum.name)


def slow_quorum(service: Service, state: ClusterState, op: Operation, server: str) -> Iterator[reasons.Reason]:
    """Yield a reason if `server` is healthy and reaches a quorum, but none without a slow replica."""
    quorum = find_quorum(service, state, op, server)
    if quorum is None or state.nodes[server].slowness:
        return
    in_reach = replicas_in_reach(state, server, quorum)
    troubles = tuple((name, slowness) for name in in_reach if (slowness := state.nodes[name].slowness))
    if len(in_reach) - len(troubles) < quorum.needed <= len(in_reach):
        yield reasons.SlowQuorum((server,), troubles, quorum.needed)


def _in_reach(state: ClusterState, server: str, names: Iterable[str]) -> list[str]:
    running = [name for name in names if state.nodes[name].outage not in STOPPED]
    return [name for name in running if not state.is_cut(server, name)]
