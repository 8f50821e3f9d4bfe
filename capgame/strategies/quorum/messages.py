"""The messages of the quorum store.

A request carries the number of its poll, and the reply repeats it. A slow reply therefore still finds its poll, and one
that arrives after the poll has ended is ignored.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.strategies.progress import MessageKind, MessageKinds
from capgame.values.merkle import LevelDigests
from capgame.values.siblings import VersionSet
from capgame.values.wire import wire


@wire("Get", "poll key")
class ReplicaGet(NamedTuple):
    """Asks a replica for its versions of a key."""

    poll: int
    key: str


@wire("Told", "poll cell")
class ReplicaGetReply(NamedTuple):
    """The replica's versions of the key."""

    poll: int
    cell: VersionSet


@wire("Put", "poll key cell")
class ReplicaPut(NamedTuple):
    """Asks a home replica to store a client's write."""

    poll: int
    key: str
    cell: VersionSet


@wire("Hint", "poll key cell home")
class HintedPut(NamedTuple):
    """A write for the node `home`. Any other receiver keeps it as a hint; `home` itself stores it."""

    poll: int
    key: str
    cell: VersionSet
    home: str


@wire("Ack", "poll")
class ReplicaAck(NamedTuple):
    """The write or hint is on disk."""

    poll: int


@wire("Mend", "key cell")
class ReadRepair(NamedTuple):
    """The merged versions of a key, sent to a replica that returned stale ones."""

    key: str
    cell: VersionSet


@wire("Beat", "boot hears hints")
class QuorumHeartbeat(NamedTuple):
    """The sender's boot number, the peers that it hears, and the number of hints that it holds."""

    boot: int
    hears: tuple[str, ...]
    hints: int


@wire("Want")
class HintRequest(NamedTuple):
    """Asks a peer to deliver its hints for the sender now."""


@wire("Compare", "level digests")
class MerkleDigests(NamedTuple):
    """Digests from one level of the sender's Merkle tree over the keys that both nodes store."""

    level: int
    digests: LevelDigests


@wire("Swap", "buckets cells first")
class BucketExchange(NamedTuple):
    """The sender's versions in the buckets that differ. If `first`, the receiver replies with its own."""

    buckets: tuple[int, ...]
    cells: tuple[tuple[str, VersionSet], ...]
    first: bool


MESSAGE_KINDS: MessageKinds = {
    ReplicaGet: MessageKind.QUERY,
    ReplicaGetReply: MessageKind.VALUE,
    ReplicaPut: MessageKind.COPY,
    HintedPut: MessageKind.HINT,
    ReplicaAck: MessageKind.ACK,
    ReadRepair: MessageKind.READ_REPAIR,
    BucketExchange: MessageKind.ANTI_ENTROPY,
    QuorumHeartbeat: MessageKind.HEARTBEAT,
    HintRequest: MessageKind.CATCH_UP,
    MerkleDigests: lambda digests: MessageKind.COMPARE if digests.level else MessageKind.HEARTBEAT,
}
