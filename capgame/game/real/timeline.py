"""A timeline that is paced by the wall clock.

Virtual time never runs ahead of the wall clock, and a server's reply is recorded no earlier than it arrived. An
operation's recorded interval therefore contains its real one. Lag can hide an anomaly, but cannot create one.
"""

from __future__ import annotations

from collections.abc import Callable

import trio

from capgame.game.real.lag import LagReport
from capgame.sim.stepped import SteppedTimeline
from capgame.sim.timeline import RANK_MESSAGE, RANK_TIMER, EventOwner
from capgame.sim.trace import Trace
from capgame.values.units import SECOND_US

TICK_US = 20_000  # the interval at which lag is sampled


class WallTimeline(SteppedTimeline):
    """Runs each event when its time has come. The clock starts at the first `advance` beyond 0, and never stops.

    `after_events` is called after each batch of events, before any other trio task runs.
    """

    def __init__(self, seed: str, deadline_us: int, after_events: Callable[[], None]) -> None:
        super().__init__(seed, Trace(wanted=False))
        self.lag = LagReport(deadline_us)
        self._after_events = after_events
        self._started_s: float | None = None
        self._sleep = trio.CancelScope()
        self._measuring = True
        self.at(TICK_US, RANK_TIMER, self.world, self._tick, None)

    @property
    def wall_us(self) -> int:
        """The real time since the shift began. It is never less than `now`."""
        if self._started_s is None:
            return 0
        # Truncating could leave it just short of the event that `advance` has slept for.
        return round((trio.current_time() - self._started_s) * SECOND_US)

    def post(self, owner: EventOwner, action: Callable[[], object]) -> None:
        """Schedule `action` from a trio task, at the current wall time."""
        self.at(self.wall_us, RANK_MESSAGE, owner, lambda _: action(), None)
        self._sleep.cancel()

    def stop_measuring(self) -> None:
        """Freeze `lag`. Call this when the shift is over, since nothing is timed afterwards."""
        self._measuring = False

    async def advance(self, until: int) -> None:
        """Run events as they fall due, and return once the wall clock has reached `until`."""
        if self._started_s is None and until > 0:
            self._started_s = trio.current_time()
        while True:
            await super().advance(min(until, self.wall_us))
            self._after_events()
            if self._started_s is None or self.now >= until or self.closed:
                await trio.lowlevel.checkpoint()
                return
            wake_us = min(until, self.heap[0][0]) if self.heap else until
            with trio.CancelScope(deadline=self._started_s + wake_us / SECOND_US) as self._sleep:
                await trio.sleep_forever()

    def _tick(self, _: None) -> None:
        if self._measuring:
            self.lag = self.lag.with_tick(self.wall_us - self.now)
            self.at(self.now + TICK_US, RANK_TIMER, self.world, self._tick, None)
