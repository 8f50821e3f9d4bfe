"""The one clipboard of all pages and fields, shared with the terminal (OSC 52) and the desktop (pyperclip).

1. OSC 52 reaches the player's machine even over SSH, but is never acknowledged. Text counts as copied only after it has
   been read back from the desktop clipboard, and it is always shown on screen too.
2. Under tmux the sequence is also sent wrapped, because each form depends on a different tmux option. GNU screen gets
   it in wrapped pieces, because it prints whatever overflows its buffer.
3. Terminals drop or truncate long sequences, so none is sent above the size that all are known to accept.
4. pyperclip has no timeout, hangs on stale displays and writes to the terminal, so it runs in a subprocess. Await it
   in a worker so that the screen does not wait for it. A tool that doesn't answer is killed, and the player is told.
5. In a browser, the desktop clipboard is the server's and is not used.
"""

from __future__ import annotations

import asyncio
import base64
import math
import os
from collections.abc import Callable, Mapping
from enum import Enum, auto
from typing import Any, Protocol, cast

from textual.app import App

from capgame.i18n import tr
from capgame.tui.compat.common import active_driver
from capgame.tui.terminal.helper_process import run_python
from capgame.tui.widgets.game_screen import BLOCKS_INPUT

OSC52_MAX_CHARS = 100_000  # characters of the whole sequence: 74,994 bytes of text
GNU_SCREEN_PIECE_CHARS = 200  # well within its buffer, which is 768 bytes in version 4.9
DESKTOP_TIMEOUT_S = 8 if "WSL_DISTRO_NAME" in os.environ else 4  # under WSL, pyperclip starts PowerShell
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


class CopyResult(Enum):
    COPIED = auto()  # read back from the desktop's clipboard
    UNCONFIRMED = auto()  # sent, and may have been ignored
    FAILED = auto()

    @property
    def title(self) -> str:
        """The title of a notification that shows the text."""
        if self is CopyResult.COPIED:
            return tr("game.copied")
        return tr("terminal.copy-unconfirmed") if self is CopyResult.UNCONFIRMED else tr("game.to-copy")

    @property
    def message(self) -> str:
        """The sentence that a page shows above the text."""
        if self is CopyResult.COPIED:
            return tr("terminal.copied-line")
        return tr("game.sent") if self is CopyResult.UNCONFIRMED else tr("game.not-sent")


class Clipboard:
    """Holds the text that was last copied in the game, and knows whether the desktop's is newer."""

    def __init__(self, app: App[Any], *, has_desktop: bool) -> None:
        self.text = ""
        self._app, self._has_desktop = app, has_desktop
        self._desktop_after_copy: str | None = None  # older text, if the desktop didn't take ours
        self._last_copy: asyncio.Task[CopyResult] | None = None
        self._desktop_lock = asyncio.Lock()  # two quick copies must arrive in their order
        self._is_pasting = False

    def copy(self, text: str) -> asyncio.Task[CopyResult]:
        """Copy at once for the game and the terminal. The task copies for the desktop, even if the screen closes."""
        self.text = text
        is_sent = self._copy_via_terminal(text)
        self._last_copy = asyncio.create_task(self._copy_via_desktop(text, is_sent=is_sent))
        return self._last_copy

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
        try:
            await asyncio.wait_for(finished.wait(), KEYS_WAIT_S)
        except TimeoutError:
            self._app.notify(tr("terminal.clipboard-waiting"), timeout=DESKTOP_TIMEOUT_S - KEYS_WAIT_S, markup=False)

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

    def _copy_via_terminal(self, text: str) -> bool:
        environment: Mapping[str, str] = os.environ if self._has_desktop else {}
        sequences = terminal_sequences(text, environment)
        if (driver := active_driver(self._app)) is not None:
            for sequence in sequences:
                driver.write(sequence)
        if environment.get("TERM", "").startswith("screen"):  # over SSH, GNU screen may pass for tmux and print it
            self._app.refresh()
        return bool(sequences)

    async def _copy_via_desktop(self, text: str, *, is_sent: bool) -> CopyResult:
        """Have a second process read the text back.

        pyperclip ignores the exit code of xclip, and what it copies through Qt is gone when its process ends.
        """
        if self._has_desktop:
            async with self._desktop_lock:
                try:
                    await _run_pyperclip(_COPY_SCRIPT, text)
                    pasted = await _run_pyperclip(_PASTE_SCRIPT, capture_output=True)
                except TimeoutError:
                    self._report_timeout()
                    pasted = None
                self._desktop_after_copy = pasted
            if pasted is not None and pasted.splitlines() == text.splitlines():
                # Over SSH this may be the remote desktop's clipboard, not the player's.
                return CopyResult.UNCONFIRMED if "SSH_CONNECTION" in os.environ else CopyResult.COPIED
        return CopyResult.UNCONFIRMED if is_sent else CopyResult.FAILED


class ClipboardOwner(Protocol):
    @property
    def shared_clipboard(self) -> Clipboard: ...


async def copy(app: App[Any], text: str) -> CopyResult:
    return await asyncio.shield(cast("ClipboardOwner", app).shared_clipboard.copy(text))


async def copy_and_notify(app: App[Any], text: str) -> None:
    result = await copy(app, text)
    app.notify(text, title=result.title, timeout=NOTIFICATION_S, markup=False)


def terminal_sequences(text: str, environment: Mapping[str, str]) -> list[str]:
    """Return what sets the terminal's clipboard; nothing if the text is too long."""
    sequence = f"\x1b]52;c;{base64.b64encode(text.encode(errors='replace')).decode()}\a"
    if len(sequence) > OSC52_MAX_CHARS:
        return []
    if _is_gnu_screen(environment):
        starts = range(0, len(sequence), GNU_SCREEN_PIECE_CHARS)
        return [f"\x1bP{sequence[start : start + GNU_SCREEN_PIECE_CHARS]}\x1b\\" for start in starts]
    if environment.get("TMUX"):
        return [sequence, "\x1bPtmux;" + sequence.replace("\x1b", "\x1b\x1b") + "\x1b\\"]
    return [sequence]


def _is_gnu_screen(environment: Mapping[str, str]) -> bool:
    """SSH passes on only `TERM`. A tmux that was started inside GNU screen inherits `STY`."""
    term = environment.get("TERM", "")
    return term.startswith("screen.") or (bool(environment.get("STY")) and not term.startswith("tmux"))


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
