"""Picks one customer who has come to harm, and says in a few words what happened.

The kind of harm and the group are those of the last two seconds. Of their requests it is the first since a round
moment, so that the same customer stays for about three seconds, in a replay too.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from itertools import takewhile
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.history.operation import Operation
from capgame.checkers.registers.durability import stored_value
from capgame.game.scoring.meters import GROUP_WINDOW_US
from capgame.game.scoring.refusals import ResponseStatus, response_status
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.i18n import punctuate, tr, tr_prose
from capgame.sim.workloads.copies.reader import PictureKind
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US
from capgame.views.copy_picture import CustomerView, Mark
from capgame.views.shift.copies.amounts import describe_levels
from capgame.views.shift.copies.sight import Sight
from capgame.views.wording.anomalies import anomaly_name, uses_fresh_keys
from capgame.views.wording.values import displayed_number, format_value, item_names

TURN_US = 3 * SECOND_US
HARM_MESSAGES = {
    AnomalyKind.OVERSOLD: "copies.no-seat",
    AnomalyKind.NO_SEAT: "copies.no-seat",
    AnomalyKind.LOST_SEAT: "copies.no-seat",
    AnomalyKind.REFUND: "copies.refunded",
    AnomalyKind.OVERDRAFT: "copies.overdraft",
    AnomalyKind.DOUBLE_CHARGE: "copies.charged-twice",
    AnomalyKind.DOUBLE_EXECUTION: "copies.shared-lock",
    AnomalyKind.LEAK: "copies.leak",
    AnomalyKind.FALSE_DECLINE: "copies.false-decline",
}


class _Incident(NamedTuple):
    rank: int  # 0 is the worst
    at: int
    op: Operation
    anomaly: Anomaly | None = None

    @property
    def likeness(self) -> tuple[int, str, bool]:
        """What it shares with the incidents that it may stand for. A late answer can't stand for a missing one."""
        is_late = self.anomaly is None and response_status(self.op) is ResponseStatus.LATE
        return self.rank, self.op.group, is_late


