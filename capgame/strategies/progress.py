"""What a protocol's messages are for and what its nodes wait for, in terms that fit every protocol."""

from __future__ import annotations

from enum import StrEnum
from typing import NamedTuple


class MessageKind(StrEnum):
    FORWARD = "forward"  # a client's request, passed on
    ANSWER = "answer"
    COPY = "copy"  # it carries updates
    HINT = "hint"
    ACK = "ack"
    QUERY = "query"
    VALUE = "value"
    CONFIRM = "confirm"
    ASK = "ask"  # for a share
    SHARE = "share"
    PRE_VOTE_REQUEST = "pre-vote-request"
    VOTE_REQUEST = "vote-request"
    YES = "yes"
    NO = "no"
    TAKEOVER = "takeover"  # any other message that changes who leads, or who is a member
    HEARTBEAT = "heartbeat"  # anything that an idle cluster keeps sending
    OTHER = "other"


ELECTION_KINDS = (
    MessageKind.PRE_VOTE_REQUEST, MessageKind.VOTE_REQUEST, MessageKind.YES, MessageKind.NO, MessageKind.TAKEOVER,
)  # fmt: skip


class Timer(NamedTuple):
    """The time until a node acts on another's silence."""

    name: str  # the field's term, for `tr_term`: "election", "failover"
    left_us: int
    total_us: int
    is_overdue: bool  # a heartbeat should have reset it by now


class Tally(NamedTuple):
    """The replies that a node has collected, its own included."""

    name: str  # the field's term, for `tr_term`: "votes", "acks"
    nodes: tuple[str, ...]  # all that could reply
    replied: tuple[str, ...]
    needed: int
