"""Replays a level's saved best run, of which the save keeps only the choices."""

from __future__ import annotations

from contextlib import suppress

from capgame.errors import BadInput
from capgame.game.results.schema import RunResult
from capgame.game.runs import PlannedRun
from capgame.levels.catalogue import load_all_editions
from capgame.levels.level import Level
from capgame.records.best_run import SavedRun


def replay_best_run(best: SavedRun, level: Level) -> tuple[Level, RunResult | None]:
    """Replay a saved run and return the level edition used and the result.

    Saves name no edition, so this looks for one that reproduces the score. Failing that, it returns the current level
    and its result, which is None if the run cannot be played on it.
    """
    today: RunResult | None = None
    for edition in load_all_editions(level):
        with suppress(BadInput):
            result = PlannedRun(edition, best.choices).play().result
            if result.score == best.score:
                return edition, result
            today = result if edition is level else today
    return level, today
