"""The move bar: its attention counter, and what each move does."""

from __future__ import annotations

import re
from dataclasses import replace

import pytest

from capgame.levels.catalogue import find_level
from capgame.render.shift.move_bar import draw_move_bar, move_bar_height
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.tui.week.night import NIGHT_DISPLAY
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import AttentionView, VerbView
from capgame.week import Week
from tests.render.shift_views import first_cut, look
from tests.support.every_verb import level, run_until
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import level_names

S = 1_000_000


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


@pytest.mark.sampled
@pytest.mark.parametrize("name", level_names())
def test_the_smallest_screen_says_what_each_move_does(name):
    view = build_shift_view(run_until(find_level(name), 0))
    bar = "\n".join(draw_shift((80, 24), view, look()).text().split("\n")[-5:])
    assert [verb.verb for verb in view.verbs if verb.verb not in bar or verb.brief not in bar] == []


def week_bar(width: int, *, fog: bool, attention: int = 3) -> tuple[list[str], tuple[VerbView, ...]]:
    """Return the rows of the move bar on a week's night, and its moves. In fog there is one more."""
    week = Week("KIWI", fair=False)
    week.session.open_night(more=attention - 3, fog=fog)
    view = replace(build_shift_view(week.session), display=NIGHT_DISPLAY)
    canvas = look().canvas(width, move_bar_height(view, width))
    draw_move_bar(canvas, view, look())
    return canvas.text().splitlines(), view.verbs


@pytest.mark.parametrize("width", [80, 90, 100, 120])
@pytest.mark.parametrize(("fog", "attention"), [(False, 3), (True, 3), (True, 7)])
def test_the_meanings_of_a_weeks_moves_do_not_run_together(width, fog, attention):
    rows, verbs = week_bar(width, fog=fog, attention=attention)
    phrases = [phrase for row in rows for phrase in re.split(r"  +|◆ ", row)]
    assert len(verbs) == 7 + fog
    assert [verb.brief for verb in verbs if verb.brief not in phrases] == []
    assert len(rows) <= (2 if width >= 100 else 3)


def test_wrapped_moves_stand_in_columns():
    rows, verbs = week_bar(80, fog=True)
    starts = {row.index(f" {verb.verb}") for row in rows for verb in verbs if f" {verb.verb}" in row}
    assert (len(rows), len(starts)) == (3, 3)


def test_a_move_names_its_product_only_if_that_costs_no_row():
    named = ["(orders)" in week_bar(width, fog=True)[0][0] for width in (100, 120)]
    assert named == [False, True]


@pytest.mark.sampled
@pytest.mark.parametrize("width", range(80, 130, 5))
def test_undo_label_stays_on_the_row_of_its_move(width):
    session = run_until(level("primary-backup"), 8 * S, moves=["1s drain n3", "1s fence n4", "1s freeze n2"])
    rows = draw_shift((width, 36), build_shift_view(session), RenderState()).text().splitlines()
    assert any("drain/undrain" in row for row in rows)
    assert not any(row.lstrip().startswith("/") for row in rows)
