"""Words what is visibly wrong on the path of a group's requests. `analyses/account/obstacles.py` finds it.

If the path looks clear there is no cause: the headline then states only the symptom.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from capgame.analyses.account.obstacles import (
    LEADER_CHANGE_WINDOW_US,
    LONG_QUEUE_LENGTH,
    STOPPED,
    ClusterState,
    LinkFault,
    NodeCondition,
    Obstacle,
    ObstacleKind,
    Path,
    Trouble,
    blockages,
    failure_obstacles,
    lateness_obstacles,
)
from capgame.i18n import join_names, region_name, tr, tr_term
from capgame.sim.requests import CLIENT_PREFIX
from capgame.values.units import SECOND_US
from capgame.views.claims import (
    Backlog,
    Claim,
    Condition,
    Culprit,
    CutOff,
    Leader,
    LeaderChanges,
    NodeDown,
    NodeImpaired,
    NoLeader,
    NoMajority,
)
from capgame.views.shift.state import (
    RUNNING_STATES,
    STOPPED_STATES,
    ObservedState,
    Statement,
    Traffic,
)
from capgame.views.shift.view import NodeState, NodeView


class _Finding(NamedTuple):
    path: Path
    facts: tuple[Claim, ...]
    text: str


def explain_failures(state: ObservedState, traffic: Traffic) -> Statement | None:
    """Return why the group's requests are refused or time out, or None if no cause is visible."""
    group, asked = traffic.group, traffic.misses.failed_at
    if not state.groups[group].silence:  # a refusal comes from a running node
        asked = tuple(name for name in asked if state.nodes[name].state not in STOPPED_STATES) or asked
    timed_out = bool(state.groups[group].silence)
    return _blame_first(state, group, failure_obstacles(_visible_cluster(state), group, asked, timed_out=timed_out))


def explain_lateness(state: ObservedState, traffic: Traffic) -> Statement | None:
    """Return what slows the group's requests down, or None if no cause is visible."""
    route = state.routes[traffic.group]
    if route.too_far:
        return Statement(
            route.too_far, (Leader(state.product, route.far_leader, state.now),) if route.far_leader else ()
        )
    obstacles = lateness_obstacles(_visible_cluster(state), traffic.group, traffic.misses.late_at)
    return _blame_first(state, traffic.group, obstacles)


def explain_wrong_answers(state: ObservedState, traffic: Traffic) -> Statement | None:
    """Return what keeps updates from the nodes that answered wrongly, or None if no cause is visible."""
    obstacles = (obstacle for name in traffic.anomalies.answered_by for obstacle in _missed_updates(state, name))
    return next((_blame(state, traffic.group, obstacle) for obstacle in obstacles), None)


def is_blocked(state: ObservedState, group: str, name: str) -> bool:
    """Return whether something visible stops the group's requests to a node, even if none has failed yet."""
    return any(blockages(_visible_cluster(state), group, name))


def count_heard_voters(name: str, voters: Sequence[str], nodes: Mapping[str, NodeView]) -> int:
    """Return how many voters a node hears, counting itself and any that is out of sight and so may well be heard."""
    heard = (name, *nodes[name].hears)
    return sum(1 for voter in voters if voter in heard or nodes[voter].seen_us_ago)


def stoppage(state: ObservedState, name: str) -> NodeDown | None:
    node = state.nodes[name]
    return NodeDown(name, state.now, node.state == "paused") if node.state in STOPPED_STATES else None


def describe_node(fact: NodeDown | NodeImpaired | Backlog, subject: str = "") -> str:
    """Return a clause such as `n1 is down`. `subject` replaces the node's bare name."""
    who = subject or fact.node
    match fact:
        case NodeDown(paused=paused):
            return tr("trouble.is-paused" if paused else "trouble.is-down", who=who)
        case Backlog(length=length):
            return tr("trouble.has-backlog", who=who, count=length)
        case NodeImpaired(condition=condition):
            return tr(f"trouble.is-{condition}", who=who)


def _blame(state: ObservedState, group: str, obstacle: _Finding) -> Statement:
    """Turn a finding into a statement that claims each of its facts as a cause of the group's trouble."""
    return Statement(
        obstacle.text, tuple(Culprit(state.product, group, obstacle.path, fact) for fact in obstacle.facts)
    )


