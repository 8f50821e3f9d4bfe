"""Finds what is visibly wrong on the path of a group's requests.

The path leads from the customers to the node that they asked, from there to its leader, and on to the peers that must
acknowledge a write. The first obstacle on it is the cause. A fault anywhere else is never offered as one, and if the
path looks clear there is no cause: the headline then states only the symptom.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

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
    LEADER_CHANGE_WINDOW_US,
    RUNNING_STATES,
    STOPPED_STATES,
    ObservedState,
    Statement,
    Traffic,
)
from capgame.views.shift.view import NodeState

LONG_QUEUE_LENGTH = 10
FREQUENT_LEADER_CHANGES = 3
WRITE_ONLY_CONDITIONS = (Condition.FROZEN, Condition.DISK_FULL)

Path = tuple[str, ...]


class _Obstacle(NamedTuple):
    path: Path
    facts: tuple[Claim, ...]
    text: str


def explain_failures(state: ObservedState, traffic: Traffic) -> Statement | None:
    """Return why the group's requests are refused or time out, or None if no cause is visible."""
    group, asked = traffic.group, traffic.misses.failed_at
    if not state.groups[group].silence:  # a refusal comes from a running node
        asked = tuple(name for name in asked if state.nodes[name].state not in STOPPED_STATES) or asked
    # A degraded link explains a timeout, but it would be a guess to blame it for a refusal.
    delays = _delays if state.groups[group].silence else _slow_machines
    for find in (_blockages, _elections, delays, _lock_waits):
        for name in asked:
            if obstacle := next(find(state, group, name), None):
                return _blame(state, group, obstacle)
    return None


def explain_lateness(state: ObservedState, traffic: Traffic) -> Statement | None:
    """Return what slows the group's requests down, or None if no cause is visible."""
    route = state.routes[traffic.group]
    if route.too_far:
        return Statement(
            route.too_far, (Leader(state.product, route.far_leader, state.now),) if route.far_leader else ()
        )
    obstacles = (
        obstacle
        for find in (_delays, _lock_waits)
        for name in traffic.misses.late_at
        for obstacle in find(state, traffic.group, name)
    )
    return next((_blame(state, traffic.group, obstacle) for obstacle in obstacles), None)


def explain_wrong_answers(state: ObservedState, traffic: Traffic) -> Statement | None:
    """Return what keeps updates from the nodes that answered wrongly, or None if no cause is visible."""
    obstacles = (obstacle for name in traffic.anomalies.answered_by for obstacle in _missed_updates(state, name))
    return next((_blame(state, traffic.group, obstacle) for obstacle in obstacles), None)


def is_blocked(state: ObservedState, group: str, name: str) -> bool:
    """Return whether something visible stops the group's requests to a node, even if none has failed yet."""
    return any(_blockages(state, group, name))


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


def _blame(state: ObservedState, group: str, obstacle: _Obstacle) -> Statement:
    return Statement(
        obstacle.text, tuple(Culprit(state.product, group, obstacle.path, fact) for fact in obstacle.facts)
    )


def _path(state: ObservedState, name: str) -> Path:
    """Return the node, followed by the leader that it forwards to unless that one has visibly stepped down."""
    leader = state.replicas[name].leader
    if leader and (state.nodes[leader].leads or state.nodes[leader].state != "ok"):
        return name, leader
    return (name,)


def _subject(state: ObservedState, path: Path) -> str:
    """Name the last node of a path, with its role if the customers did not ask it themselves."""
    if len(path) == 1:
        return path[0]
    return tr("trouble.with-role", node=path[-1], role=tr_term(state.design.leader_role))


def _cut(state: ObservedState, end: str, other: str) -> CutOff | None:
    fault = state.cut_between(end, other)
    return None if fault is None else CutOff((end,), (other,), state.now, fault.flapping)


