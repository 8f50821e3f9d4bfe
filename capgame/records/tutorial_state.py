"""What a save says about the tutorial, and what two merged saves say."""

from __future__ import annotations

from capgame.records.save_entries import PLAYER_KEY, table_at
from capgame.records.save_file import SaveDocument

TUTORIAL_SAVE_KEY = "tutorial"
PENDING, SKIPPED, FINISHED = "pending", "skipped", "finished"
PREFERENCE_SAVE_KEYS = frozenset({"settings", "theme"})


def is_tutorial_due(document: SaveDocument) -> bool:
    """Return whether the tutorial is pending, or the save holds nothing but preferences."""
    if _stored_state(document) == PENDING:
        return True
    has_played = any(entry.get("played") or entry.get("won") for entry in table_at(document, "levels").values())
    return not has_played and PREFERENCE_SAVE_KEYS.issuperset(table_at(document, PLAYER_KEY))


def merge_tutorial_states(ours: SaveDocument, theirs: SaveDocument) -> str | None:
    """Return the state of whichever save got further, or None if neither has stored one.

    A player who got past the first launch with no stored state, as in the oldest saves, has skipped the tutorial.
    """
    states = (_stored_state(ours), _stored_state(theirs))
    if FINISHED in states:
        return FINISHED
    if PENDING not in states and SKIPPED not in states:
        return None
    return PENDING if is_tutorial_due(ours) and is_tutorial_due(theirs) else SKIPPED


def _stored_state(document: SaveDocument) -> object:
    return table_at(document, PLAYER_KEY).get(TUTORIAL_SAVE_KEY)
