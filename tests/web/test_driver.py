"""The terminal driver of a served game."""

from __future__ import annotations

import asyncio
from socket import socketpair

import pytest
from textual.app import App
from textual.events import Key

from capgame.tui.textual_internals.socket_driver import socket_driver_factory


class AsksForAKey(App[str]):
    def on_key(self, event: Key) -> None:
        self.exit(event.key)


@pytest.mark.parametrize(("typed", "key"), [(b"\x1b", "escape"), (b"\x1b[A", "up"), ("é".encode(), "é")])
def test_key_is_delivered_without_waiting_for_more_input(typed: bytes, key: str) -> None:
    """Including Escape, which also starts other keys' sequences."""

    async def run() -> str | None:
        browser, wire = socketpair()
        app = AsksForAKey()
        app.driver_class = socket_driver_factory(wire, (80, 24))
        browser.sendall(b"D" + len(typed).to_bytes(4, "big") + typed)
        async with asyncio.timeout(5):
            return await app.run_async()

    assert asyncio.run(run()) == key
