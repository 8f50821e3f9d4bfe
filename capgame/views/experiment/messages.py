"""An experiment's messages as the map shows them, and in plain words."""

from __future__ import annotations

from capgame.game.message_selection import target_of
from capgame.i18n import punctuate, tr
from capgame.sim.nemesis.descriptions import describe_unmet, fault_tag
from capgame.sim.requests import CLIENT_PREFIX
from capgame.strategies.progress import MessageKind
from capgame.values.units import SECOND_US
from capgame.views.experiment.activity import Activity, ShownMessage
from capgame.views.requests import LabelledMessage
from capgame.views.sequence.fields import describe_body
from capgame.views.wording.messages import describe_rejection, describe_sending, message_label

HELD_AT = 0.5  # of the way
UNMET_AFTER_US = 3 * SECOND_US // 2  # until then, a round of gossip may still send the message


def label_messages(activity: Activity) -> tuple[LabelledMessage, ...]:
    return tuple(_label(activity, message) for message in activity.on_map)


def message_caption(activity: Activity) -> str:
    """Describe the newest message in flight or, when all is quiet, the last step that has met none."""
    if shown := activity.in_flight:
        last = shown[-1]
        if last.sent.rejection:
            return describe_rejection([last.sent.source], last.sent.target, last.sent.rejection)
        alike = (message for message in shown if (message.sent.source, message.kind) == (last.sent.source, last.kind))
        return _describe_sending(last, sorted({message.sent.target for message in alike}))
    session = activity.session
    unmet = [fault for fault in session.message_faults.unmet if fault.at + UNMET_AFTER_US <= session.now]
    return describe_unmet(unmet[-1]) if unmet and not activity.unanswered else ""


def message_title(activity: Activity, message: ShownMessage) -> str:
    """Return `copy n1→n2`, or `copy n1→n2 (held)`."""
    return _with_fate(activity, message, target_of(activity.service, message.sent).label)


def describe_message(message: ShownMessage) -> str:
    """Return `n1 copies data to n2: copy x=7 (term 2)`, or the reason if it is a refusal."""
    if message.sent.rejection:
        return describe_rejection([message.sent.source], message.sent.target, message.sent.rejection)
    body = describe_body(message.sent.payload, message.kind, is_forwarded=message.kind is MessageKind.FORWARD)
    return punctuate("{}: {}", _describe_sending(message, [message.sent.target]), body)


def _label(activity: Activity, message: ShownMessage) -> LabelledMessage:
    """Return a message as the map draws it: its label, how far it has come, and whether it is lost or held."""
    sent, is_held = message.sent, activity.is_held(message)
    progress = (activity.session.now - sent.sent_us) / max(1, sent.arrives_us - sent.sent_us)
    return LabelledMessage(
        sent.source,
        sent.target,
        _with_fate(activity, message, message_label(message.kind, message.class_name, sent.rejection)),
        min(progress, HELD_AT) if is_held else progress,
        not is_held and activity.will_be_lost(message),
        is_held,
        message.name,
    )


def _with_fate(activity: Activity, message: ShownMessage, label: str) -> str:
    taken = activity.session.message_faults.taken.get(message.sent)
    return punctuate("{} ({})", label, fault_tag(taken.fault)) if taken else label


def _describe_sending(message: ShownMessage, targets: list[str]) -> str:
    ends = (message.sent.source, *targets)
    source, *names = (tr("experiment.the-client") if end.startswith(CLIENT_PREFIX) else end for end in ends)
    return describe_sending(message.kind, message.class_name, source, names)
