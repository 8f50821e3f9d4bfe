"""Previews of moves given as text, for tests."""

from __future__ import annotations

import asyncio
import time

from capgame.moves import Move
from capgame.tui.shift.input_state import InputState
from capgame.views.preview.dispatch import preview_move, preview_now
from capgame.views.preview.known import KnownState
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
