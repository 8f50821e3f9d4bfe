"""Textual's web driver, adapted to use a socket instead of the standard streams.

Only terminal output reaches the browser. Textual's file delivery, which needs a route on the server, and opening URLs
are disabled. A download travels in an escape sequence instead, which `play.js` handles.
"""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Callable, Iterator
from contextlib import suppress
from selectors import EVENT_READ, DefaultSelector
from socket import socket
from threading import Event, Thread
from typing import Any

from textual import messages
from textual.app import App
from textual.constants import ESCAPE_DELAY
from textual.driver import Driver
from textual.drivers.web_driver import WebDriver

from capgame.tui.textual_internals.common import active_driver

READ_CHUNK_BYTES = 4_096
DOWNLOAD_OSC = 7710  # a number that no terminal assigns


class SocketDriver(WebDriver):
    """Writes raw terminal output to the socket and reads WebDriver packets from it. The app exits when it closes."""

    def __init__(
        self, connection: socket, app: App[Any], *, debug: bool = False, mouse: bool = True,
        size: tuple[int, int] | None = None,
    ) -> None:  # fmt: skip
        Driver.__init__(self, app, debug=debug, mouse=mouse, size=size)  # WebDriver.__init__ would use stdin and stdout
        self._connection = connection
        self._write = lambda _: None  # type: ignore[assignment]  # drop the control messages meant for textual-serve
        self._input_reader = _SocketReader(connection)  # type: ignore[assignment]
        self._key_thread = Thread(target=self.run_input_thread, name="input", daemon=True)
        self.exit_event = Event()

    def write(self, data: str) -> None:
        """Block until the browser has accepted the data; drop it if the browser is gone."""
        with suppress(OSError):
            self._connection.sendall(data.encode("utf-8", "replace"))

    def run_input_thread(self) -> None:
        super().run_input_thread()
        self._app.post_message(messages.ExitApp())

    def open_url(self, url: str, new_tab: bool = True) -> None: ...

    def _deliver_file(self, *_: Any, **__: Any) -> None: ...


class _SocketReader:
    """Yields the browser's input until the socket closes.

    After each pause in the input it yields `b""` once, which lets Textual's parser distinguish the Escape key from the
    start of an escape sequence.
    """

    def __init__(self, connection: socket) -> None:
        self._connection = connection
        self._readable = DefaultSelector()
        self._readable.register(connection, EVENT_READ)

    def __iter__(self) -> Iterator[bytes]:
        timeout_s = None
        with suppress(OSError):
            while True:
                if not self._readable.select(timeout_s):
                    timeout_s = None
                    yield b""
                elif data := self._connection.recv(READ_CHUNK_BYTES):
                    timeout_s = 1.5 * ESCAPE_DELAY
                    yield data
                else:
                    return

    def close(self) -> None: ...


def send_download(app: App[Any], name: str, text: str) -> None:
    """Make the browser save a file. `name` must be printable and have no semicolon."""
    if (driver := active_driver(app)) is not None:
        driver.write(f"\x1b]{DOWNLOAD_OSC};{name};{b64encode(text.encode()).decode()}\a")


def socket_driver_factory(connection: socket, size: tuple[int, int]) -> Callable[..., Driver]:
    """Return a callable to use as `App.driver_class`."""
    return lambda app, **options: SocketDriver(connection, app, **{**options, "size": size})
