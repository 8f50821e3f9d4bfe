"""Checks claims about the state and the history of one session.

Each check yields what contradicts its claim, so a true claim yields nothing.
"""

from __future__ import annotations

from collections import Counter

from capgame.checkers.history.operation import Completion
from capgame.sim.monitor import console_monitor
from capgame.values.log import TermLog
from capgame.values.sequential import READ_OPERATIONS, apply_operation
from capgame.views import claims
from capgame.views.claims import Condition
from capgame.views.preview import claims as preview_claims
from tests.oracle.truth import SERVED, NotRecordedError

RECENT_US = 5_000_000  # a culprit explains requests that are at most this old


def contradictions(claim, truth):
    """Return what contradicts the claim. A claim that cannot be checked counts as false."""
    check = CHECKS.get(type(claim))
    if check is None:
        return [f"there is no check for {type(claim).__name__}"]
    try:
        return list(check(claim, truth))
    except NotRecordedError as error:
        return [str(error)]


def differs(name, claimed, actual):
    if claimed != actual:
        yield f"{name} is {actual!r}, not {claimed!r}"


def healthy(claim, truth):
    window = claim.product, claim.since, claim.until, claim.groups
    if missed := Counter(outcome for _, outcome in truth.requests(*window) if outcome != SERVED):
        yield f"requests failed: {dict(missed)}"
    if claim.correct and (anomalies := truth.anomalies(*window)):
        yield f"{len(anomalies)} answers were wrong"


def requests_failing(claim, truth):
    outcomes = [outcome for _, outcome in truth.requests(claim.product, claim.since, claim.until, claim.groups)]
    yield from differs("the total", claim.total, len(outcomes))
    yield from differs("the count", claim.count, sum(outcome in claim.failures for outcome in outcomes))


def error_received(claim, truth):
    errors = {
        op.why
        for op in truth.operations_since(claim.product, claim.since)
        if op.group == claim.group and op.ended is not None and claim.since < op.ended <= claim.until
    }
    if claim.error not in errors:
        yield f"the errors were {sorted(errors)}"


def wrong_answers(claim, truth):
    anomalies = truth.anomalies(claim.product, claim.since, claim.until, claim.groups)
    yield from differs("the count", claim.count, len(anomalies))
    kinds = Counter(anomaly.kind for anomaly in anomalies)
    if claim.kind and kinds[claim.kind] < max(kinds.values(), default=1):
        yield f"the kinds were {dict(kinds)}"
    if claim.nodes and not any(tuple(anomaly.nodes[: len(claim.nodes)]) == claim.nodes for anomaly in anomalies):
        yield "no wrong answer involved these nodes"


def node_down(claim, truth):
    for moment in truth.moments(claim.at):
        if machine := moment.machines.get(claim.node):
            alive, paused = machine.status is not None, machine.paused
        elif claim.node in moment.workers:
            alive, paused = moment.workers[claim.node]
        else:
            continue
        if (alive and paused) if claim.paused else not alive:
            return
    yield "it is not"


def node_impaired(claim, truth):
    machines = truth.at(claim.at, claim.product).machines
    machine = machines[claim.node]
    statuses = [other.status for other in machines.values() if other.status is not None]
    # Between two leaders, the newest configuration says who is a member. A `force` shrinks it within an epoch.
    by_age = sorted(statuses, key=lambda status: (status.epoch, -len(status.members)))
    leaders = [status for status in statuses if status.leads] or by_age[-1:]
    takeovers = [
        takeover.node for takeover in truth.service(claim.product).cluster.takeovers if takeover.at <= claim.at
    ]
    holds = {
        Condition.FENCED: machine.fenced,
        Condition.FROZEN: machine.frozen,
        Condition.SLOW: machine.slow,
        Condition.DISK_FULL: machine.disk_full,
        Condition.CATCHING_UP: (machine.status is not None and machine.status.catching_up)
        or any(claim.node in dict(status.resyncs) for status in statuses),
        Condition.REMOVED: bool(leaders)
        and all(status.members and claim.node not in status.members for status in leaders),
        Condition.REPLACED: claim.node in takeovers and takeovers[-1] != claim.node,
    }
    if not holds[claim.condition]:
        yield "it is not"


def backlog(claim, truth):
    yield from differs("the length", claim.length, truth.at(claim.at).machines[claim.node].queue_length)


