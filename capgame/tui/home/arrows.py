"""The level to which an arrow key moves on the home screen."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.tui.home.level_list import group_by_row
from capgame.views.home import HomeView, StationView


def step_vertically(home: HomeView, delta: int) -> StationView | None:
    """Return the level of the main line above or below, or None beyond the top or the bottom."""
    rows = group_by_row(home.stations)
    row, _ = _find_selected(rows)
    return rows[row + delta][0] if 0 <= row + delta < len(rows) else None


def step_sideways(home: HomeView, delta: int) -> StationView:
    """Return the level `delta` places along the selected level's row, wrapping around at its ends."""
    rows = group_by_row(home.stations)
    row, column = _find_selected(rows)
    return rows[row][(column + delta) % len(rows[row])]


def _find_selected(groups: Sequence[Sequence[StationView]]) -> tuple[int, int]:
    """Return the index of the selected level's group, and its index in that group."""
    return next(
        (outer, inner)
        for outer, group in enumerate(groups)
        for inner, station in enumerate(group)
        if station.is_selected
    )
