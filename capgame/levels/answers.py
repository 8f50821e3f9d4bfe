"""Takes the answers out of a level's text, so that a run of it can be shared as a challenge."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.schema.vocabulary import ANCHOR_KEY_PREFIX
from capgame.levels.yaml.layout import read_layout
from capgame.levels.yaml.writer import format_block

ANSWER_KEYS = ("plays", "lesson")  # a lesson names the moves that the plays need


def without_answers(level: Level) -> Level:
    """Return the level without its plays, its lesson and its comments. It has the same hash.

    The level itself is returned if it has none of those, or if a recording doesn't hold it as its author wrote it.
    """
    if level.shipped or level.is_attack:
        return level
    keys = read_layout(level.source).root.data
    if "#" not in level.source and not any(key in keys for key in ANSWER_KEYS):
        return level
    # The keys that only hold anchors go too, because every alias is written out.
    kept = {
        key: value for key, value in keys.items() if key not in ANSWER_KEYS and not key.startswith(ANCHOR_KEY_PREFIX)
    }
    text = "\n".join([*format_block(kept), ""])
    challenge = load_text(text, level.path)
    assert challenge.hash == level.hash, "the answers are no part of the hash"
    return replace(level, source=text, plays=challenge.plays, lesson=challenge.lesson)
