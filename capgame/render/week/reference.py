"""The week's reference pages: the opening briefing, the rules and the runbook."""

from __future__ import annotations

from capgame import week as weeks
from capgame.i18n import catalogue, join_sentences, punctuate, tr
from capgame.records import daily
from capgame.render.canvas import Canvas
from capgame.render.state import RenderState
from capgame.render.week.page import SPACIOUS_HEIGHT, PageWriter, calendar_text, draw_week_status
from capgame.week import Week, WeekRecord


def draw_week_briefing(size: tuple[int, int], week: Week, record: WeekRecord, state: RenderState) -> Canvas:
    writer = PageWriter(size, state)
    tally = week.session.tally
    draw_week_status(writer, week, record)
    writer.blank_line(always=True)
    writer.paragraph(tr("week.brief.story"))
    writer.blank_line(always=True)
    today = daily.today().weekday()
    if today and weeks.strip_edition(record.name) == weeks.this_week() and not record.practice:
        writer.paragraph(tr("week.brief.catch-up", day=weeks.day_name(today), nights=today + 1), writer.palette.you)
        writer.blank_line(always=True)
    budgets = tr(
        "week.brief.budgets",
        uptime=int(tally.uptime.size),
        truth=int(tally.truth.size),
    )
    for label, text in (
        (tr("week.label.budgets"), budgets),
        (tr("week.label.never"), tr("week.brief.never")),
        (tr("week.label.nights"), tr("week.brief.nights")),
        (tr("week.label.calendar"), calendar_text(week)),
    ):
        writer.paragraph(text, writer.palette.data, label=label)
        writer.blank_line()
    writer.paragraph(tr("week.brief.practice") if record.practice else "", writer.palette.you)
    return writer.finish()


def draw_rules_page(width: int, state: RenderState) -> Canvas:
    writer = PageWriter((width, SPACIOUS_HEIGHT), state)
    for label, text in (
        (tr("week.label.budgets"), tr("week.rules.budgets")),
        (tr("week.label.choice"), tr("week.brief.choice")),
        (tr("week.label.never"), tr("week.brief.never")),
        (tr("week.label.nights"), tr("week.brief.nights")),
        (tr("week.label.mornings"), tr("week.brief.mornings")),
        (tr("week.label.debts"), tr("week.rules.debts")),
        (tr("week.label.calendar"), tr("week.rules.calendar")),
        (tr("week.top.fog"), tr("week.rules.fog")),
        (tr("week.label.par"), tr("week.rules.par")),
    ):
        writer.paragraph(text, writer.palette.data, label=label)
        writer.blank_line()
    return writer.finish()


# Edition number -> alert -> possible causes.
RUNBOOKS = {
    1: {
        "silent": ("dead-disk", "isolated", "crash", "blackout", "query"),
        "some": ("cable", "slow-sea", "port", "door"),
        "writes": ("deploy",),
        "old": ("clocks",),
        "debt": ("debt",),
    },
    2: {
        "silent": ("dead-disk", "isolated", "crash", "freeze", "outage", "query"),
        "some": ("cable", "slow-sea", "switch", "door"),
        "slow": ("rollout",),
        "writes": ("deploy",),
        "debt": ("debt",),
    },
}


def draw_runbook_page(week: Week, first: str, width: int, state: RenderState, *, brief: bool = False) -> Canvas:
    """Draw the possible causes and plays for each alert, starting with the alert `first`.

    With `brief`, draw that alert alone or, if there is none, only the alerts' names.
    """
    writer = PageWriter((width, 0), state)
    runbook = RUNBOOKS[week.edition.number]
    palette = writer.palette
    for name in week.owned:
        if (
            week.is_night
            and week.day in weeks.nights_it_may_help(week.seed, week.day, name)
            and name not in week.used_kits
        ):
            writer.paragraph(
                punctuate("{}: {}", weeks.improvement_name(name), weeks.describe_improvement(week, name)), palette.ok
            )
    if brief and first not in runbook:
        writer.paragraph(tr("week.runbook-index"))
        for page in runbook:
            writer.paragraph(f"· {tr(f'week.page.{page}')}", palette.data)
        return writer.finish()
    for page in [first] if brief else sorted(runbook, key=lambda page: page != first):
        writer.heading(tr(f"week.page.{page}"))
        for cause in runbook[page]:
            writer.paragraph(_describe_cause(week, cause), palette.text)
            plays = [f"week.runbook.{cause}.{kind}" for kind in ("fix", "safe", "fast")]
            plays = [play for play in plays if play in catalogue("week")]
            for (label, colour), play in zip(play_labels(writer, len(plays)), plays, strict=True):
                writer.paragraph(tr(play), colour, label=f"  {label}", indent=9)
    return writer.finish()


def _describe_cause(week: Week, cause: str) -> str:
    """Leave out the advice for fog on a clear night, when `probe` is not on offer."""
    advice = f"week.runbook.{cause}.fog"
    applies = advice in catalogue("week") and (not week.is_night or week.tonight.fog)
    return join_sentences(tr(f"week.runbook.{cause}"), tr(advice) if applies else "")


def play_labels(writer: PageWriter, count: int) -> list[tuple[str, str]]:
    """Return a label and colour for each of `count` plays. The colour is that of the budget the play spends."""
    if count == 1:
        return [(tr("week.label.fix"), writer.palette.you)]
    return [(tr("week.label.safe"), writer.palette.unanswered), (tr("week.label.fast"), writer.palette.wrong)][:count]
