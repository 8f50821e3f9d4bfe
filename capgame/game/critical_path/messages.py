"""The messages that were sent while one request was open, and the chain among them that its reply waited for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence

from capgame.sim.causality import SentMessage
from capgame.sim.requests import Ok, Read, Write
from capgame.sim.stream import StreamAck

MIN_STAY_US = 3_000  # a shorter stay in a node, such as a disk's sync, is counted with the message before it
MIN_STAY_PERCENT = 5  # of the request's time; the same


class MessageIndex:
    """Looks messages up by their ends. `has_copy` says whether a node stores a key, by default the request's."""

    def __init__(
        self, messages: Sequence[SentMessage], nodes: Sequence[str], has_copy: Callable[[str, str], bool], total_us: int
    ) -> None:
        self.min_stay_us = max(MIN_STAY_US, total_us * MIN_STAY_PERCENT // 100)
        self._messages = messages
        self._nodes = nodes
        self._has_copy = has_copy
        self._sent_by: dict[str, list[SentMessage]] = defaultdict(list)
        self.sent_to: dict[str, list[SentMessage]] = defaultdict(list)
        for message in messages:
            if message.source != message.target:
                self._sent_by[message.source].append(message)
                self.sent_to[message.target].append(message)

    def questions(self, node: str, since_us: int, until_us: int) -> list[SentMessage]:
        """Return what a node sent to other nodes at or between these times, except for replies."""
        sent = (message for message in self._sent_by[node] if since_us <= message.sent_us <= until_us)
        to_nodes = (message for message in sent if message.target in self._nodes)
        return [message for message in to_nodes if message.call is None and type(message.body) is not StreamAck]

    def replies(self, questions: Sequence[SentMessage]) -> list[SentMessage]:
        """Return the replies to one node's questions. An acknowledgement need not be the reply to a call."""
        return [reply for reply in self.sent_to[questions[0].source] if (reply.call or reply.trigger) in questions]

    def in_order(self, names: Iterable[str]) -> tuple[str, ...]:
        """Return these nodes in the cluster's order, each once."""
        chosen = set(names)
        return tuple(name for name in self._nodes if name in chosen)

    def with_own_copy(self, question: SentMessage, peers: Iterable[str]) -> tuple[str, ...]:
        """Return the peers, and the node that asked them unless the key is stored only elsewhere."""
        node = question.source
        return self.in_order((node, *peers) if self._has_copy(node, key_of(question)) else peers)

    def chain(self, attempt: SentMessage, reply: SentMessage) -> list[SentMessage]:
        """Return the messages from an attempt to its reply, each of which the next one waited for."""
        chain = [reply]
        while chain[-1] is not attempt:
            causes = self._causes(attempt, chain[-1])
            if not causes:  # a node worked for the attempt without a traced message
                return [attempt, reply]
            chain += causes
        return chain[::-1]

    def _causes(self, attempt: SentMessage, message: SentMessage) -> list[SentMessage]:
        """Return what one of the attempt's messages waited for, latest first, back to another of its messages."""
        trigger, call = message.trigger, message.call
        if trigger is not None and trigger.request is attempt:
            return [trigger]
        if call is not None and is_request(call) and type(message.body) is not Ok:  # the node gave up
            return [call]
        if trigger is None:
            start = self._last_taken(attempt, message) or call
        else:
            start = call or self._last_taken(attempt, message)
        return [] if start is None else self._shared_causes(start, trigger) or [start]

    def _shared_causes(self, start: SentMessage, trigger: SentMessage | None) -> list[SentMessage]:
        """Follow messages that serve other requests too, from `trigger` back to one of the attempt's own.

        The node has been waiting since it took `start`. Return nothing if these messages were under way before that.
        """
        attempt = start.request
        shared = []
        while trigger is not None and trigger.source in self._nodes and is_taken(start, trigger.sent_us):
            shared.append(trigger)
            if trigger.request is attempt:
                return shared
            if trigger.source == start.target:
                return [*shared, start]
            trigger = trigger.trigger or self._last_taken(attempt, trigger)  # as for an ack that a timer sends
        return []

    def _last_taken(self, attempt: SentMessage | None, message: SentMessage) -> SentMessage | None:
        """Return the last of the attempt's messages that a node had taken when it sent `message`."""
        own = (other for other in self.sent_to[message.source] if other.request is attempt)
        taken = [other for other in own if is_taken(other, message.sent_us) and self._is_before(other, message)]
        return max(taken, key=lambda other: other.received[0], default=None)

    def _is_before(self, message: SentMessage, other: SentMessage) -> bool:
        if message.sent_us != other.sent_us:
            return message.sent_us < other.sent_us
        return self._messages.index(message) < self._messages.index(other)


def is_request(message: SentMessage) -> bool:
    """Return whether it is a customer's request, or one that a node forwards."""
    return type(message.body) in (Read, Write)


def is_taken(message: SentMessage, by_us: int) -> bool:
    """Return whether its target had begun to handle it by this time."""
    return bool(message.received) and message.received[0] <= by_us


def taken_us(message: SentMessage) -> int:
    """Return when its target began to handle it, or when it arrived if no node did, as when a full queue refuses it."""
    return message.received[0] if message.received else message.arrives_us


def key_of(message: SentMessage) -> str:
    """Return the key that a message names, or "". A request may read several keys, each from its own replicas."""
    key = getattr(message.payload, "key", "")
    return key if isinstance(key, str) else ""
