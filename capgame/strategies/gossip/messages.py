"""The messages of the gossip protocol."""

from __future__ import annotations

from typing import Any, NamedTuple

from capgame.strategies.progress import MessageKind, MessageKinds
from capgame.values.vector import VersionVector
from capgame.values.wire import wire


class _DeltaFields(NamedTuple):
    key: str
    state: Any


@wire("Delta", "key state")
class Delta(_DeltaFields):
    """One update of one key, as a partial state."""

    _text = ""
    identities: tuple[int, ...] = ()  # of the updates in a sum of operations; for the ledger, and not on the wire

    def __repr__(self) -> str:
        """Return the text for the trace. It is kept, because a delta is resent in every round of a partition."""
        if not self._text:
            self._text = f"Delta(key={self.key!r}, state={self.state!r})"
        return self._text


@wire("Gossip", "actor since upto deltas")
class DeltaBatch(NamedTuple):
    """The deltas in `actor`'s log from position `since` up to `upto`."""

    actor: str
    since: int
    upto: int
    deltas: tuple[Delta, ...]


@wire("Whole", "actor upto learned states heard")
class FullState(NamedTuple):
    """A replica's entire state.

    `upto` is the length of its log, `learned` the number of updates that it reflects, and `heard` its position in each
    other actor's log.
    """

    actor: str
    upto: int
    learned: int
    states: tuple[Delta, ...]
    heard: VersionVector


@wire("Heard", "by actor upto")
class GossipAck(NamedTuple):
    """The replica whose actor name is `by` has received `actor`'s log up to position `upto`."""

    by: str
    actor: str
    upto: int


@wire("Pull")
class FullStateRequest(NamedTuple):
    """Asks a peer for its `FullState`."""


MESSAGE_KINDS: MessageKinds = {
    DeltaBatch: lambda batch: MessageKind.COPY if batch.deltas else MessageKind.HEARTBEAT,
    FullState: MessageKind.COPY,
    GossipAck: MessageKind.ACK,
    FullStateRequest: MessageKind.CATCH_UP,
}
