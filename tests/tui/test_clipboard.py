"""What is sent to the terminal's clipboard, and what is too long for it."""

from __future__ import annotations

from typing import Any

import pytest

from capgame.tui import code_screen


class Terminal:
    """As much of an app as the clipboard asks for."""

    def __init__(self) -> None:
        self.copied: list[str] = []
        self._driver: Any = None

    def copy_to_clipboard(self, text: str) -> None:
        self.copied.append(text)


@pytest.mark.parametrize(("size", "sent"), [(56_300, True), (74_994, True), (74_995, False)])
def test_terminals_take_a_hundred_thousand_characters(size: int, sent: bool) -> None:
    """Of the sequence, which is a third longer than the text."""
    app: Any = Terminal()
    assert code_screen._to_terminal(app, "x" * size, {}) is sent
    assert len(app.copied) == sent
