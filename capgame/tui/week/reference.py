"""The week's reference pages: the opening briefing, the rules and the runbook."""

from __future__ import annotations

from collections.abc import Iterator

from textual.app import ComposeResult

from capgame import week as weeks
from capgame.i18n import catalogue, join_sentences, punctuate, tr
from capgame.records import daily
from capgame.render.canvas import Span
from capgame.render.flow import StyledText, join_styled
from capgame.tui.week.status import calendar_text
from capgame.tui.widgets.text import Text, facts, heading
from capgame.week import Week, WeekRecord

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


def compose_briefing(week: Week, record: WeekRecord, separator: str) -> ComposeResult:
    """Yield the widgets that tell the week's story and rules. `separator` goes between the rows of facts."""
    tally, today = week.session.tally, daily.today().weekday()
    yield Text(tr("week.brief.story"), classes="section")
    if today and weeks.strip_edition(record.name) == weeks.this_week() and not record.practice:
        catch_up = tr("week.brief.catch-up", day=weeks.day_name(today), nights=today + 1)
        yield Text(Span(catch_up, "you"), classes="section")
    rows = (
        (
            tr("week.label.budgets"),
            tr("week.brief.budgets", uptime=int(tally.uptime.size), truth=int(tally.truth.size)),
        ),
        (tr("week.label.par"), tr("week.brief.par")),
        (tr("week.label.never"), tr("week.brief.never")),
        (tr("week.label.nights"), tr("week.brief.nights")),
        (tr("week.label.calendar"), calendar_text(week)),
    )
    yield Text(facts(rows, separator), classes="section data")
    if record.practice:
        yield Text(Span(tr("week.brief.practice"), "you"), classes="section")


def describe_rules() -> StyledText:
    rows = (
        (tr("week.label.budgets"), tr("week.rules.budgets")),
        (tr("week.label.choice"), tr("week.brief.choice")),
        (tr("week.label.never"), tr("week.brief.never")),
        (tr("week.label.nights"), tr("week.brief.nights")),
        (tr("week.label.mornings"), tr("week.brief.mornings")),
        (tr("week.label.debts"), tr("week.rules.debts")),
        (tr("week.label.calendar"), tr("week.rules.calendar")),
        (tr("week.top.fog"), tr("week.rules.fog")),
        (tr("week.label.par"), tr("week.rules.par")),
    )
    return facts(((label, Span(text, "data")) for label, text in rows), "\n\n")


def describe_runbook(week: Week, first: str, *, brief: bool = False) -> StyledText:
    """Return the possible causes and plays for each alert, starting with the alert `first`.

    With `brief`, return that alert alone or, if there is none, only the alerts' names.
    """
    runbook = RUNBOOKS[week.edition.number]
    helpful = (
        Span(punctuate("{}: {}", weeks.improvement_name(name), weeks.describe_improvement(week, name)), "ok")
        for name in week.owned
        if week.is_night and week.day in weeks.nights_it_may_help(week.seed, week.day, name)
        if name not in week.used_kits
    )
    if brief and first not in runbook:
        names = facts(("·", Span(tr(f"week.page.{page}"), "data")) for page in runbook)
        return join_styled("\n", (*helpful, tr("week.runbook-index"), names))
    pages = [first] if brief else sorted(runbook, key=lambda page: page != first)
    return join_styled(
        "\n\n", (join_styled("\n", helpful), *(join_styled("\n", _alert_rows(week, page)) for page in pages))
    )


def _alert_rows(week: Week, page: str) -> Iterator[StyledText]:
    yield heading(tr(f"week.page.{page}"))
    for cause in RUNBOOKS[week.edition.number][page]:
        yield _describe_cause(week, cause)
        plays = [f"week.runbook.{cause}.{kind}" for kind in ("fix", "safe", "fast")]
        plays = [play for play in plays if play in catalogue("week")]
        labelled = zip(play_labels(len(plays)), plays, strict=True)
        yield facts((f"  {label}", Span(tr(play), colour)) for (label, colour), play in labelled)


def _describe_cause(week: Week, cause: str) -> str:
    """Leave out the advice for fog on a clear night, when `probe` is not on offer."""
    advice = f"week.runbook.{cause}.fog"
    applies = advice in catalogue("week") and (not week.is_night or week.tonight.fog)
    return join_sentences(tr(f"week.runbook.{cause}"), tr(advice) if applies else "")


def play_labels(count: int) -> list[tuple[str, str]]:
    """Return a label and colour for each of `count` plays. The colour is that of the budget the play spends."""
    if count == 1:
        return [(tr("week.label.fix"), "you")]
    return [(tr("week.label.safe"), "unanswered"), (tr("week.label.fast"), "wrong")][:count]
