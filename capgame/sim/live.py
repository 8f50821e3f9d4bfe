"""The live kernel, used for interactive play: every simulation task is a trio task in one flat nursery.

Rules:
1. trio never decides the order. Tasks park in `wait_task_rescheduled`, and exactly one task, or the driver (the caller
   of `advance`), is runnable at a time. trio's randomized scheduler therefore has no choice to make.
2. A task that parks or finishes runs the following events on its own stack, then hands control straight to the next
   ready task (possibly itself), or to the driver when the target time is reached. Returning to the driver each time
   would need a second task switch, and a trio switch costs more than an event.
3. A cancelled task gets `Cancelled` where it parks, as in the stepped kernel. trio's own cancellation only means that
   the session is over: all tasks then stop, in any order, and nothing more is recorded.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

import trio
from outcome import Error, Value
from trio.lowlevel import Abort, current_task, reschedule, wait_task_rescheduled

from capgame.sim.timeline import Cancelled, Task, Timeline
from capgame.sim.trace import Trace


class LiveTimeline(Timeline):
    """A timeline whose tasks are trio tasks. `host_timeline` sets `nursery`."""

    def __init__(self, seed: str, trace: Trace | None = None) -> None:
        super().__init__(seed, trace)
        self.nursery: trio.Nursery | None = None
        self._driver: Any = None
        self._driver_parked = False
        self._until = 0

    async def advance(self, until: int) -> None:
        self._until = until
        self._driver = current_task()
        task = self._pump(until)
        if task is not None:
            self._driver_parked = True
            self._resume(task)
            await wait_task_rescheduled(self._abort_driver)
        self._arrive(until)

    async def park(self) -> Any:
        task = self.current
        assert task is not None, "park() must be awaited in a task"
        if task.cancelling:
            raise Cancelled
        next_task = self._pump(self._until)
        if next_task is not task:
            self._resume(next_task)
            return await wait_task_rescheduled(_allow_abort)
        self.current = task
        task.queued = False
        if task.cancelling:
            raise Cancelled
        return task.value

    def _step(self, _: Task) -> bool:
        return False

    def _resume(self, task: Task | None) -> None:
        """Hand control to `task`, or to the driver if it is None."""
        if task is None:
            self._wake_driver()
            return
        self.current = task
        task.queued = False
        if task.carrier is None:
            assert self.nursery is not None, "a live timeline needs a nursery"
            task.carrier = True  # mark it as started; `_run_task` stores the real trio task
            self.nursery.start_soon(self._run_task, task)
        elif task.cancelling:
            reschedule(task.carrier, Error(Cancelled()))
        else:
            reschedule(task.carrier, Value(task.value))

    async def _run_task(self, task: Task) -> None:
        task.carrier = current_task()
        try:
            await task.function(*task.arguments)
        except Cancelled:
            pass
        except Exception as error:  # a bug in a strategy; reported with the seed and event number
            self._fail(task.owner, error)
        self._finish(task)
        if not self.closed:
            self._resume(self._pump(self._until))

    def _wake_driver(self) -> None:
        if self._driver_parked:
            self._driver_parked = False
            reschedule(self._driver)

    def _abort_driver(self, _: Callable[[], None]) -> Abort:
        """Close the timeline when the driver is cancelled or interrupted."""
        self._driver_parked = False
        self.close()
        return Abort.SUCCEEDED


def _allow_abort(_: Callable[[], None]) -> Abort:
    return Abort.SUCCEEDED


def run_live[T](timeline: LiveTimeline, main: Callable[[], Awaitable[T]]) -> T:
    return trio.run(host_timeline, timeline, main)


async def host_timeline[T](timeline: LiveTimeline, main: Callable[[], Awaitable[T]]) -> T:
    """Run `main` inside trio with a nursery for the timeline's tasks, then close the timeline and cancel them."""
    failure: Exception
    async with trio.open_nursery() as nursery:
        timeline.nursery = nursery
        try:
            return await main()
        except Exception as error:  # raising inside the nursery would wrap it in an ExceptionGroup
            failure = error
        finally:
            timeline.close()
            nursery.cancel_scope.cancel()
    raise failure
