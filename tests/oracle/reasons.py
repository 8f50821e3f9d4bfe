"""Checks that each node which a reason for failed requests names was as it says, while such a request was open."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from capgame.analyses.account import reasons
from capgame.analyses.account.obstacles import ObstacleKind
from capgame.checkers.history.operation import FAIL, OK
from capgame.strategies.quorum.messages import HintedPut, ReplicaGet, ReplicaPut
from tests.oracle.explained import ExplainedRequests

RECENT_US = 10_000_000
JITTER = 0.7  # the least part of its usual time that a request can take


class FailedRequests(ExplainedRequests):
    """The requests that an item's reason is about, and the cluster's state while each was open."""

    def states_during(self, op):
        ended = op.at + op.deadline_us if op.ended is None else op.ended
        return [moment for _, moment in self.watched.moments(self.product, op.at, ended)]

    def flights_during(self, op):
        return self.watched.flights(self.product, op.at, op.ended or op.at + op.deadline_us)

    def ever(self, holds, asked=None):
        """Return whether `holds(op, moment)` was true while some explained request, to `asked` if given, was open."""
        requests = [op for op in self.explained if asked is None or _may_have_asked(op, asked)]
        return any(holds(op, moment) for op in requests for moment in self.states_during(op))

    def had_led(self, node):
        moments = self.watched.moments(self.product, 0, self.explained[-1].at + self.explained[-1].deadline_us)
        return any(_leads(moment.machines[node]) for _, moment in moments)


def _may_have_asked(op, node):
    return op.asked == node or op.attempts > 1  # the history keeps only the last attempt's node


def _leads(machine):
    return machine.status is not None and machine.status.leads


def is_cut(moment, end, other):
    return (end, other) in moment.down_links or (other, end) in moment.down_links


def _is_silenced(requests, moment, end, other):
    """A link that loses every message is as good as cut."""
    lossy = [active for active in requests.session.nemesis.begun if active.fault.amount("loss") >= 1_000_000]
    pairs = {frozenset(pair) for active in lossy for pair in active.pairs}
    return is_cut(moment, end, other) or frozenset((end, other)) in pairs


def _has_trouble(moment, node, trouble):
    if node in moment.workers:
        is_alive, is_paused = moment.workers[node]
        return is_paused if trouble == "paused" else not is_alive
    machine = moment.machines[node]
    return {
        "down": machine.status is None,
        "paused": machine.paused,
        "fenced": machine.fenced,
        "frozen": machine.frozen,
        "disk-full": machine.disk_full,
        "catching-up": machine.status is not None and machine.status.catching_up,
        "backlog": machine.slow or machine.queue_length > 1,
        "slow": machine.slow,
    }[trouble]


def _blocked(reason, requests):
    obstacle = reason.obstacle
    yield from _links_and_leaders(obstacle, requests)
    ends_at_leader = obstacle.kind in (ObstacleKind.UNREACHABLE_LEADER, ObstacleKind.TROUBLED_NODE)
    if ends_at_leader and len(obstacle.path) > 1 and not requests.had_led(obstacle.path[-1]):
        yield f"{obstacle.path[-1]} had never led"
    for node, trouble in obstacle.troubles:
        yield from _troubled(obstacle, node, trouble, requests)


def _links_and_leaders(obstacle, requests):
    first, last = obstacle.path[0], obstacle.path[-1]
    match obstacle.kind:
        case ObstacleKind.UNREACHABLE_NODE:
            if not requests.ever(lambda op, moment: _is_silenced(requests, moment, f"c:{op.group}", first), first):
                yield f"the customers could reach {first}"
        case ObstacleKind.UNREACHABLE_LEADER:
            if not requests.ever(lambda _, moment: _is_silenced(requests, moment, first, last), first):
                yield f"{first} could reach {last}"
        case ObstacleKind.NO_LEADER:
            if not requests.ever(lambda _, moment: not any(map(_leads, moment.machines.values()))):
                yield "some node led"
        case ObstacleKind.LEADER_CHANGES:
            since_us = requests.explained[0].at - RECENT_US
            looks = requests.watched.moments(requests.product, since_us, requests.explained[-1].at + RECENT_US)
            machines = [machine for _, moment in looks for machine in moment.machines.values()]
            if len({machine.status.epoch for machine in machines if _leads(machine)}) < 2:
                yield "there was only one leader"


def _troubled(obstacle, node, trouble, requests):
    def holds(_, moment):
        if trouble == "cut-off":
            return _is_silenced(requests, moment, obstacle.path[-1], node)
        return _has_trouble(moment, node, trouble)

    is_said_to_be_asked = obstacle.kind is ObstacleKind.TROUBLED_NODE and len(obstacle.path) == 1
    if not requests.ever(holds, node if is_said_to_be_asked else None):
        yield f"{node} was not {trouble} for any of these requests"


def _too_few_replicas(reason, requests):
    def has_that_many(_, moment):
        own = moment.machines[reason.node].status if reason.node else None
        statuses = [own] if own else [machine.status for machine in moment.machines.values() if machine.status]
        memberships = {status.voters for status in statuses if status.voters} or {requests.service.cluster.members}
        return any(count_side(moment, members) == reason.available for members in memberships)

    def count_side(moment, members):
        running = [name for name in members if moment.machines[name].running]
        return sum(name == reason.node or not _is_silenced(requests, moment, name, reason.node) for name in running)

    if reason.available >= reason.needed:
        yield "that many were enough"
    if not requests.ever(has_that_many):
        yield f"{reason.node or 'the cluster'} never had {reason.available} replicas then"


def _no_replica_in_reach(_, requests):
    def is_isolated(op, moment):
        return all(_is_silenced(requests, moment, f"c:{op.group}", node) for node in requests.service.cluster.copies)

    if not requests.ever(is_isolated):
        yield "they could reach a replica"


def _bad_link(reason, requests):
    periods = [active for active in requests.session.nemesis.begun if active.fault == reason.fault]
    asked = [op for op in requests.explained if _may_have_asked(op, reason.node)]
    if not any(_overlap(active, op) for active in periods for op in asked):
        yield f"no request went to {reason.node} during that fault"


def _overlap(active, op):
    return active.began <= (op.ended or op.at + op.deadline_us) and (active.ended is None or op.at <= active.ended)


def _share_exhausted(reason, requests):
    if not any(op.asked == reason.node and "no share left" in op.why for op in requests.explained):
        yield f"{reason.node} refused nobody for lack of a share"
    wiped = {node for change in requests.session.nemesis.changes for node in change.wiped}
    if not wiped.issuperset(reason.wiped):
        yield f"only {wiped} lost their disks"


def _too_far(reason, requests):
    asked = [op for op in requests.explained if op.asked == reason.node]
    if not asked:
        yield f"no request went to {reason.node}"
    times = sorted(op.ended - op.at for op in asked if op.completion is OK)
    said_us = sum(hop.round_trip_us for hop in reason.hops) or reason.takes_us
    if times and times[-1] < JITTER * said_us:
        yield f"they took at most {times[-1]} us"
    if reason.takes_us <= reason.deadline_us and not (times and 2 * reason.takes_us > times[0]):
        yield f"distance took less than half of {times}"
    if reason.median_us is not None:
        yield from _late(reason, requests)
    if sum(hop.round_trip_us for hop in reason.hops) > reason.takes_us:
        yield "the hops take longer than the whole way"
    for hop in reason.hops:
        if not any(_took_hop(hop, reason, op, requests) for op in asked):
            yield f"no request to {reason.node} had to go {hop}"


def _took_hop(hop, reason, op, requests):
    """Return whether a request needed this round trip, by the cluster's state and by the messages that were sent."""
    geography = requests.service.cluster.geography
    regions = {**geography.nodes, **{f"c:{group}": region for group, region in geography.groups.items()}}
    distances = geography.rtt_us[hop.source, hop.target], geography.client_rtt_us[hop.source, hop.target]
    flights = requests.flights_during(op)
    crossing = [
        one for one in flights if (regions.get(one.source), regions.get(one.target)) == (hop.source, hop.target)
    ]
    if hop.round_trip_us not in distances or not crossing:
        return False
    states = requests.states_during(op)
    match hop.kind:
        case reasons.HopKind.REPLICA:
            return (regions[f"c:{op.group}"], regions[op.asked]) == (hop.source, hop.target)
        case reasons.HopKind.LEADER:
            leaders = {name for state in states for name, machine in state.machines.items() if _leads(machine)}
            return any(regions[leader] == hop.target for leader in leaders)
        case reasons.HopKind.QUORUM:
            servers = {flight.source for flight in crossing if flight.source in geography.nodes}
            return any(_lacks_nearer_quorum(hop, reason, op, requests, server) for server in servers)


