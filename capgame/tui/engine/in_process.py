"""Makes the few calls that start a run in the game's own process, and not in a worker. Errors reach the caller."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from functools import partial


def run_at_once[**P, T](function: Callable[P, T], *args: P.args, **keywords: P.kwargs) -> T:
    """Make a call without whose result a screen can't be drawn. No frame is painted meanwhile."""
    return function(*args, **keywords)


async def run_in_thread[**P, T](function: Callable[P, T], *args: P.args, **keywords: P.kwargs) -> T:
    """Make a call for a page that has no frames to delay, and that must also work without a worker."""
    return await asyncio.to_thread(run_at_once, partial(function, *args, **keywords))
