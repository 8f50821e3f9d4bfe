"""Keeps the moves of a shift that an update of capgame interrupted. They are stored as text, for another version."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from capgame.errors import BadInput
from capgame.levels.index import level_key

if TYPE_CHECKING:
    from capgame.game.past import RewindableRun
    from capgame.levels.level import Level
    from capgame.records.progress import Progress

INTERRUPTED_SAVE_KEY = "interrupted"  # by level; null once that night has been played again


def keep_shift(progress: Progress, run: RewindableRun) -> None:
    level = run.config.level
    if level.forced is not None or level.drill:  # the saved entry has no cause, so it could resume under another
        return
    choices = run.choices
    entry = {
        "offer": choices.offer,
        "night": choices.seed,
        "knobs": dict(choices.knobs),
        "moves": list(choices.moves),
        "until_us": run.until,
    }
    progress.choose(**{INTERRUPTED_SAVE_KEY: {level_key(level): entry}})


def find_kept_shift(progress: Progress, level: Level) -> RewindableRun | None:
    """Return the level's interrupted shift; None if there is none, or if the level no longer allows it."""
    entry = progress.table(INTERRUPTED_SAVE_KEY).get(level_key(level))
    if not entry or level.forced is not None:
        return None
    from capgame.game.headless import RunChoices  # imported late: the first screen needs no simulator
    from capgame.game.past import RewindableRun
    from capgame.game.runs import PlannedRun

    try:
        choices = RunChoices(entry["offer"], entry["night"], tuple(entry["knobs"].items()), tuple(entry["moves"]))
        run = RewindableRun.of(PlannedRun(level, choices), int(entry["until_us"]))
    except BadInput, TypeError, KeyError, ValueError, AttributeError:  # the save file may hold anything
        return None
    return run._replace(moves=tuple((at, replace(move, at=None)) for at, move in run.moves))


def forget_kept_shift(progress: Progress, level: Level, night: str) -> None:
    run = find_kept_shift(progress, level)
    if run is not None and run.config.seed == night:
        progress.choose(**{INTERRUPTED_SAVE_KEY: {level_key(level): None}})
