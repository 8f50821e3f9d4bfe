"""The messages between replicas, witnesses and the monitor."""

from __future__ import annotations

from typing import NamedTuple

from capgame.sim.requests import Write
from capgame.strategies.progress import MessageKind, MessageKinds, log_message_kind
from capgame.values.log import LogEntry
from capgame.values.wire import wire

FORWARD_TIMEOUT_US = 900_000  # how long a replica waits for another's reply


@wire("Ship", "epoch prev prev_epoch entries paced")
class ShipEntries(NamedTuple):
    """The primary's entries after index `prev`, whose epoch is `prev_epoch`; a heartbeat if there are none.

    `paced` marks a rate-limited resync, which is answered with `ResyncAck`.
    """

    epoch: int
    prev: int
    prev_epoch: int
    entries: tuple[LogEntry, ...]
    paced: bool = False


@wire("Held", "epoch upto")
class ShipAck(NamedTuple):
    """The backup has the primary's log on disk up to index `upto`."""

    epoch: int
    upto: int


@wire("Copied", "epoch upto")
class ResyncAck(NamedTuple):
    """Like `ShipAck`, for a paced message. Its weight charges the primary for rereading old entries."""

    epoch: int
    upto: int


@wire("Lack", "epoch upto upto_epoch")
class ShipReject(NamedTuple):
    """The backup's log does not match. The last entry that might match is at `upto`, in epoch `upto_epoch`."""

    epoch: int
    upto: int
    upto_epoch: int


@wire("Blank", "epoch boot")
class WipedNotice(NamedTuple):
    """The sender's disk was wiped, and it may still lack writes that it once acknowledged."""

    epoch: int
    boot: int


@wire("Owed", "epoch boot upto")
class RecoveryTarget(NamedTuple):
    """Tells a wiped replica that everything it may have acknowledged is in the primary's log up to `upto`."""

    epoch: int
    boot: int
    upto: int


@wire("Thrown", "epoch place write")
class DiscardedWrite(NamedTuple):
    """A write removed from index `place` of a replica's log because it conflicted with a newer primary's log."""

    epoch: int
    place: int
    write: Write


@wire("Deposed", "epoch primary")
class Deposed(NamedTuple):
    """Tells an old primary about a newer epoch, and that epoch's primary if it has one yet."""

    epoch: int
    primary: str | None


@wire("Leave", "epoch")
class FenceEpoch(NamedTuple):
    """Tells a replica to accept nothing more from epochs older than this one."""

    epoch: int


@wire("Left", "epoch last_term last")
class FenceEpochReply(NamedTuple):
    """The replica's current epoch, and the epoch and index of its last entry."""

    epoch: int
    last_term: int
    last: int


@wire("Appoint", "epoch")
class Promote(NamedTuple):
    """Tells a replica to become the primary of this epoch."""

    epoch: int


@wire("Appointed", "done")
class PromoteReply(NamedTuple):
    """Whether the replica is now the primary of that epoch."""

    done: bool


@wire("Confirm", "epoch")
class ConfirmEpoch(NamedTuple):
    """Asks a backup for its current epoch, before the primary serves a read."""

    epoch: int


@wire("Vouch", "epoch length_us")
class FailsafeRequest(NamedTuple):
    """Like `ConfirmEpoch`, but also asks the backup to refuse promotion for `length_us`.

    A primary sends it when the lease directory is unreachable.
    """

    epoch: int
    length_us: int


@wire("Confirmed", "epoch")
class ConfirmEpochReply(NamedTuple):
    """The replica's current epoch, in reply to `ConfirmEpoch` or `FailsafeRequest`."""

    epoch: int


@wire("Beat", "epoch")
class WitnessHeartbeat(NamedTuple):
    """Tells a witness that the primary of this epoch is alive."""

    epoch: int


@wire("Elect", "epoch")
class FailoverRequest(NamedTuple):
    """Asks a witness to allow a new primary in this epoch."""

    epoch: int


@wire("Alone", "epoch turn")
class FallbackRequest(NamedTuple):
    """Asks a witness to let the primary acknowledge without backups. `turn` is (boot, request number)."""

    epoch: int
    turn: tuple[int, int]


@wire("Vote", "granted why")
class WitnessVote(NamedTuple):
    """A witness's decision, with the reason for a refusal."""

    granted: bool
    why: str = ""


@wire("Together", "epoch turn")
class FallbackEnd(NamedTuple):
    """Tells a witness that the primary is waiting for its backups again."""

    epoch: int
    turn: tuple[int, int]  # identifies the `FallbackRequest`: (boot, request number)


@wire("Noted", "turn")
class FallbackEndAck(NamedTuple):
    """The witness has stored the `FallbackEnd`."""

    turn: tuple[int, int]  # as in the `FallbackEnd`


MESSAGE_KINDS: MessageKinds = {
    ShipEntries: lambda ship: log_message_kind(ship.entries),
    ShipAck: MessageKind.ACK,
    ResyncAck: MessageKind.ACK,
    RecoveryTarget: MessageKind.ACK,
    ConfirmEpochReply: MessageKind.ACK,
    FallbackEndAck: MessageKind.ACK,
    FenceEpochReply: MessageKind.ACK,
    ShipReject: MessageKind.CATCH_UP,
    WipedNotice: MessageKind.CATCH_UP,
    Deposed: MessageKind.TAKEOVER,
    FenceEpoch: MessageKind.TAKEOVER,
    Promote: MessageKind.TAKEOVER,
    PromoteReply: lambda reply: MessageKind.YES if reply.done else MessageKind.NO,
    ConfirmEpoch: MessageKind.CONFIRM,
    FailsafeRequest: MessageKind.CONFIRM,
    WitnessHeartbeat: MessageKind.HEARTBEAT,
    FailoverRequest: MessageKind.VOTE_REQUEST,
    FallbackRequest: MessageKind.VOTE_REQUEST,
    WitnessVote: lambda vote: MessageKind.YES if vote.granted else MessageKind.NO,
    FallbackEnd: MessageKind.MEMBERS,
}
