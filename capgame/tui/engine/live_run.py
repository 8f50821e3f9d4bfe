"""Advances sessions in step with real time.

Rules:
1. A session on the live kernel has trio tasks and advances in the trio guest (`trio_guest.py`). One on the stepped
   kernel advances synchronously, so a game that uses only that kernel needs no trio.
2. Nothing may touch a session while it advances; await `LiveRun.wait_idle()` first.
3. Each frame advances by its duration times the speed, in slices, until its real-time budget is spent. The remainder is
   dropped, not queued: a slow machine plays the same run more slowly.

The timeline does not record where an advance stopped, so pauses and speed changes never affect a run's digest.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Callable, Iterator
from functools import partial
from typing import TYPE_CHECKING

from capgame.errors import SimulationError
from capgame.game.session import Session
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.abilities import RunAbility
from capgame.tui.engine.autopause import AutoPause, PauseReason
from capgame.tui.engine.stepping import step_to_next_event
from capgame.views.shift.findings import describe_moves_finished_since

if TYPE_CHECKING:
    from capgame.playground.pacing import Pacer
    from capgame.tui.engine.trio_guest import SessionJob, SessionTask


ADVANCE_SLICE_US = 25_000  # simulated time; about three slices per frame at 1×, which limits a frame's overrun
SIMULATION_FRAME_SHARE = 0.6  # share of a frame's real time available for simulating
SETTLE_SLICE_S = 0.25  # real time between two reports of progress
SETTLE_PAINT_S = 0.01  # lets the screen paint a report
# A run with many keys that needs more rounds of final reads than this gets its digest only when it is shared.
FULL_FINAL_ROUNDS = 1
MIN_READING_US = 400_000  # a key counts as a response only once the message has been visible this long
REACTION_TIME_US = 1_000_000  # time to notice trouble on the map and press the pause key


class LiveRun:
    """One session and its playback state. Frames arrive from asyncio, and only one advance runs at a time."""

    abilities = RunAbility.ALL

    def __init__(self, session: Session, autopause: AutoPause) -> None:
        self.session = session
        self.speed = 1.0
        self.pacer: Pacer | None = None  # decides on the speed and the stops, if the level has no traffic
        self.paused = True
        self.autopause = autopause
        self.pause_reason: PauseReason | None = autopause.reason_at(session.now)  # None unless automatic
        self.error: SimulationError | None = None
        self.over = False  # settled and checked, or crashed
        self.holds: set[str] = set()
        self.stop_at_us: int | None = None  # a moment that the player chose; any earlier pause cancels it
        self.skipping = False  # until the next pause
        self.runs_plan = False  # during this skip, only findings, failed moves and an aftermath cause a pause
        self.has_moves_ahead = False  # so the plan may yet put right what a fault has left
        self.repeats = False  # a plan is running through pages that the player has seen, which cause no pause
        self._paused_us = MIN_READING_US  # real time since the last message appeared
        self._paused_unexpectedly = False  # paused automatically, with no pause key since
        self._absorbed_after: int | None = None  # how many moves had been made when the pause key was absorbed
        self._last_press_us: int | None = None  # on `_paused_us`; None unless this pause cut a chosen run short
        self._carried_us = 0  # simulated time carried over from the last frame
        self._session_task: SessionTask | None = None
        self._settle_steps: Iterator[int] | None = None
        self._settle_until: int | None = None  # the end of the current step
        self._idle = asyncio.Event()
        self._ended = False

    def begin(self, session_task: SessionTask | None) -> None:
        """Process time zero, so that a move made at 0:00 follows its events, exactly as in a replay."""
        self._session_task = session_task
        self._start_job(lambda: self.session.advance(self.session.now))

    @property
    def is_open(self) -> bool:
        return not (self.over or self._ended)

    @property
    def running(self) -> bool:
        return self.is_open and not (self.paused or self.holds)

    @property
    def busy(self) -> bool:
        """Whether an advance is in progress, during which nothing may touch the session."""
        return not self._idle.is_set()

    def hold(self, reason: str, active: bool) -> None:
        """Add or remove a named hold. The clock runs only while there are no holds."""
        if active:
            self.holds.add(reason)
        else:
            self.holds.discard(reason)

    def paused_for(self, kind: str) -> bool:
        """Return whether the clock is paused automatically for this kind of reason."""
        return self.is_open and self.paused and self.pause_reason is not None and self.pause_reason.kind == kind

    @property
    def has_unread_message(self) -> bool:
        """Whether a message appeared too recently for a key press to be a response to it."""
        return self.paused and self._paused_us < MIN_READING_US

    def absorbs_pause(self) -> bool:
        """Return whether to ignore the pause key because the clock has just paused by itself.

        The player probably meant to pause, not resume. A second press, or one after a move, is taken as deliberate.
        """
        moved = any(record.at == self.session.now for record in self.session.operator.records[-1:])
        meant_to_pause = self.paused and self._paused_unexpectedly and self._paused_us < REACTION_TIME_US and not moved
        self._paused_unexpectedly = False
        absorbed = meant_to_pause or self.has_unread_message
        self._absorbed_after = len(self.session.operator.records) if absorbed else None
        return absorbed

    def absorbs_extra_second(self) -> bool:
        """Return whether to ignore the key for one more second, because a pause has interrupted a series of presses.

        The rest of the series would dismiss the message unread. The key works again once the player has stopped.
        """
        if self._last_press_us is None or self._paused_us - self._last_press_us >= REACTION_TIME_US:
            return False
        self._last_press_us = self._paused_us
        return True

    @property
    def ignored_pause(self) -> bool:
        """Whether the pause key was absorbed at this stop, and the player has made no move since."""
        return self.paused and self._absorbed_after == len(self.session.operator.records)

    def mark_unread(self) -> None:
        """Note that a new message has appeared during this pause."""
        self._paused_us = 0

    def set_running(self, running: bool) -> None:
        self.paused = not running
        self.pause_reason = self.stop_at_us = self._last_press_us = None
        self._end_skip()
        self._paused_us = MIN_READING_US
        self._paused_unexpectedly = False
        self._absorbed_after = None

    def skip(self, until: int | None, *, runs_plan: bool = False) -> None:
        """Skip to the time `until` or an earlier pause. With None, skip to the end without pausing."""
        self.skipping, self.stop_at_us, self.runs_plan = True, until, runs_plan

    @property
    def skips_to_result(self) -> bool:
        return self.skipping and self.stop_at_us is None

    def _end_skip(self) -> None:
        if self.skipping:
            self.skipping, self.runs_plan, self._carried_us = False, False, 0

    def pause_with(self, reason: PauseReason) -> None:
        """Pause automatically, and show the affected product if the reason names one."""
        self._last_press_us = None if self.stop_at_us is None or self.skipping else 0
        self.pause_reason, self.stop_at_us = reason, None
        self._end_skip()
        self.paused = self._paused_unexpectedly = True
        self.mark_unread()
        if reason.product is not None:
            self.session.shown = reason.product

    async def wait_idle(self) -> None:
        while self.busy:
            await self._idle.wait()

    async def frame(self, real_us: int, limit_us: int | None = None) -> None:
        """Advance by `real_us` times the speed. Simulated time beyond `limit_us` is carried over to the next frame."""
        if self.busy or not self.running:
            self._paused_us += real_us
            return
        if self.pacer is not None:
            await self._run_and_wait(partial(self._advance_paced, self.pacer, real_us))
            return
        target_us = self.session.now + max(1, round(real_us * self.speed) + self._carried_us)
        target_us = min(target_us, self.session.duration, self.stop_at_us or target_us)
        until = target_us if limit_us is None else min(target_us, limit_us)
        self._carried_us = target_us - until
        deadline = time.perf_counter() + real_us * SIMULATION_FRAME_SHARE / 1_000_000
        await self._run_and_wait(lambda: self._advance(until, deadline))

    async def step(self, limit_us: int | None = None) -> None:
        await self.run(lambda: step_to_next_event(self.session, limit_us))

    async def run(self, job: SessionJob) -> None:
        """Run a job that advances the session, unless the run is over or busy."""
        if self.is_open and not self.busy:
            await self._run_and_wait(job)

    async def settle(self, on_progress: Callable[[], None] = lambda: None) -> None:
        """Settle the session, calling `on_progress` a few times a second if that takes long."""
        await self.wait_idle()
        while self.is_open:
            await self._run_and_wait(partial(self._settle, time.perf_counter() + SETTLE_SLICE_S))
            if self.is_open:
                on_progress()
                await asyncio.sleep(SETTLE_PAINT_S)

    async def _run_and_wait(self, job: SessionJob) -> None:
        self._start_job(job)
        await self._idle.wait()

    def _start_job(self, job: SessionJob) -> None:
        self._idle.clear()
        if self._session_task is None:
            run_stepped(self._run_job(job))
        else:
            self._session_task.submit(partial(self._run_job, job))

    async def _run_job(self, job: SessionJob) -> None:
        try:
            await job()
        except SimulationError as error:
            self.fail(error)
        self._idle.set()

    async def _advance_paced(self, pacer: Pacer, real_us: int) -> None:
        if await pacer.advance(real_us * self.speed):
            self.set_running(False)

    async def _advance(self, until: int, deadline: float) -> None:
        """Advance to `until`, stopping early at a page or when the real-time `deadline` passes."""
        session, since = self.session, self.session.now
        page_us = self._next_page_time(until)
        until = until if page_us is None else page_us
        skips_to_next_event = self.skipping and not (self.skips_to_result or self.runs_plan)
        report = ""
        while session.now < until:
            await session.advance(min(session.now + ADVANCE_SLICE_US, until))
            if skips_to_next_event and session.now < session.duration:
                report = describe_moves_finished_since(session, since)
            if report or time.perf_counter() > deadline:
                break
        if self.skips_to_result:
            return
        self._pause_if_needed(since, is_at_page=session.now == page_us)
        if report and self.pause_reason is None:  # the next move often waits for the end of a repair
            self.pause_with(PauseReason("found", session.now, report))

    def _pause_if_needed(self, since: int, *, is_at_page: bool) -> None:
        """Pause for a page, for trouble that has come up after the time `since`, or at the player's chosen stop."""
        session = self.session
        reason = self.autopause.check_page(session) if is_at_page else None
        if not (self.runs_plan or self.repeats):
            reason = self.autopause.check_outage(session) or reason
        reason = reason or self.autopause.check_failed_move(session, since)
        if not (self.runs_plan and self.has_moves_ahead):
            reason = reason or self.autopause.check_aftermath(session)
        if reason is not None:  # otherwise keep any manual pause made meanwhile
            self.pause_with(reason)
        elif session.now == self.stop_at_us and session.now < session.duration:
            self.set_running(False)

    def _next_page_time(self, until: int) -> int | None:
        if self.skips_to_result:
            return None
        if self.repeats and not self.skipping:  # a skip is a request for the next page
            return min(self.session.discovery.reports(self.session.now, until), default=None)
        if self.runs_plan:
            page = [until] if until == self.stop_at_us and until < self.session.duration else []
            return min(page + self.session.discovery.reports(self.session.now, until), default=None)
        return self.autopause.next_check_time(self.session, until)

    async def _settle(self, deadline: float) -> None:
        """Go on settling until the real-time `deadline` passes."""
        timeline = self.session.timeline
        if self._settle_steps is None:
            self.session.full_rounds = FULL_FINAL_ROUNDS
            self._settle_steps = self.session.settle_steps()
        while True:
            if self._settle_until is None or timeline.now >= self._settle_until:
                self._settle_until = next(self._settle_steps, None)
            if self._settle_until is None:
                self.over = True
                return
            await timeline.advance(min(timeline.now + ADVANCE_SLICE_US, self._settle_until))
            if time.perf_counter() > deadline:
                return

    def fail(self, error: SimulationError) -> None:
        """End the run because its strategy crashed. The app keeps running."""
        self.error, self.over = error, True

    def end(self) -> None:
        """Close the session first, so that trio may then cancel its tasks in any order."""
        self._ended = True
        self.session.close()
        if self._session_task is not None:
            self._session_task.cancel()

    def abandon(self) -> None:
        """Mark the run as ended and wake everything that waits for it."""
        self._ended = True
        self._idle.set()
