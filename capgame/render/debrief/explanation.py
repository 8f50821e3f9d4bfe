"""The debrief's "Show me" page: a sequence diagram of one cause, a sentence per step, and the shift overview."""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.i18n import punctuate, tr, tr_lazy
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.overview import MIN_OVERVIEW_HEIGHT, draw_shift_overview
from capgame.render.charts.sequence import draw_sequence, sequence_height, step_colour
from capgame.render.footer import draw_footer
from capgame.render.screen import draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width, wrap
from capgame.views.sequence.view import SequenceView, format_step_times

if TYPE_CHECKING:
    from capgame.views.debrief.causes import CauseView
    from capgame.views.debrief.view import DebriefView


_MAX_OVERVIEW_HEIGHT = 9
WAITING_TEXT = tr_lazy("report.sequence-waiting")
MISSING_TEXT = tr_lazy("report.sequence-missing")


def draw_cause_explanation(
    size: tuple[int, int], report: DebriefView, cause_index: int, view: SequenceView | None, state: RenderState, *,
    ready: bool = True,
) -> Canvas:  # fmt: skip
    """Draw the page for `report.causes[cause_index]`. `ready` is False while the diagram is being computed."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    cause = report.causes[cause_index]
    _draw_title_row(canvas, report, cause, view)
    if view is None:
        canvas.put(2, 3, MISSING_TEXT if ready else WAITING_TEXT, canvas.palette.muted)
        below = 5 + _draw_paragraph(canvas, 5, cause.sentence)
    else:
        below = _draw_diagram_and_steps(canvas, view)
    height = min(_MAX_OVERVIEW_HEIGHT, canvas.height - 2 - below)
    if height >= MIN_OVERVIEW_HEIGHT:
        draw_shift_overview(canvas, Rect(1, canvas.height - 1 - height, canvas.width - 2, height), report, cause)
    draw_footer(canvas, state)
    return canvas


def _draw_title_row(canvas: Canvas, report: DebriefView, cause: CauseView, view: SequenceView | None) -> None:
    palette = canvas.palette
    canvas.fill(0, 0, canvas.width, 1, palette.panel)
    colour = palette.wrong if cause.is_wrong_answer else palette.unanswered
    occurrence = tr("report.one-of", count=cause.count) if cause.count > 1 else tr("report.only-one")
    right = tr("report.key", key=clip(view.key, 12)) if view else ""
    x = canvas.put(1, 0, tr("report.show-me"), palette.text, palette.panel, bold=True)
    max_width = canvas.width - x - text_width(right) - 3
    subject = clip("  " + punctuate("{}: {}", cause.label, occurrence), max(0, max_width))
    title = first_that_fits(max_width - text_width(subject), f"  {report.title}")
    canvas.put_spans(x, 0, Span(title, palette.text), Span(subject, colour), bg=palette.panel)
    canvas.put_right(canvas.width - 2, 0, Span(right, palette.muted), bg=palette.panel)


def _draw_diagram_and_steps(canvas: Canvas, view: SequenceView) -> int:
    """Draw the diagram, double-spaced if it fits, and its numbered sentences. Return the row below."""
    sentence_rows = sum(len(lines) for lines in _wrapped_sentences(canvas, view))
    max_rows = canvas.height - 4 - sentence_rows
    spacing = 2 if sequence_height(view, 2) <= max_rows else 1
    rows = sequence_height(view, spacing)
    draw_sequence(canvas, Rect(2, 2, canvas.width - 4, rows), view, spacing)
    y = 3 + rows if rows < max_rows else 2 + rows
    palette = canvas.palette
    sentence_x = _sentence_column(view)
    for index, (step, lines) in enumerate(zip(view.steps, _wrapped_sentences(canvas, view), strict=True)):
        instant = f"{format_step_times(view.steps)[index]} s"
        canvas.put_spans(
            2, y, Span(str(index + 1), step_colour(canvas, step), bold=True),
            Span(f"{instant:>{sentence_x - 5}}", palette.muted),
        )  # fmt: skip
        for line in lines:
            canvas.put(sentence_x, y, line, palette.text)
            y += 1
    return y


def _sentence_column(view: SequenceView) -> int:
    return 9 + max(map(len, format_step_times(view.steps)))


def _wrapped_sentences(canvas: Canvas, view: SequenceView) -> list[list[str]]:
    return [wrap(step.sentence, canvas.width - _sentence_column(view) - 2) for step in view.steps]


def _draw_paragraph(canvas: Canvas, y: int, text: str) -> int:
    """Draw wrapped text and return its height."""
    lines = wrap(text, canvas.width - 4, max(1, canvas.height - 2 - y))
    for row, line in enumerate(lines, y):
        canvas.put(2, row, line, canvas.palette.text)
    return len(lines)