def _lacks_nearer_quorum(hop, reason, op, requests, server):
    geography = requests.service.cluster.geography
    replicas = _replicas_asked(op, requests, server) or geography.nodes
    nearer = [name for name in replicas if geography.rtt_us[hop.source, geography.nodes[name]] < hop.round_trip_us]
    for state in requests.states_during(op):
        able = [name for name in nearer if state.machines[name].running]
        able = [name for name in able if name == server or not _is_sluggish(state.machines[name])]
        able = [name for name in able if not _is_silenced(requests, state, server, name)]
        if len(able) < _quorum_size(reason.quorum, state, server, replicas):
            return True
    return False


def _quorum_size(name, state, server, replicas):
    if name == "majority":
        status = state.machines[server].status
        return len((status and status.voters) or replicas) // 2 + 1
    if "r" in state.knobs:
        return min(len(replicas), state.knobs[name[0]])
    return len(replicas) if state.knobs["replication"] == "sync" else 1 + state.knobs["acks"]


def _replicas_asked(op, requests, coordinator):
    """Return the replicas that a Dynamo coordinator asked for a request, itself included; none for other protocols."""
    polls = [one for one in requests.flights_during(op) if isinstance(one.body, ReplicaGet | ReplicaPut | HintedPut)]
    polls = [one for one in polls if one.source == coordinator and op.key in one.body.key]
    if not polls:
        return set()
    asked = {one.target for one in polls if (one.body.poll, one.sent_us) == (polls[0].body.poll, polls[0].sent_us)}
    cluster = requests.service.cluster
    return asked if len(asked) == min(cluster.knobs["n"], len(cluster.copies)) else {coordinator, *asked}


