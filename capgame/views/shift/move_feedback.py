"""Says for a few seconds what has followed the player's latest moves.

Feedback is measured, never predicted. A move gets the credit for served requests only if it bears on them and nothing
else explains them. Where a level can hide a fault, no move does: withholding the credit would reveal the fault's end.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from capgame.checkers.events import took_effect
from capgame.checkers.history.operation import Operation
from capgame.game.operator.console import MoveRecord
from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import ReasonCode, as_reason, join_sentences, punctuate, tr, tr_term
from capgame.sim.moves import Move, MoveKind
from capgame.sim.moves.verbs import MoveTrait
from capgame.sim.nemesis.runner import ActiveFault
from capgame.values.units import SECOND_US
from capgame.views.claims import Condition, Leader, MoveMade, NodeImpaired, Refunded, Replayed, ServedInARow, ShareHeld
from capgame.views.shift.aftermath import can_hide_faults, visible_ledger
from capgame.views.shift.copies.counts import format_amount
from capgame.views.shift.headline import choose_alarm, group_label
from capgame.views.shift.relief import Relief, RequestKind, find_relief
from capgame.views.shift.state import Misses, ObservedState, Traffic
from capgame.views.shift.view import Headline, NodeState
from capgame.views.shift.visibility import VisibilityFilter

FEEDBACK_US = 5 * SECOND_US


class Feedback(NamedTuple):
    headline: Headline
    covers: tuple[Traffic, ...] = ()  # the groups whose misses are over, or are what it reports


def with_move_feedback(headline: Headline, session: Session, state: ObservedState) -> Headline:
    """Replace the headline with feedback, if there is any. Beside trouble that goes on, the feedback is a note."""
    records = _recent_moves(session, state.now)
    if not records or headline.hopeless:
        return headline
    feedback = [*_report_effects(session, state, records), *_served_groups(session, state, records)]
    if not feedback:
        return headline
    feedback.sort(key=lambda item: item.headline.mood != "good")  # good news first
    answer, *others = (item.headline for item in feedback)
    alarm = choose_alarm(state, _without_covered_misses(state, feedback))
    if alarm is not None:
        return _with_note(alarm, answer)
    has_new_fault = any(fault.claim.since > records[0].due for fault in state.faults)
    if has_new_fault or state.loss in headline.claims:
        return _with_note(headline, answer)
    if others and others[0] != answer:
        return _with_note(answer, others[0])
    return answer


def _recent_moves(session: Session, now: int) -> list[MoveRecord]:
    """Return the moves that have just taken effect, newest first, without probes."""
    return [
        record
        for record in reversed(session.operator.records)
        if record.done and now - record.due < FEEDBACK_US and record.move.verb != MoveKind.PROBE
    ]


def _report_effects(session: Session, state: ObservedState, records: Sequence[MoveRecord]) -> Iterator[Feedback]:
    """Yield the visible effect of each move whose verb has an entry in `_REPORTS`."""
    for record in records:
        report = _REPORTS.get(record.move.verb)
        if report is not None and (feedback := report(session, state, record)):
            yield feedback


def _without_covered_misses(state: ObservedState, feedback: Sequence[Feedback]) -> tuple[Traffic, ...]:
    """Return every group's traffic, without the misses that the feedback accounts for."""
    covered = [traffic for item in feedback for traffic in item.covers]
    return tuple(replace(traffic, misses=Misses()) if traffic in covered else traffic for traffic in state.traffic)


def _with_note(headline: Headline, note: Headline) -> Headline:
    return headline._replace(note=note.tag, claims=(*headline.claims, *note.claims))


def _served_groups(session: Session, state: ObservedState, records: Sequence[MoveRecord]) -> Iterator[Feedback]:
    """Yield the groups in sight that are served again, those of the shown product first."""
    since = records[-1].due - GROUP_WINDOW_US
    for service in sorted(session.services, key=lambda service: service.name != state.product):
        judge = service.judge
        for traffic in state.traffic:
            if traffic.product != service.name or judge.meters.missed_at.get(traffic.group, since) <= since:
                continue
            operations = judge.history.operations
            requests = [
                op
                for op in operations[bisect_left(operations, since, key=lambda op: op.at) :]
                if op.group == traffic.group and not op.part_of and op.id not in judge.ticket_refunds
            ]
            reliefs = [
                (record, relief) for record in records if (relief := find_relief(requests, record.due, state.now))
            ]
            credited = next((pair for pair in reliefs if _deserves_credit(session, service, *pair)), None)
            if credited:
                yield _describe_relief(state, traffic, credited[1], credited[0])
            elif reliefs and traffic.misses.total:
                yield _describe_relief(state, traffic, reliefs[0][1], None)


