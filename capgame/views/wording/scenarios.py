"""Says which scenario a result is about, where its seed doesn't."""

from __future__ import annotations

from capgame.game.results.schema import RunResult
from capgame.i18n import tr


def describe_scenario(result: RunResult) -> str:
    """Name a drill's worst scenario, or mark a run whose cause was forced. Return "" for any other run."""
    if result.scenarios:
        return tr("drill.worst", cause=result.cause, count=len(result.scenarios))
    return tr("drill.not-a-score", cause=result.cause) if result.cause_forced else ""
