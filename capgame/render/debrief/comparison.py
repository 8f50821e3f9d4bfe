"""Debrief pages that compare runs: the same moves against each possible cause, and two runs one above the other."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.overview import draw_shift_overview
from capgame.render.indicators import format_percent, star_spans
from capgame.render.screen import TALL_ROWS, draw_page
from capgame.render.state import RenderState
from capgame.render.text import pad, wrap
from capgame.views.debrief.comparison import CauseOutcome, ComparisonView
from capgame.views.debrief.view import DebriefView


def draw_cause_outcomes_page(
    outcomes: Sequence[CauseOutcome] | None, width: int, state: RenderState, *, rewound: bool = False
) -> Canvas:
    """Draw the result of the player's moves against each possible cause.

    `outcomes` is None while they are being computed. A run that was rewound earns hollow stars for every cause.
    """
    left = 22
    max_width = max(1, width - 24)
    rows = [(outcome, wrap(outcome.cause, max_width), wrap(outcome.cost, max_width)) for outcome in outcomes or ()]
    placeholder = tr("verdict.causes-waiting") if outcomes is None else tr("verdict.causes-failed")
    intro = wrap(tr("verdict.causes-introduction") if outcomes else placeholder, width - 4)
    canvas = state.canvas(
        width,
        len(intro) + 2 + sum(max(2, len(cause_lines) + len(cost_lines)) + 1 for _, cause_lines, cost_lines in rows),
    )
    palette = canvas.palette
    for y, line in enumerate(intro, 1):
        canvas.put(2, y, line, palette.data)
    y = len(intro) + 2
    for outcome, cause_lines, cost_lines in rows:
        verdict, colour = (tr("verdict.won"), palette.ok) if outcome.won else (tr("verdict.lost"), palette.unanswered)
        result = Span(f"{pad(verdict, 5)} ", colour, bold=True), Span(f"{outcome.score:>4} ", palette.text, bold=True)
        canvas.put_spans(2, y, *result, *star_spans(canvas, outcome.stars, hollow=outcome.stars * rewound))
        if outcome.tonight:
            canvas.put(2, y + 1, f" {tr('verdict.tonight')} ", palette.background, palette.you, bold=True)
        for row, line in enumerate((*cause_lines, *cost_lines)):
            canvas.put(left, y + row, line, palette.text if row < len(cause_lines) else palette.muted)
        y += max(2, len(cause_lines) + len(cost_lines)) + 1
    return canvas


OTHER_RUN_WAITING_TEXT = tr_lazy("report.other-waiting")
OTHER_RUN_MISSING_TEXT = tr_lazy("report.other-missing")
_MAX_RUN_HEIGHT = 11  # rows for one run's chart, including its heading


def draw_comparison(
    size: tuple[int, int], view: ComparisonView | None, state: RenderState, *, ready: bool = True
) -> Canvas:
    """Draw the comparison of two runs. `ready` is False while the other run is being computed."""

    def draw(canvas: Canvas) -> None:
        if view is None:
            canvas.put(2, 2, OTHER_RUN_MISSING_TEXT if ready else OTHER_RUN_WAITING_TEXT, canvas.palette.muted)
        else:
            _draw_both_runs(canvas, view)

    return draw_page(size, tr("report.both"), state, draw)


def _draw_both_runs(canvas: Canvas, view: ComparisonView) -> None:
    palette = canvas.palette
    canvas.put(12, 0, f"{view.new.title}  {tr('screens.night', night=view.new.seed)}", palette.muted, palette.panel)
    width = canvas.width - 4
    gap = int(canvas.height >= TALL_ROWS)
    lines = [line for sentence in view.changes for line in wrap(sentence, width)]
    y = 1 + gap
    for line in lines:
        canvas.put(2, y, line, palette.text)
        y += 1
    rows = min(_MAX_RUN_HEIGHT, (canvas.height - 1 - y - 2 * gap) // 2)
    for name, report in ((str(view.name).upper(), view.old), (tr("report.this-run"), view.new)):
        y += gap
        draw_shift_overview(canvas, Rect(2, y, width, rows), report, None)
        _draw_run_heading(canvas, y, width, name, report)
        y += rows


def _draw_run_heading(canvas: Canvas, y: int, width: int, name: str, report: DebriefView) -> None:
    """Replace the overview chart's heading with the run's name, score and results."""
    palette = canvas.palette
    canvas.fill(2, y, width, 1, palette.background)
    colour = palette.ok if report.outcome == "won" else palette.unanswered
    canvas.put_spans(
        2,
        y,
        Span(f"{name}  ", palette.text, bold=True),
        Span(f"{report.score} ", colour, bold=True),
        Span("★" * report.stars + "☆" * (3 - report.stars), palette.text),
        Span(
            "   "
            + tr(
                "report.both-halves",
                uptime=format_percent(report.uptime.value_ppm),
                truth=format_percent(report.truth.value_ppm),
            ),
            palette.muted,
        ),
    )
