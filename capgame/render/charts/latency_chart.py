"""The chart of wrong answers against latency: the trade-off that remains on a healthy network (PACELC's "else")."""

from __future__ import annotations

from collections.abc import Sequence
from math import ceil
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.promise_chart import TICK_WIDTH, ChartPoint, draw_markers
from capgame.render.text import first_that_fits
from capgame.values.units import MILLISECOND_US, format_ms

STEP_US = 10 * MILLISECOND_US  # the axis ends at a multiple of this


class LatencyPoint(NamedTuple):
    point: ChartPoint
    latency_us: int
    wrong: int


def draw_latency_chart(canvas: Canvas, points: Sequence[LatencyPoint], title: str, note: str = "") -> None:
    """Both axes start at 0. Only runs without a wrong answer are in the lowest row."""
    palette = canvas.palette
    plot = Rect(TICK_WIDTH + 1, 1, canvas.width - TICK_WIDTH - 1, canvas.height - 3)
    slowest_us = (max((point.latency_us for point in points), default=0) // STEP_US + 1) * STEP_US
    most_wrong = max([1, *(point.wrong for point in points)])
    if canvas.mode.coloured:
        canvas.fill(*plot, palette.area)
    x = canvas.put(plot.x - 1, 0, f"↑ {title}", palette.wrong, bold=True) + 1
    canvas.put(x, 0, first_that_fits(plot.right - x, note), palette.muted)
    for y in range(plot.y, plot.bottom):
        canvas.put(plot.x - 1, y, "│", palette.dim)
    for y, count in ((plot.y, most_wrong), (plot.bottom - 1, 0)):
        canvas.put_right(plot.x - 1, y, Span(f"{count:,}", palette.muted), Span("┤", palette.dim))
    canvas.put(plot.x - 1, plot.bottom, "└" + "─" * plot.width, palette.dim)
    canvas.put_right(plot.right - 1, plot.bottom, Span(f" {tr('compare.mean-latency')} →", palette.data, True))
    canvas.put(plot.x - 1, plot.bottom + 1, "0", palette.muted)
    canvas.put_right(plot.right - 1, plot.bottom + 1, Span(format_ms(slowest_us), palette.muted))
    draw_markers(canvas, plot, _place_points(plot, points, slowest_us, most_wrong))


def _place_points(
    plot: Rect, points: Sequence[LatencyPoint], slowest_us: int, most_wrong: int
) -> list[tuple[int, int, ChartPoint]]:
    """Markers that would touch move sideways, and keep their order."""
    rows: dict[int, list[LatencyPoint]] = {}
    for point in sorted(points, key=lambda point: point.latency_us):
        rows.setdefault(plot.bottom - 1 - ceil(point.wrong * (plot.height - 1) / most_wrong), []).append(point)
    placed = []
    for y, row in rows.items():
        column = -2
        for index, point in enumerate(row):
            last = plot.width + 1 - 2 * (len(row) - index)
            column = min(last, max(column + 2, point.latency_us * plot.width // slowest_us))
            placed.append((plot.x + max(0, column), y, point.point))
    return placed
