"""The debrief's details page: score and budgets, availability bounds, causes, totals and the timeline."""

from __future__ import annotations

from capgame.game.scoring.refusals import ResponseStatus
from capgame.i18n import tr, tr_term
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.availability import draw_availability_bar, format_availability_bounds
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
from capgame.render.footer import draw_footer
from capgame.render.screen import TALL_ROWS, WIDE_COLUMNS, draw_too_small_notice, is_too_small
from capgame.render.state import RenderState
from capgame.render.text import first_that_fits, pad, text_width
from capgame.values.units import format_amount
from capgame.views.debrief.view import DebriefView, FinalBudgetView

_MAX_OVERVIEW_HEIGHT = 9
_SECTION_GAP = 1


def draw_debrief_details(
    size: tuple[int, int], report: DebriefView, state: RenderState, selected: int | None = None,
) -> Canvas:  # fmt: skip
    """Draw the page. `selected` is an index into `report.causes`; None selects the worst cause."""
    canvas = state.canvas(*size)
    if is_too_small(*size):
        draw_too_small_notice(canvas)
        return canvas
    cause_index = report.worst_cause_index if selected is None else max(0, min(selected, len(report.causes) - 1))
    draw_debrief_title(canvas, report)
    if canvas.width >= WIDE_COLUMNS and canvas.height >= TALL_ROWS:
        draw_large_result(canvas, 2, report)
        y = 3 + LARGE_RESULT_HEIGHT
        canvas.heading(1, y, canvas.width - 2, tr("report.served"), format_availability_bounds(report.ceilings))
        draw_availability_bar(canvas, 1, y + 1, canvas.width - 2, report.availability_bar, rows=2)
        y += 5
    else:
        draw_small_result(canvas, 1, report)
        draw_availability_bar(canvas, 1, 1 + SMALL_RESULT_HEIGHT, canvas.width - 2, report.availability_bar)
        y = 4 + SMALL_RESULT_HEIGHT
    _draw_lists(canvas, Rect(1, y, canvas.width - 2, canvas.height - 2 - y), report, cause_index)
    draw_offer_row(canvas, 1, canvas.height - 2, tr("tradeoff.same-night-with"), report.offers)
    draw_footer(canvas, state)
    return canvas


def _draw_lists(canvas: Canvas, rect: Rect, report: DebriefView, cause_index: int) -> None:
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
    allowance = tr("report.spare", what=unserved, budget=format_amount(report.uptime.budget))
    _draw_spending(
        canvas, rect, 2, report.uptime, f"{format_amount(report.uptime.spent)} {allowance}", palette.unanswered
    )
    harm = first_that_fits(rect.width - 16, report.harm.text) or report.harm.brief
    _draw_spending(canvas, rect, 3, report.truth, harm, palette.wrong)
    x = rect.x + 2
    for name, kept in report.contracts:
        x = canvas.put_spans(
            x, rect.y + 4, Span(f"{name} ", palette.muted),
            Span(tr("report.kept") if kept else tr("report.broken"), palette.ok if kept else palette.wrong, bold=True),
        ) + 3  # fmt: skip


def _draw_spending(canvas: Canvas, rect: Rect, row: int, budget: FinalBudgetView, text: str, colour: str) -> None:
    name = Span(pad(budget.name.lower(), text_width(tr("common.truth")) + 1), canvas.palette.muted)
    canvas.put_spans(rect.x + 2, rect.y + row, name, Span(text, canvas.palette.text if budget.kept else colour))
