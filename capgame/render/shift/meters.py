"""The shift's two meters: what is spent and, while the clock is stopped, where that is heading.

█ so far          14 FAILED REQUESTS (uptime)  0 LOST SEATS (correctness)
░ by the end      █░░░░░░░░░┃░ 472 (max 368)   ··········┃  0 (max 76)
░ with freeze n1  █░░░░·····┃  198 ▼ 274 fewer ··········┃  0 the same
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import join_names, punctuate, tr
from capgame.levels.sections.display import ScreenDetail
from capgame.render.budget import BUDGET_COLOURS, Gauge, draw_bar
from capgame.render.canvas import Canvas, Span
from capgame.render.screen import MIN_WIDTH
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width, wrap_whole_sentences
from capgame.values.units import WHOLE_PPM, format_clock
from capgame.views.shift.outlook import OutlookRow
from capgame.views.shift.view import BudgetView, ShiftView

METER_ROWS = 2  # the headings and one row of bars
SPENT_GLYPH, OUTLOOK_GLYPH = "█", "░"
_LABEL_WIDTH_MIN, _LABEL_WIDTH_MAX = 17, 32
_CORRECTNESS_EXTRA_WIDTH = 4  # "(correctness)" is longer than "(uptime)"
_BAR_WIDTH_MIN, _BAR_WIDTH_MAX = 11, 40


class Column(NamedTuple):
    """One meter's place in every row."""

    budget: BudgetView
    colour: str
    x: int
    width: int
    bar_width: int

    @property
    def text_x(self) -> int:
        return self.x + self.bar_width + 1

    @property
    def text_width(self) -> int:
        return self.width - self.bar_width - 1


def outlook_height(state: RenderState) -> int:
    """Return the rows that the outlook needs beyond `METER_ROWS`."""
    if state.outlook is None:
        return 0
    return len(state.outlook.rows) - 1 + bool(state.outlook.note)


