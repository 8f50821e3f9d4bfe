"""Selects the traced messages (`sim/causality.py`) that belong to one operation. Every picture and listing uses this.

A message is on the operation's path if

1. one of its attempts caused it while the client waited, or later and it names the key;
2. it carries the update to a replica that does not have it yet, as a shared batch or a round of gossip does;
3. it answers one of those; or
4. it belongs to the round trip that a node waited for before it answered, as Raft's leader does to confirm reads.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.checkers.registers.durability import stored_value
from capgame.game.inspection import message_kind
from capgame.sim.auditor import AUDITOR_ENDPOINT
from capgame.sim.causality import SentMessage
from capgame.sim.cluster import Cluster
from capgame.sim.requests import CLIENT_PREFIX, Ok, Read, Write
from capgame.sim.stream import StreamAck
from capgame.sim.workloads.copies import reader_for
from capgame.strategies.inspector import ReplicaInspector
from capgame.strategies.progress import MessageKind
from capgame.strategies.strategy import Strategy
from capgame.values.rejection import Rejection
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import SECOND_US
from capgame.values.wire import wire_name

REPAIR_WINDOW_US = 5 * SECOND_US  # a read's repair follows its last reply, or the timeout of a lost one
REPAIR_KINDS = MessageKind.REPAIR, MessageKind.READ_REPAIR
MAX_LOSSES = 20  # of one type on one link; a partition repeats large batches, which are slow to search
EPOCH_FIELDS = "term", "epoch"


class MessageEpoch(NamedTuple):
    """The term or the epoch that a message carries."""

    word: str  # one of `EPOCH_FIELDS`
    number: int


@dataclass(frozen=True, slots=True)
class RequestHop:
    """One message. The client's end is `None`."""

    source: str | None
    target: str | None
    sent_us: int
    arrives_us: int
    message: str  # its type in the protocol: "Append"
    lost: bool  # the network dropped it, or its target was down
    carries_request: bool  # it holds the request or its update, unlike an acknowledgement or a vote
    class_name: str = field(default="", compare=False)  # the type as the strategy's source names it: "AppendEntries"
    kind: MessageKind = field(default=MessageKind.OTHER, compare=False)
    held: bool = field(default=False, compare=False)  # by a fault, which has not let it go yet
    rejection: Rejection | None = field(default=None, compare=False)  # why it turns down the message that it answers
    epoch: MessageEpoch | None = field(default=None, compare=False)


