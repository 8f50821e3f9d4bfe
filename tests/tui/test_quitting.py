"""Quitting doesn't wait for background work."""

from __future__ import annotations

import selectors
import signal
import sys
from pathlib import Path

import pytest

from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.tui.app.application import CapgameApp


def test_level_loading_stops_after_quitting(tmp_path: Path) -> None:
    """The loading thread would otherwise keep the process alive for seconds."""
    app = CapgameApp(find_level("first-cut"), Progress(tmp_path))
    app.exit()
    assert [level.id for level in app.campaign.levels] == ["first-cut"]


@pytest.mark.skipif(sys.platform == "win32", reason="needs a POSIX pseudo-terminal")
def test_eof_on_the_terminal_raises_sighup(monkeypatch: pytest.MonkeyPatch) -> None:
    from capgame.tui.textual_internals import posix_driver

    monkeypatch.setattr(posix_driver, "EOF_SLEEP_S", 0)
    heard, typed = [], posix_driver.TerminalInputDecoder()
    before = signal.signal(signal.SIGHUP, lambda number, _: heard.append(number))
    try:
        assert [typed.decode(data) for data in (b"a\xe9b", b"", b"")] == ["a\ufffdb", "", ""]
    finally:
        signal.signal(signal.SIGHUP, before)
    assert heard == [signal.SIGHUP]


@pytest.mark.skipif(sys.platform == "win32", reason="needs a POSIX pseudo-terminal")
def test_input_thread_does_not_wait_for_keys_on_exit(monkeypatch: pytest.MonkeyPatch) -> None:
    """Textual's thread polls once more after the last key, which would delay restoring the terminal."""
    from capgame.tui.textual_internals import posix_driver

    monkeypatch.setattr(selectors.SelectSelector, "select", lambda *_: ["waited"])
    assert posix_driver.TerminalSelector().select(0.1) == []
    assert posix_driver.linux_driver.selectors.SelectSelector is posix_driver.TerminalSelector
