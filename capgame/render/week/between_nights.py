"""The pages between nights: the dawn report, the morning's choice, the waiting page and the week's summary.

Each page is drawn at its full height; the screen scrolls it.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame import week as weeks
from capgame.i18n import join_names, join_sentences, punctuate, tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.charts.timeline import draw_timeline
from capgame.render.state import RenderState
from capgame.render.text import text_width
from capgame.render.week.page import (
    MARGIN,
    SPACIOUS_HEIGHT,
    PageWriter,
    calendar_text,
    debt_text,
    draw_week_status,
    mark_colour,
)
from capgame.render.week.reference import play_labels
from capgame.values.units import SECOND_US
from capgame.views.shift.view import ShiftView
from capgame.week import Debt, ImprovementEffect, NightCost, NightResult, Week, WeekRecord, day_name
from capgame.week.lifecycle import REQUESTS_PER_WRONG_ANSWER


def draw_dawn_page(
    size: tuple[int, int],
    week: Week,
    record: WeekRecord,
    shift_view: ShiftView,
    plays: Sequence[tuple[str, NightCost]],
    state: RenderState,
) -> Canvas:
    """Draw the report on the night just played, with its timeline and what the runbook's `plays` would have cost."""
    writer = PageWriter(size, state)
    night = week.results[-1]
    palette = writer.palette
    mark = weeks.night_mark(night)
    draw_week_status(writer, week, record)
    writer.blank_line(always=True)
    if night.cost.split:
        verdict = "broken"
    elif night.won:
        verdict = "won"
    else:
        verdict = "lost"
    tag = Span(
        f" {tr(f'week.dawn.{verdict}', day=day_name(night.day).upper())} ",
        palette.background,
        True,
        mark_colour(writer.palette, mark),
    )
    served = tr("week.rightly", served=night.served, offered=night.offered)
    writer.row(tag, Span(f"  {served}", palette.text))
    writer.blank_line()
    timeline = state.canvas(writer.width + 2, 5 if size[1] >= SPACIOUS_HEIGHT else 3)
    draw_timeline(timeline, shift_view, state)
    writer.canvas.paste(MARGIN - 1, writer.y, timeline)
    writer.y += timeline.height
    writer.blank_line(always=True)
    for label, text, colour in _dawn_rows(writer, week, record, plays):
        writer.paragraph(text, colour, label=label)
        if text:
            writer.blank_line()
    return writer.finish()


def _dawn_rows(
    writer: PageWriter, week: Week, record: WeekRecord, plays: Sequence[tuple[str, NightCost]]
) -> Sequence[tuple[str, str, str]]:
    """Return the label, text and colour of each paragraph about the last night. One without text is not shown."""
    night, palette = week.results[-1], writer.palette
    labelled_plays = zip(play_labels(writer, len(plays)), plays, strict=True)
    in_debt = bool(plays) and not night.won and not any(night.is_par(cost) for _, cost in plays)
    offer_coffee = record.coffee is None and not night.won and bool(plays) and (not in_debt or night.cost.split)
    return (
        (tr("week.label.cause"), weeks.describe_causes(night), palette.text),
        (
            tr("week.label.helped"),
            join_sentences(*(tr(f"week.acts.{name}") for name in night.helped if name not in weeks.KIT_FIELDS)),
            palette.ok,
        ),
        (tr("week.label.called"), weeks.describe_called_debt(night), palette.fault),
        (tr("week.label.you"), weeks.describe_night_moves(night.moves), palette.you),
        (tr("week.label.cost"), _cost_against_par(night), palette.text),
        (tr("week.label.par"), _describe_missed_par(night), palette.text),
        *(
            (label, tr("week.would", cost=weeks.describe_cost(cost), moves=moves), colour)
            for (label, colour), (moves, cost) in labelled_plays
        ),
        (" ", tr("week.out-of-reach") if in_debt else "", palette.muted),
        (
            tr("week.label.never"),
            night.split_brain_evidence and tr("week.order-gone", sentence=night.split_brain_evidence),
            palette.wrong,
        ),
        (tr("week.label.budgets"), "" if night.budgets_hold or week.over else tr("week.half"), palette.unanswered),
        (tr("week.label.debts"), "" if week.over else _debts_text(night.debts) or tr("week.no-debts"), palette.data),
        (tr("week.coffee"), tr("week.coffee-offer") if offer_coffee else "", palette.you),
    )


def _cost_against_par(night: NightResult) -> str:
    lost = tr("week.orders-lost", count=night.lost_orders) if night.lost_orders and not night.cost.split else ""
    pars = [weeks.describe_cost(NightCost(*cost)) for cost in night.par]
    par = pars[0] if len(pars) == 1 else tr("week.either", safe=pars[0], fast=pars[1])
    return join_sentences(tr("week.par", cost=weeks.describe_cost(night.cost), par=par), lost)


def _describe_missed_par(night: NightResult) -> str:
    """Return the limit that the night exceeded; "" if it made par or ended in a split brain."""
    cost = night.cost
    if night.won or cost.split:
        return ""
    allowed = [wrong for wrong in range(cost.truth) if night.is_par(NightCost(cost.uptime, wrong))]
    if not allowed:
        return tr("week.par-unserved", most=max(uptime for uptime, _ in night.par), actual=cost.uptime)
    trade = tr("week.par-trade", requests=REQUESTS_PER_WRONG_ANSWER) if night.trades_uptime else ""
    return join_sentences(tr("week.par-wrong", uptime=cost.uptime, most=max(allowed), actual=cost.truth), trade)


