"""Textual's (8.2.8) terminal driver for Linux and macOS, with fixes. It needs `termios`: import it only there."""

from __future__ import annotations

import codecs
import os
import selectors
import signal
import sys
import termios
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from io import TextIOWrapper
from types import SimpleNamespace
from typing import Any, TextIO, cast

from textual.app import App
from textual.drivers import linux_driver

from capgame.runtime.job_control import is_in_background, wait_for_foreground
from capgame.tui.textual_internals.common import crash_app_from_thread

EOF_SLEEP_S = 0.1
BACKGROUND_SLEEP_S = 0.05
# Turns off the mouse, focus and paste reports and kitty's keys. Then: line wrap, the cursor and the main screen.
RESET_SEQUENCE = b"\x1b[?1000;1003;1006;1015;1004;2004l\x1b[<u\x1b[?7;25h\x1b[?1049l"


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

    An error would end Textual's writer thread. Its queue would then fill up, and block the game as it exits. So any
    other error goes to `on_error`, and the thread lives to restore the terminal.
    """

    def __init__(self, file: TextIO, on_error: Callable[[Exception], None]) -> None:
        self._file = file
        self._on_error = on_error

    def write(self, text: str) -> None:
        with self._guard():
            self._file.write(text)

    def flush(self) -> None:
        with self._guard():
            self._file.flush()

    def fileno(self) -> int:
        return self._file.fileno()

    @contextmanager
    def _guard(self) -> Iterator[None]:
        try:
            with suppress(OSError):
                yield
        except Exception as error:
            self._on_error(error)


class TerminalSelector(selectors.SelectSelector):
    """A selector that returns at once when nothing is registered, and reports no input in the background.

    Textual's input thread polls once more after unregistering, which delays restoring the terminal by 0.1 s. Reading in
    the background would stop the game, even on its way out.
    """

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        ready = super().select(timeout) if self.get_map() else []
        if any(is_in_background(key.fd) for key, _ in ready):
            time.sleep(BACKGROUND_SLEEP_S)
            return []
        return ready


vars(linux_driver)["getincrementaldecoder"] = lambda _: TerminalInputDecoder
vars(linux_driver)["selectors"] = SimpleNamespace(**vars(selectors) | {"SelectSelector": TerminalSelector})


class PosixDriver(linux_driver.LinuxDriver):
    """A driver that follows the shell's job control, and takes the terminal only in the foreground.

    An error while it reads or writes is a crash of the app.
    """

    def __init__(self, app: App[Any], **options: Any) -> None:
        """Draw on standard output if standard error, which Textual uses, is redirected: `capgame 2>errors.log`."""
        super().__init__(app, **options)
        if sys.__stderr__ is None or not sys.__stderr__.isatty():
            self._file = sys.__stdout__
        assert self._file is not None, "the game starts only on a terminal"
        self._file = cast("TextIOWrapper", TerminalOutput(self._file, self._crash))
        self._game_attributes: list[Any] | None = None  # the terminal's settings while the game has it

    @property
    def _has_terminal(self) -> bool:
        return self._writer_thread is not None and self._writer_thread.is_alive()

    def write(self, data: str) -> None:
        """Discard what a game draws while it ends without the terminal."""
        if self._has_terminal:
            super().write(data)

    def start_application_mode(self) -> None:
        """Take the terminal once the game is in the foreground, unless it is killed first."""
        if wait_for_foreground(self.fileno):
            super().start_application_mode()  # type: ignore[no-untyped-call]
            self._game_attributes = self._read_attributes()
            # After SIGSTOP and `kill %1` the game ends in the background. SIGTTOU would stop it again when it restores
            # the terminal's settings or, under `stty tostop`, as soon as any thread draws.
            signal.signal(signal.SIGTTOU, signal.SIG_IGN)

    def stop_application_mode(self) -> None:
        """Stop reading input first: a late terminal reply could re-enable a mode that was just turned off."""
        if self._has_terminal:
            if is_in_background(self.fileno) and self._read_attributes() != self._game_attributes:
                self.attrs_before = None  # the shell has already set the terminal as it wants it
            self.disable_input()
            super().stop_application_mode()
        if self._app.return_code is not None:  # final exit: ctrl+z and `fg` must not take over the terminal again
            signal.signal(signal.SIGTSTP, signal.SIG_DFL)
            signal.signal(signal.SIGCONT, signal.SIG_DFL)

    def disable_input(self) -> None:
        """Textual also discards unread input. After `kill %1` on a suspended game, that input is the shell's."""
        if self._has_terminal or not is_in_background(self.fileno):
            super().disable_input()

    def close(self) -> None:
        """Finish drawing, and stop ignoring SIGTTOU, which an external editor would inherit."""
        super().close()
        signal.signal(signal.SIGTTOU, signal.SIG_DFL)

    def abandon_terminal(self) -> None:
        """Restore the terminal from any thread, without the help of the app or of the writer thread."""
        if not self._has_terminal or self.attrs_before is None or is_in_background(self.fileno):
            return
        with suppress(termios.error, OSError):
            termios.tcsetattr(self.fileno, termios.TCSANOW, self.attrs_before)
            os.write(cast("TextIO", self._file).fileno(), RESET_SEQUENCE)

    def _sigtstp_application(self, *_: object) -> None:
        """Leave the work to the app, because the signal may have interrupted a write."""
        if self._has_terminal:
            self._loop.call_soon_threadsafe(self._app.call_later, self._suspend)
        else:  # ctrl+z in an external editor
            os.kill(os.getpid(), signal.SIGSTOP)

    def _suspend(self) -> None:
        with self._app.suspend():
            os.kill(os.getpid(), signal.SIGSTOP)

    def _sigcont_application(self, *_: object) -> None:
        """Textual would take the terminal a second time, and take the game's settings for the user's."""
        if self._has_terminal:
            self._loop.call_soon_threadsafe(self._app.call_later, self._reclaim_terminal)

    def _reclaim_terminal(self) -> None:
        """Undo what a shell has done to the terminal, if the game was stopped by SIGSTOP."""
        if self._game_attributes is None or not wait_for_foreground(self.fileno):
            return
        with suppress(termios.error):
            termios.tcsetattr(self.fileno, termios.TCSANOW, self._game_attributes)
        self._enable_bracketed_paste()
        self._app.refresh(layout=True)

    def _read_attributes(self) -> list[Any] | None:
        with suppress(termios.error):  # the terminal is gone
            return termios.tcgetattr(self.fileno)
        return None

    def _run_input_thread(self) -> None:
        """Textual would print the error and exit with 0."""
        try:
            self.run_input_thread()
        except BaseException as error:
            self._crash(error)

    def _crash(self, error: BaseException) -> None:
        crash_app_from_thread(self._app, self._loop, error)
