"""The drawing of a request's path under the regions."""

from dataclasses import replace
from functools import cache

import pytest

from capgame.i18n import using_language
from capgame.render.canvas import Rect
from capgame.render.glyphs import RenderMode
from capgame.render.map.request_path import draw_request_path
from capgame.render.state import RenderState
from capgame.render.text import text_width
from capgame.values.legs import CUSTOMER, Leg, LegKind
from capgame.views.request_path import Outcome
from capgame.views.shift.builder import build_shift_view
from tests.support.paths import MS, cape_write, row_level, watched_until

COLUMNS = {"bay": 12, "mesa": 30, "glen": 48, "cape": 66}
STALLED = cape_write(
    outcome=Outcome.UNANSWERED,
    total_us=1_000 * MS,
    legs=(
        Leg(LegKind.TRIP, CUSTOMER, "n5", MS),
        Leg(LegKind.SILENCE, "n5", "n1", 999 * MS, ("n4", "n5"), ("n1", "n2", "n3")),
    ),
)


@cache
def shift_view():
    return build_shift_view(watched_until(row_level(), 2))


def drawn(*paths, height=2, columns=COLUMNS, **state):
    """Return the rows of the area. The canvas has a cell more on every side, which must stay empty."""
    view = replace(shift_view(), paths={path.region: path for path in paths})
    render_state = RenderState(**state)
    canvas = render_state.canvas(80, height + 2)
    draw_request_path(canvas, Rect(1, 1, 78, height), columns, view, render_state)
    above, *rows, below = ["".join(run.text for run in line).rstrip() for line in canvas.lines()]
    assert above == below == ""
    assert all(row[:1] in ("", " ") and text_width(row) < 80 for row in rows)
    return rows


def test_arrows_run_from_under_one_region_to_under_another():
    route, quorum = drawn(cape_write())
    assert (route.index("n2◂") + 1, route.rindex("⌂")) == pytest.approx((COLUMNS["bay"], COLUMNS["cape"]), abs=2)
    assert (quorum.index("n2─") + 1, quorum.index("▸n4") + 1) == pytest.approx((COLUMNS["bay"], COLUMNS["cape"]), abs=2)
    assert all(words in route for words in ("⌂ CAPE", "─ 103 ms to leader n2 via n5 ─", "= 204 ms"))
    assert all(words in quorum for words in ("write", "─ 101 ms for 3 of 5: n2 n3 n4 ─", "max 155"))


def test_words_that_are_longer_than_their_arrow_stand_beside_it():
    quorum = Leg(LegKind.QUORUM, "n2", "n3", 40 * MS, ("n1", "n2", "n3"), ("n4", "n5"))
    assert "─▸n3 40 ms for 3 of 5: n1 n2 n3" in drawn(cape_write(legs=(quorum,), total_us=40 * MS))[0]


def test_a_request_without_an_answer_is_a_broken_line_to_a_silent_node():
    _, silence = drawn(STALLED)
    assert "n1◂╌" in silence
    assert "999 ms, no answer from n1 n2 n3: only 2 of 5" in silence


def test_in_one_region_the_legs_are_words_without_arrows():
    path = cape_write(node_regions=dict.fromkeys(("n2", "n4", "n5"), "cape"))
    rows = drawn(path, height=4, columns={"cape": 40})
    assert "─" not in "".join(rows)
    assert "to leader n2 via n5" in rows[0]
    assert "3 of 5" in rows[1]
    assert (rows[1].endswith("= 204 ms"), rows[2].strip()) == (True, "late, max 155 ms")


@pytest.mark.parametrize(("focus", "title"), [("", "CAPE"), ("n3", "MESA"), ("mesa", "MESA"), ("glen", "GLEN")])
def test_the_focus_chooses_the_region(focus, title):
    first_row = drawn(cape_write(), cape_write(region="mesa", outcome=Outcome.SERVED), focus=focus)[0]
    assert first_row.startswith(f" ⌂ {title}")
    assert ("no recent request" in first_row) is (title == "GLEN")


def test_nothing_is_drawn_without_a_path():
    assert drawn() == ["", ""]


@pytest.mark.parametrize("path", [cape_write(), STALLED])
def test_it_reads_in_chinese_and_in_ascii(path):
    with using_language("zh_CN"):
        assert "5 台中的" in drawn(path)[1]
    assert "".join(drawn(path, mode=RenderMode.ASCII)).isascii()
