"""The messages of the majority protocol."""

from __future__ import annotations

from typing import NamedTuple

from capgame.strategies.progress import MessageKind, MessageKinds
from capgame.values.sequential import State
from capgame.values.vector import VersionVector
from capgame.values.version import Version
from capgame.values.wire import wire


@wire("Told", "version value")
class VersionedValue(NamedTuple):
    """A key's state and its version. Also the reply to `QueryRegister`."""

    version: Version
    value: State


@wire("Get", "key")
class QueryRegister(NamedTuple):
    """Asks a replica for its newest version of a key."""

    key: str


@wire("Put", "key told")
class StoreRegister(NamedTuple):
    """Asks a replica to store the versioned value `told`, unless it has a newer one."""

    key: str
    told: VersionedValue


@wire("Ack", "wiped")
class StoreAck(NamedTuple):
    """The value, or a newer one, is on disk. `wiped` maps each node known to be wiped to the boot that noticed it."""

    wiped: VersionVector


@wire("Forgot", "boot")
class RecoveryRequest(NamedTuple):
    """Announces that the sender found its disk wiped in this boot, and asks for all data."""

    boot: int


@wire("Reminder", "boot knows wiped states")
class RecoveryResponse(NamedTuple):
    """All of the sender's data. `knows` is false if the sender is itself recovering from a wipe."""

    boot: int
    knows: bool
    wiped: VersionVector
    states: tuple[tuple[str, VersionedValue], ...]


MESSAGE_KINDS: MessageKinds = {
    QueryRegister: MessageKind.QUERY,
    VersionedValue: MessageKind.VALUE,
    StoreRegister: MessageKind.COPY,
    RecoveryResponse: MessageKind.COPY,
    StoreAck: MessageKind.ACK,
    RecoveryRequest: MessageKind.CATCH_UP,
}
