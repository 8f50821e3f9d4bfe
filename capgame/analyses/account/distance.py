"""Follows a request across the regions, to find the round trips that its answer has to wait for."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from capgame.analyses.account.obstacles import STOPPED, ClusterState, Trouble
from capgame.analyses.account.quorums import find_quorum, replicas_in_reach
from capgame.analyses.account.reasons import Hop, HopKind, TooFar
from capgame.checkers.history.operation import OK, Operation
from capgame.game.distance import baseline_at_node
from capgame.game.service import Service
from capgame.sim.geography import Geography
from capgame.strategies.latency import round_trip_us
from capgame.strategies.progress import Quorum
from capgame.values.sequential import READ, READ_OPERATIONS, WRITE

MAIN_PART = 2 / 3  # of a late answer's time; the rest may be jitter, or a wait for the previous round of messages


def find_distance(service: Service, state: ClusterState, op: Operation, node: str) -> TooFar | None:
    """Return what distance alone costs a request at `node`, with the replicas that are in reach now.

    Whether that explains the request is for `explains` to say, once it has ended. Return None if `node` is no member.
    """
    geography = service.cluster.geography
    if node not in state.members or op.group not in geography.groups:
        return None
    is_read = op.f in READ_OPERATIONS
    f = READ if is_read else WRITE
    server = find_server(service, state, op, node)
    hops = list(_hops_to_server(service, op.group, node, server))
    quorum = find_quorum(service, state, op, server)
    if quorum and (farthest := _farthest_needed(geography, state, server, quorum)):
        hops += _hop_between(geography, HopKind.QUORUM, server, farthest)
        geography = _without_short_cuts(geography, state, server, quorum, farthest)
    client_us = geography.client_rtt_us[geography.groups[op.group], geography.nodes[node]]
    takes_us = client_us + baseline_at_node(service, geography, node, f).total_us
    takes_us = max(takes_us, sum(hop.round_trip_us for hop in hops))  # a user's strategy may have no estimate
    role = service.config.strategy.leader_word()
    return TooFar(node, is_read, takes_us, op.deadline_us, tuple(hops), role, quorum.name if quorum else "")


def find_way_round_slow(service: Service, state: ClusterState, op: Operation, node: str) -> TooFar | None:
    """Like `find_distance`, but for a quorum without the slow replicas. Return None if no other node is slow."""
    path = node, find_server(service, state, op, node)
    slow = [name for name, condition in state.nodes.items() if condition.slowness and name not in path]
    if not slow:
        return None
    silent = {name: replace(state.nodes[name], outage=Trouble.PAUSED) for name in slow}
    return find_distance(service, replace(state, nodes={**state.nodes, **silent}), op, node)


def find_server(service: Service, state: ClusterState, op: Operation, node: str) -> str:
    """Return the running leader to which `node` passes such a request, or else `node` itself."""
    leader = state.nodes[node].forwards_to
    if not leader or state.is_chain or state.nodes[leader].outage in STOPPED:
        return node
    f = READ if op.f in READ_OPERATIONS else WRITE
    return leader if baseline_at_node(service, service.cluster.geography, node, f, leader).road_us else node


def explains(distance: TooFar, op: Operation) -> bool:
    """Return whether distance made a request miss its deadline, or took most of the time of its late answer."""
    if op.completion is not OK or op.ended is None:
        return distance.is_beyond_deadline
    took_us = op.ended - op.at
    least_us = sum(hop.round_trip_us for hop in distance.hops) or distance.takes_us  # it may go there more than once
    if took_us < MAIN_PART * least_us:  # it went another way
        return False
    return distance.is_beyond_deadline or (bool(distance.hops) and distance.takes_us >= MAIN_PART * took_us)


def _hops_to_server(service: Service, group: str, node: str, server: str) -> Iterator[Hop]:
    """Yield the round trips between regions from a group's customers to `node`, and from there to `server`."""
    geography = service.cluster.geography
    home = geography.groups[group]
    region = geography.nodes[node]
    if region != home:
        status = service.statuses().get(server)
        is_at_leader = status is not None and status.leads and region == geography.nodes[server]
        kind = HopKind.LEADER if is_at_leader else HopKind.REPLICA
        yield Hop(kind, home, region, geography.client_rtt_us[home, region])
    yield from _hop_between(geography, HopKind.LEADER, node, server)


def _hop_between(geography: Geography, kind: HopKind, node: str, other: str) -> Iterator[Hop]:
    """Yield the round trip between two nodes, unless they are in one region."""
    if geography.nodes[node] != geography.nodes[other]:
        yield Hop(kind, geography.nodes[node], geography.nodes[other], round_trip_us(geography, node, other))


def _farthest_needed(geography: Geography, state: ClusterState, server: str, quorum: Quorum) -> str | None:
    """Return the replica that completes the nearest quorum in reach, or None if too few are in reach."""
    in_reach = replicas_in_reach(state, server, quorum)
    if len(in_reach) < quorum.needed:
        return None
    return sorted(in_reach, key=lambda name: round_trip_us(geography, server, name))[quorum.needed - 1]


def _without_short_cuts(
    geography: Geography, state: ClusterState, server: str, quorum: Quorum, farthest: str
) -> Geography:
    """Return a layout for a strategy's fault-free estimate, in which it finds no nearer quorum than this one.

    The replicas that are out of reach stand beside the `farthest`, and every key has the replicas of this request's.
    """
    in_reach = replicas_in_reach(state, server, quorum)
    moved = {name: geography.nodes[farthest] for name in quorum.nodes if name not in in_reach}
    return replace(geography, nodes={**geography.nodes, **moved}, prefer=quorum.nodes, shards={})
