"""The tutorial's page: two large replicas with a client under each, then one sentence and its key."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.i18n import tr
from capgame.render.budget import Gauge, draw_budgets, gauge_areas
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.replica_pair import (
    OUTCOME_GLYPHS,
    PairLayout,
    draw_caption,
    draw_note,
    draw_pair,
    draw_progress,
    outcome_colour,
    pair_layout,
    put_centred,
)
from capgame.render.screen import draw_page
from capgame.render.state import RenderState
from capgame.tutorial.steps import ComparisonTable, RunMeters, TutorialStep
from capgame.values.units import WHOLE_PPM
from capgame.views.replica_pair import PairFrame


@dataclass(frozen=True, slots=True)
class TutorialView:
    """One frame of a step. While its animation plays, `action_text` is shown instead of the step's text."""

    step: TutorialStep
    picture: PairFrame
    number: int
    count: int
    action_text: str = ""
    marked: int | None = None  # an index into the step's actions


def draw_tutorial(size: tuple[int, int], view: TutorialView, state: RenderState) -> Canvas:
    def draw(canvas: Canvas) -> None:
        step = view.step
        layout = pair_layout(canvas.width, canvas.height)
        draw_progress(canvas, view.number, view.count)
        if step.meters:
            _draw_meters(canvas, layout, step.meters)
        elif step.comparison is None:
            draw_pair(canvas, layout, view.picture)
        else:
            _draw_comparison(canvas, layout, step.comparison)
        if view.action_text:
            draw_note(canvas, layout, view.action_text)
        else:
            actions = [(action.key, action.label) for action in step.actions]
            draw_caption(canvas, layout, step.heading, step.sentence, actions, view.marked)

    return draw_page(size, tr("tutorial.title"), state, draw)


def _draw_meters(canvas: Canvas, layout: PairLayout, runs: tuple[RunMeters, ...]) -> None:
    """Draw each run's meters as a shift does, under the properties that they measure."""
    width, run_height = 72, 4
    top = (layout.replicas[0].y + layout.clients[0].bottom - run_height * len(runs)) // 2 - 1
    area = Rect((canvas.width - width) // 2, top, width, 2)
    properties = tr("tutorial.becomes-uptime"), tr("tutorial.becomes-correctness")
    for half, text in zip(gauge_areas(area, *_gauges(runs[0])), properties, strict=True):
        canvas.put(half.x, top, text, canvas.palette.text, bold=True)
    for index, run in enumerate(runs):
        y = top + 2 + run_height * index
        canvas.put(area.x, y, run.heading, canvas.palette.you, bold=True)
        draw_budgets(canvas, area._replace(y=y + 1), *_gauges(run))


def _gauges(run: RunMeters) -> tuple[Gauge, Gauge]:
    def gauge(name: str, used: int, text: str) -> Gauge:
        return Gauge(name.upper(), WHOLE_PPM - WHOLE_PPM * used // run.requests, (text,))

    return (
        gauge(tr("screens.uptime"), run.failed, tr("tutorial.meter-failed", number=run.failed)),
        gauge(tr("screens.truth"), run.wrong, tr("tutorial.meter-wrong", number=run.wrong)),
    )


def _draw_comparison(canvas: Canvas, layout: PairLayout, comparison: ComparisonTable) -> None:
    palette = canvas.palette
    label_width = 26
    cell_width = 22
    area_top = layout.replicas[0].y - 1
    area_bottom = layout.clients[0].bottom
    width, height = label_width + cell_width * len(comparison.headings), 2 * len(comparison.rows) + 5
    frame = Rect((canvas.width - width) // 2 - 2, (area_top + area_bottom - height) // 2, width + 4, height)
    x, y = frame.x + 3, frame.y + 2
    canvas.box(*frame, palette.muted)
    put_centred(canvas, frame, frame.y, Span(f" {tr('tutorial.comparison')} ", palette.text, bold=True))
    for column, heading in enumerate(comparison.headings):
        canvas.put(x + label_width + column * cell_width, y, heading, palette.you, bold=True)
    for label, cells in comparison.rows:
        y += 2
        canvas.put(x, y, label, palette.text)
        for column, cell in enumerate(cells):
            text = f"{OUTCOME_GLYPHS[cell.outcome]} {cell.text}"
            canvas.put(x + label_width + column * cell_width, y, text, outcome_colour(palette, cell.outcome), bold=True)
