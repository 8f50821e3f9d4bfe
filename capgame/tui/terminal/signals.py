"""Exits on a signal, restoring the terminal first. The exit code identifies the signal.

asyncio handles signals only between loop iterations, which queued keys can delay for minutes, and not at all on
Windows. So Python's own handlers are used, and they wake the loop as another thread would. Windows has no SIGHUP and
reports a closed window as SIGBREAK.

A lost terminal can block the writer thread forever, so the process is killed after a grace period.
"""

from __future__ import annotations

import gc
import os
import signal
from asyncio import AbstractEventLoop
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Thread
from types import FrameType

from capgame.runtime.job_control import RECEIVED_EXIT_SIGNALS

EXIT_GRACE_S = 10.0  # time allowed for a clean shutdown
RESTORE_GRACE_S = 1.0  # time allowed after that for restoring the terminal
EXIT_SIGNAL_NAMES = ("SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGBREAK")


@contextmanager
def handle_exit_signals(
    loop: AbstractEventLoop, end: Callable[[int], object], restore_terminal: Callable[[], None] = lambda: None
) -> Iterator[None]:
    """Within this context, an exit signal calls `end` in the loop with its exit code, such as 130 for SIGINT.

    If the context hasn't ended after the grace period, another thread calls `restore_terminal` and ends the process.
    """
    finished = Event()

    def on_signal(number: int, _: FrameType | None) -> None:
        code = 128 + number
        RECEIVED_EXIT_SIGNALS.append(number)
        Thread(target=_force_exit_after_grace, args=(finished, code, restore_terminal), daemon=True).start()
        loop.call_soon_threadsafe(end, code)

    previous_handlers = {number: signal.signal(number, on_signal) for number in _exit_signals()}
    try:
        yield
    finally:
        finished.set()
        RECEIVED_EXIT_SIGNALS.clear()
        for number, handler in previous_handlers.items():
            signal.signal(number, handler)


def schedule_exit(code: int) -> None:
    """Make sure that the process exits promptly with `code`, whatever threads remain.

    A further ctrl+c is ignored, because it would interrupt shutdown with a traceback. The heap is frozen to skip a
    final garbage collection, which takes seconds after a long session.
    """
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    gc.freeze()
    Thread(target=_force_exit_after_grace, args=(Event(), code), daemon=True).start()


def _force_exit_after_grace(finished: Event, code: int, restore_terminal: Callable[[], None] = lambda: None) -> None:
    if finished.wait(EXIT_GRACE_S):
        return
    restoring = Thread(target=restore_terminal, daemon=True)  # it blocks if nothing reads the terminal
    restoring.start()
    restoring.join(RESTORE_GRACE_S)
    os._exit(code)


def _exit_signals() -> list[signal.Signals]:
    return [getattr(signal, name) for name in EXIT_SIGNAL_NAMES if hasattr(signal, name)]
