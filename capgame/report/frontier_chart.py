"""A level's frontier as SVG or text: uptime against correctness points for each run, on one seed."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.game.frontier import Frontier
from capgame.i18n import tr, tr_prose
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.lint.promises import Measurement
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.frontier import draw_frontier
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE, DARK_THEME
from capgame.report.svg import canvas_to_svg
from capgame.report.text import format_fraction
from capgame.search.frontier import SearchResult
from capgame.views.debrief.view import FrontierPoint, FrontierPointKind

CHART_WIDTH = 72
SVG_CHART_HEIGHT = 24
TEXT_CHART_HEIGHT = 18  # rows; leaves space for a table above


def frontier_svg(level: Level, frontier: Frontier) -> str:
    return _to_svg(_draw_unattended(level, frontier, SVG_CHART_HEIGHT, RenderMode.FULL))


def frontier_text(level: Level, frontier: Frontier, *, ascii_only: bool = False) -> str:
    mode = RenderMode.ASCII if ascii_only else RenderMode.LINE
    return _draw_unattended(level, frontier, TEXT_CHART_HEIGHT, mode).text()


def searched_frontier_svg(level: Level, result: SearchResult) -> str:
    """Draw the reported plays by name, and the rest of the frontier as dots."""
    named = [_point(play.name, play.nights[0], FrontierPointKind.ALONE) for play in result.plays]
    dots = [_point("", play.result, FrontierPointKind.EARLIER) for play in result.frontier]
    canvas = Canvas(CHART_WIDTH, SVG_CHART_HEIGHT, DARK_PALETTE, RenderMode.FULL)
    seed = result.seeds[0]
    _draw_chart(canvas, draw_night(level, seed), tr("search.chart-subtitle", seed=seed), [*named, *dots])
    return _to_svg(canvas)


def _point(name: str, night: Measurement, kind: FrontierPointKind) -> FrontierPoint:
    return FrontierPoint(name, *night.points, kind)


def _to_svg(canvas: Canvas) -> str:
    return canvas_to_svg(canvas, DARK_THEME["foreground"], DARK_THEME["background"])


def _draw_unattended(level: Level, frontier: Frontier, height: int, mode: RenderMode) -> Canvas:
    canvas = Canvas(CHART_WIDTH, height, DARK_PALETTE, mode)
    points = [
        FrontierPoint(offer.offer, offer.uptime.points, offer.truth.points, FrontierPointKind.ALONE)
        for offer in frontier.offers
    ]
    _draw_chart(canvas, draw_night(level, frontier.seed), tr("pages.left-alone", seed=frontier.seed), points)
    return canvas


def _draw_chart(canvas: Canvas, night: Level, note: str, points: Sequence[FrontierPoint]) -> None:
    canvas.heading(1, 0, CHART_WIDTH - 2, tr_prose(night.title).upper(), note)
    uptime, correctness = (format_fraction(ppm / 1_000_000) for ppm in (night.score.uptime_ppm, night.score.truth_ppm))
    draw_frontier(canvas, Rect(1, 2, CHART_WIDTH - 2, canvas.height - 3), points, night.stars_at, (uptime, correctness))