def harmed_customer(session: Session, groups: Collection[str], sight: Sight | None) -> CustomerView | None:
    """Return a customer of these groups whose harm still goes on, or else one whose update was lost, or None.

    Without a `sight` of every replica, wrong answers are not known.
    """
    service = session.service
    now = session.now
    sees_all = sight is not None and not sight.hidden
    since_us = max((now // TURN_US - 1) * TURN_US, session.night_began_us)
    incidents = [*_unserved(service, since_us), *(_wrong_answers(service, since_us) if sees_all else ())]
    recent = (item for item in incidents if item.at > now - GROUP_WINDOW_US and item.op.group in groups)
    ongoing = {item.likeness for item in recent}
    candidates = (item for item in incidents if item.likeness in ongoing)
    incident = min(candidates, key=lambda item: (item.rank, item.at, item.op.id), default=None)
    if sight is not None and incident is None and (update := _lost_update(sight)):
        return _view(service, update, (_describe_loss(service, update),), is_wrong=True)
    if incident is None:
        return None
    if incident.anomaly is None:
        return _view(service, incident.op, (_describe_failure(incident.op),), is_wrong=False)
    return _view(service, incident.op, _describe_answer(service, incident.op, incident.anomaly), is_wrong=True)


def _view(service: Service, op: Operation, texts: tuple[str, ...], *, is_wrong: bool) -> CustomerView:
    person = service.level.debrief.nouns.people.get(op.f)
    who = tr_prose(person) if person else tr("copies.a-worker" if service.workload.takes_locks else "case.a-customer")
    return CustomerView(op.id, op.group, (punctuate("{}: {}", who, texts[0]), *texts), is_wrong)


def _unserved(service: Service, since_us: int) -> Iterator[_Incident]:
    now = service.timeline.now
    for op in takewhile(lambda op: op.at + op.deadline_us >= since_us, reversed(service.judge.history.operations)):
        if not op.in_time and not op.part_of and op.id not in service.judge.ticket_refunds:
            overdue_at = op.at + op.deadline_us + 1
            at = min(overdue_at, overdue_at if op.ended is None else op.ended)
            if since_us <= at <= now:
                yield _Incident(2, at, op)


def _wrong_answers(service: Service, since_us: int) -> Iterator[_Incident]:
    judge = service.judge
    for charge in takewhile(lambda charge: charge.anomaly.at >= since_us, reversed(judge.charges)):
        anomaly = charge.anomaly
        op_id = judge.ticket_refunds.get(anomaly.operations[0], anomaly.operations[0])
        if charge.price or anomaly.kind in HARM_MESSAGES:
            rank = 0 if anomaly.kind in HARM_MESSAGES else 1
            yield _Incident(rank, anomaly.at, judge.history.operations[op_id - 1], anomaly)


def _lost_update(sight: Sight) -> Operation | None:
    """Return the oldest update that is gone and not refunded, or None."""
    gone = (by_key for standing, by_key in sight.groups.items() if standing.mark in (Mark.LOST, Mark.WAITING))
    ids = set[int]().union(*(ids for by_key in gone for ids in by_key.values()))
    judge = sight.service.judge
    updates = (judge.history.operations[op_id - 1] for op_id in sorted(ids.difference(judge.ticket_refunds)))
    return next(updates, None)


def _describe_failure(op: Operation) -> str:
    status = response_status(op)
    if status is ResponseStatus.LATE:
        return tr("copies.late")
    return tr("copies.turned-away" if status is ResponseStatus.REFUSED else "copies.no-answer")


def _describe_loss(service: Service, update: Operation) -> str:
    reader = service.workload.reader
    if message_id := HARM_MESSAGES.get(reader.loss_kind(update, update.key)):
        return tr(message_id)
    if reader.picture is PictureKind.ITEMS:
        is_add = reader.amount(update, update.key) > 0
        return tr("copies.item-gone" if is_add else "copies.item-back", item=item_names(service, [update.value])[0])
    has_value = reader.stores_argument or reader.only_grows
    what = format_value(service, stored_value(update)) if has_value else service.workload.noun(update.f)
    return tr("copies.gone", what=what)


def _describe_answer(service: Service, op: Operation, anomaly: Anomaly) -> tuple[str, ...]:
    if anomaly.kind in HARM_MESSAGES:
        return (tr(HARM_MESSAGES[anomaly.kind]),)
    if anomaly.kind is not AnomalyKind.STALE_READ:
        return (anomaly_name(anomaly.kind, 1),)
    if op.f not in READ_OPERATIONS:
        return (tr("copies.false-decline" if op.no else "copies.old-data"),)
    return (*_describe_stale_read(service, op), tr("copies.old-data"))


def _describe_stale_read(service: Service, read: Operation) -> Iterator[str]:
    """Compare the answer with the updates that had been acknowledged when the read began."""
    reader, index = service.workload.reader, service.holdings.indexes.get(read.key)
    if index is None or not reader.spec.is_read_result(read.value):
        return
    if reader.picture is PictureKind.AMOUNT:
        seen, true = reader.level(read.value), reader.direction * index.total_before(read.called)
        for wording in describe_levels(service, [seen]) if seen != true else ():
            text = tr("copies.saw", seen=wording, true=describe_levels(service, [true])[-1])
            # The replicas show the total of all keys.
            yield punctuate("{} ({})", text, read.key) if len(service.holdings.indexes) > 1 else text
    elif reader.stores_argument and type(read.value) is int:
        write = next((op for op in reversed(index.acknowledged) if (op.returned or 0) < read.called), None)
        if write is None or stored_value(write) == read.value:
            return
        if uses_fresh_keys(service):
            yield tr("copies.not-found", what=format_value(service, stored_value(write)))
            return
        old, new = ("{}{}".format(*displayed_number(service, value)) for value in (read.value, stored_value(write)))
        if old in (named := format_value(service, read.value)):
            yield tr("copies.saw", seen=named, true=new)
        yield tr("copies.saw", seen=old, true=new)
