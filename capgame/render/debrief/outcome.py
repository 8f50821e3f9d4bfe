"""One play's outcome: its data at the end, and the requests that it served."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.copies.drawing import count_spans, draw_picture
from capgame.render.map.customers import draw_outcome_bar
from capgame.render.text import clip, first_that_fits
from capgame.views.copy_picture import HARM_MARKS, Mark
from capgame.views.debrief.outcome import Outcome

_LABEL_WIDTH = 18


def draw_outcome(canvas: Canvas, title: str, outcome: Outcome | None) -> None:
    """Draw a title row and the picture and, with more than two rows, the requests. None is still being played."""
    palette, width = canvas.palette, canvas.width
    x = canvas.put(0, 0, clip(title, width // 2), palette.text, bold=True) + 2
    if outcome is None:
        return
    picture, has_requests = outcome.picture, canvas.height > 2 or not outcome.picture.parts
    counts = count_spans(canvas, picture.counts, width - x)
    is_unexplained = outcome.wrong > 0 and not any(
        count.mark in (*HARM_MARKS, Mark.DIVERGED, Mark.REFUNDED) for count in picture.counts
    )
    if is_unexplained:
        wrong = Span(" " + tr("copies.wrong", count=outcome.wrong), palette.wrong, bold=True)
        counts = [*count_spans(canvas, picture.counts, width - x - spans_width([wrong])), wrong]
    canvas.put_right(width - 1, 0, *counts)
    if all(count.label != picture.values[0] for count in picture.counts):
        canvas.put(x, 0, first_that_fits(width - x - spans_width(counts) - 1, picture.values[0]), palette.data)
    rows = canvas.height - 1 - has_requests if picture.parts else 0
    draw_picture(canvas, Rect(0, 1, width, rows), picture)
    if has_requests:
        requests = max(0, outcome.served - outcome.wrong), 0, outcome.unserved, 0, 0, outcome.wrong
        draw_outcome_bar(canvas, 0, 1 + rows, width - _LABEL_WIDTH, requests)
        label = Span(tr("copies.unserved", figure=f"{outcome.unserved:,}"), palette.unanswered)
        canvas.put_right(width - 1, 1 + rows, label if outcome.unserved else Span(tr("copies.all-served"), palette.ok))
