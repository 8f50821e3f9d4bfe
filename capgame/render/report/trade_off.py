"""A report's chart of correctness against uptime, which is the debrief's, and the frame of a ranking's."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from capgame.analyses.plays import unbeaten_plays
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.promise_chart import NUMBERS, PLAYER_MARKER, ChartPoint, draw_promise_chart
from capgame.render.glyphs import RenderMode
from capgame.render.indicators import format_percent
from capgame.render.palette import DARK_PALETTE
from capgame.render.report.capture import CapturedRun
from capgame.render.report.html import escape_html
from capgame.render.report.svg import canvas_to_svg
from capgame.views.debrief.trade_off import describe_hidden_loss
from capgame.views.wording.correctness import describe_total

OUTCOME_CLASSES = {RunOutcome.WON: "ok", RunOutcome.LOST: "wrong", RunOutcome.PENDING: "link"}
AXIS_HEIGHT = 34
MAX_POINTS, PROMISE_POINTS = 1000, 500  # for a budget that is untouched, and one that is exactly spent
CHART_WIDTH, CHART_HEIGHT = 56, 15  # cells


@dataclass(frozen=True, slots=True)
class ScatterPlot:
    """The frame of an SVG chart in points, on which the runs of different levels can be compared."""

    width: int
    height: int
    left: int = 34
    top: int = 12

    @property
    def view_box(self) -> str:
        return f"0 0 {self.width} {self.height + AXIS_HEIGHT}"

    def position(self, uptime: int, truth: int) -> tuple[float, float]:
        x = self.left + (self.width - self.left - 12) * uptime / MAX_POINTS
        return round(x, 1), round(self.height - (self.height - self.top) * truth / MAX_POINTS, 1)

    def axes(self) -> Iterator[str]:
        x, y = self.position(PROMISE_POINTS, PROMISE_POINTS)
        right, top = self.position(MAX_POINTS, MAX_POINTS)
        label = 'text-anchor="end" class="axis"'
        yield f'<rect x="{x}" y="{top}" width="{right - x}" height="{y - top}" class="kept"/>'
        yield f'<text x="{x + 8}" y="{y - 8}" class="axis">{tr("pages.rank-both-kept")}</text>'
        yield f'<path d="M{self.left} {top}V{self.height}H{right}" class="rule"/>'
        yield f'<text x="{right}" y="{self.height + 22}" {label}>{tr("pages.uptime-points")}</text>'
        yield f'<text transform="translate(20 {top}) rotate(-90)" {label}>{tr("pages.truth-points")}</text>'


def comparison_lines(captured: CapturedRun) -> list[str]:
    """Return each known play with its figures, in the order of the chart's numbers."""
    view = captured.trade_off
    names_placement = captured.result.stars == 3
    return [
        tr(
            "overview.known-play",
            play=view.describe(point, names_placement=names_placement),
            uptime=format_percent(point.uptime_ppm),
            harm=f"{describe_total(point.harm)} {describe_hidden_loss(point)}".strip(),
        )
        for point in view.listed
    ]


def comparison_svg(captured: CapturedRun) -> str:
    svg = canvas_to_svg(_draw_chart(captured, RenderMode.FULL), DARK_PALETTE.text, DARK_PALETTE.background)
    attributes = f'role="img" aria-label="{escape_html(tr("overview.chart"))}"'
    return svg.replace('xmlns="http://www.w3.org/2000/svg"', attributes, 1)


def comparison_text(captured: CapturedRun) -> list[str]:
    return [line.rstrip() for line in _draw_chart(captured, RenderMode.LINE).text().splitlines()]


def _draw_chart(captured: CapturedRun, mode: RenderMode) -> Canvas:
    view, canvas = captured.trade_off, Canvas(CHART_WIDTH, CHART_HEIGHT, DARK_PALETTE, mode)
    points = [
        ChartPoint(PLAYER_MARKER, tr("overview.this-run"), *view.yours.position, highlighted=True),
        *(ChartPoint(marker, point.name, *point.position) for marker, point in zip(NUMBERS, view.listed, strict=False)),
    ]
    frontier = [point.position for point in unbeaten_plays(view.points)]
    draw_promise_chart(canvas, Rect(0, 0, CHART_WIDTH - 1, CHART_HEIGHT), points, view.axes, frontier)
    return canvas