def _copies_together(reason, requests):
    regions = requests.service.cluster.geography.nodes

    def lost_them(op):
        return any(lost_them_at(op, node) for node in regions if _may_have_asked(op, node))

    def lost_them_at(op, node):
        replicas = _replicas_asked(op, requests, node)
        together = [name for name in replicas if regions[name] == reason.region]
        if (len(together), len(replicas)) != (reason.count, reason.total):
            return False
        return any(all(is_gone(state, node, name) for name in together) for state in requests.states_during(op))

    def is_gone(state, node, name):
        return not state.machines[name].running or _is_silenced(requests, state, node, name)

    if reason.total - reason.count >= reason.needed:
        yield "the other copies were enough"
    if not requests.ever(lambda _, state: min(reason.total, state.knobs[reason.needed_for[0]]) == reason.needed):
        yield f"a {reason.needed_for} needed another number"
    if 2 * sum(map(lost_them, requests.explained)) <= len(requests.explained):
        yield f"most of these keys had not lost {reason.count} copies in {reason.region}"


def _slow_quorum(reason, requests):
    def needs_slow_replica(node, op, state):
        replicas = _replicas_asked(op, requests, node) or requests.service.cluster.members
        in_reach = [name for name in replicas if state.machines[name].running and not is_cut(state, node, name)]
        quick = [name for name in in_reach if not _is_sluggish(state.machines[name])]
        return not state.machines[node].slow and len(quick) < reason.needed <= len(in_reach)

    for node in reason.nodes:
        if not requests.ever(partial(needs_slow_replica, node)):
            yield f"{node} was slow itself, or had a quorum of {reason.needed} without a slow replica"
    for node, trouble in reason.troubles:
        if not requests.ever(partial(_was_troubled, node, trouble)):
            yield f"{node} was not {trouble} for any of these requests"


def _was_troubled(node, trouble, _op, state):
    return _has_trouble(state, node, trouble)


def _is_sluggish(machine):
    return machine.slow or machine.queue_length > 1 or machine.status.catching_up


def _late(reason, requests):
    times = sorted(op.ended - op.at for op in requests.explained if op.completion is OK)
    if not times or not times[0] - 1000 <= reason.median_us <= times[-1] + 1000:
        yield f"the late answers took {times}"


def _refusal(reason, requests):
    if not any(op.why == reason.error for op in requests.explained):
        yield "no request got that error"


def _short_timeout(reason, requests):
    if not requests.ever(lambda _, moment: moment.knobs["election-timeout"] == reason.timeout_us):
        yield "the timeout was another"


def _overlong_job(reason, requests):
    if any(op.in_time for op in requests.service.judge.offered) or reason.hold_us < reason.deadline_us:
        yield "a job could finish in time"


CHECKS = {
    reasons.Blocked: _blocked,
    reasons.TooFewReplicas: _too_few_replicas,
    reasons.CopiesTogether: _copies_together,
    reasons.SlowQuorum: _slow_quorum,
    reasons.NoReplicaInReach: _no_replica_in_reach,
    reasons.BadLink: _bad_link,
    reasons.ShareExhausted: _share_exhausted,
    reasons.TooFar: _too_far,
    reasons.Late: _late,
    reasons.Refusal: _refusal,
    reasons.ShortTimeout: _short_timeout,
    reasons.OverlongJob: _overlong_job,
}


def failed_as_said(item, night):
    requests = FailedRequests(item, night)
    yield from CHECKS[type(item.reason)](item.reason, requests)
    if item.explanation.detour:
        yield from _missed_detour(item.explanation.detour, requests)
    if second := item.explanation.second:
        if set(second.operations) & set(item.explanation.operations):
            yield "a request has both reasons"
        yield from failed_as_said(replace(item, explanation=second), night)


def _missed_detour(detour, requests):
    """Most of the item must have gone to these nodes while the customers had a link to the other side."""
    stayed = [op for op in requests.all if op.asked in detour.nodes]
    if {op.asked for op in stayed} != set(detour.nodes):
        yield "no request went to some of these nodes"
    if detour.were_refused:
        stayed = [op for op in stayed if op.completion is FAIL and op.why]
    had_way = [op for op in stayed if any(_had_way(detour, op, state) for state in requests.states_during(op))]
    if 2 * len(had_way) <= len(requests.all):
        yield f"only {len(had_way)} of {len(requests.all)} stayed there and had another way"


def _had_way(detour, op, moment):
    running = [name for name, machine in moment.machines.items() if machine.running]
    in_reach = [name for name in running if not is_cut(moment, f"c:{op.group}", name)]
    if detour.leader:
        return detour.leader in in_reach and _leads(moment.machines[detour.leader])
    for name in in_reach:
        members = moment.machines[name].status.members or tuple(moment.machines)
        side = [peer for peer in members if peer in running and not is_cut(moment, name, peer)]
        if 2 * len(side) > len(members):
            return True
    return False
