"""A measured play's outcome and its two costs, as the trade-off page and the what-if show them."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.indicators import format_percent
from capgame.render.text import clip, first_that_fits
from capgame.values.units import format_share
from capgame.views.debrief.plays import PlayPoint
from capgame.views.debrief.trade_off import ChartAxes


def outcome_label(outcome: str) -> str:
    return tr({"won": "report.won", "lost": "report.lost"}.get(outcome, "report.left-early"))


def cost_colours(canvas: Canvas, point: PlayPoint, axes: ChartAxes) -> tuple[str, str]:
    """Return the colours for uptime and for harm, which stand out if the promise is broken."""
    palette = canvas.palette
    is_up, is_correct = _kept_promises(point, axes)
    return palette.data if is_up else palette.unanswered, palette.data if is_correct else palette.wrong


def result_spans(canvas: Canvas, point: PlayPoint, axes: ChartAxes, width: int) -> list[Span]:
    """Return `Lost  ✓ uptime 92.0%, promised 60%  ✕ 60 of 59 oversold seats`."""
    palette = canvas.palette
    uptime_colour, harm_colour = cost_colours(canvas, point, axes)
    uptime_mark, harm_mark = ("✓" if kept else "✕" for kept in _kept_promises(point, axes))
    uptime = tr("whatif.uptime", share=format_percent(point.uptime_ppm), promised=format_share(axes.uptime_ppm))
    spans = [
        Span(outcome_label(point.outcome), {"won": palette.ok, "lost": palette.fault}.get(point.outcome), True),
        Span(f"  {uptime_mark} {uptime}", uptime_colour),
        Span(f"  {harm_mark} ", harm_colour),
    ]
    room = width - spans_width(spans)
    return [*spans, Span(first_that_fits(room, point.harm.text) or clip(point.harm.brief, room), harm_colour)]


def _kept_promises(point: PlayPoint, axes: ChartAxes) -> tuple[bool, bool]:
    return point.uptime_ppm >= axes.uptime_ppm, point.harm.used <= point.harm.allowed and not point.broken