def _deserves_credit(session: Session, service: Service, record: MoveRecord, relief: Relief) -> bool:
    """Return whether the move alone explains the relief: no unrelated heal or takeover came at about that time."""
    if can_hide_faults(session):
        return False
    faults = session.nemesis.begun
    lifted = [active for active in faults if _is_lifted_by(active, record)]
    if not lifted and not _bears_on(record.move, service, relief):  # lifting a fault can help any node's customers
        return False
    first = relief.served[0]
    # A move may fail requests itself while it is under way, and ending that is no help.
    if _was_served(service, first, record.at) or _was_served(service, first, record.due):
        return False
    heals = _unrelated_heal_times(faults, lifted)
    takeovers = _unrelated_takeover_times(service, record, has_lifted_fault=bool(lifted))
    earliest = record.at - GROUP_WINDOW_US
    latest = first.ended or first.at
    return not any(earliest <= at <= latest for at in heals + takeovers)


def _unrelated_heal_times(faults: Sequence[ActiveFault], lifted: Sequence[ActiveFault]) -> list[int]:
    """Return when the faults ended, or, for those that a move has `lifted`, when they would have ended without it."""
    times = []
    for active in faults:
        if active in lifted:
            if active.fault.for_us is not None:
                times.append(active.fault.at + active.fault.for_us)
        elif active.ended is not None:
            times.append(active.ended)
    return times


def _unrelated_takeover_times(service: Service, record: MoveRecord, *, has_lifted_fault: bool) -> list[int]:
    """Return the times of the changes of leader that the move does not explain."""
    move = record.move
    times = []
    for takeover in service.cluster.takeovers[1:]:
        is_appointed = move.row.has_trait(MoveTrait.PICKS_LEADER) and takeover.node in move.args
        may_cause = is_appointed or has_lifted_fault  # a restored majority elects whom it likes
        if takeover.at < record.due or not may_cause:
            times.append(takeover.at)
    return times


def _is_lifted_by(active: ActiveFault, record: MoveRecord) -> bool:
    """Return whether the move ended the fault, or freed one of its machines."""
    move = record.move
    had_ended = active.ended is not None and active.ended < record.due
    if active.began > record.due or had_ended:
        return False
    if move.verb == MoveKind.MEND:
        return active.ended == record.due
    return move.row.boots and move.args[0] in active.stopped_nodes


def _was_served(service: Service, request: Operation, at: int) -> bool:
    """Return whether the last such request before `at` was served."""
    earlier = (op for op in reversed(service.judge.history.operations) if op.at < at)
    return next((op.in_time for op in earlier if (op.group, op.f) == (request.group, request.f)), False)


def _bears_on(move: Move, service: Service, relief: Relief) -> bool:
    """Return whether the move acted on the served requests' group, on their leader or on a node that they asked."""
    if move.verb == MoveKind.ROUTE:
        return move.args[0] == relief.served[0].group
    if move.row.has_trait(MoveTrait.PICKS_LEADER):
        return service.leader_name() in move.args
    if move.verb == MoveKind.READS and relief.kind is RequestKind.WRITES:
        return False
    return move.row.has_trait(MoveTrait.HELPS_LOCALLY) and any(op.asked in move.args for op in relief.served)


def _describe_relief(state: ObservedState, traffic: Traffic, relief: Relief, cause: MoveRecord | None) -> Feedback:
    served = ServedInARow(
        traffic.product, traffic.group, relief.kind, relief.served[0].id, len(relief.served), state.now
    )
    tag = tr(f"headline.tag-again-{relief.kind}", group=group_label(traffic))
    if traffic.product:
        tag = punctuate("{}: {}", traffic.product.upper(), tag)
    sentence = tr(f"headline.again-{relief.kind}", number=served.count)
    if relief.others_fail:
        others = "headline.writes-still-fail" if relief.kind is RequestKind.READS else "headline.reads-still-fail"
        sentence = join_sentences(sentence, tr(others))
    if cause is None:
        return Feedback(Headline(tag, "you", sentence, claims=(served,)), (traffic,))
    made = MoveMade(cause.move.text, cause.due)
    sentence = tr("headline.after-move", move=made.move, outcome=sentence)
    return Feedback(Headline(f"✓ {tag}", "good", sentence, claims=(made, served)), (traffic,))


