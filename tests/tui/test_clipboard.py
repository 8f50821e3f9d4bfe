"""What is sent to the terminal's clipboard, and what is too long for it."""

from __future__ import annotations

from typing import Any

import pytest

from capgame.tui.terminal.capabilities import Platform
from capgame.tui.widgets import clipboard
from capgame.tui.widgets.clipboard import CopyResult


class Terminal:
    """A fake app with only what the clipboard uses."""

    def __init__(self) -> None:
        self.copied: list[str] = []
        self._driver: Any = None

    def copy_to_clipboard(self, text: str) -> None:
        self.copied.append(text)


@pytest.mark.parametrize(("size", "sent"), [(56_300, True), (74_994, True), (74_995, False)])
def test_terminal_copy_is_limited_to_100000_encoded_characters(size: int, sent: bool) -> None:
    """Base64 makes the sequence a third longer than the text."""
    app: Any = Terminal()
    assert clipboard._copy_via_terminal(app, "x" * size, {}) is sent
    assert len(app.copied) == sent


KEEPS = "import pathlib\nkept = pathlib.Path(__file__ + '.txt')\ncopy, paste = kept.write_text, kept.read_text"
FORGETS = "kept = ''\ndef copy(text): global kept; kept = text\ndef paste(): return kept"  # as Qt does at exit
DROPS = "def copy(text): pass\ndef paste(): return 'older text'"  # as xclip does without a display
MISSING = "def copy(text): raise RuntimeError"


@pytest.mark.parametrize(
    ("pyperclip", "over_ssh", "size", "result"),
    [
        (KEEPS, False, 9, CopyResult.COPIED),
        (KEEPS, True, 9, CopyResult.UNCONFIRMED),
        (FORGETS, False, 9, CopyResult.UNCONFIRMED),
        (DROPS, False, 9, CopyResult.UNCONFIRMED),
        (MISSING, False, 9, CopyResult.UNCONFIRMED),
        (DROPS, False, 80_000, CopyResult.FAILED),
    ],
    ids=["desktop", "ssh", "qt", "stale display", "no desktop", "too long"],
)
async def test_copy_is_confirmed_only_if_it_was_read_back(tmp_path, monkeypatch, pyperclip, over_ssh, size, result):
    (tmp_path / "pyperclip.py").write_text(pyperclip)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    monkeypatch.delenv("SSH_CONNECTION", raising=False)
    if over_ssh:
        monkeypatch.setenv("SSH_CONNECTION", "somewhere")
    app: Any = Terminal()
    app.platform = Platform()
    assert await clipboard.copy(app, "x" * size) is result
    for message in (result.title, result.message):
        assert ("copied" in message.lower()) is (result is CopyResult.COPIED)
