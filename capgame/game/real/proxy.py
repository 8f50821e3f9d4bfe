"""Loopback TCP proxies that apply the level's latency, cuts and delays to the traffic between servers.

1. A cut holds bytes, and the heal delivers them, as TCP's retransmissions would. There is no loss and no backoff.
2. Bytes that are still held when their sender's machine crashes are lost with its socket buffers.
3. A connection that is opened and abandoned during a cut never reaches its target.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

import trio

from capgame.game.real.links import Links

LOOPBACK = "127.0.0.1"
CONNECTION_ERRORS = (OSError, trio.BrokenResourceError, trio.ClosedResourceError)

# (sender, receiver) -> how long bytes wait before they enter the link, in seconds. It may change while they wait.
HoldTime = Callable[[str, str], float]


def no_hold(_sender: str, _receiver: str) -> float:
    return 0


@dataclass(frozen=True, slots=True)
class Route:
    """Where a proxy leads. `identify` returns the node that sent these bytes, or "" if they do not say."""

    target: str
    socket: Path
    identify: Callable[[bytes], str]
    reply_hold_s: HoldTime = no_hold


async def open_proxy(nursery: trio.Nursery, links: Links, route: Route) -> int:
    """Listen on a free loopback port until the nursery is cancelled, and return the port."""
    listeners = await trio.open_tcp_listeners(0, host=LOOPBACK)
    port: int = listeners[0].socket.getsockname()[1]
    await nursery.start(trio.serve_listeners, lambda caller: _Relay(links, route, caller).run(), listeners)
    return port


class _Chunk(NamedTuple):
    data: bytes  # empty at the end of the stream
    sent_s: float
    delay_s: float
    boots: int | None  # identifies the sender's incarnation


class _Direction:
    """The bytes in transit in one direction of a connection. An unknown node ("") has no delay and is never cut off."""

    def __init__(self, links: Links, sender: str, receiver: str, hold_s: HoldTime = no_hold) -> None:
        self.sender, self.receiver = sender, receiver
        self._links = links
        self._hold_s = hold_s
        self._chunks: deque[_Chunk] = deque()
        self._readers = trio.lowlevel.ParkingLot()

    def put(self, data: bytes) -> None:
        delay_s = self._links.delay_s(self.sender, self.receiver)
        self._chunks.append(_Chunk(data, trio.current_time(), delay_s, self._links.boots(self.sender)))
        self._readers.unpark()

    async def take(self) -> bytes:
        """Wait for the next bytes to arrive, and return all that have. Return b"" at the end of the stream."""
        if not self._chunks:
            await self._readers.park()
        first = self._chunks[0]
        while (due_s := self._due_s(first)) > trio.current_time():
            with trio.move_on_at(due_s):
                await self._links.wait_changed()
        if first.boots is None or first.boots != self._links.boots(self.sender):
            return b""
        arrived = []
        while self._chunks and self._chunks[0].data and self._due_s(self._chunks[0]) <= trio.current_time():
            arrived.append(self._chunks.popleft().data)
        return b"".join(arrived)

    def _due_s(self, chunk: _Chunk) -> float:
        if self._links.is_cut(self.sender, self.receiver):
            return math.inf
        return chunk.sent_s + self._hold_s(self.sender, self.receiver) + chunk.delay_s


class _Relay:
    """One connection through a proxy. The server is dialled only when the caller's first bytes arrive."""

    def __init__(self, links: Links, route: Route, caller: trio.SocketStream) -> None:
        self._links = links
        self._route = route
        self._caller = caller
        self._server: trio.SocketStream | None = None
        self._requests = _Direction(links, "", route.target)
        self._replies = _Direction(links, route.target, "", route.reply_hold_s)
        self._scope = trio.CancelScope()

    async def run(self) -> None:
        try:
            with self._scope:
                async with trio.open_nursery() as nursery:
                    nursery.start_soon(self._read_caller)
                    await self._connect(nursery)
        except* CONNECTION_ERRORS:
            pass  # one side is gone; closing the other passes that on
        finally:
            if self._server is not None:
                self._server.socket.close()

    async def _connect(self, nursery: trio.Nursery) -> None:
        opening = await self._requests.take()  # in both protocols the caller speaks first
        if not opening:
            self._scope.cancel()
            return
        self._server = await trio.open_unix_socket(self._route.socket)
        await self._server.send_all(opening)
        nursery.start_soon(self._read_server, self._server)
        nursery.start_soon(self._deliver, self._replies, self._caller)
        nursery.start_soon(self._deliver, self._requests, self._server)

    async def _read_caller(self) -> None:
        requests = self._requests
        while data := await _receive(self._caller):
            if not requests.sender:  # checked for every chunk: an anonymous connection may be reused
                requests.sender = self._replies.receiver = self._route.identify(data)
            requests.put(data)
        requests.put(b"")
        if self._server is None and self._links.is_cut(requests.sender, requests.receiver):
            self._scope.cancel()

    async def _read_server(self, server: trio.SocketStream) -> None:
        while data := await _receive(server):
            self._replies.put(data)
        self._replies.put(b"")

    async def _deliver(self, direction: _Direction, stream: trio.SocketStream) -> None:
        while data := await direction.take():
            await stream.send_all(data)
        self._scope.cancel()


async def _receive(stream: trio.SocketStream) -> bytes:
    try:
        return await stream.receive_some()
    except CONNECTION_ERRORS:
        return b""
