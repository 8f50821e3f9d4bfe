"""Tasks that wait inside a node, for a condition or for a counter to reach a value.

Rules:
1. A signal wakes every task whose wait is over, in the order in which they started waiting.
2. The timeline cancels waiting tasks; their entries here are removed at a later signal.
3. Every condition is re-evaluated at each signal. A `Watermark` only checks the waiters with the lowest targets, which
   matters when thousands of requests wait for the commit index.
"""

from __future__ import annotations

from collections.abc import Callable
from heapq import heappop, heappush

from capgame.sim.timeline import Task


class Waiter:
    """A waiting task. `turn` is its position in the waiting order."""

    __slots__ = ("over", "task", "turn")

    def __init__(self, turn: int, task: Task) -> None:
        self.turn, self.task = turn, task
        self.over = False  # already woken


class Watermark:
    """A growing value, such as a commit index or a clock, and the tasks that wait for it to reach a target."""

    __slots__ = ("level", "waiters")

    def __init__(self, level: Callable[[], int]) -> None:
        self.level = level
        self.waiters: list[tuple[int, int, Waiter]] = []  # heap of (target, turn, waiter)

    def release_reached(self, found: list[Waiter]) -> None:
        """Move the waiters whose target is reached, or that were cancelled, from the front of the heap to `found`."""
        waiters, level = self.waiters, self.level()
        while waiters and (waiters[0][0] <= level or waiters[0][2].over or waiters[0][2].task.cancelling):
            waiter = heappop(waiters)[2]
            if not waiter.over:
                waiter.over = True
                found.append(waiter)


WatermarkGoal = tuple[Watermark, int]


class WaitQueue:
    """The waiters that one signal checks."""

    __slots__ = ("_conditions", "_last_turn", "_watermarks")

    def __init__(self) -> None:
        self._last_turn = 0
        self._conditions: dict[int, tuple[Callable[[], bool], Waiter]] = {}  # by turn, oldest first
        self._watermarks: dict[Watermark, None] = {}  # the watermarks that have waiters, as an ordered set

    def enter(self, task: Task, condition: Callable[[], bool] | None, goals: tuple[WatermarkGoal, ...] = ()) -> None:
        """Register `task` as waiting for `condition`, or for any one of `goals`."""
        self._last_turn = turn = self._last_turn + 1
        waiter = Waiter(turn, task)
        if condition is not None:
            self._conditions[turn] = condition, waiter
        for watermark, target in goals:
            heappush(watermark.waiters, (target, turn, waiter))
            self._watermarks[watermark] = None

    def ready(self) -> list[Waiter]:
        """Remove and return the waiters whose wait is over, oldest first."""
        woken: list[Waiter] = []
        for condition, waiter in self._conditions.values():
            if waiter.task.cancelling or condition():
                woken.append(waiter)
        for waiter in woken:
            del self._conditions[waiter.turn]
        if self._watermarks:
            for watermark in tuple(self._watermarks):
                watermark.release_reached(woken)
                if not watermark.waiters:
                    del self._watermarks[watermark]
        if len(woken) > 1:
            woken.sort(key=_wait_order)
        return woken


def _wait_order(waiter: Waiter) -> int:
    return waiter.turn
