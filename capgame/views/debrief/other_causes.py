"""The result of the same moves under one of the level's hidden causes."""

from __future__ import annotations

from typing import NamedTuple


class CauseOutcome(NamedTuple):
    """The result of the player's moves under one cause. `cost` describes the largest harm, or is empty."""

    cause: str
    tonight: bool
    won: bool
    stars: int
    score: int
    cost: str
    third_star: int = 0  # the score that it takes under this cause; 0 if that is the same under all
