"""Whether the map contradicts what an earlier headline said about the nodes and the network."""

from __future__ import annotations

from itertools import product

from capgame.values.quorum import majority
from capgame.views.claims import (
    Backlog,
    Claim,
    Condition,
    Culprit,
    CutOff,
    Diverged,
    FaultActive,
    Leader,
    NodeDown,
    NodeImpaired,
    NoLeader,
    NoMajority,
    Routed,
)
from capgame.views.shift.causes import count_heard_voters
from capgame.views.shift.state import STOPPED_STATES
from capgame.views.shift.view import DiskState, NodeState, NodeView, ShiftView


def is_contradicted(claim: Claim, view: ShiftView) -> bool:
    """Return whether the view shows that a claim about the cluster's state no longer holds.

    A count over a window of time stays true of that window, so it is never contradicted.
    """
    nodes = {node.name: node for node in view.nodes}
    match claim:
        case Culprit():
            return is_contradicted(claim.cause, view)
        case NoLeader():
            return any(node.leads for node in view.nodes)
        case NoMajority():
            return count_heard_voters(claim.node, claim.voters, nodes) >= majority(len(claim.voters))
        case CutOff():
            return _is_healed(claim, view)
        case FaultActive():
            return _has_ended(claim, view)
        case Routed():
            return any(group.asks != claim.node for group in view.groups if group.name == claim.group)
        case NodeDown() | NodeImpaired() | Backlog() | Leader() | Diverged():
            return claim.node in nodes and not _describes(claim, nodes[claim.node])  # a lock's worker is not a node
        case _:
            return False


def _describes(claim: NodeDown | NodeImpaired | Backlog | Leader | Diverged, node: NodeView) -> bool:
    match claim:
        case NodeDown():
            return node.state in STOPPED_STATES and claim.paused == (node.state == NodeState.PAUSED)
        case NodeImpaired():
            return _may_be_in(claim.condition, node)
        case Backlog():
            return node.waiting > 0
        case Leader():
            return node.leads
        case Diverged():
            return node.forked


def _may_be_in(condition: Condition, node: NodeView) -> bool:
    match condition:
        case Condition.FENCED | Condition.FROZEN | Condition.SLOW:
            return node.state == NodeState(condition)
        case Condition.DISK_FULL:
            return node.disk == DiskState.FULL
        case Condition.CATCHING_UP:
            return node.catching_up or node.resync is not None
        case Condition.REMOVED | Condition.REPLACED:  # the map doesn't show these
            return True


def _is_healed(claim: CutOff, view: ShiftView) -> bool:
    names = {node.name for node in view.nodes}
    if not names.issuperset((*claim.ends, *claim.others)):  # a cut doesn't list its links to customers
        return not view.cuts
    links = {link for cut in view.cuts for link in cut.links}
    return any(links.isdisjoint([(end, other), (other, end)]) for end, other in product(claim.ends, claim.others))


def _has_ended(claim: FaultActive, view: ShiftView) -> bool:
    ends = [span.ends for span in view.faults if any(_is_same_fault(claim, other) for other in span.claims)]
    return bool(ends) and None not in ends


def _is_same_fault(claim: FaultActive, other: Claim) -> bool:
    if not isinstance(other, FaultActive):
        return False
    return (other.word, other.target, other.since) == (claim.word, claim.target, claim.since)
