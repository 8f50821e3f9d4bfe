"""A preview of the level being edited, played without an operator.

The game's keeper plays it in chunks, so that neither a new edit nor a shift waits for the whole run to finish.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence

from capgame.analyses.reruns.jobs import JobRunner
from capgame.analyses.reruns.keeper import KeeperRequest, keeper_job
from capgame.game.config import RunConfig, configure_run
from capgame.game.headless import finish_run
from capgame.game.past import RewindableRun
from capgame.game.results.schema import RunResult
from capgame.levels.level import Level
from capgame.levels.scenarios import force_cause
from capgame.render.pages.editor import UnattendedRunView, unattended_run_view
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.rewind_history import RewindHistory, replay_to
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.lookback.screen import Takeover
from capgame.tui.messages import ResumeRun
from capgame.tui.widgets.game_screen import GameContext
from capgame.values.units import SECOND_US
from capgame.views.playback.moments import shift_view_query
from capgame.views.race import Race
from capgame.views.shift.view import ShiftView

TYPING_PAUSE_S = 0.5  # the preview starts after this long without an edit
PLAY_CHUNK_US = 10 * SECOND_US
PREVIEW_LEAD_US = SECOND_US  # show one second after the cursor's time, when a fault's effects are visible


class LevelPreview:
    """Provides views of the cursor's moment and of the end of the run. `on_change` is called after each update."""

    def __init__(self, on_change: Callable[[], None]) -> None:
        self._on_change = on_change
        self._run: RewindableRun | None = None
        self._cause = ""  # the one to show, if the level has it
        self._played_us = 0  # how much of the run has been played
        self._outdated = asyncio.Event()
        self.offer_index = 0  # into the level's offers, modulo their number
        self.level: Level | None = None  # with the cause that is shown
        self.cursor_us = 0
        self.cursor_view: ShiftView | None = None
        self.final_view: ShiftView | None = None
        self.outcome: UnattendedRunView | None = None

    def offer(self, level: Level) -> str:
        """Return the name of the offer used for the preview."""
        return level.offers[self.offer_index % len(level.offers)].name

    def set_level(self, level: Level) -> None:
        """Preview this level. The existing views are kept if its hash, words, cause and offer are unchanged."""
        self.level = _with_cause(level, self._cause)
        config = configure_run(self.level, offer=self.offer(level))
        if self._run is None or _identity(self._run.config) != _identity(config):
            self._run = RewindableRun(config, (), level.duration_us)
            self._outdated.set()

    def show_one_of(self, level: Level, causes: Sequence[str]) -> None:
        """Switch to the first of these causes, unless there is none or one of them is shown."""
        if causes and self.level is not None and self.level.cause not in causes:
            self._cause = causes[0]
            self.set_level(level)

    def seek(self, at: int) -> None:
        if at != self.cursor_us:
            self.cursor_us = at
            self._outdated.set()

    async def run(self, jobs: JobRunner) -> None:
        """Serve requests until cancelled: first the cursor's moment, then the rest of the run.

        Each call plays the run from its start, because the keeper may have held another run since the last call.
        """
        started: RewindableRun | None = None
        self._outdated.set()
        while True:
            await self._outdated.wait()
            while started is not self._run:
                started, self._played_us = self._run, 0
                await asyncio.sleep(TYPING_PAUSE_S)
            self._outdated.clear()
            if started is None:
                continue
            at = min(self.cursor_us + PREVIEW_LEAD_US, started.until)
            view: ShiftView | None = await jobs.run(
                keeper_job(started.config, KeeperRequest((), at, shift_view_query(0), is_past=True))
            )
            if started is self._run:
                self.cursor_view = view
                self._on_change()
                await self._play_to_end(jobs, started)

    async def _play_to_end(self, jobs: JobRunner, run: RewindableRun) -> None:
        """Play on to the end, resuming where an edit or cursor move last interrupted it."""
        while self._played_us < run.until:
            until = min(self._played_us + PLAY_CHUNK_US, run.until)
            view: ShiftView | None = await jobs.run(
                keeper_job(run.config, KeeperRequest((), until, shift_view_query(0)))
            )
            if self._outdated.is_set():
                return
            if until == run.until:
                result: RunResult | None = await jobs.run(
                    keeper_job(run.config, KeeperRequest((), until, finish_run, is_past=True))
                )
                if run is not self._run:
                    return
                self.final_view, self.outcome = view, None if result is None else unattended_run_view(result)
                self._on_change()
            self._played_us = until


async def prepare_shift_from(game: GameContext, level: Level, offer: str, at: int) -> ResumeRun:
    """Play the level unattended up to `at` without blocking the screen. Return a message that resumes it there."""
    run = RewindableRun(configure_run(level, offer=offer), (), level.duration_us)
    moment, rewind = run.moment(at), RewindHistory(run.config, AutoPause(game.options))
    await replay_to(rewind, moment, ())
    return ResumeRun(PlayedRun(run, rewind, Race(), 0, ()), Takeover(moment), borrowed=True, level=level)


def _with_cause(level: Level, cause: str) -> Level:
    """Return the level under a cause, or under its seed's if it has no such cause. A drill gets a single scenario."""
    if cause not in (known.name for known in level.causes):
        cause = level.cause
    if cause == level.cause and not level.drill:
        return level
    return force_cause(level, cause)


def _identity(config: RunConfig) -> tuple[object, ...]:
    return config.level.hash, config.level.words, config.level.cause, config.offer.name
