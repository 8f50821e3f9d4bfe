"""What is sent to the terminal's clipboard, and what is too long for it."""

from __future__ import annotations

import base64
import re
from unittest.mock import Mock

import pytest

from capgame.tui.widgets.clipboard import Clipboard, CopyResult, terminal_sequences


@pytest.mark.parametrize(("size", "sent"), [(56_300, True), (74_994, True), (74_995, False)])
def test_terminal_copy_is_limited_to_100000_encoded_characters(size: int, sent: bool) -> None:
    """Base64 makes the sequence a third longer than the text."""
    assert len(terminal_sequences("x" * size, {})) == sent


@pytest.mark.parametrize(
    "environment", [{"STY": "1.a"}, {"TERM": "screen.xterm-256color"}, {"STY": "1.a", "TMUX": "b", "TERM": "screen"}]
)
def test_gnu_screen_gets_pieces_that_fit_its_buffer(environment):
    text = "title: 网络\n" * 300
    pieces = [re.fullmatch(r"\x1bP(.{1,700})\x1b\\", piece)[1] for piece in terminal_sequences(text, environment)]
    assert "".join(pieces) == f"\x1b]52;c;{base64.b64encode(text.encode()).decode()}\a"


def test_tmux_inside_gnu_screen_gets_the_whole_sequence():
    assert terminal_sequences("a", {"STY": "1.a", "TMUX": "b", "TERM": "tmux-256color"})[0] == "\x1b]52;c;YQ==\a"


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
    monkeypatch.setattr("capgame.tui.widgets.clipboard.DESKTOP_TIMEOUT_S", 120)  # however busy the machine is
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    monkeypatch.delenv("SSH_CONNECTION", raising=False)
    if over_ssh:
        monkeypatch.setenv("SSH_CONNECTION", "somewhere")
    assert await Clipboard(Mock(), has_desktop=True).copy("x" * size) is result
    for message in (result.title, result.message):
        assert ("copied" in message.lower()) is (result is CopyResult.COPIED)
