"""The interface between the runner and one kind of database.

Servers listen on Unix sockets in the run's private folder, and reach each other through proxies on ports that the
runner holds for the whole run. No port can therefore be in conflict, and no foreign server can be mistaken for ours.

A driver never retries a client's request: a retry could apply a write twice.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any, ClassVar

import trio

from capgame.game.real.links import Links
from capgame.strategies.strategy import NodeStatus

RETRY_S = 0.05
ADMIN_TIMEOUT_S = 2


class RequestError(Exception):
    """A request did not succeed, but it may have taken effect. The message goes into the history."""


class NotExecuted(RequestError):
    """A request certainly had no effect: it was never sent, or the server rejected it."""


@dataclass(frozen=True, slots=True)
class Deployment:
    """What a driver works with."""

    program: str
    folders: Mapping[str, Path]  # each node's working directory, in the level's order
    knobs: Mapping[str, Any]  # the current values; `tune` changes them
    first_leader: str  # empty if any node will do
    lag_us: Mapping[str, int]  # the level's replication lag by node; emptied when the shift ends
    timeout_s: float  # the clients' longest timeout
    links: Links
    nursery: trio.Nursery  # for proxies and background tasks; cancelled when the run ends


class Driver(ABC):
    """Starts, queries and operates the servers. Methods that talk to a server raise RequestError."""

    forwards: ClassVar[bool]  # whether a server passes requests to its leader by itself; otherwise the runner does
    follower_role: ClassVar[str]

    def __init__(self, deployment: Deployment) -> None:
        self.deployment = deployment
        self.names = tuple(deployment.folders)

    @abstractmethod
    async def open_proxies(self) -> None:
        """Open the proxies between the servers. Called once, before any server starts."""

    @abstractmethod
    def command(self, name: str) -> list[str]:
        """Return the command that starts or restarts a node's server in its folder."""

    def prepare_restart(self, name: str, *, wiped: bool) -> None:  # noqa: B027
        """Prepare a crashed server's return. The default does nothing."""

    @abstractmethod
    async def wait_ready(self) -> str:
        """Wait until the cluster has formed under its first leader. Return the server's name and version."""

    @abstractmethod
    async def status(self, name: str) -> NodeStatus:
        """Ask a server for its role and progress."""

    @abstractmethod
    async def read(self, name: str, keys: Sequence[str], *, local: bool) -> list[int]:
        """Return the keys' values, with 0 for a missing key. A `local` read consults no other server."""

    @abstractmethod
    async def write(self, name: str, key: str, value: int) -> None:
        """Set a key, and return once the write is acknowledged."""

    @abstractmethod
    async def compare_and_set(self, name: str, key: str, expected: int, value: int) -> int:
        """Set a key if it has the expected value. Return the value that it had."""

    @abstractmethod
    async def appoint(self, name: str) -> None:
        """Make a node the leader or primary."""

    @abstractmethod
    async def has_converged(self) -> bool:
        """Return whether every server has all the data that it is going to get. Called after all faults have ended."""

    @abstractmethod
    async def aclose(self) -> None:
        """Close the client connections."""


async def retry_until(condition: Callable[[], Awaitable[bool]]) -> None:
    """Evaluate `condition` until it is true. A RequestError or a timeout counts as false."""
    while True:
        with trio.move_on_after(ADMIN_TIMEOUT_S), suppress(RequestError):
            if await condition():
                return
        await trio.sleep(RETRY_S)
