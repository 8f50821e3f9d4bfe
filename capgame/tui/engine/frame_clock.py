"""The frame clock, which reports how much real time has passed since the previous frame.

It is a separate object rather than a Textual timer so that tests can tick it by hand: Textual's Pilot waits for an idle
processor, which a running shift never allows.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable

from textual.message_pump import MessagePump

from capgame.tui.textual_internals.common import crash_app

FrameCallback = Callable[[int], Awaitable[None]]

WORK_SLICE_S = 0.005  # background work between checks for input
MIN_FRAME_GAP_S = 0.010  # leaves time for keys on a machine that cannot keep up
MAX_FRAME_US = 250_000  # so that a shift does not jump ahead after the process has stalled


async def use_idle_time(screen: MessagePump, work: Callable[[float], bool], until: float) -> None:
    """Call `work(deadline)` in short slices until it returns False, `until` passes or input is waiting."""
    while (now := time.perf_counter()) < until and not (screen.message_queue_size or screen.app.message_queue_size):
        if not work(min(until, now + WORK_SLICE_S)):
            break
        await asyncio.sleep(0)  # let pending key presses reach the queue


class FrameClock:
    """Ticks in real time between `start` and `stop`.

    After a late frame the next one comes sooner. Textual's timer would wait for its next beat and halve the frame rate.
    """

    # How long a player goes on pressing keys for a screen that has closed by itself. It also spans the delay before
    # a held key repeats, which is 0.66 s on X11.
    reaction_time_s = 0.7

    def __init__(self, fps: int) -> None:
        self.fps = fps
        self._ticking: asyncio.Task[None] | None = None
        self._pump: MessagePump | None = None
        self._last_frame_s = 0.0

    def start(self, pump: MessagePump, on_frame: FrameCallback) -> None:
        """Call `on_frame(microseconds)` for every frame from now on."""
        self.stop()
        self._pump = pump
        self._ticking = asyncio.create_task(self._tick(pump, on_frame), name="frames")

    def forget_elapsed(self) -> None:
        """Leave the time since the previous frame out of the next one."""
        self._last_frame_s = time.perf_counter()

    async def _tick(self, pump: MessagePump, on_frame: FrameCallback) -> None:
        """Call `on_frame` at the frame rate with the elapsed microseconds, while `pump` runs. An error ends the app."""
        self._last_frame_s = due = time.perf_counter()
        try:
            while pump.is_running:
                now, frame_s = time.perf_counter(), 1 / self.fps
                due = max(due + frame_s, now - frame_s)  # catch up on at most one missed frame
                await asyncio.sleep(max(MIN_FRAME_GAP_S, due - now))
                now = time.perf_counter()
                elapsed_s = now - self._last_frame_s
                self._last_frame_s = now
                await on_frame(min(MAX_FRAME_US, round(elapsed_s * 1_000_000)))
        except Exception as error:
            crash_app(pump.app, error)

    def stop(self, pump: MessagePump | None = None) -> None:
        """Stop ticking. If `pump` is given, do so only if it still owns the clock."""
        if self._ticking is not None and pump in (None, self._pump):
            self._ticking.cancel()
            self._ticking = self._pump = None
