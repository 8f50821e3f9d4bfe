"""Plays a run in a thread of the game's own process, for the few screens that can't use a job of the scheduler.

That is so if the answer is a live session, which can't be pickled, or if the screen must work without a worker. A
thread slows the frames, so it doesn't suit work during a shift. A run in a thread never forks
(`analyses/reruns/forking.py`).

The static site has no threads. Pyodide makes the call at once there, and the game waits for it.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable


async def run_in_thread[**P, T](function: Callable[P, T], *args: P.args, **keywords: P.kwargs) -> T:
    """Return the call's result, or raise its error. The call must change nothing that a screen reads."""
    return await asyncio.to_thread(function, *args, **keywords)
