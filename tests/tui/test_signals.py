"""Signals end the game on every platform, including those where asyncio has no signal support."""

from __future__ import annotations

import asyncio
import signal
import socket
import warnings
from collections.abc import Callable
from threading import Event
from types import SimpleNamespace
from typing import Any

import pytest

from capgame.tui.engine.trio_guest import TrioGuest
from capgame.tui.terminal import capabilities as signals
from capgame.tui.terminal import signals as terminal_signals
from tests.support.platforms import needs_posix


class WindowsLoop:
    """A fake event loop without signal handling."""

    def __init__(self) -> None:
        self.soon: list[tuple[Any, ...]] = []

    def call_soon_threadsafe(self, *call: Any) -> None:
        self.soon.append(call)


def windows(handlers: dict[int, Callable[..., object]]) -> SimpleNamespace:
    """Return a fake `signal` module like that of Windows."""

    def listen(number: int, handler: Callable[..., object]) -> Callable[..., object]:
        before, handlers[number] = handlers[number], handler
        return before

    return SimpleNamespace(SIGINT=2, SIGTERM=15, SIGBREAK=21, signal=listen)


def test_windows_uses_plain_signal_handlers_to_exit(monkeypatch: pytest.MonkeyPatch) -> None:
    """The handler only wakes the loop, and the old handlers are restored."""
    before = {2: signal.default_int_handler, 15: print, 21: print}
    handlers = dict(before)
    monkeypatch.setattr(terminal_signals, "signal", windows(handlers))
    loop, codes = WindowsLoop(), []
    with terminal_signals.handle_exit_signals(loop, codes.append):  # type: ignore[arg-type]
        for number, handler in handlers.items():
            handler(number, None)
    assert codes == []
    for act, *given in loop.soon:
        act(*given)
    assert codes == [130, 143, 149]
    assert handlers == before


@needs_posix
def test_signal_exits_with_128_plus_its_number() -> None:
    """SIGINT raises no KeyboardInterrupt until the game is over."""

    async def main() -> list[int]:
        codes: list[int] = []
        with terminal_signals.handle_exit_signals(asyncio.get_running_loop(), codes.append):
            for number in (signal.SIGINT, signal.SIGHUP):
                signal.raise_signal(number)
                await asyncio.sleep(0)
                await asyncio.sleep(0)
        return codes

    signal.signal(signal.SIGINT, signal.default_int_handler)  # a shell lets what it begins in the background ignore it
    assert asyncio.run(main()) == [130, 129]
    with pytest.raises(KeyboardInterrupt):
        signal.raise_signal(signal.SIGINT)


@pytest.mark.parametrize("has_wakeup_fd", [True, False], ids=["as on Windows", "as on Linux"])
async def test_trio_guest_leaves_the_wakeup_fd_alone_and_does_not_warn(has_wakeup_fd: bool) -> None:
    reader, writer = socket.socketpair()
    writer.setblocking(False)
    wakeup_fd = writer.fileno() if has_wakeup_fd else -1
    with reader, writer, warnings.catch_warnings(record=True, action="always") as caught:
        original_fd = signal.set_wakeup_fd(wakeup_fd)
        guest = TrioGuest(lambda _: None)
        fd_during_run = signal.set_wakeup_fd(original_fd)
        await guest.stop()
    assert fd_during_run == wakeup_fd
    assert [warning for warning in caught if warning.category is RuntimeWarning] == []


@needs_posix
async def test_busy_loop_is_exited_by_force_after_a_grace_period(monkeypatch: pytest.MonkeyPatch) -> None:
    """Queued keys can keep the loop busy even when the terminal is gone."""
    ended = Event()
    monkeypatch.setattr(terminal_signals, "EXIT_GRACE_S", 0.0)
    monkeypatch.setattr(signals.os, "_exit", lambda code: ended.set() if code == 129 else None)

    with terminal_signals.handle_exit_signals(asyncio.get_running_loop(), lambda _: None):
        signal.raise_signal(signal.SIGHUP)
        assert ended.wait(10)  # without a turn of the loop
