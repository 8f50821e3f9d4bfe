"""The player's week beside a rival's and those of the built-in policies."""

from __future__ import annotations

from collections.abc import Sequence

from textual.app import ComposeResult

from capgame import week as weeks
from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.debrief.trade_off import OPPONENT_MARKER
from capgame.render.flow import StyledText
from capgame.tui.week.status import mark_span
from capgame.tui.widgets.table import Table
from capgame.tui.widgets.text import Text
from capgame.views.rival import describe_race, rival_label
from capgame.week import Week
from capgame.week.policy import SHIPPED_POLICIES
from capgame.week.rival import WeekStanding


def compose_standings(week: Week, policies: Sequence[WeekStanding | None], rival: WeekStanding | None) -> ComposeResult:
    """`policies` has those that have played so far, with None for any that failed."""
    entries = [(Span(tr("week.label.you"), "you", True), WeekStanding.of("", week))]
    entries += [(Span(rival_label(rival.who), bold=True), rival)] if rival else []
    entries += [(Span(tr(f"week.policy.{policy.who}"), "data"), policy) for policy in policies if policy]
    rows: list[Sequence[StyledText]] = [
        (
            tr("week.head.same-week"),
            tr("whatif.score"),
            tr("week.label.par"),
            tr("week.head.unserved"),
            tr("week.head.wrong"),
        )
    ]
    for name, standing in sorted(entries, key=lambda entry: -entry[1].score):
        unserved = sum(night.cost.uptime for night in standing.nights)
        wrong = sum(night.cost.truth for night in standing.nights)
        marks = [mark_span(night.mark) for night in standing.nights]
        rows.append((name, name._replace(text=f"{standing.score:,}"), marks, f"{unserved:,}", f"{wrong:,}"))
    yield Table(rows, figures=(1, 3, 4)).add_class("section")
    if len(policies) < len(SHIPPED_POLICIES):
        yield Text(tr("week.end.policies-playing"), classes="muted")


def describe_rival(week: Week, rival: WeekStanding) -> StyledText:
    """Compare the nights that both have played. A split brain ends a week, so its score then stands."""
    own = WeekStanding.of("", week)
    is_final = len(rival.nights) == weeks.NIGHTS or any(night.cost.split for night in rival.nights)
    nights = week.day if is_final else min(week.day, len(rival.nights))
    name = rival_label(rival.who)
    if week.over and is_final:
        text = describe_race(own.score, rival.score, rival.who)
    elif nights:
        text = tr(
            "rival.so-far", count=nights, own=own.after(nights).score, name=name, theirs=rival.after(nights).score
        )
    else:
        text = tr("rival.week-to-beat", count=len(rival.nights), name=name, score=rival.score)
    return Span(f"{OPPONENT_MARKER} {text}", "you")
