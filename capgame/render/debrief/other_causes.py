"""The details' list of how the same moves fare against each possible cause."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.debrief.figures import stars_text
from capgame.render.flow import COLUMN, NEXT_LINE, StyledText, join_styled, unbroken
from capgame.views.debrief.other_causes import CauseOutcome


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

    return join_styled("\n", map(row, outcomes))
