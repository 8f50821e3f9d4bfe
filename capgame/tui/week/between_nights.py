"""The pages between nights: the morning's choice, the waiting page and the week's summary."""

from __future__ import annotations

from collections.abc import Sequence

from textual.app import ComposeResult

from capgame import week as weeks
from capgame.i18n import join_names, join_sentences, punctuate, tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, NEXT_LINE, StyledText, join_styled
from capgame.render.week.top_bar import debt_text
from capgame.tui.week.status import calendar_text, mark_span
from capgame.tui.widgets.text import Text, facts, heading
from capgame.values.units import SECOND_US
from capgame.week import ImprovementEffect, NightResult, Week, WeekRecord, day_name


class OfferCard(Text):
    """One of the morning's improvements."""

    def __init__(self, week: Week, index: int) -> None:
        super().__init__()
        self._week, self.index = week, index

    def show(self, *, is_selected: bool) -> None:
        week, name = self._week, self._week.choices[self.index]
        marker = Span("▸ " if is_selected else "  ", "you", bold=True)
        key = Span(f" {self.index + 1} ", "background", True, "you" if is_selected else "muted")
        title = Span(weeks.improvement_name(name), "you" if is_selected else None, bold=True)
        limits = tr(f"week.not.{name}", seconds=week.edition.auto_recovery_us // SECOND_US)
        lines: tuple[StyledText, ...] = (
            [marker, key, COLUMN, title, Span(f"  {_useful_nights_text(week, name)}", "ok")],
            Span(weeks.describe_improvement(week, name), None if is_selected else "data"),
            Span(limits, "muted"),
        )
        self.update(join_styled(NEXT_LINE, lines))


def compose_morning(week: Week, offers: Sequence[OfferCard]) -> ComposeResult:
    built = [weeks.improvement_name(name) for name in week.owned if name not in week.used_kits]
    debts = tr("words.semicolon").join(debt_text(debt, due=week.is_due(debt)) for debt in week.debts)
    rows = (
        (tr("week.label.owned"), Span(join_names(built, ""), "ok") if built else ""),
        (tr("week.label.debts"), Span(debts, "fault") if debts else ""),
        (tr("week.label.calendar"), calendar_text(week)),
        (tr("week.label.ahead"), tr("week.ahead", count=week.choices_ahead)),
    )
    yield Text(facts(rows), classes="section")
    yield Text(heading(tr("week.choose"), tr("week.nights-left", count=weeks.NIGHTS - week.day)), classes="section")
    yield from offers


def _useful_nights_text(week: Week, name: str) -> str:
    """Return the nights on which an improvement may help, according to the calendar."""
    if not week.calendar[0] or name == weeks.PAY_DEBTS:
        return ""
    if not week.edition.improvements[name]:
        return tr("week.any-night")
    days = [day_name(day)[:3] for day in weeks.nights_it_may_help(week.seed, week.day, name)]
    return tr("week.may-help", days=join_names(days, ""))


def compose_waiting(week: Week, record: WeekRecord) -> ComposeResult:
    """Yield what is shown while the next night is not yet open."""
    day = day_name(week.day)
    yield Text(tr("week.wait.practice" if record.practice else "week.wait.day", day=day), classes="section")
    yield Text("\n".join(line.lstrip("#") for line in weeks.share_lines(week, record)), classes="section data")


def compose_summary(week: Week, record: WeekRecord, savings: Sequence[ImprovementEffect | None]) -> ComposeResult:
    """`savings` has the effects computed so far, with None for any that failed."""
    mornings = [Span(saving.description, "ok" if saving.is_noticeable else "muted") for saving in filter(None, savings)]
    if len(savings) < sum(bool(night.pick) for night in week.results):
        mornings.append(Span(tr("week.end.working"), "muted"))
    elif not mornings:
        mornings.append(Span(tr("week.end.no-mornings"), "muted"))
    yield Text(join_styled("\n", (heading(tr("week.end.mornings")), *mornings)), classes="section")
    nights = (_describe_night(night, record) for night in week.results)
    yield Text(join_styled("\n", (heading(tr("week.end.the-nights")), *nights)), classes="section")


def describe_end(week: Week) -> StyledText:
    last = week.results[-1]
    if last.cost.split:
        reason = tr("week.end.broken", day=day_name(last.day))
    elif week.session.tally.holds:
        reason = tr("week.end.kept")
    else:
        overspent_day = next((night.day for night in week.results if not night.budgets_hold), 0)
        reason = tr("week.end.spent", day=day_name(overspent_day))
    outcome, colour = (tr("week.end.won"), "ok") if week.won else (tr("week.end.lost"), "unanswered")
    won = tr("week.end.nights", count=sum(night.won for night in week.results))
    return [Span(f" {outcome} ", "background", True, colour), COLUMN, join_sentences(reason, won)]


def _describe_night(night: NightResult, record: WeekRecord) -> StyledText:
    day = [Span(f"{day_name(night.day)[:3]} ", bold=True), mark_span(weeks.night_mark(night))]
    coffee = tr("week.end.coffee") if night.day == record.coffee else ""
    text = join_sentences(weeks.describe_causes(night), punctuate("{}.", weeks.describe_cost(night.cost)), coffee)
    debt = weeks.describe_called_debt(night)
    return [day, COLUMN, Span(text, "data"), [NEXT_LINE, Span(debt, "fault")] if debt else ""]
