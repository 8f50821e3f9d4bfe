"""Decides which message a fault means. Its time names the cause, and its target the kind and the link.

1. At the time of a request, it means that request's messages, however late they are sent. An election or a leader's
   check serves no single request, and counts until the next step.
2. At the start or end of another fault, it means the messages from then until the next step.
3. At any other time, it means the messages from then on.
4. Heartbeats, their acks, and messages that the network drops as they leave never count.
5. A step within a tenth of a second is not yet the next one: it races with this one.
"""

from __future__ import annotations

from math import inf

from capgame.game.inspection import message_kind
from capgame.game.request_path import RequestPath
from capgame.game.service import Service
from capgame.levels.level import Level
from capgame.sim.causality import SentMessage
from capgame.sim.nemesis.message_target import CLIENT, MessageTarget
from capgame.sim.requests import CLIENT_PREFIX, Ping
from capgame.sim.stream import StreamAck
from capgame.strategies.progress import ELECTION_KINDS, MessageKind
from capgame.values.units import TENTH_US


class MessageSelector:
    """Finds the messages with one cause, kind and link. It takes all in the order of sending, at the time or later."""

    def __init__(self, service: Service, at: int, target: MessageTarget) -> None:
        self.matches: list[SentMessage] = []
        self._service, self._at, self._target = service, at, target
        self._paths: list[RequestPath] = []
        self._read_level()

    def observe(self, message: SentMessage) -> None:
        if message.sent_us < self._at:
            return
        service = self._service
        if self._level is not service.level:
            self._read_level()
        for operation_id in service.requests.operation_ids.get(self._at, [])[len(self._paths) :]:
            self._paths.append(RequestPath(service.cluster, service.judge.history.operations, operation_id))
        for path in self._paths:
            path.observe(message)
        if message.dropped or _ends(message) != (self._target.source, self._target.target):
            return
        if kind_of(service, message) is self._target.kind and self._has_cause(message):
            self.matches.append(message)

    def _read_level(self) -> None:
        self._level = level = self._service.level
        times = cause_times(level)
        self._follows_request = any(request.at == self._at for request in level.requests)
        later = (at for at in times if at > self._at + TENTH_US)
        self._until_us = min(later, default=inf) if self._at in times else inf

    def _has_cause(self, message: SentMessage) -> bool:
        subject = _subject(self._service, message)
        kind = kind_of(self._service, subject)
        if kind is MessageKind.HEARTBEAT or type(message.body) is StreamAck or subject.sent_us < self._at:
            return False
        if any(
            message in path.messages or subject in path.messages or message.call in path.messages
            for path in self._paths
        ):
            return True
        if message.sent_us >= self._until_us or (subject is message and kind is MessageKind.ACK):
            return False
        return not self._follows_request or kind in (*ELECTION_KINDS, MessageKind.CONFIRM)


def cause_times(level: Level) -> list[int]:
    """Return the times of the steps that can cause messages, in order."""
    starts = (fault.at for fault in level.faults if not fault.takes_message)
    ends = (fault.at + fault.for_us for fault in level.faults if fault.for_us)
    return sorted((*starts, *ends, *(request.at for request in level.requests)))


def kind_of(service: Service, message: SentMessage) -> MessageKind:
    if message.source.startswith(CLIENT_PREFIX) and not isinstance(message.payload, Ping):
        return MessageKind.REQUEST
    return message_kind(service.inspector, message.payload)


def target_of(service: Service, message: SentMessage) -> MessageTarget:
    return MessageTarget(kind_of(service, message), *_ends(message))


def identify(service: Service, message: SentMessage) -> tuple[int, MessageTarget] | None:
    """Return the time and target of a fault that means this recent message, or None if no fault can."""
    requests, target = service.requests, target_of(service, message)
    own = [sent.request.at for sent in reversed(requests.recent) if message in sent.path.messages]
    latest = [at for at in cause_times(service.level) if at <= message.sent_us][-1:]
    for at in (*own, *latest, _subject(service, message).sent_us):
        selector = MessageSelector(service, at, target)
        for earlier in requests.messages_since(at):
            selector.observe(earlier)
        if message in selector.matches:
            return at, target._replace(number=selector.matches.index(message) + 1)
    return None


def _subject(service: Service, message: SentMessage) -> SentMessage:
    """Return what an ack acknowledges, if that is known. Any other message is its own subject."""
    while kind_of(service, message) is MessageKind.ACK and (question := message.call or message.trigger):
        message = question
    return message


def _ends(message: SentMessage) -> tuple[str, str]:
    source, target = message.source, message.target
    return CLIENT if source.startswith(CLIENT_PREFIX) else source, CLIENT if target.startswith(
        CLIENT_PREFIX
    ) else target
