"""What a protocol's messages are for and what its nodes wait for, in terms that fit every protocol."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from capgame.values.log import LogEntry
from capgame.values.message_kind import MessageKind as MessageKind

MessageKinds = Mapping[type, MessageKind | Callable[[Any], MessageKind]]

ELECTION_KINDS = (
    MessageKind.PRE_VOTE_REQUEST,
    MessageKind.VOTE_REQUEST,
    MessageKind.YES,
    MessageKind.NO,
    MessageKind.TAKEOVER,
    MessageKind.MEMBERS,
)


class Timer(NamedTuple):
    """The time until a node acts on another's silence."""

    name: str  # the field's term, for `tr_term`: "election", "failover"
    left_us: int
    total_us: int
    is_overdue: bool  # a heartbeat should have reset it by now


class Tally(NamedTuple):
    """The replies that a node has collected, its own included."""

    name: str  # the field's term, for `tr_term`: "votes", "pre-votes", "acks", "replies", "copies"
    nodes: tuple[str, ...]  # all that could reply
    replied: tuple[str, ...]
    needed: int


class Quorum(NamedTuple):
    """The replicas that a node asks for a request, and how many of them must answer. It may be one of them."""

    name: str  # "majority", or what the replies are for: "read" or "write"
    nodes: tuple[str, ...]
    needed: int


def log_message_kind(entries: Sequence[LogEntry]) -> MessageKind:
    """Classify a leader's batch. An entry without a command is the one with which a leader opens its term."""
    if not entries:
        return MessageKind.HEARTBEAT
    return MessageKind.TAKEOVER if all(entry.command is None for entry in entries) else MessageKind.COPY
