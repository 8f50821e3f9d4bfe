"""Prepares the session with which the playground starts, or continues after an edit."""

from __future__ import annotations

from capgame.game.config import RunConfig
from capgame.game.past import RewindableRun
from capgame.playground.state import (
    PlaygroundState,
    only_adds_future_events,
    resume_time_after_edit,
)
from capgame.tui.engine.attempt import ResumePoint
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.rewind_history import RewindHistory, replay_to
from capgame.tui.shift.screen import ShiftScreen
from capgame.tui.widgets.game_screen import GameContext
from capgame.values.units import TENTH_US


def new_run_at(game: GameContext, state: PlaygroundState) -> ResumePoint:
    past = state.past
    return ResumePoint(
        past, past.last, RewindHistory(past.config, AutoPause(game.options.without_autopause)), is_new_run=True
    )


async def replay_draft(game: GameContext, state: PlaygroundState) -> ResumePoint:
    """Return a run that is prepared at the moment where a draft was left."""
    at = min(resume_time_after_edit(state, state.text), state.level.duration_us - TENTH_US)
    start = new_run_at(game, state._replace(at=at))
    await replay_to(start.rewind, start.moment, start.past.moves)
    return start


async def prepare_rewind(screen: ShiftScreen, past: RewindableRun) -> RewindHistory:
    """Return a rewind history with a session prepared at the end of `past`: the screen's own, if it fits."""
    is_unchanged = past.config == screen.config
    rewind = screen.attempt.rewind if is_unchanged else RewindHistory(past.config, screen.live.autopause.copy())
    await replay_to(rewind, past.last, past.moves)
    return rewind


def extend_in_place(screen: ShiftScreen, config: RunConfig) -> bool:
    """Let the run on screen go on with more faults or requests in its future. Return False if it needs a replay."""
    session = screen.live.session
    if screen.live.over or not only_adds_future_events(screen.config, config, session.now):
        return False
    if session.why_not_extendable(config) is not None:
        return False
    session.extend(config)
    adopt_config(screen, config)
    return True


def adopt_config(screen: ShiftScreen, config: RunConfig) -> None:
    """Give the screen a configuration that its session already has. Earlier stops can no longer be rewound to."""
    screen.config = config
    screen.attempt.rewind = RewindHistory(config, screen.live.autopause.copy())
