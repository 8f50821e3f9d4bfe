"""The legs of an attempt that got a reply."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise
from typing import NamedTuple

from capgame.game.critical_path.messages import MessageIndex, is_request, is_taken, key_of, taken_us
from capgame.game.critical_path.unanswered import waiting_legs
from capgame.game.request_path import walk_message
from capgame.sim.causality import SentMessage
from capgame.sim.requests import Ok, Read, Refused, Write
from capgame.values.legs import CUSTOMER, Leg, LegKind


class _Question(NamedTuple):
    """A message of the chain whose sender waits for an answer."""

    message: SentMessage
    leg_index: int
    since_us: int  # when the sender took the message before it in the chain


def answered_legs(index: MessageIndex, attempt: SentMessage, reply: SentMessage) -> list[Leg]:
    """Return the legs from the sending of an attempt to the arrival of its reply."""
    chain = index.chain(attempt, reply)
    builder = _LegBuilder(index, attempt)
    for arrival, departure in pairwise(chain):
        builder.add_stay(arrival, departure)
        builder.add_message(departure, taken_us(arrival))
    legs = builder.legs
    if type(reply.body) is Refused and not any(leg.kind is LegKind.SILENCE for leg in legs):
        refuser = next(message.source for message in chain if type(message.body) is Refused)
        legs.append(Leg(LegKind.REFUSAL, refuser, refuser, 0))
    return legs


class _LegBuilder:
    """Takes a chain's messages in order, and pairs each with the one that comes back to its sender."""

    def __init__(self, index: MessageIndex, attempt: SentMessage) -> None:
        self._index = index
        self._attempt = attempt
        self.legs = [Leg(LegKind.TRIP, CUSTOMER, attempt.target, attempt.arrives_us - attempt.sent_us)]
        self._open = [_Question(attempt, 0, attempt.sent_us)]  # the innermost is last
        self._latest = self._open[0]  # the question that the latest message asked or answered

    def add_stay(self, arrival: SentMessage, departure: SentMessage) -> None:
        """Add the time that a node took between two messages."""
        node, stay_us = departure.source, departure.sent_us - arrival.arrives_us
        if stay_us < self._index.min_stay_us:
            self._lengthen_latest(stay_us)
        elif is_request(arrival) and departure.call is arrival and type(departure.body) is not Ok:
            self.legs += waiting_legs(self._index, arrival, departure.sent_us)
        else:
            queued_us = taken_us(arrival) - arrival.arrives_us
            kind = LegKind.QUEUE if 2 * queued_us > stay_us else LegKind.WAIT
            self.legs.append(Leg(kind, node, node, stay_us))

    def add_message(self, message: SentMessage, since_us: int) -> None:
        """Add a message's transit. Its sender took the message before it at `since_us`."""
        question = next((question for question in reversed(self._open) if _comes_back(message, question.message)), None)
        if question is not None:
            del self._open[self._open.index(question) :]
        if question is not None and question.message.target == message.source:
            self._latest = question
            self._count_replies(question, message)
        elif self._is_resend(message):
            self._latest = self._latest._replace(message=message)
            self._open.append(self._latest)
        else:
            self._latest = _Question(message, len(self.legs), since_us)
            self.legs.append(Leg(LegKind.TRIP, message.source, message.target, 0))
            if question is None:  # otherwise it is a shortcut back, as from a chain's tail to its head
                self._open.append(self._latest)
        self._lengthen_latest(message.arrives_us - message.sent_us)

    def _lengthen_latest(self, time_us: int) -> None:
        self.legs[self._latest.leg_index] = self.legs[self._latest.leg_index].lengthened(time_us)

    def _is_resend(self, message: SentMessage) -> bool:
        """Return whether a node asks again, as when a replica has turned down entries that came out of order."""
        earlier = self._latest.message
        if is_request(message) or type(message.payload) is not type(earlier.payload):
            return False
        is_alone = len(self._index.questions(message.source, message.sent_us, message.sent_us)) == 1
        return is_alone and (message.source, message.target) == (earlier.source, earlier.target)

    def _count_replies(self, question: _Question, answer: SentMessage) -> None:
        """Turn a round trip into a quorum's leg, if the node had asked others too."""
        if is_request(question.message):
            return
        index, node = self._index, question.message.source
        answered_us = taken_us(answer)
        sent = index.questions(node, question.since_us, answered_us - 1)
        questions = self._same_round(sent, question.message)
        peers = index.in_order(message.target for message in questions)
        if len(peers) < 2:
            return
        if self._carries_request(question.message):  # then a reply to a mere heartbeat can't have counted
            questions = list(filter(self._carries_request, questions))
        replies = (reply for reply in index.replies(questions) if is_taken(reply, answered_us))
        heard = [answer.source, *(reply.source for reply in replies if _agrees(reply, answer))]
        self.legs[question.leg_index] = replace(
            self.legs[question.leg_index],
            kind=LegKind.QUORUM,
            replied=index.with_own_copy(question.message, heard),
            missing=tuple(peer for peer in peers if peer not in heard),
        )

    def _same_round(self, sent: Sequence[SentMessage], question: SentMessage) -> list[SentMessage]:
        """Return those of a node's messages that serve the request as `question` does."""
        is_shared = question.request is not self._attempt or self._carries_request(question)
        same_round = []
        for message in sent:
            is_own = message.request is self._attempt and not is_request(message)
            is_alike = is_shared and type(message.payload) is type(question.payload)
            if (is_own or is_alike) and key_of(message) == key_of(question):
                same_round.append(message)
        return same_round

    def _carries_request(self, message: SentMessage) -> bool:
        """Return whether a message contains the request itself, as an entry of a log does."""
        identity = self._attempt.body.identity
        return any(type(part) in (Read, Write) and part.identity == identity for part in walk_message(message.payload))


def _comes_back(message: SentMessage, question: SentMessage) -> bool:
    """Return whether a message answers `question`.

    A leader's message to a replica doesn't answer a request, although that replica may have forwarded it.
    """
    return message.target == question.source and (message.call is question or not is_request(question))


def _agrees(reply: SentMessage, answer: SentMessage) -> bool:
    """Return whether two replies have the same type and the same yes-or-no fields, such as Raft's `ok`."""
    if type(reply.payload) is not type(answer.payload):
        return False
    if not isinstance(answer.payload, tuple):
        return True
    fields = zip(reply.payload, answer.payload, strict=False)
    return all(mine == theirs for mine, theirs in fields if type(theirs) is bool)
