"""The frontier of a level, drawn and as text: every offer left alone on one seed, uptime against truth, in points."""

from __future__ import annotations

from capgame.draw.canvas import Canvas, Ink, Rect
from capgame.draw.frontier import draw_frontier
from capgame.draw.palette import CAP_NIGHT, NIGHT
from capgame.game.headless import Frontier
from capgame.levels.level import Level
from capgame.report.svg import svg
from capgame.report.text import percent
from capgame.telling.postmortem_view import FrontierPoint, PointKind
from capgame.words import prose, say

FRONTIER_WIDTH, HEIGHT = 72, 24
IN_TEXT = 18  # rows, so that a table has room above


def frontier_svg(level: Level, found: Frontier) -> str:
    return svg(_drawn(level, found, HEIGHT, Ink.FULL), CAP_NIGHT["foreground"], CAP_NIGHT["background"])


def frontier_text(level: Level, found: Frontier, *, ascii_only: bool = False) -> str:
    return _drawn(level, found, IN_TEXT, Ink.ASCII if ascii_only else Ink.LINE).text()


def _drawn(level: Level, found: Frontier, height: int, ink: Ink) -> Canvas:
    canvas = Canvas(FRONTIER_WIDTH, height, NIGHT, ink)
    canvas.rule(1, 0, FRONTIER_WIDTH - 2, prose(level.title).upper(), say("pages.left-alone", seed=found.seed))
    points = [
        FrontierPoint(offer.offer, offer.uptime.points, offer.truth.points, PointKind.ALONE) for offer in found.offers
    ]
    promised = tuple(percent(ppm / 1_000_000) for ppm in (level.score.uptime_ppm, level.score.truth_ppm))
    draw_frontier(
        canvas, Rect(1, 2, FRONTIER_WIDTH - 2, height - 3), points, level.score.stars, (promised[0], promised[1])
    )
    return canvas