class RequestPath:
    """The messages of the operation that has the id `operation_id`, or is about to get it.

    `observe` takes them in the order of sending, during the run or after it.
    """

    def __init__(self, cluster: Cluster, operations: Sequence[Operation], operation_id: int) -> None:
        self.messages: dict[SentMessage, bool] = {}  # whether each carries the request or its update
        self._cluster, self._operations, self._operation_id = cluster, operations, operation_id
        self._stores_argument = reader_for(cluster.sequential).stores_argument
        self._attempts: set[SentMessage] = set()  # membership tests only
        self._repairs: set[SentMessage] = set()  # the same; with the late replies that led to them
        self._late_replies: list[SentMessage] = []  # they join the path only if a repair follows
        self._deliveries: dict[str, list[SentMessage]] = {}  # by node: the messages that bring it the update
        self._losses: Counter[tuple[str, str, type]] = Counter()
        self._inspector: ReplicaInspector | None = None  # the strategy's, once one of its nodes is seen running

    @property
    def _operation(self) -> Operation:
        return self._operations[self._operation_id - 1]

    @property
    def finished(self) -> bool:
        """Whether `hops` can no longer change."""
        op, now = self._operation, self._cluster.timeline.now
        if op.ended is None or now <= op.ended:
            return False
        spreads = op.f not in READ_OPERATIONS and op.completion is not FAIL and not op.no
        if spreads and not all(self._has_update(name, now) for name in self._cluster.copies):
            return False
        if op.completion is not OK and self._awaits_answer():
            return False
        to_nodes = [message for message in self.messages if message.target in self._cluster.machines]
        awaits_replies = any(
            not message.received or message.received[0] == now for message in (*to_nodes, *self._late_replies)
        )
        if op.f in READ_OPERATIONS and awaits_replies and now < op.ended + REPAIR_WINDOW_US:
            return False
        return all(message.received or (message.arrives_us < now and self._is_lost(message)) for message in to_nodes)

    @property
    def hops(self) -> list[RequestHop]:
        """The path in short: without local calls and retransmissions, and after the answer only its replication.

        The messages that made the operation succeed are always in it, even if its client had given up by then.
        """
        decisive = self._decisive_messages()
        hops: list[RequestHop] = []
        for message in sorted(self.messages, key=lambda message: message.sent_us):
            if message in decisive:
                hops.append(self._hop(message))
            elif self.is_advanced_by(message):
                hop = self._hop(message)
                if not any(_is_retransmission(hop, earlier) for earlier in hops):
                    hops.append(hop)
        return hops

    def is_advanced_by(self, message: SentMessage) -> bool:
        """Return whether an observed message works towards the answer, or updates or repairs one more replica."""
        if message not in self.messages or message.source == message.target:
            return False
        if message in self._repairs:
            return True
        return self._is_open(message) or (
            self.messages[message] and not self._has_update(message.target, message.sent_us)
        )

    def observe(self, message: SentMessage) -> None:
        """Add a message to the path if the operation caused it, it carries the update, or it answers one that did.

        This runs for every traced message, so it is kept in one piece.
        """
        op = self._operation
        if message.sent_us < op.at or type(message.body) is StreamAck:
            return
        if message.request is message and self._is_attempt(message):
            self._attempts.add(message)
        route = message.source, message.target, type(message.payload)
        if message.dropped and self._losses[route] >= MAX_LOSSES:
            return

        from_attempt = message.request in self._attempts
        carries = (from_attempt or self._may_replicate(message)) and self._carries(message)
        is_caused = from_attempt and (self._is_open(message) or names_key(message.body, op.key))
        if not (carries or is_caused or self._answers_path(message)):  # rules 2, 1 and 3
            if from_attempt and message.trigger in self.messages:
                self._late_replies.append(message)
            return

        if from_attempt and message.call is not None and type(message.call.body) in (Read, Write):
            self._add_awaited_round(message.trigger)  # it answers the request (rule 4)
        self.messages[message] = carries
        self._inspector = self._inspector or _find_inspector(self._cluster)
        if from_attempt and self._inspector and message_kind(self._inspector, message.payload) in REPAIR_KINDS:
            # The target's late replies led to this repair, so they join the path with it.
            stale = [reply for reply in self._late_replies if reply.source == message.target]
            self.messages |= dict.fromkeys(stale, False)
            self._repairs.update((message, *stale))
        self._losses[route] += message.dropped
        if carries and not message.dropped:
            self._deliveries.setdefault(message.target, []).append(message)

    def _decisive_messages(self) -> set[SentMessage]:
        """Return the first `Ok` of any node, the chain of messages that led to it, and those that passed it on."""
        answers = [message for message in self.messages if type(message.body) is Ok]
        chain = answers[:1]
        if not chain:
            return set()
        while (cause := chain[0].trigger) is not None and cause in self.messages:
            chain.insert(0, cause)
        for answer in answers:
            if answer.trigger is chain[-1]:
                chain.append(answer)
        return {message for message in chain if message.source != message.target}

    def _awaits_answer(self) -> bool:
        """Return whether a node has taken the request from a client or a peer, and has yet to answer."""
        answered = {message.call for message in self.messages}
        taken = (message for message in self.messages if message.received and type(message.body) in (Read, Write))
        return not answered.issuperset(taken)

    def _is_attempt(self, message: SentMessage) -> bool:
        if message.body.identity <= 0 and not self._is_open(message):
            return False  # spare the search
        op = find_operation(message, self._operations)
        return op is not None and self._operation_id in (op.id, op.part_of)

    def _is_open(self, message: SentMessage) -> bool:
        """Return whether the client was still waiting when the message was sent."""
        return self._operation.ended is None or message.sent_us <= self._operation.ended

    def _has_update(self, node: str, at_us: int) -> bool:
        for message in self._deliveries.get(node, ()):  # noqa: SIM110 (a hot loop)
            if message.received and message.received[0] <= at_us:
                return True
        return False

    def _may_replicate(self, message: SentMessage) -> bool:
        if self._operation.f in READ_OPERATIONS or message.target not in self._cluster.copies:
            return False
        sent_us = message.sent_us
        return not self._has_update(message.target, sent_us) and self._has_update(message.source, sent_us)

    def _carries(self, message: SentMessage) -> bool:
        """Return whether a message contains the operation's request or its update."""
        op, parts = self._operation, [message.body]
        requests: list[Any] = []
        for part in parts:  # not `walk_message`: a generator is slow for the hundreds of parts in gossip
            if isinstance(part, tuple):
                parts += part
                if type(part) in (Read, Write):
                    requests.append(part)
        if requests:
            identities = {attempt.body.identity for attempt in self._attempts}
            return any(request.identity in identities for request in requests)
        if op.f in READ_OPERATIONS or message.target not in self._cluster.copies or not names_key(message.body, op.key):
            return False
        # Only a register's value travels as it was written. A counter's add, for example, is part of a sum.
        if self._stores_argument:
            return stored_value(op) in parts
        return message.request is None or message.request in self._attempts

    def _answers_path(self, message: SentMessage) -> bool:
        """Return whether a message answers one on the path.

        An acknowledgement need not be the reply to a call: Raft's is a message of its own.
        """
        if message.call is not None:
            return message.call in self.messages
        trigger = message.trigger
        if trigger is None or trigger.source != message.target:
            return False
        return self.messages.get(trigger, False) and self._is_open(message)

    def _add_awaited_round(self, reply: SentMessage | None) -> None:
        if reply is not None and reply not in self.messages:
            for message in filter(None, (reply.call or reply.trigger, reply)):
                if message.sent_us >= self._operation.at:
                    self.messages.setdefault(message, False)

    def _is_lost(self, message: SentMessage) -> bool:
        if message.is_discarded or message.is_held:
            return message.is_discarded
        if message.received or message.dropped or message.target_was_down:
            return not message.received
        machine = self._cluster.machines.get(message.target)
        if machine is None or machine.paused or machine.queue:  # clients don't report what they receive
            return False
        return message.arrives_us < self._cluster.timeline.now

    def _hop(self, message: SentMessage) -> RequestHop:
        """Return a message of the path as plain data, for display."""
        cls = type(message.payload)
        kind = message_kind(self._inspector or ReplicaInspector(self._cluster), message.payload)
        return RequestHop(
            hop_end(message.source),
            hop_end(message.target),
            message.sent_us,
            message.arrives_us,
            wire_name(cls),
            lost=self._is_lost(message),
            carries_request=self.messages[message],
            class_name=cls.__name__,
            kind=kind,
            held=message.is_held,
            rejection=message.rejection,
            epoch=message_epoch(message.payload),
        )


