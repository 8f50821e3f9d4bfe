"""Reads, from an operation's traced messages, which replies a node had when it answered.

Nodes forget their replies once they have answered, and a record of them would slow down every run.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence

from capgame.checkers.history.operation import Operation
from capgame.sim.causality import SentMessage
from capgame.sim.requests import Ok, Read, Write
from capgame.strategies.progress import Tally


class Exchange:
    """The messages of an operation that were sent while its client waited. An `ask` is one that wants replies."""

    def __init__(self, op: Operation, messages: Sequence[SentMessage]) -> None:
        self._ended = op.ended
        self._messages = [message for message in messages if op.ended is None or message.sent_us <= op.ended]
        self._attempts = [message for message in self._messages if message.request is message]

    def sent(self, *types: type) -> list[SentMessage]:
        return [message for message in self._messages if type(message.payload) in types]

    def caused(self, *types: type) -> list[SentMessage]:
        """Like `sent`, without the messages of other requests that happen to carry this one's update."""
        return [message for message in self.sent(*types) if message.request in self._attempts]

    def log_entry(self, batch_type: type) -> tuple[SentMessage, int] | None:
        """Return the first batch (with `prev` and `entries`) that ships the request's latest entry, and its index."""
        identities = [attempt.body.identity for attempt in self._attempts]
        batches: dict[tuple[int, int], SentMessage] = {}
        for message in self.sent(batch_type):
            for index, (term, command) in enumerate(message.payload.entries, message.payload.prev + 1):
                if type(command) in (Read, Write) and command.identity in identities:
                    batches.setdefault((term, index), message)
        return (batches[max(batches)], max(batches)[1]) if batches else None

    @property
    def served_identity(self) -> int:
        """The identity of the first attempt that was answered with `Ok`, or 0."""
        for answer in self.sent(Ok):
            if answer.call is not None and answer.call in self._attempts:
                return int(answer.call.body.identity)
        return 0

    def has_succeeded(self, ask: SentMessage) -> bool:
        answer = self._answer(ask)
        return answer is not None and type(answer.body) is Ok

    def arrivals(self, ask: SentMessage, *types: type) -> list[SentMessage]:
        """Return the messages that arrived anywhere until the sender of `ask` answered, in that order."""
        arrived = sorted((sent for sent in self.sent(*types) if sent.received), key=lambda sent: sent.received[0])
        answer = self._answer(ask)
        if answer is None:
            return [sent for sent in arrived if self._ended is None or sent.received[0] <= self._ended]
        if answer.trigger in arrived:  # without jitter, further replies arrive in the same microsecond
            return arrived[: arrived.index(answer.trigger) + 1]
        decided_us = answer.trigger.received[-1] if answer.trigger else answer.sent_us  # a sync delays the sending
        return [sent for sent in arrived if sent.received[0] <= decided_us]

    def repliers(self, ask: SentMessage, counts: Callable[[SentMessage], bool], *types: type) -> tuple[str, ...]:
        replies = (reply for reply in self.arrivals(ask, *types) if reply.target == ask.source and counts(reply))
        return tuple(dict.fromkeys(reply.source for reply in replies))

    def tally(
        self, ask: SentMessage, name: str, nodes: tuple[str, ...], repliers: Sequence[str], needed: int
    ) -> tuple[str, Tally] | None:
        """Count the sender and `repliers`. Return None if it succeeded through replies that are on no path of ours."""
        replied = tuple(node for node in (ask.source, *repliers) if node in nodes)[:needed]
        if len(replied) < needed and self.has_succeeded(ask):
            return None
        return ask.source, Tally(name, nodes, replied, needed)

    def _answer(self, ask: SentMessage) -> SentMessage | None:
        for message in self._messages:
            answers_request = message.call is not None and type(message.call.body) in (Read, Write)
            if answers_request and message.source == ask.source and message.sent_us >= ask.sent_us:
                return message
        return None
