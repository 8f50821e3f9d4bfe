"""The labels of the chart of plays stay whole and apart at any width."""

import re

import pytest

from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.promise_chart import draw_promise_chart
from capgame.render.palette import DARK_PALETTE
from capgame.views.debrief.trade_off import ChartAxes, HarmScale


@pytest.mark.parametrize("frontier", [None, []])
@pytest.mark.parametrize("width", range(22, 40, 3))
def test_a_narrow_chart_never_reverses_its_axis_or_joins_two_ticks(width, frontier):
    canvas = Canvas(width, 9, DARK_PALETTE)
    axes = ChartAxes(894_000, 900_000, harm=HarmScale("misbooked payments", 1, 20))
    draw_promise_chart(canvas, Rect(0, 0, width, 9), [], axes, frontier)
    title, *_, lowest_row, axis, ticks = canvas.text().splitlines()
    assert lowest_row[axis.index("└")] in "│┤", "the axes must meet"
    assert title.strip() in ("↑ correctness", "↑ fewer misbooked payments")
    assert re.fullmatch(r" *80% +89\.4%( +100%)? *", ticks)
