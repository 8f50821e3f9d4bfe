"""Finds the announced fault that stands in a planned move's way. It runs nothing, so it can't give the night away."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from capgame.i18n import tr
from capgame.levels.forecast import AnnouncedFault
from capgame.sim.cluster import CONSOLE_ENDPOINT
from capgame.sim.moves.plan import TimedMove
from capgame.sim.moves.verbs import Move, MoveTrait, NodeDuty, RequiredReach
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_machines
from capgame.sim.nemesis.partitions.resolution import DirectedLink, has_placeholders, resolve_links
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.values.move_kind import MoveKind


@dataclass(frozen=True, slots=True)
class PlanObstacle:
    reason: str
    is_certain: bool = True  # False if it depends on who leads by then, or on how long a fault lasts


@dataclass(frozen=True, slots=True)
class _Damage:
    cut: frozenset[DirectedLink]
    stopped: frozenset[str]

    def separates(self, one: str, other: str) -> bool:
        return (one, other) in self.cut or (other, one) in self.cut


def find_obstacle(
    planned: TimedMove, others: Sequence[TimedMove], faults: Sequence[AnnouncedFault], topology: Topology, leader: str
) -> PlanObstacle | None:
    """`others` are the moves that were made or planned, and `leader` is the node that should lead by then, if any."""
    at, move = planned
    due = at + move.row.takes_us
    begun = [fault for fault in faults if fault.begins.low <= due]
    sure = [fault for fault in begun if fault.certain and fault.ends and fault.begins.high <= due < fault.ends.low]
    if obstacle := _obstacle(move, _damage_at(due, others, sure, topology), topology, leader):
        return obstacle
    # A fault without a known end counts until the next one begins.
    possible = (fault for fault in begun if (due < fault.ends.high if fault.ends else fault.begins == begun[-1].begins))
    obstacle = _obstacle(move, _damage_at(due, others, possible, topology), topology, leader)
    return obstacle and PlanObstacle(obstacle.reason, is_certain=False)


def _obstacle(move: Move, damage: _Damage, topology: Topology, leader: str) -> PlanObstacle | None:
    nodes = [name for name in move.args if name in topology.nodes]
    for node in nodes:
        if move.row.reach is RequiredReach.NAMED and damage.separates(CONSOLE_ENDPOINT, node):
            return PlanObstacle(tr("planner.out-of-reach", node=node))
        if node in damage.stopped and _needs_running_node(move):
            return PlanObstacle(tr("planner.will-be-down", node=node))
    if move.verb == MoveKind.REBALANCE and damage.separates(*nodes):
        return PlanObstacle(tr("planner.will-be-apart", one=nodes[0], other=nodes[1]))
    if move.row.has_trait(MoveTrait.NEEDS_PEERS):
        return _between_nodes(nodes[0], leader, damage, topology)
    return None


def _needs_running_node(move: Move) -> bool:
    return move.row.protocol and not move.row.sets_members and move.row.duty is not NodeDuty.ANSWERS


def _between_nodes(node: str, leader: str, damage: _Damage, topology: Topology) -> PlanObstacle | None:
    peers = [peer for peer in topology.nodes if peer != node]
    if peers and all((peer, node) in damage.cut and (node, peer) in damage.cut for peer in peers):
        return PlanObstacle(tr("planner.will-be-alone", node=node))
    if leader in damage.stopped:
        return PlanObstacle(tr("planner.will-be-down", node=leader), is_certain=False)
    if damage.separates(leader, node):
        return PlanObstacle(tr("planner.will-be-apart", one=leader, other=node), is_certain=False)
    return None


def _damage_at(due: int, moves: Sequence[TimedMove], faults: Iterable[AnnouncedFault], topology: Topology) -> _Damage:
    """Leave out each fault whose target is unknown, or that a move may have ended."""
    cut: set[DirectedLink] = set()
    stopped: set[str] = set()
    for announced in faults:
        fault = announced.variants[0]
        if len(announced.variants) > 1 or not fault.target or fault.flap:
            continue
        since = [move for at, move in moves if announced.begins.low <= at + move.row.takes_us <= due]
        if fault.cuts_links and all(move.verb != MoveKind.MEND for move in since):
            sides = parse_cut(fault.target)
            cut.update(() if has_placeholders(sides) else resolve_links(sides, topology))
        elif fault.spec.stops:
            stopped |= _named_nodes(fault, topology) - {move.args[0] for move in since if move.row.boots}
    return _Damage(frozenset(cut), frozenset(stopped))


def _named_nodes(fault: Fault, topology: Topology) -> set[str]:
    """A role such as `leader` names no node yet."""
    names = [name.text for name in parse_machines(fault.target, fault.word)]
    fixed = (name for name in names if name in topology.nodes or name in topology.regions)
    return {node for name in fixed for node in topology.endpoints(name)}