def _report_freeze(_session: Session, state: ObservedState, record: MoveRecord) -> Feedback | None:
    node = state.nodes.get(record.move.args[0])
    if node is None or node.state != NodeState.FROZEN:
        return None
    frozen = NodeImpaired(state.product, node.name, state.now, Condition.FROZEN)
    tag, sentence = tr("headline.tag-frozen", node=node.name.upper()), tr("headline.frozen", node=node.name)
    return Feedback(Headline(tag, "you", sentence, claims=(frozen,)), _refused_by_freeze(state, node.name))


def _report_thaw(_session: Session, state: ObservedState, record: MoveRecord) -> Feedback | None:
    node = state.nodes.get(record.move.args[0])
    if node is None or node.state != NodeState.OK or not (refused := _refused_by_freeze(state, node.name)):
        return None
    tag, sentence = tr("headline.tag-thawed", node=node.name.upper()), tr("headline.thawed", node=node.name)
    return Feedback(Headline(tag, "you", sentence, claims=(MoveMade(record.move.text, record.due),)), refused)


def _refused_by_freeze(state: ObservedState, node: str) -> tuple[Traffic, ...]:
    reasons = ((traffic, as_reason(traffic.misses.error)) for traffic in state.own_traffic)
    return tuple(own for own, why in reasons if why and why.code is ReasonCode.FROZEN and why.params["node"] == node)


def _report_leader(_session: Session, state: ObservedState, record: MoveRecord) -> Feedback | None:
    node = state.nodes.get(record.move.args[0])
    if node is None or not (node.leads and state.sees_every_role):
        return None
    tag = tr("headline.tag-leads", node=node.name.upper())
    sentence = tr("headline.leads", node=node.name, role=tr_term(node.role))
    return Feedback(Headline(tag, "you", sentence, claims=(Leader(state.product, node.name, state.now),)))


def _report_share(session: Session, state: ObservedState, record: MoveRecord) -> Feedback | None:
    name, service = record.move.args[1], session.service
    shares = service.inspector.shares(name) if name in VisibilityFilter(session).visible_statuses() else None
    if shares is None:
        return None
    held = ShareHeld(state.product, name, state.now, sum(shares))
    sentence = tr("headline.share", node=name, amount=format_amount(held.amount, money=service.workload.words.money))
    return Feedback(Headline(tr("headline.tag-share", node=name.upper()), "you", sentence, claims=(held,)))


def _report_replay(session: Session, state: ObservedState, record: MoveRecord) -> Feedback | None:
    totals = visible_ledger(session, VisibilityFilter(session)) if "replay" in record.move.args else None
    if totals is None or not totals.replayed:
        return None
    replayed = Replayed(state.product, state.now, totals.replayed)
    tag = tr("headline.tag-replayed", number=replayed.count)
    return Feedback(Headline(tag, "you", tr("headline.replayed"), claims=(replayed,)))


def _report_refund(session: Session, state: ObservedState, record: MoveRecord) -> Feedback | None:
    judge = session.judge
    refunds = (judge.history.operations[op_id - 1] for op_id in judge.ticket_refunds)
    count = sum(op.at >= record.due and took_effect(op) for op in refunds)
    if not count:
        return None
    refunded = Refunded(state.product, record.due, state.now, count)
    tag = tr("headline.tag-refunded", number=count)
    return Feedback(Headline(tag, "you", tr("headline.refunded"), claims=(refunded,)))


# Only the result can tell whether these moves were wise, so their feedback states the effect without praise.
_REPORTS: dict[str, Callable[[Session, ObservedState, MoveRecord], Feedback | None]] = {
    MoveKind.FREEZE: _report_freeze,
    MoveKind.THAW: _report_thaw,
    MoveKind.PROMOTE: _report_leader,
    MoveKind.TRANSFER: _report_leader,
    MoveKind.REBALANCE: _report_share,
    MoveKind.RECONCILE: _report_replay,
    MoveKind.REFUND: _report_refund,
}
