"""What Windows calls otherwise: consoles that are none, and readers that have left."""

from __future__ import annotations

import ctypes
import errno
import sys
from types import SimpleNamespace

import pytest

from capgame.cli import streams, terminal


@pytest.fixture
def windows(monkeypatch: pytest.MonkeyPatch) -> None:
    """As far as these two ask: handle 7 is a console, any other is not."""
    kernel = SimpleNamespace(GetConsoleMode=lambda handle, _mode: int(handle.value == 7))
    monkeypatch.setitem(sys.modules, "msvcrt", SimpleNamespace(get_osfhandle=lambda number: number))
    monkeypatch.setattr(ctypes, "windll", SimpleNamespace(kernel32=kernel), raising=False)
    monkeypatch.setattr(sys, "platform", "win32")


def test_nul_is_no_terminal(windows: None) -> None:
    """`capgame < NUL`: isatty says yes."""
    for number, is_one in ((7, True), (3, False)):
        stream = SimpleNamespace(isatty=lambda: True, fileno=lambda number=number: number)
        assert terminal._is_terminal(stream) is is_one  # type: ignore[arg-type]


def test_a_reader_that_has_left_is_no_error(windows: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """`capgame levels | more`, and then q; elsewhere an invalid argument is an error."""
    assert streams.is_broken_pipe(OSError(errno.EINVAL, "Invalid argument"))
    assert not streams.is_broken_pipe(OSError(errno.ENOSPC, "No space left on device"))
    monkeypatch.setattr(sys, "platform", "linux")
    assert not streams.is_broken_pipe(OSError(errno.EINVAL, "Invalid argument"))
    assert streams.is_broken_pipe(BrokenPipeError(errno.EPIPE, "Broken pipe"))
