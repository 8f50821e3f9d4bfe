"""Takes the answers and the comments out of a level's text, so that it can be shared as a challenge."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.schema.vocabulary import ANCHOR_KEY_PREFIX
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.writer import format_block

ANSWER_KEYS = ("plays", "lesson")  # a lesson names the moves that the plays need


def without_answers(level: Level) -> Level:
    """Return the level without its plays, its lesson and its comments. It has the same hash.

    The level itself is returned if it has none of those, or if it is shipped, since its text is then never shared.
    """
    return _rewrite(level, ANSWER_KEYS)


def without_comments(level: Level) -> Level:
    """Like `without_answers`, but keep the plays and the lesson."""
    return _rewrite(level, ())


def _rewrite(level: Level, left_out: Collection[str]) -> Level:
    if level.shipped:
        return level
    keys = read_layout(level.source).root.data
    # The keys that only hold anchors go too, because every alias is written out. They may hold parts of the plays.
    kept = {key: value for key, value in keys.items() if key not in left_out and not key.startswith(ANCHOR_KEY_PREFIX)}
    if "#" not in level.source and len(kept) == len(keys):
        return level
    text = "\n".join([*format_block(kept), ""])
    rewritten = load_text(text, level.path)
    assert rewritten.hash == level.hash, "the answers and the comments are no part of the hash"
    return replace(level, source=text, plays=rewritten.plays, lesson=rewritten.lesson)
