"""The one clipboard of all pages and fields, shared with the terminal (OSC 52) and the desktop (pyperclip).

1. OSC 52 reaches the player's machine even over SSH, but is never acknowledged. So pages show what they copy.
2. pyperclip has no timeout, hangs on stale displays and writes to the terminal, so it runs in a subprocess. Await it
   in a worker so that the screen does not wait for it. A tool that doesn't answer is killed, and the player is told.
3. In a browser, the desktop clipboard is the server's and is not used.
"""

from __future__ import annotations

import asyncio
import math
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from textual.app import App

from capgame.i18n import tr
from capgame.tui.terminal.helper_process import run_python
from capgame.tui.widgets.game_screen import BLOCKS_INPUT

DESKTOP_TIMEOUT_S = 8  # under WSL, pyperclip starts PowerShell
KEYS_WAIT_S = 0.4  # how long keys typed after ctrl+v stay behind its text
MAX_PASTE_CHARS = 1_000_000
NOTIFICATION_S = 15

# The script ends itself and its tool if the game was killed or suspended, and so can't.
_WATCHDOG_SCRIPT = """
import os, signal
if hasattr(signal, "alarm"):
    signal.signal(signal.SIGALRM, lambda *_: os.killpg(0, signal.SIGKILL))
    signal.alarm({seconds})
"""
_COPY_SCRIPT = "import sys, pyperclip; pyperclip.copy(sys.stdin.buffer.read().decode())"
_PASTE_SCRIPT = "import sys, pyperclip; sys.stdout.buffer.write(pyperclip.paste().encode())"


class Clipboard:
    """Holds the text that was last copied in the game, and knows whether the desktop's is newer."""

    def __init__(self, app: App[Any], *, has_desktop: bool) -> None:
        self.text = ""
        self._app, self._has_desktop = app, has_desktop
        self._desktop_after_copy: str | None = None  # older text, if the desktop didn't take ours
        self._last_copy: asyncio.Task[None] | None = None
        self._desktop_lock = asyncio.Lock()  # two quick copies must arrive in their order
        self._is_pasting = False

    def copy(self, text: str) -> None:
        """Copy at once for the game and the terminal, and in the background for the desktop."""
        self.text = text
        App.copy_to_clipboard(self._app, text.encode(errors="replace").decode())  # Textual raises on a lone surrogate
        self._app.refresh()  # GNU screen prints the part of a sequence that overflows its buffer
        if self._has_desktop:
            self._last_copy = asyncio.create_task(self._copy_via_desktop(text))

    def paste(self, deliver: Callable[[str], None]) -> None:
        """Read the clipboard and call `deliver`, unless the focus moves first. Later keys wait only for a moment."""
        if self._is_pasting:
            return
        self._is_pasting = True
        finished = asyncio.Event()
        self._app.run_worker(self._paste(deliver, finished))
        self._app.run_worker(self._wait_briefly(finished), group=BLOCKS_INPUT)

    async def _paste(self, deliver: Callable[[str], None], finished: asyncio.Event) -> None:
        target = self._app.focused or self._app.screen
        try:
            text = await self.read()
        except TimeoutError:
            self._report_timeout()
            if not self.text:
                return
            text = self.text
        finally:
            self._is_pasting = False
            finished.set()
        if target is (self._app.focused or self._app.screen):
            deliver(text)
        else:
            self._app.notify(tr("terminal.clipboard-late"), markup=False)

    async def _wait_briefly(self, finished: asyncio.Event) -> None:
        with suppress(TimeoutError):
            await asyncio.wait_for(finished.wait(), KEYS_WAIT_S)

    def _report_timeout(self) -> None:
        self._app.notify(tr("terminal.clipboard-no-answer"), severity="warning", markup=False)

    async def read(self) -> str:
        """Return the desktop's text if it has changed since the game's last copy, and otherwise the game's."""
        if not self._has_desktop or (self._last_copy and not self._last_copy.done()):
            return self.text
        text = await _run_pyperclip(_PASTE_SCRIPT, capture_output=True)
        if not text or text == self._desktop_after_copy:
            return self.text
        self._desktop_after_copy = None
        return text[:MAX_PASTE_CHARS]

    async def _copy_via_desktop(self, text: str) -> None:
        """Copy, and then note what the desktop holds, so that `read` never prefers older text to what was cut.

        A copy can fail unnoticed: pyperclip ignores the exit code of xclip.
        """
        async with self._desktop_lock:
            try:
                await _run_pyperclip(_COPY_SCRIPT, text)
                self._desktop_after_copy = await _run_pyperclip(_PASTE_SCRIPT, capture_output=True)
            except TimeoutError:
                self._desktop_after_copy = None
                self._report_timeout()


def copy_and_notify(app: App[Any], text: str) -> None:
    app.copy_to_clipboard(text)
    app.notify(text, title=tr("terminal.copy-unconfirmed"), timeout=NOTIFICATION_S, markup=False)


async def _run_pyperclip(program: str, stdin_data: str = "", *, capture_output: bool = False) -> str | None:
    """Run a pyperclip script and return its output; None if it fails. Raises TimeoutError."""
    script = _WATCHDOG_SCRIPT.format(seconds=math.ceil(DESKTOP_TIMEOUT_S) + 1) + program
    try:
        output = await run_python(("-c", script), stdin_data, DESKTOP_TIMEOUT_S, capture_output=capture_output)
    except OSError:
        return None
    if output is None:
        raise TimeoutError
    return None if output.exit_code else output.stdout.decode("utf-8", "replace")