def find_operation(attempt: SentMessage, operations: Sequence[Operation]) -> Operation | None:
    """Return the operation that a client's message is an attempt of."""
    body = attempt.body
    if attempt.source == AUDITOR_ENDPOINT:
        return None
    if 0 < body.identity <= len(operations):
        found: Operation = operations[body.identity - 1]
        return found
    for op in reversed(operations):  # with `identity: off`, an attempt does not name its operation
        is_open = op.at <= attempt.sent_us and (op.ended is None or attempt.sent_us <= op.ended)
        is_same = (op.f, op.key) == (body.f, body.key) and (type(body) is Read or op.value == body.value)
        if is_open and is_same and (op.at == attempt.sent_us or op.attempts > 1):
            return op
    return None


def names_key(body: Any, key: str) -> bool:
    """Return whether a message mentions the key, alone or as a suffix: a feed stores `u3` under `posts.u3`."""
    return any(isinstance(part, str) and key in (part, part.rpartition(".")[2]) for part in walk_message(body))


def message_epoch(body: object) -> MessageEpoch | None:
    """Return the term or the epoch in a message, or None if it has neither."""
    for word in EPOCH_FIELDS:
        if isinstance(number := getattr(body, word, None), int):
            return MessageEpoch(word, number)
    return None


def _find_inspector(cluster: Cluster) -> ReplicaInspector | None:
    return next((node.inspector_class(cluster) for node in cluster.nodes if isinstance(node, Strategy)), None)


def hop_end(endpoint: str) -> str | None:
    return None if endpoint.startswith(CLIENT_PREFIX) else endpoint


def _is_retransmission(hop: RequestHop, earlier: RequestHop) -> bool:
    """Return whether a hop between nodes only repeats an earlier one, with the same link, type and fate.

    Client messages never count as retransmissions: a job under a lock has several steps of one type.
    """
    if hop.source is None or hop.target is None or (hop.carries_request and not earlier.carries_request):
        return False
    same_link = (hop.source, hop.target) == (earlier.source, earlier.target)
    return same_link and (hop.message, hop.lost, hop.held) == (earlier.message, earlier.lost, earlier.held)


def walk_message(body: Any) -> Iterator[Any]:
    """Yield a message and everything nested in it."""
    stack = [body]
    while stack:
        yield (part := stack.pop())
        if isinstance(part, tuple):
            stack += part[::-1]
