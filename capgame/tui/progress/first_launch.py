"""Whether the game opens with the tutorial, and what the save remembers of it."""

from __future__ import annotations

from capgame.records.progress import Progress
from capgame.records.tutorial_state import FINISHED, PENDING, SKIPPED, TUTORIAL_SAVE_KEY


def is_first_launch(progress: Progress) -> bool:
    """Return whether the tutorial is pending, or the save holds nothing but preferences."""
    return progress.is_tutorial_due


def keep_tutorial_pending(progress: Progress) -> None:
    """Keep offering the tutorial until it is finished or skipped, whatever is played before."""
    progress.choose(**{TUTORIAL_SAVE_KEY: PENDING})


def record_tutorial(progress: Progress, *, finished: bool) -> None:
    if finished or progress.chosen(TUTORIAL_SAVE_KEY) in (None, PENDING):
        progress.choose(**{TUTORIAL_SAVE_KEY: FINISHED if finished else SKIPPED})
