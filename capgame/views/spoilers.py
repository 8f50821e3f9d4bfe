"""When a level's lesson may be shown without the player asking for it."""

from __future__ import annotations

from capgame.levels.level import Level


def is_solved(level: Level, stars: int) -> bool:
    """A win is enough where there are no moves or settings to give away."""
    return stars == 3 or (stars > 0 and not (level.moves.allow or level.plan_knobs))
