"""The causal store's messages, stored versions and session contexts."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, NamedTuple

from capgame.strategies.progress import MessageKind, MessageKinds
from capgame.values.version import MIN_TIMESTAMP, HybridTimestamp
from capgame.values.wire import wire

Dependencies = tuple[tuple[str, HybridTimestamp], ...]  # (key, version), sorted by key


@wire("Context", "region seen")
class SessionContext(NamedTuple):
    """The versions that a session has seen, and the region where it saw them. It travels with each request."""

    region: str
    seen: Dependencies


@wire("Stored", "version value needs")
class StoredVersion(NamedTuple):
    """A version of a key. `needs` lists the versions that must be visible before it."""

    version: HybridTimestamp
    value: Any
    needs: Dependencies

    def join(self, other: StoredVersion) -> StoredVersion:
        return max(self, other, key=lambda stored: stored.version)


UNWRITTEN = StoredVersion(MIN_TIMESTAMP, None, ())


def latest_per_key(dependencies: Iterable[tuple[str, HybridTimestamp]]) -> Dependencies:
    """Return only the latest of these versions for each key."""
    latest: dict[str, HybridTimestamp] = {}
    for key, version in dependencies:
        latest[key] = max(version, latest.get(key, MIN_TIMESTAMP))
    return tuple(sorted(latest.items()))


@wire("Get", "key")
class OwnerGet(NamedTuple):
    """Asks the key's owner in this region for its visible version."""

    key: str


@wire("GetVersion", "key version")
class OwnerGetVersion(NamedTuple):
    """Asks the owner for a specific version, in the second round of a get transaction."""

    key: str
    version: HybridTimestamp


@wire("Put", "key value needs identity")
class OwnerPut(NamedTuple):
    """Asks the owner to store a value that depends on `needs`. Requests with the same identity are stored once."""

    key: str
    value: Any
    needs: Dependencies
    identity: int


@wire("Done", "version")
class OwnerPutReply(NamedTuple):
    """The version assigned to the write, or `MIN_TIMESTAMP` if the owner refused because its clock is ahead."""

    version: HybridTimestamp


@wire("Shows", "key version")
class DependencyCheck(NamedTuple):
    """Asks the owner to reply once it has made this version visible (COPS's `dep_check`)."""

    key: str
    version: HybridTimestamp


@wire("Shown", "version")
class DependencyCheckReply(NamedTuple):
    """The version has been made visible."""

    version: HybridTimestamp


@wire("WhatTime", "now")
class TimeRequest(NamedTuple):
    """Asks for a peer's wall-clock time. `now` is the sender's monotonic time, in microseconds."""

    now: int


@wire("Time", "asked wall")
class TimeReply(NamedTuple):
    """The peer's wall-clock time. `asked` echoes the request's `now`."""

    asked: int
    wall: int  # the peer's wall-clock time


MESSAGE_KINDS: MessageKinds = {
    OwnerGet: MessageKind.QUERY,
    OwnerGetVersion: MessageKind.QUERY,
    StoredVersion: MessageKind.VALUE,
    OwnerPut: MessageKind.FORWARD,
    OwnerPutReply: MessageKind.ANSWER,
    DependencyCheck: MessageKind.CONFIRM,
    DependencyCheckReply: MessageKind.ACK,
    TimeRequest: MessageKind.HEARTBEAT,
    TimeReply: MessageKind.HEARTBEAT,
}
