"""Where a save keeps each level's best run: its plan, its moves and its score over time."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from capgame.game.results.schema import RULES_VERSION, RunResult
from capgame.levels.index import level_key
from capgame.levels.level import Level
from capgame.records.progress import Progress
from capgame.tui.engine.in_process import run_in_thread

if TYPE_CHECKING:
    from capgame.records.best_run import SavedRun

COURSES_SAVE_KEY = "courses"  # by level key
TEXT_COURSES_SAVE_KEY = "text-courses"  # of levels that can be edited: by level key, then by hash
RULES_KEY = "rules"  # in the course of a level that can be edited: the rules version that gave its score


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
    courses[level.hash] = course | {RULES_KEY: RULES_VERSION}
    progress.choose(**{TEXT_COURSES_SAVE_KEY: progress.table(TEXT_COURSES_SAVE_KEY) | {key: courses}})


async def update_best_run(progress: Progress, level: Level) -> None:
    """Play the best run of a user's level again if an older version saved it, and keep it with today's score."""
    if level.shipped:
        return
    from capgame.records.best_run import parse_saved_run  # imported late: it needs the simulator

    key = level_key(level)
    course = read_course(progress, level)
    saved = parse_saved_run(course)
    names_text = level.hash in progress.played_texts(key)
    best = progress.for_text(level).best_run(key)
    saved_score = best.score if names_text and best else progress.old_best_score(key)
    is_up_to_date = names_text and _has_current_rules(course)
    if saved is None or saved.score != saved_score or is_up_to_date:
        return
    replayed = await _replay(saved, level)
    if not names_text:
        progress.assign_old_results(key, replayed)
    if replayed is None or level.hash not in progress.played_texts(key):
        return
    progress.rescore_best_run(key, replayed)
    if replayed.score != saved.score:  # its score over time no longer holds
        course = course | {"score": replayed.score, "course": ""}
    write_course(progress, level, course)


def _has_current_rules(course: dict[str, Any]) -> bool:
    """A newer version's score is left alone too."""
    rules = course.get(RULES_KEY)
    return isinstance(rules, int) and rules >= RULES_VERSION


async def _replay(saved: SavedRun, level: Level) -> RunResult | None:
    """Use a thread and not a job: a lost worker would look like a run that doesn't belong to this text."""
    from capgame.game.runs import PlannedRun  # imported late: it needs the simulator

    try:
        run = await run_in_thread(PlannedRun(level, saved.choices).play, traced=False)
    except Exception:  # the level may no longer have its strategy or nodes, and a user's strategy may raise anything
        return None
    return run.result
