"""Runs trio in guest mode inside Textual's asyncio loop. No other module of the TUI imports trio.

Rules:
1. One guest run hosts every live session. A second one on the main thread, or a `trio.run`, raises RuntimeError.
2. On exit, sessions are closed first, so that trio may cancel their tasks in any order.
3. Everything that waits for the guest also wakes up when the guest dies.
"""

from __future__ import annotations

import asyncio
import math
from collections.abc import Awaitable, Callable
from functools import partial

import outcome
import trio

from capgame.sim.live import LiveTimeline, host_timeline
from capgame.sim.timeline import Timeline

SessionJob = Callable[[], Awaitable[None]]
SessionHost = Callable[[SessionJob], Awaitable[None]]  # sets a session up, runs the job, and cleans up


class TrioGuest:
    """The guest run, which starts at once in the running asyncio loop.

    However it ends, `on_end` is called with its error or None.
    """

    def __init__(self, on_end: Callable[[BaseException | None], None]) -> None:
        self._on_end = on_end
        self._finished = asyncio.Event()
        self._scope = trio.CancelScope()
        self._new_tasks, new_tasks = trio.open_memory_channel[SessionJob](math.inf)
        loop = asyncio.get_running_loop()
        trio.lowlevel.start_guest_run(
            self._main,
            new_tasks,
            run_sync_soon_threadsafe=loop.call_soon_threadsafe,
            run_sync_soon_not_threadsafe=loop.call_soon,
            done_callback=self._on_done,
            # All this does is stop trio from calling `signal.set_wakeup_fd`. On Windows asyncio has set one, and trio
            # would warn. Elsewhere none is set or needed: a signal interrupts the loop's wait, or is handled at the
            # next timer. trio closes its own before unsetting it, so a signal during exit could print an error.
            host_uses_signal_set_wakeup_fd=True,
            restrict_keyboard_interrupt_to_checkpoints=True,
        )

    async def _main(self, new_tasks: trio.MemoryReceiveChannel[SessionJob]) -> None:
        with self._scope:
            async with trio.open_nursery() as nursery:
                async for task in new_tasks:
                    nursery.start_soon(task)
                    del task  # it holds the session

    def _on_done(self, result: outcome.Outcome[None]) -> None:
        self._finished.set()
        self._on_end(result.error if isinstance(result, outcome.Error) else None)

    def host_session(self, timeline: Timeline, on_end: Callable[[], None]) -> SessionTask:
        assert isinstance(timeline, LiveTimeline), timeline
        return self.start_task(partial(host_timeline, timeline), on_end)

    def start_task(self, host: SessionHost, on_end: Callable[[], None]) -> SessionTask:
        task = SessionTask()
        self._new_tasks.send_nowait(partial(task.serve, host, on_end))
        return task

    async def stop(self) -> None:
        if not self._finished.is_set():
            self._scope.cancel()
            await self._finished.wait()


class SessionTask:
    """The trio task that hosts one session for its whole life and runs its jobs one at a time."""

    def __init__(self) -> None:
        self._job: SessionJob | None = None
        self._job_ready = trio.Event()
        self._scope = trio.CancelScope()

    def submit(self, job: SessionJob) -> None:
        self._job = job
        self._job_ready.set()

    def cancel(self) -> None:
        self._scope.cancel()

    async def serve(self, host: SessionHost, on_end: Callable[[], None]) -> None:
        try:
            with self._scope:
                await host(self._run_jobs)
        finally:
            on_end()

    async def _run_jobs(self) -> None:
        while True:
            await self._job_ready.wait()
            self._job_ready = trio.Event()
            job, self._job = self._job, None
            if job is not None:
                await job()