def _subject(state: ObservedState, path: Path) -> str:
    """Name the last node of a path, with its role if the customers did not ask it themselves."""
    if len(path) == 1:
        return path[0]
    return tr("trouble.with-role", node=path[-1], role=tr_term(state.design.leader_role))


def _cut(state: ObservedState, end: str, other: str) -> CutOff | None:
    fault = state.cut_between(end, other)
    return None if fault is None else CutOff((end,), (other,), state.now, fault.flapping)


def _visible_cluster(state: ObservedState) -> ClusterState:
    """Convert what the player sees into the `ClusterState` in which obstacles are looked for."""
    holder = None
    resources = [node for name, node in state.nodes.items() if name not in state.design.members]
    if state.absent_holder and not any(resource.seen_us_ago for resource in resources):
        holder = state.absent_holder.node, Trouble.PAUSED if state.absent_holder.paused else Trouble.DOWN
    return ClusterState(
        nodes={name: _visible_node(state, name) for name in state.nodes},
        members=state.design.members,
        cut_links={link for fault in state.faults for link in fault.cut_links},
        link_faults=[LinkFault(fault.degraded_links, fault.delays_writes) for fault in state.faults],
        is_chain=state.design.is_chain,
        lacks_leader=state.lacks_leader,
        elections=state.leader_changes if state.design.by_majority else 0,
        takes_locks=any(group.workers for group in state.groups.values()),
        absent_holder=holder,
    )


def _visible_node(state: ObservedState, name: str) -> NodeCondition:
    """Return a node's condition as the player sees it: what ails it, where it forwards and whom it needs."""
    node = state.nodes[name]
    replica = state.replicas[name]
    leader = state.nodes.get(replica.leader)
    has_stepped_down = leader is not None and not leader.leads and leader.state == "ok"
    return NodeCondition(
        outage=_outage(node),
        slowness=_slowness(node),
        forwards_to="" if has_stepped_down else replica.leader,
        voters=replica.voters,
        heard_voters=count_heard_voters(name, replica.voters, state.nodes),
        waits_for=replica.waits_for,
        enough=replica.enough,
    )


def _outage(node: NodeView) -> Trouble | None:
    """Return what visibly stops a node from serving, or None."""
    if node.state in (NodeState.FENCED, NodeState.FROZEN, *STOPPED_STATES):
        return Trouble(node.state)
    if node.disk == "full" and not node.seen_us_ago:  # a full disk doesn't explain why a node is silent
        return Trouble.DISK_FULL
    return None


def _slowness(node: NodeView) -> Trouble | None:
    """Return what visibly slows a node down, or None."""
    if node.catching_up or (node.state == "slow" and node.resync and not node.resync.waits):
        return Trouble.CATCHING_UP
    if node.waiting >= LONG_QUEUE_LENGTH:
        return Trouble.BACKLOG
    return Trouble.SLOW if node.state == "slow" else None


def _blame_first(state: ObservedState, group: str, obstacles: Iterator[Obstacle]) -> Statement | None:
    """Return a statement that blames the first obstacle for the group's trouble, or None if there is no obstacle."""
    obstacle = next(obstacles, None)
    if obstacle is None:
        return None
    if obstacle.troubles:
        return _blame(state, group, _describe_troubles(state, obstacle))
    fact, text = _describe_obstacle(state, group, obstacle)
    assert fact is not None
    return _blame(state, group, _Finding(obstacle.path, (fact,), text))


