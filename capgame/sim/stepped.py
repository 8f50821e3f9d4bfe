"""The stepped kernel, which drives coroutines with `send()` and needs no event loop, and the headless entry point.

It serves headless runs, lint, forks and rewinds, in any thread or process. `advance` is a coroutine, as in the live
kernel, but never suspends, so `run_stepped` can run it.
"""

from __future__ import annotations

import types
from collections.abc import Callable, Coroutine, Generator
from typing import Any

from capgame.runtime import gc
from capgame.sim.timeline import Cancelled, Task, Timeline


def run_stepped[T](coroutine: Coroutine[Any, Any, T]) -> T:
    """Run a coroutine that never suspends and return its result. Raise RuntimeError if it does suspend."""
    try:
        coroutine.send(None)
    except StopIteration as finished:
        result: T = finished.value
        return result
    coroutine.close()
    raise RuntimeError("a stepped run suspended: something in it awaits trio")


def run_headless[T](timeline: Timeline, main: Callable[[], Coroutine[Any, Any, T]]) -> T:
    """Run `main` on the timeline's kernel, stepped or live, then close the timeline."""
    with gc.gc_paused():
        if not isinstance(timeline, SteppedTimeline):
            from capgame.sim import live  # lazy: importing trio would double the start-up time

            assert isinstance(timeline, live.LiveTimeline)
            return live.run_live(timeline, main)
        try:
            return run_stepped(main())
        finally:
            timeline.close()


class SteppedTimeline(Timeline):
    """A timeline that runs its tasks synchronously, without trio."""

    async def advance(self, until: int) -> None:
        self._pump(until)
        self._arrive(until)

    @types.coroutine
    def park(self) -> Generator[None, Any, Any]:
        task = self.current
        assert task is not None, "park() must be awaited in a task"
        if task.cancelling:
            raise Cancelled
        return (yield)

    def _step(self, task: Task) -> bool:
        self.current = task
        task.queued = False
        try:
            if task.carrier is None:
                task.carrier = task.function(*task.arguments)
                task.carrier.send(None)
            elif task.cancelling:
                task.carrier.throw(Cancelled())
            else:
                task.carrier.send(task.value)
        except StopIteration, Cancelled:
            self._finish(task)
        except Exception as error:  # a bug in a strategy; reported with the seed and event number
            self._fail(task.owner, error)
            self._finish(task)
        self.current = None
        return True
