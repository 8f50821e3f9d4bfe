"""Decides whether this process may be forked, which is the only way to copy a run in progress.

A process with other threads is never forked: a lock that one of them holds would stay locked in the copy. Everything
that forks has a slower way to the same result, which is to play the night from 0:00.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Protocol, Self, cast

from capgame.runtime.pools.base import WorkerLost, pack_outcome, unpack_result
from capgame.runtime.pools.fork import fork, wait_for_exit

# Only Linux lists a process's threads. On macOS, a forked child can also crash in the system's libraries.
PLATFORM_CAN_FORK = sys.platform == "linux" and hasattr(os, "fork")


class Replayable(Protocol):
    def copy(self) -> Self:
        """Return an equal object, made by playing the same moves from the start."""


def can_fork() -> bool:
    """Return whether this process may be forked now."""
    return PLATFORM_CAN_FORK and count_threads() == 1


def count_threads() -> int | None:
    """Return how many threads this process has, or None if the system doesn't say.

    `threading` would miss those that it didn't start, such as a C library's or that of a pytest-xdist worker.
    """
    try:
        return len(list(Path("/proc/self/task").iterdir()))
    except OSError:
        return None


def run_on_copy[R: Replayable, T](original: R, task: Callable[[R], T]) -> T:
    """Return the task's result on a copy of `original`: a fork if possible, and otherwise a replay."""
    if can_fork():
        return run_in_fork(partial(task, original))
    return task(original.copy())


def run_in_fork[T](task: Callable[[], T]) -> T:
    """Return the result of a task without letting it change this process. Raise WorkerLost if the fork dies."""
    read_end, write_end = os.pipe()

    def run_child() -> None:
        os.close(read_end)
        with os.fdopen(write_end, "wb") as out:
            out.write(pack_outcome(task))

    pid = fork(run_child)
    os.close(write_end)
    with os.fdopen(read_end, "rb") as pipe:
        outcome = pipe.read()
    if wait_for_exit(pid) or not outcome:
        raise WorkerLost
    return cast("T", unpack_result(outcome))