def _outage(state: ObservedState, name: str) -> NodeDown | NodeImpaired | None:
    """Return what makes a machine turn requests away or ignore them."""
    node = state.nodes[name]
    if node.state in (NodeState.FENCED, NodeState.FROZEN):
        return NodeImpaired(state.product, name, state.now, Condition(node.state))
    if node.state not in STOPPED_STATES and node.disk == "full":
        return NodeImpaired(state.product, name, state.now, Condition.DISK_FULL)
    return stoppage(state, name)


def _slowness(state: ObservedState, name: str) -> NodeImpaired | Backlog | None:
    node = state.nodes[name]
    if node.catching_up or (node.state == "slow" and node.resync and not node.resync.waits):
        return NodeImpaired(state.product, name, state.now, Condition.CATCHING_UP)
    if node.waiting >= LONG_QUEUE_LENGTH:
        return Backlog(name, state.now, node.waiting)
    return NodeImpaired(state.product, name, state.now, Condition.SLOW) if node.state == "slow" else None


def _blockages(state: ObservedState, group: str, name: str) -> Iterator[_Obstacle]:
    """Yield what stops requests altogether, nearest first. What stops only writes comes after what stops reads too."""
    if cut := _cut(state, CLIENT_PREFIX + group, name):
        yield _Obstacle((name,), (cut,), tr("trouble.out-of-reach", group=region_name(group), node=name))
    full_path = _path(state, name)
    write_only = []
    for path in (full_path[:length] for length in range(1, len(full_path) + 1)):
        last = path[-1]
        if outage := _outage(state, last):
            obstacle = _Obstacle(path, (outage,), describe_node(outage, _subject(state, path)))
            if isinstance(outage, NodeImpaired) and outage.condition in WRITE_ONLY_CONDITIONS:
                write_only.append(obstacle)
            else:
                yield obstacle
        if last != name and (cut := _cut(state, name, last)):
            role = tr_term(state.design.leader_role)
            yield _Obstacle(path, (cut,), tr("trouble.leader-out-of-reach", node=name, leader=last, role=role))
        if _lacks_majority(state, last):
            text = tr("trouble.no-majority", who=_subject(state, path))
            yield _Obstacle(path, (NoMajority(state.product, last, state.now),), text)
    yield from write_only
    yield from _missing_acknowledgements(state, full_path)


def _lacks_majority(state: ObservedState, name: str) -> bool:
    """Return whether known faults leave the node without a majority. A silent node may still be one of its voters."""
    voters = state.replicas[name].voters
    heard = [voter for voter in voters if voter in (name, *state.nodes[name].hears) or state.nodes[voter].seen_us_ago]
    return bool(voters) and 2 * len(heard) <= len(voters)


def _missing_acknowledgements(state: ObservedState, path: Path) -> Iterator[_Obstacle]:
    """Yield the peers that block the writes of the path's last node. In a chain they may be far downstream."""
    writer, replica = path[-1], state.replicas[path[-1]]
    facts = {
        peer: fact
        for peer in replica.waits_for
        if (fact := _outage(state, peer) or _cut(state, writer, peer) or _slowness(state, peer))
    }
    if facts and len(replica.waits_for) - len(facts) < (replica.enough or len(replica.waits_for)):
        text = tr("trouble.wait-for", updates=state.design.updates_noun, nodes=join_names([*facts]))
        yield _Obstacle((*path, *facts), tuple(facts.values()), text)
    elif state.design.is_chain and replica.waits_for and replica.waits_for[0] not in path:
        yield from _missing_acknowledgements(state, (*path, replica.waits_for[0]))


def _elections(state: ObservedState, _group: str, name: str) -> Iterator[_Obstacle]:
    if state.design.by_majority and state.leader_changes >= FREQUENT_LEADER_CHANGES:
        changes = LeaderChanges(state.product, state.now - LEADER_CHANGE_WINDOW_US, state.now, state.leader_changes)
        seconds = (changes.until - changes.since) // SECOND_US
        yield _Obstacle((name,), (changes,), tr("trouble.leaders-change", count=changes.count, seconds=seconds))
    if state.lacks_leader:
        text = tr("trouble.no-leader", role=tr_term(state.design.leader_role))
        yield _Obstacle((name,), (NoLeader(state.product, state.now),), text)


