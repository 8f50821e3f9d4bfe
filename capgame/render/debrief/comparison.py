"""The text of the pages that compare runs: the same moves against each possible cause, and two runs of one night."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.debrief.figures import stars_text
from capgame.render.flow import COLUMN, NEXT_LINE, StyledText, join_styled, unbroken
from capgame.render.indicators import format_percent
from capgame.views.debrief.comparison import CauseOutcome
from capgame.views.debrief.view import DebriefView


def cause_outcomes_text(outcomes: Sequence[CauseOutcome], *, rewound: bool) -> StyledText:
    """Return the result of the player's moves under each cause. A run that was rewound has hollow stars in all."""

    def row(outcome: CauseOutcome) -> StyledText:
        verdict, colour = (tr("verdict.won"), "ok") if outcome.won else (tr("verdict.lost"), "unanswered")
        threshold = tr("screens.stars-at", stars="★★★", score=outcome.third_star)
        return [
            Span(verdict, colour, True),
            COLUMN,
            Span(f"{outcome.score:>4} ", bold=True),
            stars_text(outcome.stars, hollow=rewound),
            COLUMN,
            [Span(f" {tr('verdict.tonight')} ", "background", True, "you"), " "] if outcome.tonight else "",
            outcome.cause,
            ["  ", unbroken(Span(threshold, "muted"))] if outcome.third_star else "",
            [NEXT_LINE, COLUMN, Span(outcome.cost, "muted")] if outcome.cost else "",
        ]

    return join_styled("\n\n", map(row, outcomes))


def run_heading(name: str, report: DebriefView) -> StyledText:
    uptime, truth = (format_percent(budget.value_ppm) for budget in (report.uptime, report.truth))
    return [
        Span(f"{name}  ", bold=True),
        Span(f"{report.score} ", "ok" if report.outcome == "won" else "unanswered", True),
        stars_text(report.stars),
        Span(f"   {tr('report.both-halves', uptime=uptime, truth=truth)}", "muted"),
    ]
