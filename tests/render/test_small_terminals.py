"""What a small terminal shortens or leaves out."""

import re
from dataclasses import replace

import pytest

from capgame.render.budget import Gauge, draw_bar
from capgame.render.canvas import Canvas
from capgame.render.footer import draw_key_hints
from capgame.render.palette import DARK_PALETTE
from capgame.render.shift.top_bar import draw_top_bar
from capgame.render.state import RenderState
from capgame.render.text import clip_middle
from tests.render.shift_views import first_cut


def test_clip_middle_keeps_the_distinguishing_suffix():
    assert [clip_middle(f"production-database-0{n}", 10) for n in (1, 2)] == ["produc…-01", "produc…-02"]
    assert [clip_middle("database-01", width) for width in (0, 1, 3, 11)] == ["", "…", "…01", "database-01"]


def test_key_hints_are_packed_tighter_before_one_is_dropped():
    keys = (("a", "one"), ("b", "two"), ("q", "quit"))
    for width, expected in ((24, " a one  b two  q quit"), (21, " a one b two q quit"), (18, " a one  b two")):
        footer = Canvas(width, 1, DARK_PALETTE)
        draw_key_hints(footer, keys)
        assert footer.text() == expected


@pytest.mark.parametrize("width", range(80, 180, 7))
def test_both_meters_have_their_harm_their_limit_and_the_delay(width):
    view = first_cut()
    canvas = Canvas(width, 3, DARK_PALETTE)
    draw_top_bar(canvas, replace(view, truth=replace(view.truth, as_of=19_000_000)), RenderState())
    assert re.search(r"as of 0:19 +34 FAILED REQUESTS \(uptime\) +0 WRONG ANSWERS \(correctness\)", canvas.text())
    assert re.search(r"█+·+┃ +max 80 +·+┃ +max 13", canvas.text())


@pytest.mark.parametrize(
    ("used", "at_risk", "bar"),
    [
        (0, 0, "············┃  "),
        (1, 0, "█···········┃  "),  # a budget that is partly used looks neither empty nor full
        (50, 25, "██████╱╱╱···┃  "),
        (99, 0, "███████████·┃  "),
        (100, 0, "████████████┃  "),
        (101, 0, "████████████┃█ "),
        (0, 900, "╱╱╱╱╱╱╱╱╱╱╱╱┃╱╱"),
    ],
)
def test_harm_fills_the_meter_towards_its_limit(used, at_risk, bar):
    canvas = Canvas(20, 1, DARK_PALETTE)
    gauge = Gauge((100 - used - at_risk) * 10_000, at_risk * 10_000)
    draw_bar(canvas, 0, 0, 15, gauge, DARK_PALETTE.wrong)
    assert canvas.text().rstrip() == bar.rstrip()