def _slow_machines(state: ObservedState, _group: str, name: str) -> Iterator[_Obstacle]:
    """Yield the leader before the node that was asked, because others queue up behind it."""
    for path in dict.fromkeys((_path(state, name), (name,))):
        if slowness := _slowness(state, path[-1]):
            yield _Obstacle(path, (slowness,), describe_node(slowness, _subject(state, path)))


def _delays(state: ObservedState, group: str, name: str) -> Iterator[_Obstacle]:
    """Yield slow machines and then degraded links."""
    yield from _slow_machines(state, group, name)
    full_path = _path(state, name)
    peers = state.replicas[full_path[-1]].waits_for
    links = [(CLIENT_PREFIX + group, name), (name, full_path[-1]), *((full_path[-1], peer) for peer in peers)]
    for fault in reversed(state.faults):
        if _touches(fault.degraded_links, links):
            yield _Obstacle((*full_path, *peers), (fault.claim,), fault.clause)
    yield from _degraded_quorum(state, full_path)


def _degraded_quorum(state: ObservedState, path: Path) -> Iterator[_Obstacle]:
    """Yield a fault on the links of the path's last node if it has no good one left. A quorum can avoid single ones."""
    links = [(path[-1], peer) for peer in state.design.members if peer != path[-1]]
    faults = [fault for fault in state.faults if fault.delays_writes and _touches(fault.degraded_links, links)]
    if faults and all(any(_touches(fault.degraded_links, [link]) for fault in faults) for link in links):
        peers = [peer for _, peer in links if peer not in path]
        yield _Obstacle((*path, *peers), (faults[-1].claim,), faults[-1].clause)


def _touches(affected: Sequence[tuple[str, str]], links: Sequence[tuple[str, str]]) -> bool:
    return any(link in affected or link[::-1] in affected for link in links)


def _lock_waits(state: ObservedState, group: str, name: str) -> Iterator[_Obstacle]:
    """Yield what lock workers wait for besides the lock service: their resource, or a holder that has stopped."""
    if not state.groups[group].workers:
        return
    resources = [node for node in state.nodes if node not in state.design.members]
    for resource in resources:
        if fact := _outage(state, resource) or _slowness(state, resource):
            subject = tr("trouble.with-role", node=resource, role=tr_term("resource"))
            yield _Obstacle(tuple(dict.fromkeys((name, resource))), (fact,), describe_node(fact, subject))
    if (holder := state.absent_holder) and not any(state.nodes[resource].seen_us_ago for resource in resources):
        subject = tr("trouble.with-lock", worker=holder.node)
        yield _Obstacle((name, holder.node), (holder,), describe_node(holder, subject))


def _missed_updates(state: ObservedState, name: str) -> Iterator[_Obstacle]:
    """Yield what keeps a running node from learning of updates, or makes it prefer older ones."""
    if state.nodes[name].state in STOPPED_STATES:
        return
    if state.nodes[name].disk == "full":
        full = NodeImpaired(state.product, name, state.now, Condition.DISK_FULL)
        yield _Obstacle((name,), (full,), describe_node(full))
    leader = state.replicas[name].leader
    if leader and state.nodes[leader].leads and (cut := _cut(state, name, leader)):
        role = tr_term(state.design.leader_role)
        yield _Obstacle((name, leader), (cut,), tr("trouble.leader-out-of-reach", node=name, leader=leader, role=role))
    if state.design.leaderless:
        for peer in state.design.members:
            if state.nodes[peer].state in RUNNING_STATES and (fault := state.cut_between(name, peer)):
                cut = CutOff((name,), (peer,), state.now, fault.flapping)
                yield _Obstacle((name, peer), (cut, fault.claim), fault.clause)  # in the words of the timeline
    for fault in state.faults:
        if fault.misorders_writes:
            text = tr("trouble.timestamps-decide", fault=fault.clause)
            yield _Obstacle(tuple(dict.fromkeys((name, *fault.machines))), (fault.claim,), text)
