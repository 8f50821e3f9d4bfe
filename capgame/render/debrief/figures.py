"""What the debrief's pages share: the title, the stars, and a measured play's outcome and costs."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.analyses.plays import PlayPoint
from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.promise_chart import ChartPoint, draw_promise_chart
from capgame.render.flow import NO_BREAK_SPACE, StyledText, join_styled
from capgame.render.indicators import format_percent
from capgame.render.text import text_width
from capgame.values.units import format_share
from capgame.views.debrief.trade_off import ChartAxes
from capgame.views.debrief.view import DebriefView
from capgame.views.wording.correctness import describe_usage

MIN_ROWS_FOR_LEGEND = 10


def stars_text(stars: int, *, hollow: bool = False) -> StyledText:
    earned = Span("✧" * stars, "ok", True) if hollow else Span("★" * stars, "text", True)
    return [earned, Span("☆" * (3 - stars), "dim")]


def title_text(report: DebriefView, *, with_offer: bool = False) -> StyledText:
    number = report.level_number and Span(report.level_number, "muted")
    night = tr("screens.night", night=report.seed)
    run = Span(f"{report.offer} · {night}" if with_offer else night, "muted")
    return join_styled("  ", (Span(report.title, bold=True), number, run))


def gain_text(report: DebriefView, last_score: int | None) -> StyledText:
    if last_score is not None:
        message, gain = "planner.since-last", report.score - last_score
    elif report.best is not None:
        message, gain = "planner.since-best", report.score - report.best.score
    else:
        return ""
    return Span(tr(message, points=f"{gain:+}"), "unanswered" if gain < 0 else "ok")


def outcome_label(outcome: str) -> str:
    return tr({"won": "report.won", "lost": "report.lost"}.get(outcome, "report.left-early"))


def result_text(point: PlayPoint, axes: ChartAxes) -> StyledText:
    """Return `Lost  ✓ uptime 92.0%, promised 60%  ✕ 60 of 59 oversold seats`."""
    uptime_colour, harm_colour = cost_colours(point, axes)
    uptime_mark, harm_mark = ("✓" if kept else "✕" for kept in _kept_promises(point, axes))
    uptime = tr("whatif.uptime", share=format_percent(point.uptime_ppm), promised=format_share(axes.uptime_ppm))
    return [
        Span(outcome_label(point.outcome), {"won": "ok", "lost": "fault"}.get(point.outcome), True),
        Span(f"  {uptime_mark}{NO_BREAK_SPACE}{uptime}", uptime_colour),
        Span(f"  {harm_mark}{NO_BREAK_SPACE}{describe_usage(point.harm)}", harm_colour),
    ]


def cost_colours(point: PlayPoint, axes: ChartAxes) -> tuple[str, str]:
    """Return the names of the colours for uptime and for harm, which stand out if the promise is broken."""
    is_up, is_correct = _kept_promises(point, axes)
    return "data" if is_up else "unanswered", "data" if is_correct else "wrong"


def draw_runs(
    canvas: Canvas, points: Sequence[ChartPoint], axes: ChartAxes, frontier: Sequence[tuple[int, int]] | None
) -> None:
    """Fill the canvas with the chart of correctness against uptime, and say below it what its line is."""
    legend = Span("─╮ ", canvas.palette.data), Span(tr("tradeoff.line"), canvas.palette.muted)
    has_room = canvas.height >= MIN_ROWS_FOR_LEGEND and sum(text_width(span.text) for span in legend) <= canvas.width
    has_legend = bool(frontier) and has_room
    draw_promise_chart(canvas, Rect(0, 0, canvas.width, canvas.height - has_legend), points, axes, frontier)
    if has_legend:
        canvas.put_right(canvas.width - 1, canvas.height - 1, *legend)


def _kept_promises(point: PlayPoint, axes: ChartAxes) -> tuple[bool, bool]:
    return point.uptime_ppm >= axes.uptime_ppm, not point.judged.truth.overspent and not point.broken
