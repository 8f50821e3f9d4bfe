"""The levels of the Try menu."""

from __future__ import annotations

from pathlib import Path

from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_file
from capgame.playground.own_levels import list_own_levels
from capgame.records.progress import Progress

FOLDER = Path(__file__).with_name("try")


def shipped_experiments() -> list[Level]:
    return [load_file(file) for file in sorted(FOLDER.glob("*.yaml"))]


def own_experiments(progress: Progress) -> list[Level]:
    """Return the player's saved levels that have no traffic."""
    levels = (load_file(own.file) for own in list_own_levels(progress) if not own.error)
    return [level for level in levels if not has_traffic(level)]
