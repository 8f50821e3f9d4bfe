"""The attention counter of the move bar."""

from __future__ import annotations

from dataclasses import replace

from quotes import QuotableText, quote

from capgame.render.shift.move_bar import draw_move_bar
from capgame.views.shift.view import AttentionView
from tests.render.shift_views import first_cut, look


def test_attention_counter_is_hidden_without_a_budget() -> None:
    shown = []
    for most in (4, 0):
        canvas = look().canvas(80, 2)
        draw_move_bar(canvas, replace(first_cut(), verbs=(), attention=AttentionView(most, most, None)), look())
        shown.append(quote("screens.attention-head") in QuotableText(canvas.text()))
    assert shown == [True, False]
