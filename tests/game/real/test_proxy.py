"""The proxies between servers, tested in front of a local socket."""

from __future__ import annotations

import socket
import sys
import tempfile
from contextlib import asynccontextmanager
from functools import wraps
from pathlib import Path

import pytest
import trio

from capgame.game.real.links import Links
from capgame.game.real.proxy import LOOPBACK, Route, open_proxy
from tests.support.harness import MS, Lab

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="real servers need Unix")

QUIET_S = 0.05  # how long nothing must arrive; a slow machine cannot fail such a check


def in_trio(test):
    @wraps(test)
    def run():
        async def limited():
            with trio.fail_after(60):
                await test()

        trio.run(limited)

    return run


class Wire:
    """A proxy from n1 to a listener that stands in for n2."""

    def __init__(self, listener):
        self.lab = Lab("primary-backup", nodes={"n1": "dc", "n2": "dc", "n3": "dc"})
        self.links = Links()
        self.links.cluster = self.lab.cluster
        self.listener = listener
        self.port = 0

    async def dial(self, opening):
        caller = await trio.open_tcp_stream(LOOPBACK, self.port)
        await caller.send_all(opening)
        return caller

    async def connect(self):
        caller = await self.dial(b"n1")
        server = await self.listener.accept()
        assert await server.receive_some() == b"n1"
        return caller, server


@asynccontextmanager
async def open_wire():
    with tempfile.TemporaryDirectory(dir="/tmp") as folder, trio.socket.socket(socket.AF_UNIX) as listening:
        path = Path(folder, "server.sock")
        await listening.bind(str(path))
        listening.listen()
        wire = Wire(trio.SocketListener(listening))
        async with trio.open_nursery() as nursery:
            wire.port = await open_proxy(nursery, wire.links, Route("n2", path, lambda data: data[:2].decode()))
            yield wire
            nursery.cancel_scope.cancel()


async def stays_quiet(wait):
    with trio.move_on_after(QUIET_S) as scope:
        await wait()
    return scope.cancelled_caught


@in_trio
async def test_a_cut_holds_bytes_in_both_directions_until_the_heal():
    async with open_wire() as wire:
        caller, server = await wire.connect()
        wire.lab.cut("n1", "n2")
        wire.links.refresh()
        await caller.send_all(b"?")
        await server.send_all(b"!")
        assert await stays_quiet(server.receive_some)
        assert await stays_quiet(caller.receive_some)
        wire.lab.heal("n1", "n2")
        wire.links.refresh()
        assert (await server.receive_some(), await caller.receive_some()) == (b"?", b"!")


@in_trio
async def test_a_cut_stops_new_connections_of_only_the_nodes_that_it_separates():
    async with open_wire() as wire:
        wire.lab.cut("n3", "n2")
        async with await wire.dial(b"n3"):
            assert await stays_quiet(wire.listener.accept)
            await wire.connect()


@in_trio
async def test_held_bytes_are_lost_when_their_sender_crashes():
    async with open_wire() as wire:
        caller, server = await wire.connect()
        wire.lab.cut("n1", "n2")
        await caller.send_all(b"lost")
        assert await stays_quiet(server.receive_some)
        wire.lab.crash("n1")
        wire.lab.heal("n1", "n2")
        wire.links.refresh()
        assert await server.receive_some() == b""


@in_trio
async def test_bytes_take_at_least_the_delay_and_arrive_before_the_end_of_the_stream():
    async with open_wire() as wire:
        caller, server = await wire.connect()
        wire.lab.disturb(delay_us=80 * MS)
        sent_s = trio.current_time()
        await caller.send_all(b"last words")
        await caller.aclose()
        assert b"".join([data async for data in server]) == b"last words"
        assert trio.current_time() - sent_s >= 0.08