def cut_off(claim, truth):
    down = set(truth.at(claim.at).down_links)
    if claim.flapping:
        down.update(pair for fault in _faults_at(truth, claim.at) for pair in fault.cut_links)
    links = truth.session.services[0].cluster.network.links
    pairs = [(end, other) for end in claim.ends for other in claim.others if (end, other) in links]
    if not pairs:
        yield "there are no such links"
    if up := [pair for pair in pairs if pair not in down and pair[::-1] not in down]:
        yield f"these links are up: {up}"


def no_majority(claim, truth):
    moment = truth.at(claim.at, claim.product)
    status = moment.machines[claim.node].status
    voters = (status and status.voters) or truth.service(claim.product).cluster.members
    heard = [
        voter
        for voter in voters
        if voter == claim.node or (moment.machines[voter].running and (voter, claim.node) not in moment.down_links)
    ]
    if 2 * len(heard) > len(voters):
        yield f"it hears {heard} of {voters}"


def leader(claim, truth):
    if claim.node in _leaders(truth, claim):
        return
    if claim.reported:
        monitor = console_monitor(truth.service(claim.product).cluster)
        sighting = monitor.sightings.get(claim.node) if monitor else None
        if sighting and sighting.vitals.leads:
            return
    yield f"the leaders are {_leaders(truth, claim)}"


def took_over(claim, truth):
    reigns = [(reign.node, reign.epoch, reign.at) for reign in truth.service(claim.product).cluster.leaderships]
    if (claim.node, claim.epoch, claim.at) not in reigns:
        yield f"the reigns are {reigns}"


def no_leader(claim, truth):
    yield from differs("the leaders", [], _leaders(truth, claim))


def leader_changes(claim, truth):
    reigns = truth.service(claim.product).cluster.leaderships[1:]
    yield from differs("the count", claim.count, sum(claim.since < reign.at <= claim.until for reign in reigns))


def diverged(claim, truth):
    machines = truth.at(claim.at, claim.product).machines
    # A forced node can lead in the same term as the real leader, so it must not be compared with itself.
    leaders = (machines[name].status for name in _leaders(truth, claim) if name != claim.node)
    newest = max(leaders, key=lambda status: status.epoch, default=None)
    own = machines[claim.node].status
    if newest is None or own is None:
        yield "there are no two logs to compare"
        return
    own_terms, terms = (dict(enumerate(status.log_tail, status.log_from)) for status in (own, newest))
    differing = [index for index, term in own_terms.items() if index >= newest.log_from and terms.get(index) != term]
    entries = own.log_from + len(own.log_tail) - differing[0] if differing else 0
    yield from differs("the number of entries", claim.entries, entries)


def seats_left(claim, truth):
    service = truth.live_service(claim.product, claim.at)
    node, seats = service.cluster.machines[claim.node].node, service.workload.sequential.seats
    spare = [seats - len(node.copy_of(key)) for key in service.workload.stocks]
    actual = sum(count for count in spare if count > 0), -sum(count for count in spare if count < 0)
    yield from differs("(free, excess)", (claim.free, claim.excess), actual)


def _applied(spec, log):
    """Return the identities that took effect. A replayed sale that found no seat is in the log, but did not."""
    states, done = {}, set()
    for write in (entry.command for entry in log.after(log.start, log.last) if entry.command):
        if write.identity not in done and not apply_operation(spec, states, write.f, write.key, write.value).no:
            done.add(write.identity)
    return done


def awaiting_replay(claim, truth):
    service = truth.live_service(claim.product, claim.at)
    leaders = [name for name, status in service.statuses().items() if status.leads]
    logs = [TermLog(service.cluster.machines[name].disk.log("log")) for name in leaders]
    sent = {op.id for op in service.judge.history.operations if op.completion is Completion.OK and not op.no}
    updates = sent - {op.id for op in service.judge.history.operations if op.f in READ_OPERATIONS}
    missing = [updates - _applied(service.workload.sequential, log) for log in logs]
    if service.level.workload.identity and claim.count > (most := max(map(len, missing), default=0)):
        yield f"only {most} acknowledged updates are missing on a primary"


def routed(claim, truth):
    yield from differs("the route", claim.node, truth.at(claim.at, claim.product).routes[claim.group])


def culprit(claim, truth):
    cause = claim.cause
    yield from contradictions(cause, truth)
    until = getattr(cause, "at", None) or cause.until
    window = claim.product, until - RECENT_US, until, (claim.group,)
    operations = truth.service(claim.product).judge.history.operations
    anomalies = truth.anomalies(*window)
    harmed = [op for op, outcome in truth.requests(*window) if outcome != SERVED]
    harmed += [operations[anomaly.operations[0] - 1] for anomaly in anomalies]
    contacted = {node for op in harmed for node in (op.asked, op.node)} | {
        node for anomaly in anomalies for node in anomaly.nodes[:1]
    }
    if claim.path[0] not in contacted:
        yield f"no request to {claim.path[0]} failed or was answered wrongly"
    subjects = _subjects(cause, truth)
    if subjects is not None and not subjects & {*claim.path}:
        yield f"the cause is about {sorted(subjects)}, which is not on the path"


