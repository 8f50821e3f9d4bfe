"""The chart of correctness points against uptime points, for web pages and as text."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from math import dist

from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import tr
from capgame.records.share_text import format_outcome
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.frontier import MAX_POINTS, PROMISE_POINTS, draw_frontier
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.report.capture import CapturedRun
from capgame.report.html import escape_html
from capgame.values.units import format_share
from capgame.views.debrief.view import FrontierPoint, FrontierPointKind

OUTCOME_CLASSES = {RunOutcome.WON: "ok", RunOutcome.LOST: "wrong", RunOutcome.PENDING: "link"}
AXIS_HEIGHT = 34
TEXT_WIDTH, TEXT_HEIGHT = 68, 14
SHARED_LABEL_DISTANCE = 26  # closer points would have overlapping labels


@dataclass(frozen=True, slots=True)
class ScatterPlot:
    """The frame of an SVG chart. Runs in its shaded region kept both promises."""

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
    """Return how each offer ends without moves, in the order of the chart's numbers."""
    return [
        tr("overview.unattended", offer=run.offer, ending=format_outcome(run.outcome, run.stars, run.score))
        for run in captured.frontier.offers
    ]


def comparison_svg(captured: CapturedRun) -> str:
    """Draw the run as a ring, and each offer without moves as a numbered dot."""
    plot, result = ScatterPlot(360, 230), captured.result
    own = plot.position(result.uptime.points, result.truth.points)
    shapes, labels = [f'<circle cx="{own[0]}" cy="{own[1]}" r="9" class="own"/>'], []
    row = own[1] + (26 if own[1] < plot.height / 2 else -16)  # its own, clear of the labels of equal scores
    anchor = "end" if own[0] > plot.width / 2 else "start"
    shapes.append(f'<text x="{own[0]}" y="{row}" text-anchor="{anchor}">{tr("overview.this-run")}</text>')
    for number, run in enumerate(captured.frontier.offers, 1):
        x, y = plot.position(run.uptime.points, run.truth.points)
        shapes.append(f'<circle cx="{x}" cy="{y}" r="5" class="{OUTCOME_CLASSES[run.outcome]}"/>')
        labels.append(((x, y), str(number)))
    body = "".join([*plot.axes(), *shapes, *_labels(plot, labels)])
    return f'<svg viewBox="{plot.view_box}" role="img" aria-label="{escape_html(tr("overview.chart"))}">{body}</svg>'


def comparison_text(captured: CapturedRun) -> list[str]:
    """Return the lines of the chart as the game draws it."""
    result, rules = captured.result, captured.level.score
    points = [
        FrontierPoint(run.offer, run.uptime.points, run.truth.points, FrontierPointKind.ALONE)
        for run in captured.frontier.offers
    ]
    own = FrontierPoint(tr("overview.this-run"), result.uptime.points, result.truth.points, FrontierPointKind.YOU)
    canvas = Canvas(TEXT_WIDTH, TEXT_HEIGHT, DARK_PALETTE, RenderMode.LINE)
    promised = format_share(rules.uptime_ppm), format_share(rules.truth_ppm)
    draw_frontier(canvas, Rect(0, 0, TEXT_WIDTH, TEXT_HEIGHT), [*points, own], captured.level.stars_at, promised)
    return [line.rstrip() for line in canvas.text().splitlines()]


def _labels(plot: ScatterPlot, labels: Iterable[tuple[tuple[float, float], str]]) -> Iterator[str]:
    """Yield one label for each cluster of points, on the side that faces the middle of the chart."""
    clusters: dict[tuple[float, float], list[str]] = {}
    for point, text in labels:
        near = next((other for other in clusters if dist(point, other) < SHARED_LABEL_DISTANCE), point)
        clusters.setdefault(near, []).append(text)
    for (x, y), texts in clusters.items():
        anchor, offset = ("end", -14) if x > plot.width / 2 else ("start", 14)
        baseline = min(y + 5, plot.height - 6)
        yield f'<text x="{x + offset}" y="{baseline}" text-anchor="{anchor}">{escape_html(", ".join(texts))}</text>'
