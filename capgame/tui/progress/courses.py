"""Where a save keeps each level's best run: its plan, its moves and its score over time."""

from __future__ import annotations

from typing import Any

from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.records.progress import Progress
from capgame.tui.engine.in_process import run_at_once

COURSES_SAVE_KEY = "courses"  # by level key
TEXT_COURSES_SAVE_KEY = "text-courses"  # of levels that can be edited: by level key, then by hash


def read_course(progress: Progress, level: Level) -> dict[str, Any]:
    """Return the saved course (the moves and the score over time) of the level's best run, or {}.

    Older versions kept one for all texts of a level, so it may not be that of this text's best run.
    """
    key = level_key(level)
    of_text = {} if level.shipped else progress.table(TEXT_COURSES_SAVE_KEY, key, level.hash)
    return of_text or progress.table(COURSES_SAVE_KEY, key)


def write_course(progress: Progress, level: Level, course: dict[str, Any]) -> None:
    """Save the course of the level's best run. A user's level has one for each text whose results are still kept."""
    key = level_key(level)
    if level.shipped:
        progress.choose(**{COURSES_SAVE_KEY: progress.table(COURSES_SAVE_KEY) | {key: course}})
        return
    stored = progress.table(TEXT_COURSES_SAVE_KEY, key)
    courses = {text: stored[text] for text in progress.played_texts(key) if text in stored}
    courses[level.hash] = course
    progress.choose(**{TEXT_COURSES_SAVE_KEY: progress.table(TEXT_COURSES_SAVE_KEY) | {key: courses}})


def check_old_best(progress: Progress, level: Level) -> None:
    """Replay a best run that an older version saved without its text, and note whether it holds on this one."""
    key = level_key(level)
    old_score = progress.old_best_score(key)
    if level.shipped or old_score is None or level.hash in progress.played_texts(key):
        return
    from capgame.records.best_run import parse_saved_run  # imported late: it needs the simulator

    best = parse_saved_run(progress.table(COURSES_SAVE_KEY, key))
    if best is None or best.score != old_score:
        return
    try:
        replayed = run_at_once(best.choices.run, level, traced=False).result
    except Exception:  # the level may no longer have its strategy or nodes, and a user's strategy may raise anything
        replayed = None
    progress.assign_old_results(key, replayed)
