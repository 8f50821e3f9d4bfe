"""The messages of chain replication."""

from __future__ import annotations

from typing import NamedTuple

from capgame.strategies.chain.configuration import ChainConfiguration
from capgame.strategies.progress import MessageKind, MessageKinds
from capgame.strategies.state_machine import StateSnapshot
from capgame.values.log import LogEntry
from capgame.values.version import Version
from capgame.values.wire import wire


@wire("Update", "epoch prev prev_epoch entries commit whole")
class ChainUpdate(NamedTuple):
    """Entries after index `prev`. `whole` means that they are all the sender has (the paper's Sent list)."""

    epoch: int
    prev: int
    prev_epoch: int
    entries: tuple[LogEntry, ...]
    commit: int
    whole: bool


@wire("Committed", "epoch upto")
class CommitAck(NamedTuple):
    """Travels up the chain: the tail has every entry up to `upto`."""

    epoch: int
    upto: int


@wire("Ask", "epoch commit")
class CatchUpRequest(NamedTuple):
    """Asks the predecessor, or the tail of a chain to be joined, for everything after index `commit`."""

    epoch: int
    commit: int


@wire("State", "epoch upto upto_epoch image")
class StateTransfer(NamedTuple):
    """The committed state as of entry `upto`, whose epoch is `upto_epoch`."""

    epoch: int
    upto: int
    upto_epoch: int
    image: StateSnapshot


@wire("Which", "epoch")
class CommitQuery(NamedTuple):
    """Asks the tail for its commit index (CRAQ's version query)."""

    epoch: int


@wire("Told", "sure upto")
class CommitQueryReply(NamedTuple):
    """The tail's commit index. It may be relied on only if `sure`."""

    sure: bool
    upto: int  # the commit index


@wire("Prepare", "ballot")
class Prepare(NamedTuple):
    """Paxos phase 1: asks an acceptor to reject lower ballots and to report what it has accepted."""

    ballot: Version


@wire("Decided", "ballot configuration")
class BallotValue(NamedTuple):
    """A configuration and its ballot.

    As a message it announces a decided value. In a `Promise` or an acceptor's state it is only accepted, and may never
    be decided.
    """

    ballot: Version
    configuration: ChainConfiguration


@wire("Promise", "granted promised accepted life")
class Promise(NamedTuple):
    """The reply to `Prepare`: the highest ballot promised, the last value accepted, and the acceptor's incarnation."""

    granted: bool
    promised: Version
    accepted: BallotValue
    incarnation: int  # the acceptor's incarnation, which changes when its disk is wiped


@wire("Accept", "ballot configuration")
class Accept(NamedTuple):
    """Paxos phase 2: asks an acceptor to accept a configuration, unless it has promised a higher ballot."""

    ballot: Version
    configuration: ChainConfiguration


@wire("Accepted", "granted promised")
class Accepted(NamedTuple):
    """The reply to `Accept`, with the highest ballot promised."""

    granted: bool
    promised: Version


@wire("Beat", "epoch sent echoes silent deaf life open whole")
class ChainHeartbeat(NamedTuple):
    """A periodic message to all nodes. `sent` is the time on the sender's clock.

    `echoes` grants leases: it repeats the latest `sent` of each peer whose epoch is the last one that the sender
    accepted. `silent` lists the peers that the sender does not hear, and `deaf` those that report not hearing the
    sender.
    """

    epoch: int
    sent: int
    echoes: tuple[tuple[str, int], ...]
    silent: tuple[str, ...]
    deaf: tuple[str, ...]
    incarnation: int  # the sender's incarnation, which changes when its disk is wiped
    open: bool  # the sender has accepted a value that it does not know to be decided
    is_caught_up: bool  # the sender has caught up, as a member or enough to join


MESSAGE_KINDS: MessageKinds = {
    ChainUpdate: lambda update: MessageKind.COPY if update.entries else MessageKind.MEMBERS,
    CommitAck: MessageKind.ACK,
    CatchUpRequest: MessageKind.CATCH_UP,
    StateTransfer: MessageKind.COPY,
    CommitQuery: MessageKind.CONFIRM,
    CommitQueryReply: lambda reply: MessageKind.ACK if reply.sure else MessageKind.REJECT,
    Prepare: MessageKind.VOTE_REQUEST,
    Accept: MessageKind.VOTE_REQUEST,
    Promise: lambda vote: MessageKind.YES if vote.granted else MessageKind.NO,
    Accepted: lambda vote: MessageKind.YES if vote.granted else MessageKind.NO,
    BallotValue: MessageKind.MEMBERS,
    ChainHeartbeat: MessageKind.HEARTBEAT,
}
