"""A Textual driver for a game that runs in a browser tab, where the page provides an xterm.js terminal."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from textual import events
from textual._xterm_parser import XTermParser
from textual.app import App
from textual.constants import ESCAPE_DELAY
from textual.driver import Driver
from textual.geometry import Size

# Alternate screen, hidden cursor, mouse reporting and bracketed paste.
TERMINAL_SETUP = "\x1b[?1049h\x1b[?25l\x1b[?1000h\x1b[?1003h\x1b[?1006h\x1b[?2004h"
ESCAPE_KEY = "\x1b[27u"  # the kitty keyboard protocol's unambiguous encoding


class PageTerminal:
    """The page's xterm.js terminal. Input that arrives before the driver exists is dropped; the size is kept."""

    def __init__(self, post: Callable[..., None]) -> None:
        self.post = post
        self.size = Size(80, 24)
        self._driver: PageDriver | None = None

    def driver(self, app: App[Any], **options: Any) -> Driver:
        """Create the driver. This method is used as `App.driver_class`."""
        self._driver = PageDriver(self, app, **options)
        return self._driver

    def on_input(self, text: str) -> None:
        if self._driver is not None:
            self._driver.on_input(text)

    def on_resize(self, columns: int, rows: int) -> None:
        self.size = Size(columns, rows)
        if self._driver is not None:
            self._driver.on_resize()


class PageDriver(Driver):
    """A Textual driver that passes terminal input and output through to the page unchanged."""

    def __init__(self, terminal: PageTerminal, app: App[Any], **options: Any) -> None:
        super().__init__(app, **options)
        self._size = terminal.size
        self._terminal = terminal
        self._parser = XTermParser()

    def write(self, data: str) -> None:
        self._terminal.post("paint", data)

    def start_application_mode(self) -> None:
        self.write(TERMINAL_SETUP)
        self.on_resize()

    def on_resize(self) -> None:
        self._size = size = self._terminal.size
        self.send_message(events.Resize(size, size))

    def on_input(self, text: str) -> None:
        """Parse input. The page sends one message per key, so a lone ESC is the Escape key, whatever follows it."""
        for message in self._parser.feed(ESCAPE_KEY if text == "\x1b" else text):
            self.process_message(message)
        self._loop.call_later(1.5 * ESCAPE_DELAY, self._flush_parser)

    def _flush_parser(self) -> None:
        """Flush the parser, which holds back Alt+key in case it is the start of a longer sequence."""
        for message in self._parser.tick():
            self.process_message(message)

    def disable_input(self) -> None: ...

    def stop_application_mode(self) -> None: ...

    def open_url(self, url: str, new_tab: bool = True) -> None: ...
