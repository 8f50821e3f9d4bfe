"""Carries out a request, or the start or end of faults, that one key or click has asked for."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.schema.value_types import DURATION_MAX_US
from capgame.levels.sections.requests import ManualRequest
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, describe_first_problem
from capgame.playground.extension import extend_session, extended_level
from capgame.playground.quick_requests import following_client
from capgame.playground.state import with_unlimited_moves
from capgame.playground.step_edits import NewStep, with_step
from capgame.tui.playground.replaying import adopt_config
from capgame.tui.playground.workshop import Workshop
from capgame.tui.shift.screen import ShiftScreen


class StepAdder:
    def __init__(self, screen: ShiftScreen, workshop: Workshop) -> None:
        self._screen, self._workshop = screen, workshop
        self._level: Level | None = None  # the last one that was extended, which spares parsing its text

    async def add(self, step: NewStep) -> None:
        """Add a request or fault to the level at the present time, and play it.

        The same run goes on if it can, so a step costs no more after ten minutes than after ten seconds. Otherwise
        the night is replayed with the new step. A step at the end of the night makes the night longer.
        """
        workshop = self._workshop
        live = self._screen.live
        was_running = await workshop.pause()
        if live.pacer is not None and was_running:
            await live.run(live.pacer.skip_quiet)
        if isinstance(step, ManualRequest):
            step = replace(step, client=following_client(live.session.service, workshop.state.request_client))
        at = workshop.time_for_step
        workshop.selected_fault = None
        if at >= DURATION_MAX_US:
            workshop.set_note(tr("experiment.out-of-time"), refused=True)
        elif live.over or not self.extend_run(step, at):
            await self._replay_with(step, at, was_running=was_running)
        elif live.pacer is not None:
            await workshop.play_next_step()
        else:
            await self._go_on_with_traffic(step, at, was_running=was_running)

    async def _go_on_with_traffic(self, step: NewStep, at: int, *, was_running: bool) -> None:
        """A paused clock stays paused: at a request's answer, or where a fault can be seen."""
        live = self._screen.live
        if isinstance(step, ManualRequest) and not was_running:
            self._workshop.requests.awaited = len(live.session.level.requests) - 1
        elif not was_running:
            await live.run(partial(live.session.advance, at))
        self._screen.attempt.set_running(was_running or isinstance(step, ManualRequest))
        self._workshop.set_note("")

    def extend_run(self, step: NewStep, at: int) -> bool:
        """Return False if the step needs a replay."""
        screen, stage = self._screen, self._workshop.stage
        if self._workshop.has_pending_edits:
            return False
        level = self._level if self._level is not None and self._level.source == stage.text else stage.level
        self._level = extended_level(level, step, at)
        if self._level is None:
            return False
        config = configure_run(with_unlimited_moves(self._level))
        extend_session(screen.live.session, config, step, at)
        adopt_config(screen, config)
        self._workshop.adopt(self._level.source)
        return True

    async def _replay_with(self, step: NewStep, at: int, *, was_running: bool) -> None:
        """With traffic, a paused clock stays paused: at a request's answer, or where a fault can be seen."""
        workshop, stage, live = self._workshop, self._workshop.stage, self._screen.live
        try:
            text = with_step(stage.text, step, at)
            load_text(text, UNNAMED_LEVEL_ID)
        except BadInput as error:
            text = stage.text
            workshop.set_note(tr("sandbox.unchanged", bad=describe_first_problem(error)), refused=True)
        if text == stage.text:
            self._screen.attempt.set_running(was_running)
            return
        workshop.plays_next = live.pacer is not None
        if not (workshop.plays_next or was_running or live.over):
            if isinstance(step, ManualRequest):
                workshop.requests.awaited = len(stage.level.requests)
            else:
                workshop.stays_paused = True
        await workshop.apply_text(text, at if workshop.stays_paused else stage.at)