def fault_active(claim, truth):
    if claim.until > truth.session.now:
        yield "that is in the future"
    if not any(fault.ended is None or fault.ended >= claim.until for fault in _matching_faults(claim, truth)):
        yield "no such fault was active"


def shift_lost(claim, truth):
    if claim.projected:
        yield "a view without a projection cannot know that"
    elif claim.what not in truth.at(claim.at, claim.product).overspent:
        yield "it is not"


def quorum_overlap(claim, truth):
    yield from differs("R + W > N", claim.overlaps, claim.r + claim.w > claim.n)
    knobs = truth.service(claim.product).cluster.knobs
    pending = [record.move.args[0].rpartition(".")[2] for record in truth.session.operator.records if record.pending]
    changed = [name for name in "rwn" if getattr(claim, name) != knobs[name] and name not in pending]
    if len(changed) > 1:
        yield f"one move cannot change {changed}"


def _leaders(truth, claim):
    machines = truth.at(claim.at, claim.product).machines
    return [name for name, state in machines.items() if state.status and state.status.leads]


def _faults_at(truth, at):
    return [fault for fault in truth.session.nemesis.begun if fault.began <= at and (fault.ended or at + 1) > at]


def _matching_faults(claim, truth):
    key = claim.word, claim.target, claim.since
    return [fault for fault in truth.session.nemesis.begun if (fault.fault.word, fault.target, fault.began) == key]


def _subjects(cause, truth):
    """Return the machines that a cause is about, or None if it is about the whole cluster."""
    match cause:
        case claims.NoLeader() | claims.LeaderChanges():
            return None
        case claims.CutOff():
            return {*cause.ends, *cause.others}
        case claims.FaultActive():
            faults = _matching_faults(cause, truth)
            return {name for fault in faults for names in (fault.machines, *fault.pairs) for name in names}
    return {cause.node}


def move_made(claim, truth):
    if (claim.move, claim.at) not in [(own.move.text, own.due) for own in truth.session.operator.records if own.done]:
        yield "it did not"


def served_in_a_row(claim, truth):
    outcomes = [
        outcome
        for op, outcome in truth.requests(claim.product, claim.at - 2 * RECENT_US, claim.at, (claim.group,))
        if op.id >= claim.first and claim.kind in ("requests", "reads" if op.f in READ_OPERATIONS else "writes")
    ]
    if len(outcomes) < claim.count or {*outcomes} != {SERVED}:
        yield f"the outcomes were {Counter(outcomes)}"


def share_held(claim, truth):
    yield from differs("the share", claim.amount, sum(truth.service(claim.product).inspector.shares(claim.node)))


def replayed(claim, truth):
    if (count := len(truth.service(claim.product).cluster.recovery.replayed)) < claim.count:
        yield f"only {count} were replayed"


def refunded(claim, truth):
    judge = truth.service(claim.product).judge
    refunds = [op for op in judge.history.operations if op.id in judge.ticket_refunds and op.at >= claim.since]
    yield from differs("the count", claim.count, sum(op.completion == "ok" and not op.no for op in refunds))


CHECKS = {
    claims.MoveMade: move_made,
    claims.ServedInARow: served_in_a_row,
    claims.ShareHeld: share_held,
    claims.Replayed: replayed,
    claims.Refunded: refunded,
    claims.Healthy: healthy,
    claims.RequestsFailing: requests_failing,
    claims.ErrorReceived: error_received,
    claims.WrongAnswers: wrong_answers,
    claims.NodeDown: node_down,
    claims.NodeImpaired: node_impaired,
    claims.Backlog: backlog,
    claims.CutOff: cut_off,
    claims.NoMajority: no_majority,
    claims.Leader: leader,
    claims.TookOver: took_over,
    claims.NoLeader: no_leader,
    claims.LeaderChanges: leader_changes,
    claims.Diverged: diverged,
    claims.SeatsLeft: seats_left,
    claims.AwaitingReplay: awaiting_replay,
    claims.Routed: routed,
    claims.Culprit: culprit,
    claims.FaultActive: fault_active,
    claims.ShiftLost: shift_lost,
    preview_claims.QuorumOverlap: quorum_overlap,
}
