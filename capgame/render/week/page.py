"""The page writer and the status header shared by the week's pages."""

from __future__ import annotations

from capgame import week as weeks
from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span
from capgame.render.indicators import draw_budget_bar
from capgame.render.palette import Palette
from capgame.render.state import RenderState
from capgame.render.text import text_width, wrap
from capgame.week import Debt, Week, WeekRecord, day_name

MARGIN, _LABEL_WIDTH = 2, 12  # columns
MAX_PAGE_WIDTH = 110  # longer lines are hard to read
SPACIOUS_HEIGHT = 32  # screens at least this tall get blank lines between paragraphs
_MAX_ROWS = 200


class PageWriter:
    """Writes a page from top to bottom, tracking the current row in `y`."""

    def __init__(self, size: tuple[int, int], state: RenderState) -> None:
        self._state = state
        self._is_spacious = size[1] >= SPACIOUS_HEIGHT
        self.canvas = state.canvas(size[0], _MAX_ROWS)
        self.palette = state.palette
        self.width, self.y = min(size[0], MAX_PAGE_WIDTH) - 2 * MARGIN, int(self._is_spacious)

    def blank_line(self, *, always: bool = False) -> None:
        self.y += self._is_spacious or always

    def heading(self, title: str, note: str = "") -> None:
        self.blank_line()
        self.canvas.heading(MARGIN, self.y, self.width, title, note)
        self.y += 1

    def paragraph(self, text: str, colour: str = "", *, label: str = "", indent: int = 0, bold: bool = False) -> None:
        x = MARGIN + max(indent or _LABEL_WIDTH * bool(label), text_width(label) + bool(label))
        if text:
            self.canvas.put(MARGIN, self.y, label, self.palette.muted)
        for line in wrap(text, self.width + MARGIN - x) if text else ():
            self.canvas.put(x, self.y, line, colour or self.palette.text, bold=bold)
            self.y += 1

    def row(self, *spans: Span | str) -> None:
        self.canvas.put_spans(MARGIN, self.y, *spans)
        self.y += 1

    def finish(self) -> Canvas:
        page = self._state.canvas(self.canvas.width, min(self.y, _MAX_ROWS))
        page.paste(0, 0, self.canvas)
        return page


def mark_colour(palette: Palette, mark: str) -> str:
    return {weeks.WON_MARK: palette.ok, weeks.SPLIT_BRAIN_MARK: palette.wrong}.get(mark, palette.unanswered)


def draw_week_status(writer: PageWriter, week: Week, record: WeekRecord) -> None:
    """Draw the seven nights, the score, and what is left of both budgets."""
    palette = writer.palette
    days = []
    for day in range(weeks.NIGHTS):
        mark = record.marks[day : day + 1]
        if mark:
            colour = palette.text
        elif day == week.day and not week.over:
            colour = palette.you
        else:
            colour = palette.muted
        result = Span(f" {mark} ", mark_colour(writer.palette, mark), True) if mark else Span(" · ", palette.dim)
        days += [Span(day_name(day)[:3], colour, day == week.day), result, Span(" " * (writer.width > 90))]
    score = [Span(tr("week.served", score=f"{week.score:,}"), palette.text, True)]
    coffee = Span(f"  {tr('week.coffee-left') if record.coffee is None else tr('week.coffee-gone')}", palette.muted)
    writer.canvas.put_right(MARGIN + writer.width - 1, writer.y, *score, coffee)
    writer.row(*days)
    tally = week.session.tally
    half_width = writer.width // 2
    budgets = (
        (tr("common.uptime"), tally.uptime, palette.unanswered),
        (tr("common.truth"), tally.truth, palette.wrong),
    )
    for index, (name, budget, budget_colour) in enumerate(budgets):
        x = MARGIN + index * (half_width + 1)
        overspent = int(budget.spent) - int(budget.size)
        text = (
            tr("week.over-by", over=overspent)
            if overspent > 0
            else tr("week.left", left=-overspent, size=int(budget.size))
        )
        bar = writer.canvas.put(x, writer.y, f"{name} ", palette.text, bold=True)
        end = x + half_width - 2
        draw_budget_bar(writer.canvas, bar, writer.y, end - bar - text_width(text), budget.left_ppm, budget_colour)
        writer.canvas.put_right(end, writer.y, Span(text, budget_colour if overspent > 0 else palette.text))
    writer.y += 1


def calendar_text(week: Week) -> str:
    """Return the remaining nights with the work planned for each."""
    return " · ".join(
        f"{day_name(day)[:3]} {'+'.join(tr(f'week.field.{field}') for field in fields)}"
        for day, fields in enumerate(week.calendar)
        if day >= week.day and fields
    )


def debt_text(debt: Debt, *, due: bool) -> str:
    return tr("week.due", debt=debt.description) if due else debt.description
