"""Checks that each node which a reason for failed requests names was as it says, while such a request was open."""

from __future__ import annotations

from statistics import median

from capgame.analyses.account import reasons
from capgame.analyses.account.obstacles import ObstacleKind
from capgame.checkers.history.operation import FAIL, OK
from tests.oracle.explained import ExplainedRequests

RECENT_US = 10_000_000
JITTER = 0.7  # the least part of its usual time that a request can take


class FailedRequests(ExplainedRequests):
    """The requests that an item's reason is about, and the cluster's state while each was open."""

    def states_during(self, op):
        ended = op.at + op.deadline_us if op.ended is None else op.ended
        return [moment for _, moment in self.watched.moments(self.product, op.at, ended)]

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
    if not asked or reason.takes_us <= reason.deadline_us:
        yield f"no request to {reason.node} took too long"
    times = [op.ended - op.at for op in asked if op.completion is OK]
    if times and median(times) < JITTER * reason.takes_us:
        yield f"they took {median(times)} us"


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
