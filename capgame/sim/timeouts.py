"""Timeouts that rarely expire, kept out of the timeline's heap.

Nearly every call is answered long before its timeout. With one heap entry each, nine in ten entries were obsolete
timers. Timeouts of equal length therefore share a FIFO queue, and only its first one is in the heap.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import Protocol

from capgame.sim.timeline import RANK_TIMER, EventOwner, Timeline


class Expirable(Protocol):
    """Something that can time out. `over` is true once it no longer needs its timeout."""

    @property
    def over(self) -> bool: ...


class TimeoutQueue[A: Expirable]:
    """Calls `ring(awaited)` for each item that is not `over` when its timeout expires."""

    def __init__(self, timeline: Timeline, owner: EventOwner, ring: Callable[[A], object]) -> None:
        self._timeline, self._owner, self._on_timeout = timeline, owner, ring
        self._queues: dict[int, deque[tuple[int, A]]] = {}  # duration -> (deadline, item), in deadline order

    def add(self, us: int, awaited: A) -> None:
        """Start a timeout of `us` microseconds of true time."""
        queue = self._queues.get(us)
        if queue is None:
            queue = self._queues[us] = deque()
        due = self._timeline.now + us
        if not queue:
            self._timeline.at(due, RANK_TIMER, self._owner, self._expire_due, queue)
        queue.append((due, awaited))

    def _expire_due(self, queue: deque[tuple[int, A]]) -> None:
        # After a pause many events are overdue. Expire only up to the first deadline, to keep the order among them.
        due = queue[0][0]
        expired = []
        while queue and (queue[0][1].over or queue[0][0] <= due):
            expired.append(queue.popleft()[1])
        if queue:
            self._timeline.at(max(self._timeline.now, queue[0][0]), RANK_TIMER, self._owner, self._expire_due, queue)
        for awaited in expired:
            if not awaited.over:
                self._on_timeout(awaited)
