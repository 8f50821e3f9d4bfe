"""The messages in flight that an experiment doesn't slow down for: repeats, routine repair and heartbeats.

A stopped picture has them too, because they still arrive after a step that is made on it.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.game.message_selection import kind_of
from capgame.strategies.progress import MessageKind
from capgame.views.experiment.activity import Activity, ShownMessage
from capgame.views.requests import LabelledMessage
from capgame.views.shift.view import ShiftView
from capgame.views.wording.messages import message_label


def background_messages(activity: Activity, *, heartbeats: bool) -> list[ShownMessage]:
    """Return the messages between nodes that will arrive, but are not `on_map`. Acks count as `heartbeats`."""
    service = activity.service
    machines = service.cluster.machines
    on_map = {message.sent for message in activity.on_map}
    messages = []
    for sent in service.requests.in_flight:
        if sent in on_map or sent in activity.session.message_faults.taken:
            continue
        if sent.source not in machines or sent.target not in machines:
            continue
        message = ShownMessage(sent, kind_of(service, sent))
        if message.kind in (MessageKind.HEARTBEAT, MessageKind.ACK) and not heartbeats:
            continue
        if not activity.will_be_lost(message):
            messages.append(message)
    return messages


def with_background(view: ShiftView, activity: Activity, *, heartbeats: bool) -> ShiftView:
    """Add the `background_messages` to a view. They come first, so the others' labels take precedence."""
    assert view.requests is not None, "`with_requests` comes first"
    labelled = [_label(message, view.now) for message in background_messages(activity, heartbeats=heartbeats)]
    requests = replace(view.requests, messages=(*labelled, *view.requests.messages))
    return replace(view, requests=requests)


def _label(message: ShownMessage, now: int) -> LabelledMessage:
    """Return a message as the map draws it, with its label and how far it has come."""
    sent = message.sent
    label = message_label(message.kind, message.class_name)
    progress = (now - sent.sent_us) / (sent.arrives_us - sent.sent_us)
    return LabelledMessage(sent.source, sent.target, label, progress, lost=False, held=False, name=message.name)
