"""Checks that each node which a reason for wrong answers names did what it says, and before those answers."""

from __future__ import annotations

import sys

from capgame.analyses.account import reasons
from capgame.checkers.history.operation import OK
from capgame.strategies.mechanisms import OLD_ANSWERS
from capgame.values.sequential import INITIAL_VALUE, JOB, READ_OPERATIONS
from tests.oracle.explained import ExplainedRequests
from tests.oracle.replay import LOOK_EVERY_US


class WrongAnswers(ExplainedRequests):
    """The charged requests that an item's reason is about."""

    def __init__(self, item, night):
        super().__init__(item, night)
        is_answer = [op.f in READ_OPERATIONS or bool(op.no) or item.kind in OLD_ANSWERS for op in self.explained]
        # An update may be lost at any time, but an answer is wrong when it is given.
        self.until_us = max(op.ended for op in self.explained) if all(is_answer) else sys.maxsize

    def acknowledged_by(self, node):
        updates = [op for op in self.history if op.f not in READ_OPERATIONS and op.completion is OK]
        return [op for op in updates if op.node == node and op.at <= self.until_us]

    def takeovers_of(self, node):
        """Return the looks at which the node had just taken over, in time to matter."""
        takeovers = self.watched.takeovers(self.product)[1:]
        return [at for at, name in takeovers if name == node and at - LOOK_EVERY_US <= self.until_us]


def _took_over_without_updates(reason, answers):
    node, acknowledger = reason.nodes[0], dict(reason.details)["acknowledger"]
    times = answers.takeovers_of(node)
    if reason.took_over_after_shift:
        status = answers.service.statuses()[node]
        if answers.until_us < answers.watched.end_us or not status.leads:
            yield f"{node} did not take over after the shift, or that came after the answers"
        times = [answers.watched.end_us]
    if not times:
        yield f"{node} had not taken over"
    elif not any(_lacked_update(answers, node, acknowledger, at) for at in times):
        yield f"every update that {acknowledger} had acknowledged had reached {node}"


def _lacked_update(answers, node, acknowledger, at):
    received = answers.watched.writes_received(answers.product, node, at - LOOK_EVERY_US)
    updates = [op for op in answers.acknowledged_by(acknowledger) if op.at < at]
    if any(op.id not in received for op in updates):
        return True
    # An update that arrives out of order is dropped, which shows only in the length of the log.
    moments = [moment for _, moment in answers.watched.moments(answers.product, 0, at - 1)]
    return bool(updates) and _log_length(moments, node) < _log_length(moments, acknowledger)


def _log_length(moments, node):
    """Return the length of a node's log when it was last seen running."""
    statuses = [moment.machines[node].status for moment in moments if moment.machines[node].status]
    return statuses[-1].newest


def _kept_acknowledging(reason, answers):
    details = dict(reason.details)
    if not any(abs(at - details["at_us"]) <= LOOK_EVERY_US for at in answers.takeovers_of(details["rival"])):
        yield f"{details['rival']} did not take over then"
    later = [op for op in answers.acknowledged_by(reason.nodes[0]) if op.ended >= details["at_us"]]
    received = answers.watched.writes_received(answers.product, details["rival"], details["at_us"])
    if all(op.id in received for op in later):
        yield f"{reason.nodes[0]} acknowledged nothing after that which {details['rival']} lacked"


def _read_when_deposed(reason, answers):
    node = reason.nodes[0]
    reads = [op for op in answers.explained if op.node == node]
    if not any(_was_left_behind(answers, node, op) for op in reads):
        yield f"{node} answered none of them after the others had moved on"
    drifting = dict(reason.details).get("drifting")
    clocks = [active for active in answers.session.nemesis.begun if active.began < answers.until_us]
    if drifting and not any(drifting in active.machines and active.fault.amount("drift") for active in clocks):
        yield f"{drifting}'s clock had not drifted"


def _was_left_behind(answers, node, read):
    moments = answers.watched.moments(answers.product, 0, read.ended + LOOK_EVERY_US)
    statuses = [machine.status for _, moment in moments for machine in moment.machines.values() if machine.status]
    _, before = answers.watched.moments(answers.product, read.at, read.at)[0]
    own = before.machines[node].status
    return own is None or any(status.epoch > own.epoch for status in statuses)


def _answered(reason, answers):
    for node in reason.nodes:
        if not any(op.node == node for op in answers.explained):
            yield f"{node} gave none of these answers"


def _answered_while_behind(reason, answers):
    yield from _answered(reason, answers)
    service = answers.service
    if not (service.config.strategy.leaderless and service.workload.reader.stores_argument):
        return
    for read in answers.explained:
        arrivals = answers.watched.first_arrivals(answers.product, read.key)
        written_us = -1 if read.value == INITIAL_VALUE else arrivals[read.value]
        has_later_write = any(written_us < at <= read.ended for at in arrivals.values())
        if not has_later_write and not _lacked_overlapping_write(answers, read):
            yield f"{read.node} answered request {read.id} with the latest write that any replica had taken"


