"""Says how far a lost run was from a win. The scores of many losses are the same, because they are capped."""

from __future__ import annotations

import math

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.game.scoring.budgets import MAX_LOSING_SCORE
from capgame.i18n import tr


def is_capped(outcome: TrialOutcome) -> bool:
    """Return whether a run's score says only that it was lost."""
    return outcome.score == MAX_LOSING_SCORE


def describe_overspending(outcome: TrialOutcome) -> str:
    """Return "over budget by 48%", or "" if the run kept its budgets."""
    return tr("whatif.over", share=f"{math.ceil(100 * outcome.overspent):,}%") if outcome.overspent else ""


def overspent_label(outcome: TrialOutcome) -> str:
    """Format in four cells by how much a run exceeded its budgets. Empty if it didn't, or if it broke a contract."""
    if outcome.broken_count or not outcome.overspent:
        return ""
    percent = math.ceil(100 * outcome.overspent)
    if percent < 100:
        return f"+{percent}%"
    decimals = 1 if outcome.overspent < 8.9 else 0
    return f"×{min(999, 1 + outcome.overspent):.{decimals}f}"
