"""Clipboard access through the terminal (OSC 52) and the desktop (pyperclip).

1. OSC 52 reaches the player's machine even over SSH, but is never acknowledged. Text counts as copied only after it has
   been read back from the desktop clipboard, and it is always shown on screen too.
2. Under tmux the sequence is also sent wrapped, because each form depends on a different tmux option.
3. Terminals drop or truncate long sequences, so none is sent above the size that all are known to accept.
4. pyperclip has no timeout, hangs on stale displays and writes to the terminal, so it runs in a subprocess. Call these
   functions from a worker so that the screen does not wait for it.
5. In a browser, the desktop clipboard is the server's and is not used.
"""

from __future__ import annotations

import base64
import os
from collections.abc import Mapping
from enum import Enum, auto
from typing import TYPE_CHECKING, Any, cast

from textual import events
from textual.app import App

from capgame.i18n import tr
from capgame.tui.compat.common import active_driver
from capgame.tui.terminal.helper_process import run_python

if TYPE_CHECKING:
    from capgame.tui.widgets.game_screen import GameContext

OSC52_MAX_CHARS = 100_000  # characters of the whole sequence: 74,994 bytes of text
DESKTOP_TIMEOUT_S = 8.0  # under WSL, pyperclip starts PowerShell
MAX_PASTE_CHARS = 1_000_000
NOTIFICATION_S = 15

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


async def copy(app: App[Any], text: str) -> CopyResult:
    """Copy the text to every available clipboard."""
    sent = _copy_via_terminal(app, text)
    if _has_desktop(app) and await _copy_via_desktop(text):
        # Over SSH this may be the remote desktop's clipboard, not the player's.
        return CopyResult.UNCONFIRMED if "SSH_CONNECTION" in os.environ else CopyResult.COPIED
    return CopyResult.UNCONFIRMED if sent else CopyResult.FAILED


async def copy_and_notify(app: App[Any], text: str) -> None:
    result = await copy(app, text)
    app.notify(text, title=result.title, timeout=NOTIFICATION_S, markup=False)


async def paste(app: App[Any]) -> None:
    """Post the clipboard's text as a paste event."""
    app.post_message(events.Paste(await read_clipboard(app)))


async def read_clipboard(app: App[Any]) -> str:
    """Return the desktop clipboard's text, or else what was last copied in the app."""
    text = await _run_pyperclip(_PASTE_SCRIPT, capture_output=True) if _has_desktop(app) else None
    return text[:MAX_PASTE_CHARS] if text else app.clipboard


def _has_desktop(app: App[Any]) -> bool:
    return cast("GameContext", app).platform.desktop


def osc52_sequence(text: str) -> str:
    """Return the escape sequence that sets the terminal's clipboard."""
    return f"\x1b]52;c;{base64.b64encode(text.encode()).decode()}\a"


def wrap_for_tmux(sequence: str) -> str:
    """Wrap a sequence so that tmux passes it to the outer terminal."""
    return "\x1bPtmux;" + sequence.replace("\x1b", "\x1b\x1b") + "\x1b\\"


def _copy_via_terminal(app: App[Any], text: str, environment: Mapping[str, str] = os.environ) -> bool:
    sequence = osc52_sequence(text)
    if len(sequence) > OSC52_MAX_CHARS:
        return False
    app.copy_to_clipboard(text)
    if environment.get("TMUX") and (driver := active_driver(app)) is not None:
        driver.write(wrap_for_tmux(sequence))
    return True


async def _copy_via_desktop(text: str) -> bool:
    """Return whether a second process reads the text back.

    pyperclip ignores the exit code of xclip, and what it copies through Qt is gone when its process ends.
    """
    if await _run_pyperclip(_COPY_SCRIPT, text) is None:
        return False
    pasted = await _run_pyperclip(_PASTE_SCRIPT, capture_output=True)
    return pasted is not None and pasted.splitlines() == text.splitlines()


async def _run_pyperclip(program: str, stdin_data: str = "", *, capture_output: bool = False) -> str | None:
    """Run a pyperclip script and return its output; None if it fails or times out."""
    try:
        output = await run_python(("-c", program), stdin_data, DESKTOP_TIMEOUT_S, capture_output=capture_output)
    except OSError:
        return None
    return None if output is None or output.exit_code else output.stdout.decode("utf-8", "replace")