def _lacked_overlapping_write(answers, read):
    """Return whether a write that arrived earlier may still be the winner, and the read's node had never shown it."""
    of_key = [op for op in answers.history if op.key == read.key and op.at < read.ended]
    shown = {op.value for op in of_key if op.node == read.node and op.completion is OK and op.ended <= read.at}
    returned_elsewhere = {op.value for op in answers.history if op.key == read.key and op.f in READ_OPERATIONS}
    writes = {op.value: op for op in of_key if op.f not in READ_OPERATIONS and op.value in returned_elsewhere}
    source = writes.get(read.value)
    unseen = [write for value, write in writes.items() if value not in shown and write is not source]
    return source is not None and any(source.at <= _open_until(write) for write in unseen)


def _writes_overlapped(_reason, answers):
    for read in answers.explained:
        writes = [op for op in answers.history if op.f not in READ_OPERATIONS and op.key == read.key]
        [source] = [op for op in writes if op.value == read.value]
        others = [op for op in writes if op is not source and op.at < read.at]
        if not any(op.at <= _open_until(source) and source.at <= _open_until(op) for op in others):
            yield f"no write overlapped the one that request {read.id} returned"


def _open_until(write):
    return write.ended if write.completion is OK else sys.maxsize


def _forced_apart(reason, answers):
    looks = answers.watched.moments(answers.product, 0, answers.watched.end_us)
    machines = [moment.machines[name] for _, moment in looks for name in reason.voters]
    memberships = [set(machine.status.voters or machine.status.members) for machine in machines if machine.status]
    if set(reason.voters) not in memberships or set(reason.voters) == set(answers.service.cluster.members):
        yield f"{reason.voters} never were a cluster of their own"
    yield from _answered(reason, answers)


def _took_updates(reason, answers):
    for node in reason.nodes:
        if not any(node in (op.node, op.asked) for op in answers.history if op.f not in READ_OPERATIONS):
            yield f"{node} took no update"


def _crashed_after_acknowledging(reason, answers):
    node = reason.nodes[0]
    first_us = min((op.at for op in answers.acknowledged_by(node)), default=sys.maxsize)
    moments = answers.watched.moments(answers.product, first_us, answers.until_us)
    was_replaced = any(node in change.wiped for change in answers.session.nemesis.changes)
    if not was_replaced and all(moment.machines[node].status for _, moment in moments):
        yield f"{node} did not crash after it had acknowledged an update"


def _lost_disks(reason, answers):
    faults = [active for active in answers.session.nemesis.begun if active.began <= answers.until_us]
    changes = [change for change in answers.session.nemesis.changes if change.at <= answers.until_us]
    for node in reason.nodes:
        was_wiped = any(node in change.wiped for change in changes)
        lied = any(active.fault.word == "lose-sync" and node in active.machines for active in faults)
        if not was_wiped and not (lied and any(node in change.stopped for change in changes)):
            yield f"{node} had lost nothing from its disk"


def _names_no_node(_reason, _answers):
    return ()


MECHANISM_CHECKS = {
    "lossy-failover": _took_over_without_updates,
    "async-fallback": _took_over_without_updates,
    "two-leaders": _kept_acknowledging,
    "deposed-reader": _read_when_deposed,
    "outlived-lease": _read_when_deposed,
    "own-copy": _answered_while_behind,
    "stale-mode": _answered_while_behind,
    "no-write-back": _answered,
    "skewed-timestamps": _took_updates,
    "overdrawn-share": _took_updates,
    "not-persisted": _crashed_after_acknowledging,
    "lost-disk": _lost_disks,
    **dict.fromkeys(
        (
            "no-overlap",
            "stand-ins",
            "failed-writes",
            "repeated-retry",
            "overwritten",
            "merged-siblings",
            "uncoordinated",
        ),
        _names_no_node,
    ),
}


def _mechanism(reason, answers):
    return MECHANISM_CHECKS[reason.name](reason, answers)


def _still_led(reason, answers):
    for node in reason.nodes:
        if not answers.service.cluster.machines[node].node.view().leads:
            yield f"{node} did not lead in the end"


def _outlived_lease(reason, answers):
    grants = [op for op in answers.history if op.f != JOB and op.completion is OK]
    jobs = [op for op in answers.history if op.f == JOB]
    granted_us = {op.ended for op in grants}
    if reason.held_us <= reason.ttl_us or not any(job.at - reason.held_us in granted_us for job in jobs):
        yield "no job was sent so long after a grant"


CHECKS = {
    reasons.MechanismSeen: _mechanism,
    reasons.NoSeatLeft: _answered,
    reasons.OverlappingWrites: _writes_overlapped,
    reasons.ForcedCluster: _forced_apart,
    reasons.LastingFork: _still_led,
    reasons.ExpiredLease: _outlived_lease,
    reasons.DirtyReads: _names_no_node,  # `causes.dirty_reads_behind` checks its nodes
}


def did_as_said(item, night):
    return CHECKS[type(item.reason)](item.reason, WrongAnswers(item, night))
