"""Dawn's chart: the night's timeline under a legend."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span
from capgame.render.state import RenderState
from capgame.render.timeline.outcomes import draw_outcome_column
from capgame.render.timeline.shift import draw_timeline
from capgame.views.shift.view import ShiftView

_TIMELINE_ROWS_MIN = 3


def draw_night_chart(canvas: Canvas, view: ShiftView, state: RenderState) -> None:
    """Draw the timeline, with a legend if there is a row to spare."""
    if canvas.height <= _TIMELINE_ROWS_MIN:
        draw_timeline(canvas, view, state)
        return
    _draw_legend(canvas)
    timeline = state.canvas(canvas.width, canvas.height - 1)
    draw_timeline(timeline, view, state)
    canvas.paste(0, 1, timeline)


def _draw_legend(canvas: Canvas) -> None:
    samples = {tr("week.chart.served"): (1, 0, 0), tr("week.row.failed"): (0, 1, 0), tr("week.row.wrong"): (0, 0, 1)}
    x = canvas.put_spans(0, 0, Span(tr("week.chart"), canvas.palette.muted))
    for name, counts in samples.items():
        draw_outcome_column(canvas, x + 2, bottom=0, rows=1, counts=counts)
        x = canvas.put_spans(x + 4, 0, Span(name, canvas.palette.muted))
