"""Keep a level valid after an edit by dropping the plays and requests that no longer fit, and explain the result."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from capgame.errors import BadInput
from capgame.i18n import punctuate, tr
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_text
from capgame.levels.yaml.reader import read_yaml
from capgame.playground.request_list import without_invalid_requests

UNNAMED_LEVEL_ID = "playground"  # the id of a level that has no name yet


def drop_invalid_plays_and_requests(text: str) -> str:
    """Remove plays that refer to a page or node that is gone, and requests and endings that have become invalid."""
    text = without_invalid_requests(_without_invalid_endings(text))
    if _is_valid_level(text):
        return text
    # Check the requests again without the plays, because an invalid play hides some of their problems.
    without_plays = without_invalid_requests(replace_keys(text, {"plays": None}))
    plays = read_yaml(text.encode(), "level").get("plays")
    if not isinstance(plays, list) or not _is_valid_level(without_plays):
        return without_plays  # the plays are not the only problem
    kept = [
        play
        for play in plays
        if isinstance(play, Mapping) and _is_valid_level(replace_keys(without_plays, {"plays": [play]}))
    ]
    return replace_keys(without_plays, {"plays": kept or None})


def _without_invalid_endings(text: str) -> str:
    debrief = read_yaml(text.encode(), "level").get("debrief")
    if not isinstance(debrief, Mapping) or not isinstance(endings := debrief.get("endings"), list):
        return text
    bare = replace_keys(text, {"plays": None, "requests": None})
    kept = [ending for ending in endings if _is_valid_level(replace_keys(bare, {"debrief": {"endings": [ending]}}))]
    return text if len(kept) == len(endings) else replace_keys(text, {"debrief": {**debrief, "endings": kept}})


def describe_dropped(before: str, after: str) -> str:
    """Return a message about the plays, requests and endings that an edit removed, or "" if it removed none."""
    old, new = load_text(before, UNNAMED_LEVEL_ID), load_text(after, UNNAMED_LEVEL_ID)
    names = {play.name for play in new.plays}
    lost = [play.name for play in old.plays if play.name not in names]
    removed = len(old.requests) - len(new.requests)
    plays = tr("building.plays-gone", lost=", ".join(lost)) if lost else ""
    requests = tr("requests.removed", count=removed) if removed > 0 else ""
    unfit = len(old.debrief.endings) - len(new.debrief.endings)
    endings = tr("lesson.endings-gone", count=unfit) if unfit > 0 else ""
    messages = [message for message in (requests, plays, endings) if message]
    return punctuate(". ".join(["{}"] * len(messages)), *messages)


def _is_valid_level(text: str) -> bool:
    try:
        load_text(text, UNNAMED_LEVEL_ID)
    except BadInput:
        return False
    return True


def describe_first_problem(error: BadInput) -> str:
    """Format the first problem for a user who sees no file: without a position, and with `at` for `faults[0].at`."""
    problem = error.problems[0]
    return str(replace(problem, where="", thing=problem.thing.rpartition("].")[2]))
