"""The player beside others: a night against the runbook's plays, and a week against the built-in policies."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from textual.app import ComposeResult

from capgame import week as weeks
from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.charts.promise_chart import PLAYER_MARKER, ChartPoint
from capgame.render.debrief.figures import draw_runs
from capgame.render.debrief.trade_off import OPPONENT_MARKER
from capgame.render.flow import StyledText
from capgame.tui.week.reference import play_labels
from capgame.tui.week.status import mark_span
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.group import Group
from capgame.tui.widgets.table import Table
from capgame.tui.widgets.text import Text
from capgame.values.units import WHOLE_PPM
from capgame.views.debrief.trade_off import ChartAxes, HarmScale
from capgame.views.rival import describe_race, rival_label
from capgame.week import NightCost, Week
from capgame.week.policy import SHIPPED_POLICIES
from capgame.week.rival import WeekStanding


class _Play(NamedTuple):
    marker: str
    name: str
    colour: str
    cost: NightCost
    moves: str


def compose_night_plays(
    week: Week, runbook: Sequence[tuple[str, NightCost]], rival: WeekStanding | None
) -> ComposeResult:
    """Yield the debrief's chart and a table. The chart's promises are the night's share of the week's budgets."""
    night, tally = week.results[-1], week.session.tally
    plays = [_Play(PLAYER_MARKER, tr("week.label.you"), "you", night.cost, weeks.describe_night_moves(night.moves))]
    for number, (label, (moves, cost)) in enumerate(zip(play_labels(len(runbook)), runbook, strict=True), 1):
        plays.append(_Play(str(number), *label, cost, moves or tr("week.no-moves")))
    if rival and night.day < len(rival.nights):
        plays.append(_Play(OPPONENT_MARKER, rival_label(rival.who), "text", rival.nights[night.day].cost, ""))

    def kept_ppm(spent: int) -> int:
        return max(0, night.offered - spent) * WHOLE_PPM // night.offered

    points = [
        ChartPoint(play.marker, play.name, kept_ppm(play.cost.uptime), kept_ppm(play.cost.truth), play is plays[0])
        for play in plays
    ]
    allowed = night.offered * (WHOLE_PPM - tally.truth.slo_ppm) // WHOLE_PPM
    axes = ChartAxes(tally.uptime.slo_ppm, tally.truth.slo_ppm, harm=HarmScale(tr("week.wrong-answers"), 1, allowed))
    rows: list[Sequence[StyledText]] = [("", tr("week.head.unserved"), tr("week.head.wrong"))]
    for play in plays:
        name = Span(
            f"{play.marker} {play.name}" + f" {weeks.SPLIT_BRAIN_MARK}" * bool(play.cost.split), play.colour, True
        )
        rows.append(([name, Span(f"  {play.moves}", "data")], str(play.cost.uptime), str(play.cost.truth)))
    chart = Drawing(lambda canvas: draw_runs(canvas, points, axes, None), id="night-chart")
    yield Group(chart, Table(rows, figures=(1, 2)), id="night-plays")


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
