"""Windows differences: NUL claims to be a terminal, and a broken pipe is EINVAL."""

from __future__ import annotations

import ctypes
import errno
import sys
from types import SimpleNamespace

import pytest

from capgame.cli import streams, terminal


@pytest.fixture
def windows(monkeypatch: pytest.MonkeyPatch) -> None:
    """Imitate Windows, with handle 7 as the only console."""
    kernel = SimpleNamespace(GetConsoleMode=lambda handle, _mode: int(handle.value == 7))
    monkeypatch.setitem(sys.modules, "msvcrt", SimpleNamespace(get_osfhandle=lambda number: number))
    monkeypatch.setattr(ctypes, "windll", SimpleNamespace(kernel32=kernel), raising=False)
    monkeypatch.setattr(sys, "platform", "win32")


def test_nul_is_not_a_terminal(windows: None) -> None:
    """With `capgame < NUL`, `isatty` returns True."""
    for number, is_one in ((7, True), (3, False)):
        stream = SimpleNamespace(isatty=lambda: True, fileno=lambda number=number: number)
        assert terminal._is_terminal(stream) is is_one  # type: ignore[arg-type]


def test_einval_is_a_broken_pipe_only_on_windows(windows: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """As in `capgame levels | more`, followed by q."""
    assert streams.is_broken_pipe(OSError(errno.EINVAL, "Invalid argument"))
    assert not streams.is_broken_pipe(OSError(errno.ENOSPC, "No space left on device"))
    monkeypatch.setattr(sys, "platform", "linux")
    assert not streams.is_broken_pipe(OSError(errno.EINVAL, "Invalid argument"))
    assert streams.is_broken_pipe(BrokenPipeError(errno.EPIPE, "Broken pipe"))
