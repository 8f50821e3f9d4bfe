"""Replays the moves of a pasted playground, so that a worker finds out whether they end in time."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.playground.codes import decode_playground
from capgame.playground.step_messages import play_steps
from capgame.views.share_code import CodeState, CodeView


def replay_pasted_playground(text: str) -> CodeView:
    play_steps(decode_playground(text))
    return CodeView(tr("shared.playground-pasted"), CodeState.VERIFIED, ())
