"""What a request did that the map can't show once it is over: a repair, a retransmission, or a stamp that lost."""

from __future__ import annotations

from capgame.checkers.history.operation import OK, Operation
from capgame.game.inspection import ask
from capgame.game.requests import SentRequest
from capgame.game.service import Service
from capgame.i18n import join_names, tr
from capgame.strategies.stored import Stamped
from capgame.values.sequential import WRITE
from capgame.values.units import format_seconds
from capgame.views.copy_picture import Mark
from capgame.views.experiment.answers import is_seen_lost
from capgame.views.shift.view import ShiftView


def remark_on(service: Service, sent: SentRequest) -> str:
    """Return one short sentence, or nothing."""
    if repaired := ask(service.inspector.repaired_by, sent.operation):
        return tr("experiment.read-repaired", nodes=join_names(repaired))
    return _describe_later_stamp(service, sent.operation) or _describe_retransmission(sent)


def remark_on_lost_sibling(service: Service, view: ShiftView) -> str:
    """Say why a write counts as lost although a node still draws it as a sibling, or return ""."""
    losers = [picture.node for picture in view.copies if picture.number(Mark.LOST)]
    if not losers:
        return ""
    for sent in reversed(service.requests.sent.values()):
        write = sent.operation
        if write.f != WRITE:
            continue
        values = [version.value for version in _stored_versions(service, losers[0], write.key)]
        if len(values) > 1 and write.value in values and is_seen_lost(view, service, write):
            return tr("experiment.lost-sibling", value=write.value)
    return ""


def _stored_versions(service: Service, node: str, key: str) -> list[Stamped]:
    items = ask(lambda: list(service.inspector.stored(node, [key]))) or ()
    return [item for item in items if isinstance(item, Stamped)]


def _describe_later_stamp(service: Service, op: Operation) -> str:
    """Say that a confirmed write lost to a version stamped later than its node's clock, or return "".

    The write loses as it arrives, so no node ever draws its stamp.
    """
    machine = service.cluster.machines.get(op.node or "")
    if op.f != WRITE or op.completion is not OK or op.ended is None or machine is None:
        return ""
    clock_us = machine.clock.wall - (service.timeline.now - op.ended)
    for item in _stored_versions(service, machine.name, op.key):
        if item.value != op.value and item.at_us and item.at_us > clock_us:
            return tr("experiment.later-stamp", clock=format_seconds(clock_us), stamp=format_seconds(item.at_us))
    return ""


def _describe_retransmission(sent: SentRequest) -> str:
    copies = [message for message, carries in sent.path.messages.items() if carries]
    stopped = {own.target: own.sent_us for own in copies if own.is_held or own.is_discarded}
    for message in copies:
        is_later = message.sent_us > stopped.get(message.target, message.sent_us)
        if is_later and message.received and message.request is not message:
            return tr("experiment.sent-again", source=message.source, target=message.target)
    return ""
