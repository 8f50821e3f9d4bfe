"""Pictures fit any grid without losing what matters, and a merge plays cell by cell."""

from __future__ import annotations

from dataclasses import replace
from functools import cache

import pytest
from hypothesis import given
from hypothesis import strategies as st

import capgame
from capgame.i18n import tr
from capgame.render.canvas import Rect
from capgame.render.copies.cells import fit_picture
from capgame.render.copies.drawing import MARK_STYLES, draw_picture
from capgame.render.copies.merge import EVENT_S, SWEEP_S, MergeAnimation
from capgame.render.glyphs import RenderMode, to_ascii
from capgame.render.map.cluster_map import draw_map
from capgame.render.narrow_glyphs import to_narrow
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.views.copy_picture import CopyPicture, Mark, Part, Scale
from capgame.views.shift.builder import build_shift_view

SIZES = st.integers(0, 100_000)


@cache
def views(level, seconds, **choices):
    game, found = capgame.start(level, **choices), []
    for second in seconds:
        game.advance_to(f"{second}s")
        found.append(build_shift_view(game._session))
    return found


def drawn(picture, width, before=None, progress=1.0, names=0):
    canvas = RenderState().canvas(width, 1)
    draw_picture(canvas, Rect(0, 0, width, 1), picture, names, before, progress)
    return canvas.text()


def hall(*parts, beyond=()):
    return CopyPicture("n1", ("",), Scale.WHOLE, tuple(Part(*part) for part in parts), beyond)


@given(st.lists(SIZES, min_size=1, max_size=12), st.integers(6, 60), st.integers(1, 9), st.integers(0, 3))
def test_one_lost_update_never_rounds_away_and_the_cells_fit(sizes, width, rows, kind):
    parts = (Part(Mark.SHARED, sizes[0]), *(Part(Mark.AHEAD, size) for size in sizes[1:]), Part(Mark.LOST, 1))
    scale = (Scale.WHOLE, Scale.WHOLE, Scale.GROWING, Scale.RECENT)[kind]
    beyond = None if kind else (Part(Mark.AHEAD, 1, is_over=True),)
    grid = fit_picture(CopyPicture("n1", (), scale, parts, beyond), width, rows)
    assert Mark.LOST in {cell.mark for cell in grid.cells}
    assert any(cell.is_over for cell in grid.cells) == (not kind)
    assert len(grid.cells) <= (width - (not kind)) * grid.rows


def test_one_sides_gaps_are_the_other_sides_work():
    west = hall((Mark.SHARED, 20), (Mark.AHEAD, 50), (Mark.MISSING, 30), (Mark.FREE, 10))
    east = hall((Mark.SHARED, 20), (Mark.MISSING, 50), (Mark.AHEAD, 30), (Mark.FREE, 10))
    assert (drawn(west, 15), drawn(east, 15)) == ("■■●●●●●○○○·┃", "■■○○○○○●●●·┃")


def test_gaps_fill_one_after_another():
    before, after = hall((Mark.SHARED, 7), (Mark.MISSING, 4)), hall((Mark.SHARED, 11))
    assert [drawn(after, 15, before, share).count("○") for share in (0, 0.25, 0.75, 1)] == [4, 3, 1, 0]


def test_named_items_change_together():
    def cart(*names):
        return hall()._replace(parts=(Part(Mark.SHARED, len(names), names=names),), beyond=None)

    before, after = cart("milk", "jam"), cart("eggs", "milk", "jam")
    frames = {drawn(after, 60, before, tenths / 10, names=4) for tenths in range(11)}
    assert frames == {drawn(before, 60, names=4), drawn(after, 60, names=4)}


@pytest.mark.parametrize("convert", [str, to_ascii, to_narrow])
def test_each_mark_has_its_own_shape(convert):
    glyphs = [convert(MARK_STYLES[mark][0]) for mark in Mark if mark is not Mark.LEAKED]  # no cart has posts
    assert len(set(glyphs)) == len(glyphs)


@pytest.mark.parametrize("mode", RenderMode)
def test_the_picture_grows_with_the_terminal(mode):
    (view,) = views("sold-out", (12,), strategy="crdt")
    border = to_ascii("■○○") if mode is RenderMode.ASCII else "■○○"  # only n3 has that
    screens = (draw_shift(size, view, RenderState(mode=mode)) for size in ((80, 24), (120, 40), (200, 55)))
    assert [screen.text().count(border) for screen in screens] == [1, 5, 8]


def test_the_value_remains_where_the_picture_does_not_fit():
    (view,) = views("sold-out", (12,), strategy="crdt")
    canvas = RenderState().canvas(80, 4)
    draw_map(canvas, view, RenderState())
    assert f"n3 {view.copy_at('n3').values[-1]}" in canvas.text()
    assert "■■" not in canvas.text()


def test_a_small_chip_keeps_its_queue():
    (view,) = views("stampede", (5,), strategy="pb-async")
    assert tr("screens.queued", waiting=view.nodes[0].waiting) in draw_shift((80, 24), view, RenderState()).text()


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("level", "seconds", "choices"),
    [
        ("sold-out", (20, 21, 24), {"strategy": "crdt"}),
        ("sold-out", (20, 21, 26), {"strategy": "raft"}),
        ("two-box-offices", (28, 30, 39), {"play": "reference"}),
        ("two-box-offices", (38.9, 39, 46), {"play": "reference"}),
    ],
    ids=["merge", "catch-up", "discard", "replay"],
)
def test_an_event_starts_from_the_last_picture_and_ends_by_itself(level, seconds, choices):
    first, before, after = views(level, seconds, **choices)
    merge = MergeAnimation()
    assert (merge.frame(first, 0), merge.frame(before, 1), merge.is_active) == (None, None, False)
    assert merge.frame(after, 2) == (before.copies, 0)
    assert merge.frame(after, 2 + SWEEP_S / 2) == (before.copies, pytest.approx(0.5))
    assert (merge.frame(after, 2 + EVENT_S), merge.is_active) == (None, False)


def test_rewinding_to_equal_copies_is_no_merge():
    _, apart, merged = views("sold-out", (20, 21, 24), strategy="crdt")
    merge = MergeAnimation()
    merge.frame(apart, 0)
    assert merge.frame(replace(merged, now=1), 1) is None
