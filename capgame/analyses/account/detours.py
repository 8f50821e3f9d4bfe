"""Finds the customers who kept to a replica that was cut off, although the side that could serve them was in reach."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from capgame.analyses.account.obstacles import ClusterState, blockages
from capgame.analyses.account.reasons import MissedDetour
from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.game.distance import latency_at_node_us
from capgame.game.service import Service
from capgame.sim.requests import CLIENT_PREFIX
from capgame.values.sequential import READ, READ_OPERATIONS, WRITE


def find_detour(service: Service, state: ClusterState, op: Operation) -> MissedDetour | None:
    """Return where a failed request could have gone instead, or None unless a cut between replicas was in its way."""
    asked = op.asked
    if asked is None or asked not in state.members or op.completion is OK:
        return None
    node = state.nodes[asked]
    if node.outage or state.is_cut(CLIENT_PREFIX + op.group, asked):
        return None
    detour = MissedDetour((asked,), were_refused=op.completion is FAIL and bool(op.why))
    if node.lacks_majority:
        others = [name for name in service.cluster.copies if state.nodes[name].voters == node.voters]
        in_majority = [name for name in others if _has_majority(state, name)]
        return detour if any(_can_serve(service, state, op, name) for name in in_majority) else None
    leader = node.forwards_to
    if leader and state.is_cut(asked, leader) and _can_serve(service, state, op, leader):
        return replace(detour, leader=leader, leader_role=service.config.strategy.leader_word())
    return None


def common_detour(detours: Sequence[MissedDetour | None]) -> MissedDetour | None:
    """Return the detour that most of some requests missed, with all their nodes, or None if there is none."""
    missed = [detour for detour in detours if detour]
    counts = Counter(replace(detour, nodes=()) for detour in missed)
    for common, count in counts.items():
        if 2 * count > len(detours):
            nodes = {detour.nodes[0] for detour in missed if replace(detour, nodes=()) == common}
            return replace(common, nodes=tuple(sorted(nodes)))
    return None


def _has_majority(state: ClusterState, node: str) -> bool:
    """Return whether a node can exchange messages with a majority. To hear one is not enough, as in a one-way cut."""
    voters = state.nodes[node].voters
    side = [voter for voter in voters if state.nodes[voter].outage is None and not state.is_cut(node, voter)]
    return 2 * len(side) > len(voters)


def _can_serve(service: Service, state: ClusterState, op: Operation, node: str) -> bool:
    """Return whether nothing would have stopped the request at `node`, and that is near enough for its deadline."""
    if op.group not in service.cluster.geography.groups or any(blockages(state, op.group, node)):
        return False
    f = READ if op.f in READ_OPERATIONS else WRITE
    return latency_at_node_us(service, op.group, node, f) <= op.deadline_us
