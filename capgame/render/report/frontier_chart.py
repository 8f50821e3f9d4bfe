"""A level's frontier as SVG or text: uptime against correctness for each run, on one seed."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.authoring.search.by_cause import choices_on_night
from capgame.authoring.search.frontier import SearchResult
from capgame.game.frontier import Frontier
from capgame.game.headless import RunChoices
from capgame.game.placement import Design
from capgame.game.runs import PlannedRun
from capgame.i18n import in_level_words, punctuate, tr, tr_prose
from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.promise_chart import NUMBERS, ChartPoint, draw_promise_chart
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE, DARK_THEME
from capgame.render.report.svg import canvas_to_svg
from capgame.render.text import text_width, wrap
from capgame.values.units import WHOLE_PPM
from capgame.views.debrief.trade_off import ChartAxes
from capgame.views.wording.designs import design_label

CHART_WIDTH = 72
SVG_CHART_HEIGHT = 24
TEXT_CHART_HEIGHT = 18  # rows; leaves space for a table above


@in_level_words
def frontier_svg(level: Level, frontier: Frontier) -> str:
    return _to_svg(_draw_unattended(level, frontier, SVG_CHART_HEIGHT, RenderMode.FULL))


@in_level_words
def frontier_text(level: Level, frontier: Frontier, *, ascii_only: bool = False) -> str:
    mode = RenderMode.ASCII if ascii_only else RenderMode.LINE
    return _draw_unattended(level, frontier, TEXT_CHART_HEIGHT, mode).text()


@in_level_words
def searched_frontier_svg(level: Level, result: SearchResult) -> str:
    """Draw the reported plays by name, and the frontier as a line."""
    seed = result.seeds[0]
    named = []
    for play in result.plays:
        design = PlannedRun(level, choices_on_night(level, play.choices, seed)).design
        named.append((_label(play.name, design), play.nights[0].uptime, play.nights[0].correctness))
    line = [_to_ppm(play.result.uptime, play.result.correctness) for play in result.frontier]
    note = tr("search.chart-subtitle", seed=seed)
    return _to_svg(_draw_chart(draw_night(level, seed), note, named, SVG_CHART_HEIGHT, RenderMode.FULL, line=line))


def _label(name: str, design: Design | None) -> str:
    """The brackets keep a name such as `frontier 1` apart from the counts."""
    return f"{name} ({design_label(design)})" if design else name


def _to_ppm(uptime: float, correctness: float) -> tuple[int, int]:
    return round(uptime * WHOLE_PPM), round(correctness * WHOLE_PPM)


def _to_svg(canvas: Canvas) -> str:
    return canvas_to_svg(canvas, DARK_THEME["foreground"], DARK_THEME["background"])


def _draw_unattended(level: Level, frontier: Frontier, height: int, mode: RenderMode) -> Canvas:
    points = []
    for offer in frontier.offers:
        design = PlannedRun(level, RunChoices(offer.offer, frontier.seed)).design
        points.append((_label(offer.offer, design), offer.uptime.value, offer.truth.value))
    return _draw_chart(
        draw_night(level, frontier.seed), tr("pages.left-alone", seed=frontier.seed), points, height, mode
    )


def _draw_chart(
    night: Level,
    note: str,
    runs: Sequence[tuple[str, float, float]],
    height: int,
    mode: RenderMode,
    *,
    line: Sequence[tuple[int, int]] | None = None,
) -> Canvas:
    """Draw runs, given as (name, uptime, correctness), and below them a key. A long key adds to the height."""
    points = [
        ChartPoint(marker, name, *_to_ppm(*shares)) for marker, (name, *shares) in zip(NUMBERS, runs, strict=False)
    ]
    key = _key_lines([f"{point.marker} {point.label}" for point in points])
    if night.placement is not None:
        key += wrap(tr("search.chart-regions", regions="-".join(night.placement.regions)), CHART_WIDTH - 2, 2)
    canvas = Canvas(CHART_WIDTH, height + max(0, len(key) - height // 6), DARK_PALETTE, mode)
    if night.drill:
        note = punctuate("{}, {}", tr("drill.worst-scenario"), note)
    canvas.heading(1, 0, CHART_WIDTH - 2, tr_prose(night.title).upper(), note)
    chart = Rect(1, 2, CHART_WIDTH - 2, canvas.height - 2 - len(key))
    draw_promise_chart(canvas, chart, points, ChartAxes(night.score.uptime_ppm, night.score.truth_ppm), line)
    for y, text in enumerate(key, chart.bottom):
        canvas.put(1, y, text, canvas.palette.muted)
    return canvas


def _key_lines(entries: Sequence[str]) -> list[str]:
    """Fill lines with whole entries."""
    lines: list[str] = []
    for entry in entries:
        if lines and text_width(f"{lines[-1]} · {entry}") <= CHART_WIDTH - 2:
            lines[-1] += f" · {entry}"
        else:
            lines += wrap(entry, CHART_WIDTH - 2, 2)
    return lines
