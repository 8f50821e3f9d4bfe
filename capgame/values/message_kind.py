"""What a message is for, in terms that fit every protocol."""

from __future__ import annotations

from enum import StrEnum


class MessageKind(StrEnum):
    REQUEST = "request"  # from a client
    FORWARD = "forward"  # a client's request, passed on
    ANSWER = "answer"
    COPY = "copy"  # it carries updates
    HINT = "hint"
    ACK = "ack"
    REJECT = "reject"  # the opposite of an ack or a share
    CATCH_UP = "catch-up"  # asks for missed updates
    COMPARE = "compare"  # narrows down where two copies differ
    REPAIR = "repair"
    READ_REPAIR = "read-repair"  # a read found the target stale
    ANTI_ENTROPY = "anti-entropy"  # two replicas exchange what differs; the sender may be the stale one
    QUERY = "query"
    VALUE = "value"
    CONFIRM = "confirm"
    ASK = "ask"  # for a share
    SHARE = "share"
    PRE_VOTE_REQUEST = "pre-vote-request"
    VOTE_REQUEST = "vote-request"
    YES = "yes"
    NO = "no"
    TAKEOVER = "takeover"  # any other message that changes who leads
    MEMBERS = "members"  # it changes who is a member
    HEARTBEAT = "heartbeat"  # anything that an idle cluster keeps sending
    OTHER = "other"
