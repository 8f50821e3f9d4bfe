"""Where a save keeps each level's best run: its plan, its moves and its score over time."""

from __future__ import annotations

from typing import Any

from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.records.progress import Progress

COURSES_SAVE_KEY = "courses"  # by level key
TEXT_COURSES_SAVE_KEY = "text-courses"  # of levels that can be edited: by level key, then by hash


def read_course(progress: Progress, level: Level) -> dict[str, Any]:
    """An older version kept one course for all texts of a level, so check that it is the best run's."""
    key = level_key(level)
    of_text = {} if level.shipped else progress.table(TEXT_COURSES_SAVE_KEY, key, level.hash)
    return of_text or progress.table(COURSES_SAVE_KEY, key)


def write_course(progress: Progress, level: Level, course: dict[str, Any]) -> None:
    key = level_key(level)
    if level.shipped:
        progress.choose(**{COURSES_SAVE_KEY: progress.table(COURSES_SAVE_KEY) | {key: course}})
        return
    stored = progress.table(TEXT_COURSES_SAVE_KEY, key)
    courses = {text: stored[text] for text in progress.played_texts(key) if text in stored}
    courses[level.hash] = course
    progress.choose(**{TEXT_COURSES_SAVE_KEY: progress.table(TEXT_COURSES_SAVE_KEY) | {key: courses}})