def _debts_text(debts: Sequence[Debt]) -> str:
    return tr("words.semicolon").join(punctuate("{} ({})", debt.description, debt.fix) for debt in debts)


def draw_morning_page(
    size: tuple[int, int], week: Week, record: WeekRecord, selected: int, state: RenderState
) -> tuple[Canvas, int]:
    """Draw the improvements on offer. Return the page and the row below the selected one."""
    writer = PageWriter(size, state)
    palette = writer.palette
    selection_bottom = 0
    draw_week_status(writer, week, record)
    writer.blank_line()
    built = [weeks.improvement_name(name) for name in week.owned if name not in week.used_kits]
    writer.paragraph(join_names(built, "") if built else "", palette.ok, label=tr("week.label.owned"))
    writer.paragraph(
        tr("words.semicolon").join(debt_text(debt, due=week.is_due(debt)) for debt in week.debts),
        palette.fault,
        label=tr("week.label.debts"),
    )
    calendar = calendar_text(week)
    writer.paragraph(calendar, palette.text, label=tr("week.label.calendar"))
    if size[1] >= SPACIOUS_HEIGHT or not calendar:
        writer.paragraph(tr("week.ahead", count=week.choices_ahead), palette.text, label=tr("week.label.ahead"))
    writer.heading(tr("week.choose"), tr("week.nights-left", count=weeks.NIGHTS - week.day))
    for index, name in enumerate(week.choices):
        top = writer.y
        is_selected = index == selected
        key_label = Span(f" {index + 1} ", palette.background, True, palette.you if is_selected else palette.muted)
        title = Span(f" {weeks.improvement_name(name)}", palette.you if is_selected else palette.text, True)
        writer.row(
            Span("▸ " if is_selected else "  ", palette.you, True),
            key_label,
            title,
            Span(f"  {_useful_nights_text(week, name)}", palette.ok),
        )
        writer.paragraph(
            weeks.describe_improvement(week, name), palette.text if is_selected else palette.data, indent=6
        )
        writer.paragraph(
            tr(f"week.not.{name}", seconds=week.edition.auto_recovery_us // SECOND_US), palette.muted, indent=6
        )
        writer.canvas.set_click_target(Rect(MARGIN, top, writer.width, writer.y - top), ("offer", str(index)))
        selection_bottom = writer.y if is_selected else selection_bottom
        writer.blank_line()
    return writer.finish(), selection_bottom


def _useful_nights_text(week: Week, name: str) -> str:
    """Return the nights on which an improvement may help, according to the calendar."""
    if not week.calendar[0] or name == weeks.PAY_DEBTS:
        return ""
    if not week.edition.improvements[name]:
        return tr("week.any-night")
    days = [day_name(day)[:3] for day in weeks.nights_it_may_help(week.seed, week.day, name)]
    return tr("week.may-help", days=join_names(days, ""))


def draw_waiting_page(size: tuple[int, int], week: Week, record: WeekRecord, state: RenderState) -> Canvas:
    """Draw the page shown while the next night is not yet open."""
    writer = PageWriter(size, state)
    draw_week_status(writer, week, record)
    writer.blank_line(always=True)
    day = day_name(week.day)
    writer.paragraph(tr("week.wait.practice", day=day) if record.practice else tr("week.wait.day", day=day))
    writer.blank_line(always=True)
    for line in weeks.share_lines(week, record):
        writer.paragraph(line.lstrip("#"), writer.palette.data)
    return writer.finish()


def draw_week_summary(
    size: tuple[int, int],
    week: Week,
    record: WeekRecord,
    savings: Sequence[ImprovementEffect | None],
    state: RenderState,
) -> Canvas:
    """Draw the week's result. `savings` has the effects computed so far, with None for any that failed."""
    writer = PageWriter(size, state)
    palette = writer.palette
    tally = week.session.tally
    last = week.results[-1]
    draw_week_status(writer, week, record)
    writer.blank_line(always=True)
    tag = tr("week.end.won") if week.won else tr("week.end.lost")
    writer.canvas.put(
        MARGIN, writer.y, f" {tag} ", palette.background, palette.ok if week.won else palette.unanswered, bold=True
    )
    overspent_day = next((night.day for night in week.results if not night.budgets_hold), 0)
    if last.cost.split:
        reason = tr("week.end.broken", day=day_name(last.day))
    else:
        reason = tr("week.end.kept") if tally.holds else tr("week.end.spent", day=day_name(overspent_day))
    won = tr("week.end.nights", count=sum(night.won for night in week.results))
    writer.paragraph(f"{reason} {won}", indent=text_width(tag) + 4)
    writer.heading(tr("week.end.mornings"))
    for saving in filter(None, savings):
        writer.paragraph(saving.description, palette.ok if saving.is_noticeable else palette.muted)
    if len(savings) < sum(bool(night.pick) for night in week.results):
        writer.paragraph(tr("week.end.working"), palette.muted)
    elif not any(savings):
        writer.paragraph(tr("week.end.no-mornings"), palette.muted)
    writer.heading(tr("week.end.the-nights"))
    for night in week.results:
        mark = weeks.night_mark(night)
        day = Span(f"{day_name(night.day)[:3]} ", palette.text, True)
        writer.canvas.put_spans(MARGIN, writer.y, day, Span(mark, mark_colour(writer.palette, mark), True))
        coffee = tr("week.end.coffee") if night.day == record.coffee else ""
        cost = punctuate("{}.", weeks.describe_cost(night.cost))
        writer.paragraph(join_sentences(weeks.describe_causes(night), cost, coffee), palette.data, indent=7)
        writer.paragraph(weeks.describe_called_debt(night), palette.fault, indent=7)
    return writer.finish()
