"""Textual's (8.2.8) terminal driver for Linux and macOS, with fixes. It needs `termios`: import it only there."""

from __future__ import annotations

import codecs
import selectors
import signal
import sys
import threading
import time
from contextlib import suppress
from io import TextIOWrapper
from types import SimpleNamespace
from typing import Any, TextIO, cast

from textual.app import App
from textual.drivers import linux_driver

EOF_SLEEP_S = 0.1


class TerminalInputDecoder(codecs.IncrementalDecoder):
    """Decodes terminal input, tolerating invalid UTF-8 and detecting a closed terminal.

    Legacy mouse reports and pasted Latin-1 text are not UTF-8 and crash Textual's decoder. An empty read means that the
    terminal is gone. Not every process gets SIGHUP then, so one is sent here; otherwise the reader would spin forever.
    """

    def __init__(self) -> None:
        super().__init__()
        self._utf8 = codecs.getincrementaldecoder("utf-8")("replace")
        self._hung_up = False

    def decode(self, data: bytes, final: bool = False) -> str:  # type: ignore[override]
        if not data:
            if not self._hung_up and callable(signal.getsignal(signal.SIGHUP)):
                signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGHUP)
            self._hung_up = True
            time.sleep(EOF_SLEEP_S)
        return self._utf8.decode(data, final)


class TerminalOutput:
    """The terminal's output, which discards what is written once the terminal is gone.

    The error would end Textual's writer thread. Its queue would then fill up, and block the game as it exits.
    """

    def __init__(self, file: TextIO) -> None:
        self._file = file

    def write(self, text: str) -> None:
        with suppress(OSError):
            self._file.write(text)

    def flush(self) -> None:
        with suppress(OSError):
            self._file.flush()

    def fileno(self) -> int:
        return self._file.fileno()


class PromptExitSelector(selectors.SelectSelector):
    """A selector that returns at once when nothing is registered.

    Textual's input thread polls once more after unregistering, which delays restoring the terminal by 0.1 s.
    """

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        return super().select(timeout) if self.get_map() else []


vars(linux_driver)["getincrementaldecoder"] = lambda _: TerminalInputDecoder
vars(linux_driver)["selectors"] = SimpleNamespace(**vars(selectors) | {"SelectSelector": PromptExitSelector})


class PosixDriver(linux_driver.LinuxDriver):
    """A driver that also turns off pixel mouse reporting on exit; Textual leaves it on for the next program."""

    def __init__(self, app: App[Any], **options: Any) -> None:
        """Draw on standard output if standard error, which Textual uses, is redirected: `capgame 2>errors.log`."""
        super().__init__(app, **options)
        if sys.__stderr__ is None or not sys.__stderr__.isatty():
            self._file = sys.__stdout__
        assert self._file is not None, "the game starts only on a terminal"
        self._file = cast("TextIOWrapper", TerminalOutput(self._file))

    def stop_application_mode(self) -> None:
        """Stop reading input first: a late terminal reply could re-enable a mode that was just turned off."""
        self.disable_input()
        super().stop_application_mode()
        if self._app.return_code is not None:  # final exit: ctrl+z and `fg` must not take over the terminal again
            signal.signal(signal.SIGTSTP, signal.SIG_DFL)
            signal.signal(signal.SIGCONT, signal.SIG_DFL)

    def _disable_mouse_support(self) -> None:
        if getattr(self, "_mouse_pixels", False):
            self.write("\x1b[?1016l")
            self._mouse_pixels = False
        super()._disable_mouse_support()
