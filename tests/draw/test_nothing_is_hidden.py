"""What the shift's screen has to say is neither cut off nor painted over."""

from __future__ import annotations

from dataclasses import replace
from functools import cache

import pytest
from world import watched

from capgame.draw.look import Look
from capgame.draw.shift import draw_shift
from capgame.levels.catalogue import find
from capgame.telling.scene import view
from capgame.telling.shift_view import CutView
from capgame.words import say, term

SIZES = pytest.mark.parametrize("size", [(120, 40), (80, 24)])


@cache
def calm(level):
    return view(watched(find(level), 1_000_000))


def test_customers_of_nodes_with_long_names_count_them():
    screen = draw_shift((120, 40), calm("unfriend-then-post"), Look()).text()
    assert f"{say('screens.asks')} {say('common.nodes', count=4)}" in screen
    assert not [row for row in screen.splitlines() if say("screens.asks") in row and "…" in row]


@SIZES
def test_the_mark_of_a_bad_link_keeps_off_the_label_of_a_cut(size):
    seen = calm("unfriend-then-post")
    one, other = (region.nodes for region in seen.regions)
    links = tuple(link for a in one for b in other for link in ((a, b), (b, a)))
    cut = CutView("us | eu", "regions", (one, other), links, 1_200_000)
    screen = draw_shift(
        size, replace(seen, cuts=(cut._replace(links=links[:2]),), noise=(cut._replace(kind="links"),)), Look()
    ).text()
    assert f" {say('screens.wall-cut')} 1.2s " in screen
    assert "≈≈≈" in screen


@SIZES
def test_a_leader_that_is_slow_and_drained_shows_both(size):
    seen = calm("stampede")
    nodes = (replace(seen.nodes[0], state="slow", flags=("drained",)), *seen.nodes[1:])
    screen = draw_shift(size, replace(seen, nodes=nodes), Look()).text()
    assert term("drained") in screen
    assert term("slow") in screen or f"≈ {term('drained')}" in screen


@pytest.mark.parametrize("level", ["the-king-who-did-not-know", "the-cart-that-came-back", "the-long-night"])
@pytest.mark.parametrize("width", [100, 120])
def test_a_long_title_leaves_the_night_its_place(level, width):
    seen = replace(calm(level), seed="MOSA7")
    top = draw_shift((width, 40), seen, Look()).text().splitlines()[0]
    assert seen.title in top
    assert "MOSA7" in top
