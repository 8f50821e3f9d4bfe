"""Stops this process for the shell, and waits until the shell gives the terminal back. The functions need POSIX."""

from __future__ import annotations

import os
import signal
import time
from contextlib import suppress

SIGNAL_DELIVERY_S = 0.2  # `kill %1` sends SIGTERM and SIGCONT, and another thread may be slow to report the former
RECEIVED_EXIT_SIGNALS: list[int] = []  # filled by their handler; an `Event` would take a lock there


def suspend_job() -> None:
    """Stop the process group as a terminal's ctrl+z does, and return when it continues.

    Textual sends SIGSTOP to this process alone. That hangs under a launcher such as `uv run`, which the shell is
    waiting for, and where no shell can continue the game. There the kernel discards an unhandled SIGTSTP.
    """
    previous_handler = signal.signal(signal.SIGTSTP, signal.SIG_DFL)
    try:
        os.killpg(os.getpgrp(), signal.SIGTSTP)
    finally:
        signal.signal(signal.SIGTSTP, previous_handler)


def is_in_background(terminal: int) -> bool:
    """Return whether another job has the terminal with this descriptor."""
    with suppress(OSError):  # the terminal is gone, or has no job control
        return os.tcgetpgrp(terminal) != os.getpgrp()
    return False


def wait_for_foreground(terminal: int) -> bool:
    """Stay stopped until `fg`, even after `bg`. Return False as soon as there has been an exit signal."""
    while is_in_background(terminal) and not RECEIVED_EXIT_SIGNALS:
        time.sleep(SIGNAL_DELIVERY_S)
        if is_in_background(terminal) and not RECEIVED_EXIT_SIGNALS:
            suspend_job()
    return not RECEIVED_EXIT_SIGNALS
