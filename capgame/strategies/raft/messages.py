"""Raft's messages.

Requests carry `origin`, which identifies the sender's cluster (see `Membership`). Replies do not need it, because only
the requester acts on them. `sent` is the time on the leader's clock, in microseconds, and replies echo it.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.strategies.progress import MessageKind, MessageKinds, log_message_kind
from capgame.strategies.state_machine import StateSnapshot
from capgame.values.log import LogEntry
from capgame.values.quorum import Membership
from capgame.values.wire import wire


@wire("Vote", "term last last_term pre handed origin")
class RequestVote(NamedTuple):
    """A request for a vote. `pre` marks a pre-vote, and `handed` an election started by a leadership transfer."""

    term: int
    last: int
    last_term: int
    pre: bool
    handed: bool
    origin: int = 0


@wire("Voted", "term granted")
class RequestVoteReply(NamedTuple):
    """The current term of the voter, and whether it granted the vote."""

    term: int
    granted: bool


@wire("Append", "term prev prev_term entries commit sent origin")
class AppendEntries(NamedTuple):
    """Log entries that follow index `prev`; a heartbeat if there are none."""

    term: int
    prev: int
    prev_term: int
    entries: tuple[LogEntry, ...]
    commit: int
    sent: int
    origin: int = 0


@wire("Appended", "term ok upto upto_term sent")
class AppendEntriesReply(NamedTuple):
    """The reply to `AppendEntries` and `InstallSnapshot`.

    If `ok`, the logs match up to `upto`. Otherwise `upto` and `upto_term` identify the last entry that might match.
    """

    term: int
    ok: bool
    upto: int
    upto_term: int
    sent: int


@wire("Confirm", "term sent origin")
class ConfirmLeadership(NamedTuple):
    """Asks the followers whether the sender is still leader, before it serves a read (dissertation 6.4)."""

    term: int
    sent: int
    origin: int = 0


@wire("Confirmed", "term sent")
class ConfirmLeadershipReply(NamedTuple):
    """The follower's current term."""

    term: int
    sent: int


@wire("TimeoutNow", "term origin")
class TimeoutNow(NamedTuple):
    """Asks the target of a leadership transfer to start an election now (dissertation 3.10)."""

    term: int
    origin: int = 0


@wire("Saved", "last term members image")
class RaftSnapshot(NamedTuple):
    """The state and the membership as of entry `last`, whose term is `term` (section 7)."""

    last: int
    term: int
    members: Membership
    image: StateSnapshot

    def __str__(self) -> str:
        return f"{self.last}/{self.term} {self.members} {self.image}"


@wire("Install", "term saved sent origin")
class InstallSnapshot(NamedTuple):
    """A complete snapshot, for a follower that needs entries which the leader has compacted."""

    term: int
    saved: RaftSnapshot
    sent: int
    origin: int = 0


@wire("Blank", "boot answer")
class WipedReply(NamedTuple):
    """The append reply of a wiped node, which must not count towards a quorum.

    `boot` identifies the incarnation, so that a `Readmit` meant for it cannot be accepted by a later one.
    """

    boot: int
    answer: AppendEntriesReply


@wire("Welcome", "term boot at members")
class Readmit(NamedTuple):
    """Tells a wiped node that it has caught up and counts again. `members` is the membership at index `at`."""

    term: int
    boot: int
    at: int
    members: Membership


@wire("Welcomed", "term boot")
class ReadmitReply(NamedTuple):
    """Confirms that the node counts towards quorums again."""

    term: int
    boot: int


MESSAGE_KINDS: MessageKinds = {
    RequestVote: lambda ask: MessageKind.PRE_VOTE_REQUEST if ask.pre else MessageKind.VOTE_REQUEST,
    RequestVoteReply: lambda vote: MessageKind.YES if vote.granted else MessageKind.NO,
    AppendEntries: lambda append: log_message_kind(append.entries),
    AppendEntriesReply: lambda reply: MessageKind.ACK if reply.ok else MessageKind.REJECT,
    ConfirmLeadership: MessageKind.CONFIRM,
    ConfirmLeadershipReply: MessageKind.ACK,
    ReadmitReply: MessageKind.ACK,
    TimeoutNow: MessageKind.TAKEOVER,
    Readmit: MessageKind.MEMBERS,
    InstallSnapshot: MessageKind.COPY,
    WipedReply: MessageKind.CATCH_UP,
}
