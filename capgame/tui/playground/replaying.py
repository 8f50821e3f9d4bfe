"""Prepares the session with which the playground starts, or continues after an edit."""

from __future__ import annotations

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
    """Return a rewind history with a session prepared at the end of `past`.

    The screen's own history is reused if the configuration is unchanged or only adds future events.
    """
    current = screen.attempt.past
    same_moves = past.moves == current.moves and past.until == current.until
    only_adds_events = same_moves and only_adds_future_events(screen.config, past.config, past.until)
    reusable = past.config == screen.config or (
        only_adds_events and screen.live.session.why_not_extendable(past.config) is None
    )
    rewind = screen.attempt.rewind if reusable else RewindHistory(past.config, screen.live.autopause.copy())
    await replay_to(rewind, past.last, past.moves)
    return (
        _extend_rewind(rewind, past, screen.live.autopause.copy())
        if reusable and past.config != screen.config
        else rewind
    )


def _extend_rewind(rewind: RewindHistory, past: RewindableRun, autopause: AutoPause) -> RewindHistory:
    """Move the prepared session into a new history, for a configuration with more faults or requests."""
    session = rewind.take_session(rewind.point_at(past.last), past.moves)
    session.extend(past.config)
    other = RewindHistory(past.config, autopause)
    other.add_point(past.last, autopause, manual=True)
    other.points[-1].session = session
    return other
