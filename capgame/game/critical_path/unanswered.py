"""How far a request got, if a node waited in vain."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.critical_path.messages import MessageIndex, is_request, is_taken, taken_us
from capgame.sim.causality import SentMessage
from capgame.values.legs import CUSTOMER, Leg, LegKind


def unanswered_legs(index: MessageIndex, attempt: SentMessage, until_us: int) -> list[Leg]:
    """Return the legs from the sending of an attempt that has no reply."""
    return _legs_of_questions(index, CUSTOMER, [attempt], attempt.sent_us, until_us)


def waiting_legs(index: MessageIndex, arrival: SentMessage, until_us: int) -> list[Leg]:
    """Return the legs from a message's arrival at a node that could not answer it by `until_us`."""
    node, since_us = arrival.target, arrival.arrives_us
    legs = []
    if taken_us(arrival) - since_us >= index.min_stay_us:
        legs.append(Leg(LegKind.QUEUE, node, node, taken_us(arrival) - since_us))
        since_us = taken_us(arrival)
    sent = index.questions(node, since_us, until_us - 1)
    own = [message for message in sent if message.request is arrival.request]
    if forwards := list(filter(is_request, own)):  # what it sent after those, it sent as a replica
        return legs + _legs_of_questions(index, node, forwards[-1:], since_us, until_us)
    if own:
        last_round = [message for message in own if type(message.payload) is type(own[-1].payload)]
        return legs + _legs_of_questions(index, node, last_round, since_us, until_us)
    # The request sent nothing of its own, as when a leader relies on its heartbeats.
    taken = (message for message in index.sent_to[node] if is_taken(message, until_us))
    heard = [message.source for message in taken if message.sent_us >= since_us]
    return [*legs, _silence(index, node, sent, heard, until_us - since_us)]


def _legs_of_questions(
    index: MessageIndex, source: str, questions: Sequence[SentMessage], since_us: int, until_us: int
) -> list[Leg]:
    """Return the legs of a wait for replies. If one node was asked, and is waiting in its turn, go on from there."""
    first = questions[0]
    asked = index.in_order(question.target for question in questions)
    replies = index.replies(questions)
    heard = [reply.source for reply in replies if is_taken(reply, until_us)]
    for peer in asked:
        if peer not in heard and _is_under_way(peer, questions, replies, until_us):
            return [Leg(LegKind.TRIP, source, peer, until_us - since_us)]
    is_answer_lost = any(reply.call is not None and reply.arrives_us <= until_us for reply in replies)
    if len(asked) == 1 and not is_answer_lost and _is_being_worked_on(index, first, until_us):
        trip = Leg(LegKind.TRIP, source, first.target, first.arrives_us - since_us)
        return [trip, *waiting_legs(index, first, until_us)]
    return [_silence(index, source, questions, heard, until_us - since_us)]


def _is_under_way(peer: str, questions: Sequence[SentMessage], replies: Sequence[SentMessage], until_us: int) -> bool:
    """Return whether the first question to a peer, or the prompt reply to it, is still on its link at `until_us`."""
    question = next(question for question in questions if question.target == peer)
    prompt = [reply for reply in replies if reply.trigger is question]
    return any(not message.dropped and message.arrives_us > until_us for message in (question, *prompt))


def _is_being_worked_on(index: MessageIndex, message: SentMessage, until_us: int) -> bool:
    """Return whether its target has taken a request, or has passed another kind of message on, as in a chain."""
    if not is_taken(message, until_us - 1):
        return False
    if is_request(message):
        return True
    onward = index.questions(message.target, message.arrives_us, until_us - 1)
    is_later = message.arrives_us > message.sent_us  # over links without delay, a ring of messages would never end
    return is_later and any(other.request is message.request and other.target != message.source for other in onward)


def _silence(
    index: MessageIndex, source: str, questions: Sequence[SentMessage], heard: Sequence[str], time_us: int
) -> Leg:
    """Return the leg of a wait in which only `heard` replied. If all did, the node waited for something else."""
    peers = index.in_order(question.target for question in questions)
    missing = tuple(peer for peer in peers if peer not in heard)
    if not missing:
        return Leg(LegKind.WAIT, source, source, time_us)
    if len(peers) == 1:
        return Leg(LegKind.SILENCE, source, missing[0], time_us, missing=missing)
    replied = index.with_own_copy(questions[0], (peer for peer in peers if peer in heard))
    return Leg(LegKind.SILENCE, source, missing[0], time_us, replied, missing)
