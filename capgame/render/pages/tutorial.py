"""The tutorial's page: two large replicas with a client under each, then one sentence and its key."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.meter_pair import Meter, draw_meter_pair
from capgame.render.replica_pair import (
    PairLayout,
    draw_caption,
    draw_note,
    draw_pair,
    draw_progress,
    pair_layout,
)
from capgame.render.screen import draw_page
from capgame.render.state import RenderState
from capgame.values.units import WHOLE_PPM
from capgame.views.replica_pair import PairFrame
from capgame.views.tutorial import RunMeters, TutorialStep
from capgame.views.wording.meter_names import MeterName, correctness_name, uptime_name

_METERS_WIDTH = 64
_RUN_HEIGHT = 5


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
        if step.meters and not view.action_text:
            _draw_meters(canvas, layout, step.meters)
        else:
            draw_pair(canvas, layout, view.picture)
        if view.action_text:
            draw_note(canvas, layout, view.action_text)
        else:
            actions = [(action.key, action.label) for action in step.actions]
            draw_caption(canvas, layout, step.heading, step.sentence, actions, view.marked)

    return draw_page(size, tr("tutorial.title"), state, draw)


def _draw_meters(canvas: Canvas, layout: PairLayout, runs: tuple[RunMeters, ...]) -> None:
    """Draw each run's meters as a level does."""
    margin = max(0, canvas.width - _METERS_WIDTH) // 2
    top = (layout.replicas[0].y + layout.clients[0].bottom - _RUN_HEIGHT * len(runs)) // 2
    for index, run in enumerate(runs):
        y = top + _RUN_HEIGHT * index
        canvas.put(margin, y, run.heading, canvas.palette.you, bold=True)
        uptime = _meter(uptime_name(), run.failed, run.requests)
        correctness = _meter(correctness_name(), run.wrong, run.requests)
        draw_meter_pair(canvas, uptime, correctness, y=y + 1, margin=margin)


def _meter(name: MeterName, count: int, requests: int) -> Meter:
    return Meter(name, WHOLE_PPM - WHOLE_PPM * count // requests, (str(count),))
