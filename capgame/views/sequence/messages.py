"""Finds the messages of the operations that prove an answer wrong, for any strategy."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from string import ascii_uppercase

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.operations import describe_operation
from capgame.checkers.registers.durability import stored_value
from capgame.game.request_path import RequestPath, names_key
from capgame.game.session import Session
from capgame.sim.auditor import AUDITOR_ENDPOINT
from capgame.sim.causality import SentMessage
from capgame.sim.requests import Write
from capgame.sim.stream import StreamAck
from capgame.values.sequential import CAS, READ_OPERATIONS, WRITE
from capgame.views.sequence.attempts import Attempts
from capgame.views.sequence.rows import LogBuilder
from capgame.views.sequence.view import MessageLog, MessageRow, RowKind
from capgame.views.wording.regions import client_label

MAX_OPERATIONS = 10  # a proof about a sum may name hundreds
MAX_RARE_MESSAGES = 16  # of one type; a type that is sent more often is taken for a heartbeat


def proof_operations(operations: Sequence[Operation], anomaly: Anomaly) -> list[Operation]:
    """Return the anomaly's operations and the writes of the values that they read, in order of invocation."""
    named = [operations[number - 1] for number in anomaly.operations[:MAX_OPERATIONS]]
    seen = [op.value for op in named if op.f in READ_OPERATIONS]
    writes = (op for op in operations if op.key == anomaly.key and op.f in (WRITE, CAS) and op.at <= anomaly.at)
    by_id = {op.id: op for op in (*named, *(op for op in writes if stored_value(op) in seen))}
    return [by_id[number] for number in sorted(by_id)]


class MessageRecording:
    """The messages of a part of a run, and the session that it ended with."""

    def __init__(self, session: Session, product: int, messages: Sequence[SentMessage], *, for_player: bool) -> None:
        service = session.services[product]
        self.operations = service.judge.history.operations
        self.attempts = Attempts(messages, self.operations)
        self._cluster = service.cluster
        self._now = session.now
        self._versions = service.workload.words.versions
        self._messages = [message for message in messages if type(message.body) is not StreamAck]
        self._builder = LogBuilder(session, service, self.attempts, for_player=for_player)

    def explain(self, anomaly: Anomaly, ops: Sequence[Operation], *, with_rare: bool = False) -> MessageLog:
        """Return the messages of `ops` up to the anomaly. `with_rare` adds those, such as votes, that none caused."""
        messages = [message for message in self._messages if message.sent_us <= anomaly.at]
        context = _rare_messages(messages) if with_rare else []
        if all(op.ended != anomaly.at for op in ops):  # no answer revealed it
            context += self._final_reads(anomaly.key)
        log = self._log_of(ops, context, 0 if with_rare else ops[0].at, anomaly.at)
        wrong = MessageRow(max((anomaly.at, *(row.at_us for row in log.rows))), str(anomaly.sentence), RowKind.WRONG)
        return replace(log, rows=(*log.rows, wrong))

    def follow(self, ops: Sequence[Operation], until_us: int) -> MessageLog:
        """Return the messages of `ops` up to a time."""
        return self._log_of(ops, (), ops[0].at, until_us)

    def _log_of(
        self, ops: Sequence[Operation], context: Sequence[SentMessage], since_us: int, until_us: int
    ) -> MessageLog:
        """Return the log of the operations' messages, lettered by operation, and of the unlettered `context`."""
        messages = [message for message in self._messages if message.sent_us <= until_us]
        lettered = list(zip(ascii_uppercase, ops, strict=False))
        labels = dict.fromkeys(context, "")
        for letter, op in lettered:
            for message in self._related(op, messages):
                if not labels.get(message) or self.attempts.caused(op, message):
                    labels[message] = letter
        shown = [message for message in self._messages if message in labels]
        legend = tuple(
            (letter, str(describe_operation(op, self._versions, who=client_label(op)))) for letter, op in lettered
        )
        return replace(self._builder.build(shown, labels, since_us, until_us), legend=legend)

    def everything(self, since_us: int, key: str = "") -> MessageLog:
        """Return all messages from `since_us` on, or those about one key."""
        messages = [message for message in self._messages if message.sent_us >= since_us]
        if key:
            messages = [message for message in messages if names_key((message.request or message).body, key)]
        return self._builder.build(messages, {}, since_us, self._now)

    def delivered_attempts(self, update: Operation) -> int:
        """Return how many of the update's attempts reached a node that did not forward them."""
        hops = [hop for hop in self._messages if type(hop.body) is Write and self.attempts.caused(update, hop)]
        forwarded = {(hop.request, hop.source) for hop in hops if hop.source != hop.target}
        return len({hop.request for hop in hops if hop.received and (hop.request, hop.target) not in forwarded})

    def last_activity_us(self, op: Operation) -> int:
        """Return when a node last took a message that the operation caused, or 0."""
        caused = (message for message in self._messages if self.attempts.caused(op, message))
        return max((at for message in caused for at in message.received), default=0)

    def _related(self, op: Operation, messages: Sequence[SentMessage]) -> Collection[SentMessage]:
        path = RequestPath(self._cluster, self.operations, op.id)
        for message in messages:
            path.observe(message)
        return path.messages

    def _final_reads(self, key: str) -> Iterator[SentMessage]:
        """Yield the messages of the last final read of the key at each node, once for each distinct answer."""
        answers = (message for message in self._messages if message.target == AUDITOR_ENDPOINT)
        last = {answer.source: answer for answer in answers if answer.request and answer.request.body.key == key}
        distinct = {repr(answer.body[0]): answer for answer in reversed(last.values())}
        for answer in distinct.values():
            caused = (message for message in self._messages if message.request is answer.request)
            yield from (message for message in caused if message.sent_us <= answer.sent_us)


def _rare_messages(messages: Sequence[SentMessage]) -> list[SentMessage]:
    uncaused = [message for message in messages if message.request is None]
    counts = Counter(type((message.call or message).body) for message in uncaused)
    return [message for message in uncaused if counts[type((message.call or message).body)] <= MAX_RARE_MESSAGES]