def meter_columns(canvas: Canvas, view: ShiftView) -> tuple[Column, Column]:
    """Return the columns of the uptime and correctness meters. Labels and bars grow with the canvas's width."""
    spare = max(0, canvas.width - MIN_WIDTH)
    x = 2 + min(_LABEL_WIDTH_MAX, _LABEL_WIDTH_MIN + spare // 3)
    width = (canvas.width - x - 1 - _CORRECTNESS_EXTRA_WIDTH) // 2
    bar_width = min(_BAR_WIDTH_MAX, _BAR_WIDTH_MIN + spare // 5)
    uptime_colour, correctness_colour = (getattr(canvas.palette, name) for name in BUDGET_COLOURS)
    return (
        Column(view.uptime, uptime_colour, x, width, bar_width),
        Column(view.truth, correctness_colour, x + width + 1, width + _CORRECTNESS_EXTRA_WIDTH, bar_width),
    )


def draw_meters(canvas: Canvas, y: int, view: ShiftView, state: RenderState) -> None:
    """Draw both budgets' headings, and below them the outlook's rows or, without one, what is spent so far."""
    columns = meter_columns(canvas, view)
    outlook = state.outlook
    _draw_row_label(canvas, y, columns[0].x, SPENT_GLYPH, (_spent_label(view),))
    for column in columns:
        _draw_heading(canvas, y, column, shows_risk=outlook is not None)
    if outlook is None:
        _draw_spent_row(canvas, y + 1, columns, view, state)
        return
    for row_y, row in enumerate(outlook.rows, y + 1):
        _draw_outlook_row(canvas, row_y, columns, row)
    if outlook.note:
        canvas.put(3, y + 1 + len(outlook.rows), _fit(outlook.note, canvas.width - 4), canvas.palette.text)


def draw_workings(canvas: Canvas, y: int, view: ShiftView) -> None:
    """Draw one line for each budget that says how its limit or its sum is calculated."""
    width = canvas.width // 2 - 2
    for x, budget in ((1, view.uptime), (width + 3, view.truth)):
        lines = wrap_whole_sentences(budget.usage.working, width, 1, clauses=True) or [budget.usage.working]
        canvas.put(x, y, clip(lines[0], width), canvas.palette.muted)


def _fit(wordings: tuple[str, ...], width: int) -> str:
    return first_that_fits(width, *wordings) or clip(wordings[-1], width)


def _spent_label(view: ShiftView) -> str:
    if view.truth.as_of is None:
        return tr("screens.so-far")
    return tr("screens.as-of", as_of=format_clock(view.truth.as_of, tenths=False))


def _draw_row_label(canvas: Canvas, y: int, end: int, glyph: str, wordings: tuple[str, ...]) -> None:
    x = canvas.put(1, y, f"{glyph} ", canvas.palette.muted)
    canvas.put(x, y, _fit(wordings, end - x - 1), canvas.palette.text)


def _draw_heading(canvas: Canvas, y: int, column: Column, *, shows_risk: bool) -> None:
    """Draw what is spent and its unit. Then draw what that figure leaves out, or else the budget's name if it fits.

    Set `shows_risk` if an outlook has the place of the row that would say what is at risk.
    """
    label = column.budget.usage.label
    notes = [note for note in (label.other, label.at_risk if shows_risk else "") if note]
    if notes:
        suffixes = [punctuate("{}, {}", "", text) for text in (join_names(notes, ""), *notes)]
    else:
        suffixes = [punctuate("{} ({})", "", column.budget.name.lower())]
    units = (label.singular,) if label.used == "1" else label.units
    headings = tuple(tr("harm.count", used=label.used, unit=unit.upper()) for unit in units)
    heading = first_that_fits(column.width - text_width(suffixes[0]), *headings) or _fit(headings, column.width)
    x = canvas.put(column.x, y, heading, column.colour, bold=True)
    suffix = first_that_fits(column.x + column.width - x, *suffixes)
    canvas.put(x, y, suffix, column.colour if notes else canvas.palette.muted)


def _spent_left_ppm(budget: BudgetView) -> int:
    """Return the share of the budget that is left, ignoring what is only at risk. A broken contract overspends it."""
    return -WHOLE_PPM if budget.usage.broken else budget.left_ppm + budget.at_risk_ppm


def _draw_spent_row(canvas: Canvas, y: int, columns: tuple[Column, ...], view: ShiftView, state: RenderState) -> None:
    """Draw what is spent and at risk, with each limit."""
    if view.is_playground:
        canvas.put(1, y, first_that_fits(columns[0].x - 2, _current_uptime(view)), canvas.palette.text)
    for column, rival_ppm in zip(columns, _rival_marks(view, state), strict=True):
        budget = column.budget
        spent_ppm = _spent_left_ppm(budget)
        left_ppm = min(spent_ppm, budget.left_ppm)
        flashes = budget is view.truth and bool(state.wrong_mark_progress)
        gauge = Gauge(left_ppm, spent_ppm - left_ppm, rival_ppm=rival_ppm, flashes=flashes)
        draw_bar(canvas, column.x, y, column.bar_width, gauge, column.colour)
        colour = column.colour if left_ppm < 0 else canvas.palette.text
        canvas.put(column.text_x, y, _fit(budget.usage.label.status, column.text_width), colour, bold=left_ppm < 0)


def _draw_outlook_row(canvas: Canvas, y: int, columns: tuple[Column, ...], row: OutlookRow) -> None:
    """Draw one outlook's label, and its bar and figure for each budget; an ellipsis while it has no figures."""
    palette = canvas.palette
    _draw_row_label(canvas, y, columns[0].x, OUTLOOK_GLYPH, row.labels)
    if not row.cells:
        for column in columns:
            _draw_outlook_bar(canvas, y, column, WHOLE_PPM)
            canvas.put(column.text_x, y, "…", palette.muted)
        return
    for column, cell in zip(columns, row.cells, strict=True):
        _draw_outlook_bar(canvas, y, column, cell.left_ppm)
        figure = Span(f"{cell.figure} ", column.colour if cell.left_ppm < 0 else palette.text, bold=True)
        remark = first_that_fits(column.text_width - text_width(figure.text), *cell.remarks)
        canvas.put_spans(column.text_x, y, figure, Span(remark, palette.ok if cell.is_gain else palette.muted))


def _draw_outlook_bar(canvas: Canvas, y: int, column: Column, left_ppm: int) -> None:
    """Draw what is spent as solid, and shade what the outlook would add to leave `left_ppm`."""
    spent_ppm = _spent_left_ppm(column.budget)
    left_ppm = min(spent_ppm, left_ppm)
    gauge = Gauge(left_ppm, spent_ppm - left_ppm, hatch=OUTLOOK_GLYPH)
    draw_bar(canvas, column.x, y, column.bar_width, gauge, column.colour)


def _rival_marks(view: ShiftView, state: RenderState) -> tuple[int | None, int | None]:
    """Return what the rival had left of the uptime and correctness budgets, in ppm; None where it is not shown."""
    # With several products, the other run may have shown a different one, so only scores are compared.
    if state.rival is None or view.products or not view.shows(ScreenDetail.SCORE):
        return None, None
    return state.rival.sample.uptime_left_ppm, state.rival.sample.truth_left_ppm


def _current_uptime(view: ShiftView) -> str:
    """Return the share of the requests on the map that were answered in time; "" without any, or after the night."""
    answered = sum(group.ok + group.wrong for group in view.groups)
    total = answered + sum(group.late + group.refused + group.unanswered for group in view.groups)
    if not total or view.now >= view.duration:
        return ""
    return tr("outlook.served-now", share=100 * answered // total)
