"""What the week's pages begin with: the seven nights, the score, and both budgets."""

from __future__ import annotations

from textual.app import ComposeResult

from capgame import week as weeks
from capgame.analyses.correctness import displayed_budget
from capgame.game.scoring.budgets import ErrorBudget
from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.flow import SPACER, StyledText, join_styled, unbroken
from capgame.render.meter_pair import Meter, draw_meter_pair
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.text import Text
from capgame.views.wording.correctness import format_total
from capgame.views.wording.meter_names import MeterName, correctness_name, uptime_name
from capgame.week import Week, WeekRecord, day_name


def compose_status(week: Week, record: WeekRecord) -> ComposeResult:
    days = join_styled("  ", (_day(week, record, day) for day in range(weeks.NIGHTS)))
    score = Span(tr("week.served", score=f"{week.score:,}"), bold=True)
    coffee = Span(f"  {tr('week.coffee-left' if record.coffee is None else 'week.coffee-gone')}", "muted")
    yield Text(days, SPACER, unbroken([score, coffee]))


def compose_budgets(week: Week) -> ComposeResult:
    tally = week.session.tally
    uptime = _meter(uptime_name(), tally.uptime)
    correctness = _meter(correctness_name(), tally.truth)
    yield Drawing(lambda canvas: draw_meter_pair(canvas, uptime, correctness))


def mark_span(mark: str) -> Span:
    """Return a night's result in its colour; a dot if it has none yet."""
    colours = {weeks.WON_MARK: "ok", weeks.SPLIT_BRAIN_MARK: "wrong"}
    return Span(mark, colours.get(mark, "unanswered"), bold=True) if mark else Span("·", "dim")


def calendar_text(week: Week) -> str:
    """Return the remaining nights with the work planned for each."""
    return " · ".join(
        f"{day_name(day)[:3]} {'+'.join(tr(f'week.field.{field}') for field in fields)}"
        for day, fields in enumerate(week.calendar)
        if day >= week.day and fields
    )


def _meter(name: MeterName, budget: ErrorBudget) -> Meter:
    limit = displayed_budget(budget.spent, budget.size)
    usage = tr("week.budget-used", used=format_total(budget.spent), limit=format_total(limit))
    return Meter(name, budget.left_ppm, (usage,))


def _day(week: Week, record: WeekRecord, day: int) -> StyledText:
    mark = record.marks[day : day + 1]
    unplayed_colour = "you" if day == week.day and not week.over else "muted"
    return [Span(day_name(day)[:3], None if mark else unplayed_colour, day == week.day), " ", mark_span(mark)]
