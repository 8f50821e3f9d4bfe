"""Labels on the shift screen are neither clipped nor painted over."""

from __future__ import annotations

from dataclasses import replace
from functools import cache

import pytest

from capgame.i18n import tr, tr_term
from capgame.levels.catalogue import find_level
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import CutView
from tests.support.every_verb import run_until

SIZES = pytest.mark.parametrize("size", [(120, 40), (80, 24)])


@cache
def calm(level):
    return build_shift_view(run_until(find_level(level), 1_000_000))


def test_customer_box_shows_a_node_count_if_names_are_too_long():
    screen = draw_shift((120, 50), calm("unfriend-then-post"), RenderState()).text()
    assert f"{tr('screens.asks')} {tr('common.nodes', count=4)}" in screen
    assert not [row for row in screen.splitlines() if tr("screens.asks") in row and "…" in row]


@SIZES
def test_bad_link_mark_does_not_cover_the_cut_label(size):
    seen = calm("unfriend-then-post")
    one, other = (region.nodes for region in seen.regions)
    links = tuple(link for a in one for b in other for link in ((a, b), (b, a)))
    cut = CutView("us | eu", "regions", (("us",), ("eu",)), links, 1_200_000)
    noise = CutView("n1 <-> n4", "links", (), ((one[0], other[-1]), (other[-1], one[0])), 1_200_000)
    screen = draw_shift(
        size, replace(seen, cuts=(cut._replace(links=links[:2]),), noise=(noise,)), RenderState()
    ).text()
    assert f" {tr('screens.wall-cut')} 1.2s " in screen
    assert "≈" in screen


@SIZES
def test_slow_and_drained_leader_shows_both_states(size):
    seen = calm("stampede")
    nodes = (replace(seen.nodes[0], state="slow", flags=("drained",)), *seen.nodes[1:])
    screen = draw_shift(size, replace(seen, nodes=nodes), RenderState()).text()
    assert tr_term("drained") in screen
    assert tr_term("slow") in screen or f"≈ {tr_term('drained')}" in screen


@pytest.mark.parametrize("level", ["the-king-who-did-not-know", "the-cart-that-came-back", "the-long-night"])
@pytest.mark.parametrize("width", [100, 120])
def test_long_title_leaves_room_for_the_seed(level, width):
    seen = replace(calm(level), seed="MOSA7", shows_everything=True)
    top = draw_shift((width, 40), seen, RenderState()).text().splitlines()[0]
    assert seen.title in top
    assert "MOSA7" in top
