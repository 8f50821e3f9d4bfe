"""Prepares a level's text for the playground, which edits one scenario on one layout."""

from __future__ import annotations

from capgame.game.fixed_layout import fixed_layout_keys
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_text
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, drop_invalid_plays_and_requests
from capgame.playground.fault_list import reduce_to_one_cause


def playground_text(text: str) -> str:
    """Return the level with one cause and without placement.

    If that changes it, its id is reset, so that saving does not overwrite the original.
    """
    return _without_placement(reduce_to_one_cause(text))


def _without_placement(text: str) -> str:
    """Fix the starting layout, because a playground's requests and faults name nodes."""
    level = load_text(text, UNNAMED_LEVEL_ID)
    if level.placement is None:
        return text
    keys = {**fixed_layout_keys(level, {}), "id": UNNAMED_LEVEL_ID, "lesson": None}
    return drop_invalid_plays_and_requests(replace_keys(text, keys))