def _describe_obstacle(state: ObservedState, group: str, obstacle: Obstacle) -> tuple[Claim | None, str]:
    """Return the claim and the clause for an obstacle in the network or the leadership."""
    asked = obstacle.path[0]
    last = obstacle.path[-1]
    role = tr_term(state.design.leader_role)
    match obstacle.kind:
        case ObstacleKind.UNREACHABLE_NODE:
            text = tr("trouble.out-of-reach", group=region_name(group), node=asked)
            return _cut(state, CLIENT_PREFIX + group, asked), text
        case ObstacleKind.UNREACHABLE_LEADER:
            return _cut(state, asked, last), tr("trouble.leader-out-of-reach", node=asked, leader=last, role=role)
        case ObstacleKind.NO_MAJORITY:
            text = tr("trouble.no-majority", who=_subject(state, obstacle.path))
            return NoMajority(state.product, last, state.now, state.replicas[last].voters), text
        case ObstacleKind.LEADER_CHANGES:
            changes = LeaderChanges(state.product, state.now - LEADER_CHANGE_WINDOW_US, state.now, state.leader_changes)
            seconds = LEADER_CHANGE_WINDOW_US // SECOND_US
            return changes, tr("trouble.leaders-change", count=changes.count, seconds=seconds)
        case ObstacleKind.NO_LEADER:
            return NoLeader(state.product, state.now), tr("trouble.no-leader", role=role)
        case _:
            fault = state.faults[obstacle.link_fault]
            return fault.claim, fault.clause


def _describe_troubles(state: ObservedState, obstacle: Obstacle) -> _Finding:
    """Return the finding for an obstacle made of troubled nodes: all awaited peers, or else the first node."""
    troubled = [name for name, _ in obstacle.troubles]
    if obstacle.kind is ObstacleKind.AWAITED_PEERS:
        facts = tuple(_peer_fact(state, obstacle.path[-1], peer, trouble) for peer, trouble in obstacle.troubles)
        text = tr("trouble.wait-for", updates=state.design.updates_noun, nodes=join_names(troubled))
        return _Finding((*obstacle.path, *troubled), facts, text)
    fact = _node_fact(state, *obstacle.troubles[0])
    subject = _subject(state, obstacle.path)
    if obstacle.kind is ObstacleKind.TROUBLED_RESOURCE:
        subject = tr("trouble.with-role", node=fact.node, role=tr_term("resource"))
    elif obstacle.kind is ObstacleKind.ABSENT_HOLDER:
        subject = tr("trouble.with-lock", worker=fact.node)
    return _Finding(tuple(dict.fromkeys((*obstacle.path, fact.node))), (fact,), describe_node(fact, subject))


def _peer_fact(state: ObservedState, writer: str, peer: str, trouble: Trouble) -> Claim:
    """Return the claim on why a writer waits for a peer: a cut between them, or the peer's own trouble."""
    if trouble is Trouble.CUT_OFF and (cut := _cut(state, writer, peer)):
        return cut
    return _node_fact(state, peer, trouble)


def _node_fact(state: ObservedState, name: str, trouble: Trouble) -> NodeDown | NodeImpaired | Backlog:
    """Return the claim that a node has this trouble now."""
    if trouble in STOPPED:
        return NodeDown(name, state.now, trouble is Trouble.PAUSED)
    if trouble is Trouble.BACKLOG:
        return Backlog(name, state.now, state.nodes[name].waiting)
    return NodeImpaired(state.product, name, state.now, Condition(trouble))


def _missed_updates(state: ObservedState, name: str) -> Iterator[_Finding]:
    """Yield what keeps a running node from learning of updates, or makes it prefer older ones."""
    if state.nodes[name].state in STOPPED_STATES:
        return
    if state.nodes[name].disk == "full":
        full = NodeImpaired(state.product, name, state.now, Condition.DISK_FULL)
        yield _Finding((name,), (full,), describe_node(full))
    leader = state.replicas[name].leader
    if leader and state.nodes[leader].leads and (cut := _cut(state, name, leader)):
        role = tr_term(state.design.leader_role)
        yield _Finding((name, leader), (cut,), tr("trouble.leader-out-of-reach", node=name, leader=leader, role=role))
    if state.design.leaderless:
        for peer in state.design.members:
            if state.nodes[peer].state in RUNNING_STATES and (fault := state.cut_between(name, peer)):
                cut = CutOff((name,), (peer,), state.now, fault.flapping)
                yield _Finding((name, peer), (cut, fault.claim), fault.clause)  # in the words of the timeline
    for fault in state.faults:
        if fault.misorders_writes:
            text = tr("trouble.timestamps-decide", fault=fault.clause)
            yield _Finding(tuple(dict.fromkeys((name, *fault.machines))), (fault.claim,), text)
