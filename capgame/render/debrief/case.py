"""ONE CASE: a step of a case, drawn like the tutorial."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.replica_pair import draw_caption, draw_note, draw_pair, draw_progress, pair_layout
from capgame.render.screen import draw_page
from capgame.render.state import RenderState
from capgame.views.case.view import CaseStep
from capgame.views.replica_pair import PairFrame


@dataclass(frozen=True, slots=True)
class CasePage:
    """One frame of a step. `actions` are (key, label) pairs; there are none while the animation plays."""

    step: CaseStep
    picture: PairFrame
    number: int
    count: int
    actions: Sequence[tuple[str, str]] = ()


def draw_case(size: tuple[int, int], page: CasePage, state: RenderState) -> Canvas:
    def draw(canvas: Canvas) -> None:
        layout = pair_layout(canvas.width, canvas.height)
        draw_progress(canvas, page.number, page.count)
        draw_pair(canvas, layout, page.picture)
        draw_caption(canvas, layout, page.step.heading, page.step.sentence if page.actions else "", page.actions)

    return draw_page(size, tr("case.title"), state, draw)


def draw_case_notice(size: tuple[int, int], text: str, state: RenderState) -> Canvas:
    """Draw the page while there is no case to show."""

    def draw(canvas: Canvas) -> None:
        draw_note(canvas, pair_layout(canvas.width, canvas.height), text)

    return draw_page(size, tr("case.title"), state, draw)
