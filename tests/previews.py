"""Previews of moves given as text, for tests."""

from __future__ import annotations

import asyncio
import time
from functools import partial

from capgame.game.session import Session
from capgame.moves import Move
from capgame.runtime import gc
from capgame.runtime.pools.fork import can_fork_now, run_in_fork
from capgame.sim.stepped import SteppedTimeline, run_stepped
from capgame.tui.shift.input_state import InputState
from capgame.views.preview.claims import TrialPlan
from capgame.views.preview.dispatch import preview_move, wants_trial
from capgame.views.preview.horizon import plan_trial
from capgame.views.preview.known import KnownState
from capgame.views.preview.trial import Outcome, Trial, play_out
from capgame.views.shift.builder import build_shift_view

TIMEOUT_S = 20.0


def as_move(text):
    """Return a move, which may lack its last arguments."""
    verb, *args = text.split()
    return Move(verb, tuple(args))


def known_state(session):
    return KnownState(session, build_shift_view(session).nodes)


def instant_preview(session, text, *, confirming=False):
    """Return the preview that is shown before any trial arrives."""
    return preview_move(known_state(session), as_move(text), confirming=confirming)


def preview_now(session: Session, move: Move):
    """Return the preview that confirming the move would show, after waiting for its trial if it gets one.

    The session is left as it is. Screens must not wait, and use `preview_move`.
    """
    known = known_state(session)
    trial = run_trial(session, move) if wants_trial(known, move) else None
    return preview_move(known, move, trial, confirming=True)


def run_trial(session: Session, move: Move) -> Trial:
    """Try a move and wait for the result, leaving the session as it is. It must satisfy `can_copy`."""
    plan = plan_trial(session, move)
    return Trial(plan, move, _play_copy(session, plan, move), _play_copy(session, plan, None))


def _play_copy(session: Session, plan: TrialPlan, move: Move | None) -> Outcome:
    if isinstance(session.timeline, SteppedTimeline) and not session.timeline.closed and can_fork_now():
        return run_in_fork(partial(_play_stepped, session, plan, move))
    copy = Session(session.config, traced=False)
    try:
        for record in session.operator.records:
            run_stepped(copy.advance(record.at))
            copy.operator.submit(record.move)
        run_stepped(copy.advance(plan.at))
        return _play_stepped(copy, plan, move)
    finally:
        copy.close()


def _play_stepped(session: Session, plan: TrialPlan, move: Move | None) -> Outcome:
    with gc.gc_paused():
        return run_stepped(play_out(session, plan, move))


def tried_preview(session, text):
    """Return the preview that is shown once the move's trial has arrived, if it gets one."""
    return preview_now(session, as_move(text))


def input_state(session):
    """Return the state of move input at the session's present moment, without trials."""
    known = known_state(session)
    return InputState(session.config, session.legal_moves, lambda verb, args: preview_move(known, Move(verb, args)))


async def until_previewed(player, text):
    """Play frames until a trial from the keeper process has put `text` on the screen."""
    end = time.monotonic() + TIMEOUT_S
    while text not in player.text:
        assert time.monotonic() < end, player.text
        await asyncio.sleep(0.02)
        await player.frames(1)
