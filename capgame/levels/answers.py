"""Takes the answers and the comments out of a level's text, so that it can be shared as a challenge."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.schema.vocabulary import ANCHOR_KEY_PREFIX
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.writer import format_block

ANSWER_KEYS = ("plays", "lesson")  # a lesson names the moves that the plays need
PUZZLE_KEY = "chair"
PUZZLE_ANSWER_KEYS = ("script", "obvious", "remedy")


def without_answers(level: Level) -> Level:
    """Return the level without its plays, its lesson, a puzzle's scripts, and its comments. It has the same hash.

    The level itself is returned if it has none of those, or if it is shipped, since its text is then never shared.
    """
    if level.shipped:
        return level
    keys = _without(_written_keys(level), ANSWER_KEYS)
    if level.puzzle_spec is not None:
        keys[PUZZLE_KEY] = _without(keys[PUZZLE_KEY], PUZZLE_ANSWER_KEYS)
    return _rewrite(level, keys)


def without_comments(level: Level) -> Level:
    """Like `without_answers`, but keep the answers."""
    return level if level.shipped else _rewrite(level, _written_keys(level))


def _written_keys(level: Level) -> Mapping[str, Any]:
    keys: Mapping[str, Any] = read_layout(level.source).root.data
    return keys


def _without(keys: Mapping[str, Any], names: Collection[str]) -> dict[str, Any]:
    return {key: value for key, value in keys.items() if key not in names}


def _rewrite(level: Level, keys: Mapping[str, Any]) -> Level:
    """Return the level with a new text, which has these keys and no comments."""
    # The keys that only hold anchors go too, because every alias is written out. They may hold parts of the plays.
    kept = {key: value for key, value in keys.items() if not key.startswith(ANCHOR_KEY_PREFIX)}
    if "#" not in level.source and kept == _written_keys(level):
        return level
    text = "\n".join([*format_block(kept), ""])
    rewritten = load_text(text, level.path)
    assert rewritten.hash == level.hash, "the answers and the comments are no part of the hash"
    return replace(
        level, source=text, plays=rewritten.plays, lesson=rewritten.lesson, puzzle_spec=rewritten.puzzle_spec
    )
