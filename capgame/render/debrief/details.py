"""The debrief's details page: all counts, causes and charts of a shift.

From top to bottom: score and budgets, availability bounds, the list of causes, and the takeaway. A large canvas uses
large digits and puts the takeaway under the frontier plot; a small one puts it across the bottom.
"""

from __future__ import annotations

from capgame.game.scoring.refusals import ResponseStatus
from capgame.i18n import tr, tr_around, tr_term
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.availability import draw_availability_bar, format_availability_bounds
from capgame.render.charts.frontier import draw_frontier
from capgame.render.charts.overview import MIN_OVERVIEW_HEIGHT, draw_shift_overview
from capgame.render.debrief.causes import causes_height, draw_causes
from capgame.render.debrief.choices import draw_offer_row
from capgame.render.debrief.header import (
    LARGE_RESULT_HEIGHT,
    SMALL_RESULT_HEIGHT,
    draw_debrief_title,
    draw_large_result,
    draw_small_result,
)
from capgame.render.debrief.summary import gap_to_best_text
from capgame.render.debrief.takeaway import draw_takeaway, insight_height, takeaway_height
from capgame.render.footer import draw_footer
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import pad, text_width, wrap
from capgame.values.units import format_amount, format_share
from capgame.views.debrief.view import DebriefSummary, DebriefView, FinalBudgetView

_MAX_OVERVIEW_HEIGHT = 9
_SECTION_GAP = 1
_MIN_FRONTIER_HEIGHT = 10


