"""Previews of moves given as text, for tests."""

from __future__ import annotations

from unittest.mock import patch

from capgame.analyses.outlook.answer import OutlookQuery
from capgame.analyses.outlook.run import play_outlook
from capgame.analyses.reruns.steps import finish
from capgame.game.session import Session
from capgame.sim.moves import Move
from capgame.tui.shift.input_state import InputState
from capgame.views.preview.dispatch import preview_move, wants_outlook
from capgame.views.preview.known import KnownState
from capgame.views.shift.builder import build_shift_view


def as_move(text):
    """Return a move, which may lack its last arguments."""
    verb, *args = text.split()
    return Move(verb, tuple(args))


def known_state(session):
    view = build_shift_view(session)
    return KnownState(session, view.nodes, view.copies)


def instant_preview(session, text, *, confirming=False):
    """Return the preview that is shown before any outlook arrives."""
    return preview_move(known_state(session), as_move(text), confirming=confirming)


def preview_now(session: Session, move: Move):
    """Return the preview that confirming the move would show, after waiting for its outlook if it gets one.

    The session is left as it is. Screens must not wait, and use `preview_move`.
    """
    known = known_state(session)
    outlook = outlook_of(session, move) if wants_outlook(known, move) else None
    return preview_move(known, move, outlook, confirming=True)


def outlook_of(session, move=None, seen_us=0):
    """Return the outlook at the session's present moment, with a move or its text. The session is left as it is."""
    move = as_move(move) if isinstance(move, str) else move
    return finish(play_outlook(OutlookQuery.of(session, move, seen_us)))


def change(session, move):
    """Return how many more requests fail with the move, and how much more is charged."""
    (idle,), (tried,) = outlook_of(session).products, outlook_of(session, move).products
    return tried.failed - idle.failed, tried.charged - idle.charged


def preview_without_outlook(session, text):
    """Return the preview as in a run that can't be played twice, such as a week's."""
    with patch.object(KnownState, "allows_outlook", False):
        return instant_preview(session, text)


def tried_preview(session, text):
    """Return the preview that is shown once the move's outlook has arrived, if it gets one."""
    return preview_now(session, as_move(text))


def input_state(session):
    """Return the state of move input at the session's present moment, without outlooks."""
    known = known_state(session)
    return InputState(session.config, session.legal_moves, lambda verb, args: preview_move(known, Move(verb, args)))
