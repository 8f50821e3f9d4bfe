"""The legs of a whole request: its retries, its steps, and the attempt that decided it."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import groupby

from capgame.checkers.history.operation import OK, Operation
from capgame.game.critical_path.answered import answered_legs
from capgame.game.critical_path.messages import MessageIndex
from capgame.game.critical_path.unanswered import unanswered_legs
from capgame.game.inspection import ask
from capgame.game.request_path import find_operation
from capgame.game.service import Service
from capgame.sim.causality import SentMessage
from capgame.sim.cluster import client_endpoint
from capgame.strategies.progress import Quorum
from capgame.values.legs import CUSTOMER, Leg, LegKind
from capgame.values.quorum import majority


def critical_path(service: Service, op: Operation, until_us: int) -> tuple[Leg, ...]:
    """Return the legs of a request up to `until_us`, which is its end if it has ended.

    There are none if the request was never sent, or if its messages are not in the service's recent trace.
    """
    known = service.recent_trace.paths
    if (op.id, until_us) not in known:
        known[op.id, until_us] = tuple(_with_quorum(service, op, leg) for leg in _find_legs(service, op, until_us))
    return known[op.id, until_us]


def _with_quorum(service: Service, op: Operation, leg: Leg) -> Leg:
    """Add how many replies a node needed to a leg in which it got too few. The messages can't show that."""
    if leg.kind is not LegKind.SILENCE or not leg.replied:
        return leg
    quorum = ask(service.inspector.quorum, leg.source, op)
    if not quorum and service.config.strategy.by_majority:
        members = service.cluster.members
        quorum = Quorum("majority", tuple(members), majority(len(members)))
    if not quorum or set(quorum.nodes) != {*leg.replied, *leg.missing} or len(leg.replied) >= quorum.needed:
        return leg
    return replace(leg, needed=quorum.needed)


def _find_legs(service: Service, op: Operation, until_us: int) -> list[Leg]:
    messages = service.recent_trace.between(op.at, until_us)
    operations = service.judge.history.operations
    attempts = _attempts(op, operations, messages, until_us)
    if not attempts or attempts[0].sent_us > op.at:
        return []

    def has_copy(node: str, key: str) -> bool:
        return ask(service.inspector.stores, node, key or op.key) is not False

    index = MessageIndex(messages, tuple(service.cluster.machines), has_copy, until_us - op.at)
    legs: list[Leg] = []
    reached_us = op.at
    for _, step in groupby(attempts, key=lambda attempt: attempt.body.f):  # a job under a lock has several steps
        tries = list(step)
        reply = _decisive_reply(op, operations, index, tries, until_us)
        first = tries[0]
        attempt = reply.call if reply and reply.call else tries[-1]
        if first.sent_us > reached_us:
            legs.append(Leg(LegKind.WAIT, CUSTOMER, CUSTOMER, first.sent_us - reached_us))
        if attempt is not first:
            legs.append(Leg(LegKind.RETRY, CUSTOMER, first.target, attempt.sent_us - first.sent_us))
        if reply is None:
            return legs + unanswered_legs(index, attempt, until_us)
        legs += answered_legs(index, attempt, reply)
        reached_us = reply.arrives_us
    if until_us > reached_us:
        legs.append(Leg(LegKind.WAIT, CUSTOMER, CUSTOMER, until_us - reached_us))
    return legs


def _attempts(
    op: Operation, operations: Sequence[Operation], messages: Sequence[SentMessage], until_us: int
) -> list[SentMessage]:
    """Return the messages that the customer sent for an operation or its steps."""
    endpoint = client_endpoint(op.group)
    attempts = []
    for message in messages:
        is_in_time = message.sent_us < until_us or message.sent_us == op.at
        if message.request is message and message.source == endpoint and is_in_time:
            sent_for = find_operation(message, operations)
            if sent_for is not None and op.id in (sent_for.id, sent_for.part_of):
                attempts.append(message)
    return attempts


def _decisive_reply(
    op: Operation, operations: Sequence[Operation], index: MessageIndex, tries: Sequence[SentMessage], until_us: int
) -> SentMessage | None:
    """Return the reply that ended an operation or one of its steps, or None if the customer waited in vain.

    The trace doesn't show whether a cut stopped a reply to a customer as it arrived. The history does.
    """
    replies = [reply for reply in index.replies(tries) if not reply.dropped and reply.arrives_us <= until_us]
    reply = max(replies, key=lambda reply: reply.arrives_us, default=None)
    if reply is None or op.completion is OK:
        return reply
    step = find_operation(tries[-1], operations)
    return reply if step is not None and step.ended == reply.arrives_us else None
