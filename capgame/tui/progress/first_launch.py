"""Whether the game opens with the tutorial, and what the save remembers of it."""

from __future__ import annotations

from capgame.records.progress import Progress
from capgame.tui.preferences import store

TUTORIAL_SAVE_KEY = "tutorial"  # in the save: "finished", "skipped" or `PENDING`
PENDING = "pending"
PREFERENCE_SAVE_KEYS = frozenset({store.SETTINGS_SAVE_KEY, "theme"})


def is_first_launch(progress: Progress) -> bool:
    """Return whether the tutorial is pending, or the save holds nothing but preferences."""
    if progress.chosen(TUTORIAL_SAVE_KEY) == PENDING:
        return True
    return not progress.played and PREFERENCE_SAVE_KEYS.issuperset(progress.table())


def keep_tutorial_pending(progress: Progress) -> None:
    """Keep offering the tutorial until it is finished or skipped, whatever is played before."""
    progress.choose(**{TUTORIAL_SAVE_KEY: PENDING})


def record_tutorial(progress: Progress, *, finished: bool) -> None:
    if finished or progress.chosen(TUTORIAL_SAVE_KEY) in (None, PENDING):
        progress.choose(**{TUTORIAL_SAVE_KEY: "finished" if finished else "skipped"})
