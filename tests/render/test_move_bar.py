"""The move bar: its attention counter, and what each move does."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.levels.catalogue import find_level
from capgame.render.shift.move_bar import draw_move_bar
from capgame.render.shift.screen import draw_shift
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import AttentionView
from tests.render.shift_views import first_cut, look
from tests.support.every_verb import run_until
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import level_names


def test_attention_counter_is_hidden_without_a_budget() -> None:
    shown = []
    for most in (4, 0):
        canvas = look().canvas(80, 2)
        draw_move_bar(canvas, replace(first_cut(), verbs=(), attention=AttentionView(most, most, None)), look())
        shown.append(quote("screens.attention-head") in QuotableText(canvas.text()))
    assert shown == [True, False]


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("still-in-charge", quote("display.move-tune-named", knobs="old-primary")),
        ("r-plus-w", quote("display.move-tune-named", knobs="r or w")),
        ("somebody-elses-disk", quote("display.move-tune")),
    ],
    ids=["one", "two", "three"],
)
def test_the_tune_move_names_up_to_two_knobs(name, expected):
    view = build_shift_view(run_until(find_level(name), 0))
    (tune,) = (verb for verb in view.verbs if verb.verb == "tune")
    assert expected in QuotableText(tune.brief)


@pytest.mark.parametrize("name", level_names())
def test_the_smallest_screen_says_what_each_move_does(name):
    view = build_shift_view(run_until(find_level(name), 0))
    bar = "\n".join(draw_shift((80, 24), view, look()).text().split("\n")[-5:])
    assert [verb.verb for verb in view.verbs if verb.verb not in bar or verb.brief not in bar] == []
