"""Tells free play from a level in the playground. Free play has no budgets, and goes on past its duration.

The level's text alone decides, so a playground that is kept, shared or taken back by undo stays what it was.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.errors import BadInput
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.schema.value_types import DURATION_MAX_US
from capgame.levels.sections.rules import ScoreRules
from capgame.playground.cleanup import UNNAMED_LEVEL_ID
from capgame.playground.experiments import TOPICS
from capgame.values.units import SECOND_US, format_duration

GROWTH_US = 30 * SECOND_US  # short, because a comparison plays all of the duration under every strategy
_FREE_PLAY_IDS = frozenset((UNNAMED_LEVEL_ID, *(name for names in TOPICS.values() for name in names)))
# What a new playground and the shipped experiments have, only because a level file needs targets.
_PLACEHOLDER_SCORE = ScoreRules(model="", uptime_ppm=900_000, truth_ppm=990_000)


def is_free_play(level: Level) -> bool:
    """Return whether this is a new playground or a shipped experiment, and not a level that was opened or saved.

    A level with several causes or with placement loses its id when it is opened, but it keeps its targets.
    """
    has_own_targets = replace(level.score, model=_PLACEHOLDER_SCORE.model) != _PLACEHOLDER_SCORE
    return level.id in _FREE_PLAY_IDS and not has_own_targets


def with_longer_duration(text: str) -> str | None:
    """Return the level with more time at its end, or None if a level can't be longer or have more requests."""
    duration_us = load_text(text, UNNAMED_LEVEL_ID).duration_us
    if duration_us >= DURATION_MAX_US:
        return None
    longer_us = min(DURATION_MAX_US, duration_us + GROWTH_US)
    try:
        longer = replace_keys(text, {"duration": format_duration(longer_us)})
        load_text(longer, UNNAMED_LEVEL_ID)
    except BadInput:
        return None
    return longer