def draw_debrief_details(
    size: tuple[int, int], report: DebriefView, state: RenderState, selected: int | None = None,
    partial_summary: DebriefSummary | None = None,
) -> Canvas:  # fmt: skip
    """Draw the page. `selected` is an index into `report.causes`; None selects the worst cause."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    cause_index = report.worst_cause_index if selected is None else max(0, min(selected, len(report.causes) - 1))
    draw_debrief_title(canvas, report)
    if canvas.width >= WIDE_COLUMNS and canvas.height >= TALL_ROWS:
        _draw_large_layout(canvas, report, cause_index, gap_to_best_text(report, partial_summary))
    else:
        _draw_small_layout(canvas, report, cause_index, gap_to_best_text(report, partial_summary))
    draw_offer_row(canvas, 1, canvas.height - 2, tr("tradeoff.same-night-with"), report.offers)
    draw_footer(canvas, state)
    return canvas


def _draw_large_layout(canvas: Canvas, report: DebriefView, cause_index: int, gap_text: str) -> None:
    draw_large_result(canvas, 2, report)
    y = 3 + LARGE_RESULT_HEIGHT + _draw_gap_to_best(canvas, 2, 2 + LARGE_RESULT_HEIGHT, gap_text)
    canvas.heading(1, y, canvas.width - 2, tr("report.served"), format_availability_bounds(report.ceilings))
    draw_availability_bar(canvas, 1, y + 1, canvas.width - 2, report.availability_bar, rows=2)
    left, right = _split_columns(canvas, y + 5, canvas.height - 2)
    _draw_left_column(canvas, left, report, cause_index)
    takeaway_rows = takeaway_height(report, right.width, right.height - _MIN_FRONTIER_HEIGHT - 1)
    plot = Rect(right.x, right.y, right.width, right.height - takeaway_rows - (1 if takeaway_rows else 0))
    _draw_frontier_section(canvas, plot, report)
    draw_takeaway(canvas, Rect(right.x, right.bottom - takeaway_rows, right.width, takeaway_rows), report)


def _draw_small_layout(canvas: Canvas, report: DebriefView, cause_index: int, gap_text: str) -> None:
    draw_small_result(canvas, 1, report)
    gap_rows = _draw_gap_to_best(canvas, 1, 1 + SMALL_RESULT_HEIGHT, gap_text)
    y = 1 + SMALL_RESULT_HEIGHT + gap_rows
    draw_availability_bar(canvas, 1, y, canvas.width - 2, report.availability_bar)
    bottom = canvas.height - (2 if len(report.offers) > 1 else 1)
    insight_rows = min(insight_height(report, canvas.width - 2), canvas.height - 16)
    max_rows = max((canvas.height - 14) // 2, insight_rows) - gap_rows  # the summary page also shows the takeaway
    takeaway_rows = takeaway_height(report, canvas.width - 2, max(2, max_rows))
    left, right = _split_columns(canvas, y + 2, bottom - takeaway_rows)
    _draw_left_column(canvas, left, report, cause_index)
    _draw_frontier_section(canvas, right, report)
    draw_takeaway(canvas, Rect(1, bottom - takeaway_rows, canvas.width - 2, takeaway_rows), report)


def _draw_gap_to_best(canvas: Canvas, x: int, y: int, gap_text: str) -> int:
    """Draw the text on how far ahead the best known run is. Return the number of rows used."""
    lines = wrap(gap_text, canvas.width - 2 * x) if gap_text else []
    for row, line in enumerate(lines, y):
        canvas.put(x, row, line, canvas.palette.text)
    return len(lines)


def _split_columns(canvas: Canvas, top: int, bottom: int) -> tuple[Rect, Rect]:
    """Return the areas for the cause lists (left) and the frontier plot (right)."""
    width = canvas.width * 55 // 100
    gap = 4 if canvas.width >= WIDE_COLUMNS else 3
    x = width + gap
    return Rect(1, top, width, bottom - top), Rect(x, top, canvas.width - x - 1, bottom - top)


def _draw_left_column(canvas: Canvas, rect: Rect, report: DebriefView, cause_index: int) -> None:
    """Draw the causes and, if there is space below them, the totals and the shift overview."""
    rows = causes_height(report, rect.width, cause_index, rect.height)
    free_rows = rect.height - rows
    overview_rows = min(_MAX_OVERVIEW_HEIGHT, free_rows - _SECTION_GAP)
    if overview_rows < MIN_OVERVIEW_HEIGHT:
        rows = rect.height
        overview_rows = 0
    draw_causes(canvas, Rect(rect.x, rect.y, rect.width, rows), report, cause_index)
    selected = report.causes[cause_index] if report.causes else None
    draw_shift_overview(canvas, Rect(rect.x, rect.bottom - overview_rows, rect.width, overview_rows), report, selected)
    totals_rows = totals_height(report)
    if free_rows - overview_rows - _SECTION_GAP >= totals_rows + _SECTION_GAP:
        draw_totals(
            canvas,
            Rect(rect.x, rect.bottom - overview_rows - _SECTION_GAP - totals_rows, rect.width, totals_rows),
            report,
        )


def _draw_frontier_section(canvas: Canvas, rect: Rect, report: DebriefView) -> None:
    note = report.frontier_note
    if text_width(note) > rect.width - 24:  # a truncated note would be confusing
        note = ""
    canvas.heading(rect.x, rect.y, rect.width, tr("report.frontier"), note)
    promised = (format_share(report.uptime.slo_ppm), format_share(report.truth.slo_ppm))
    plot = Rect(rect.x, rect.y + 1, rect.width, rect.height - 1)
    draw_frontier(canvas, plot, report.frontier, report.stars_at, promised)


def totals_height(report: DebriefView) -> int:
    return 4 + bool(report.contracts)


def draw_totals(canvas: Canvas, rect: Rect, report: DebriefView) -> None:
    """Draw the request counts by status, the spending of both budgets, and any additional contracts."""
    palette = canvas.palette
    canvas.heading(rect.x, rect.y, rect.width, tr("report.counted"), tr("report.asked", offered=report.offered))
    x = rect.x + 2
    for status, count in report.counts:
        if status is ResponseStatus.IN_TIME:
            colour = palette.ok
        else:
            colour = palette.unanswered if count else palette.muted
        label = Span(f"{tr_term(status.value)} ", palette.muted)
        x = canvas.put_spans(x, rect.y + 1, label, Span(f"{count:,}", colour, bold=True)) + 3
    missed = sum(count for status, count in report.counts if status is not ResponseStatus.IN_TIME)
    unserved = tr("report.unserved") if missed == report.uptime.spent else tr("report.unserved-weighted")
    _draw_budget_spending(canvas, rect, rect.y + 2, report.uptime, unserved, palette.unanswered)
    _draw_budget_spending(canvas, rect, rect.y + 3, report.truth, tr("report.spent-on-wrong"), palette.wrong)
    x = rect.x + 2
    for name, kept in report.contracts:
        x = canvas.put_spans(
            x, rect.y + 4, Span(f"{name} ", palette.muted),
            Span(tr("report.kept") if kept else tr("report.broken"), palette.ok if kept else palette.wrong, bold=True),
        ) + 3  # fmt: skip


def _draw_budget_spending(
    canvas: Canvas, rect: Rect, y: int, budget: FinalBudgetView, spent_on: str, colour: str
) -> None:
    palette = canvas.palette
    allowed = format_amount(budget.budget)
    between, after = tr_around("report.spare", "budget", what=spent_on, budget=allowed)
    canvas.put_spans(
        rect.x + 2, y, Span(pad(f"{budget.name} ".lower(), text_width(tr("common.truth")) + 1), palette.muted),
        Span(format_amount(budget.spent), palette.text if budget.kept else colour, bold=True),
        Span(f" {between}", palette.muted), Span(allowed, palette.text, bold=True), Span(after, palette.muted),
    )  # fmt: skip
