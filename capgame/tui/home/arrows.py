"""The level to which an arrow key moves on the home screen."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.levels.campaign import has_acts
from capgame.tui.home.acts import group_by_act, group_by_row
from capgame.views.home import HomeView, StationView


def step_vertically(home: HomeView, delta: int, columns: int) -> StationView | None:
    """Return None beyond the top or the bottom. `columns` is the number of acts that stand side by side."""
    if not has_acts(home.campaign):
        rows = group_by_row(home.stations)
        row, _ = _find_selected(rows)
        return rows[row + delta][0] if 0 <= row + delta < len(rows) else None
    acts = [act.stations for act in group_by_act(home)]
    index, row = _find_selected(acts)
    if 0 <= row + delta < len(acts[index]):
        return acts[index][row + delta]
    neighbour = index + delta * columns
    if 0 <= neighbour < len(acts):
        return acts[neighbour][0 if delta > 0 else -1]
    return None


def step_sideways(home: HomeView, delta: int) -> StationView:
    if not has_acts(home.campaign):
        rows = group_by_row(home.stations)
        row, column = _find_selected(rows)
        return rows[row][(column + delta) % len(rows[row])]
    acts = [act.stations for act in group_by_act(home)]
    index, row = _find_selected(acts)
    stations = acts[(index + delta) % len(acts)]
    return stations[min(row, len(stations) - 1)]


def _find_selected(groups: Sequence[Sequence[StationView]]) -> tuple[int, int]:
    """Return the index of the selected level's group, and its index in that group."""
    return next(
        (outer, inner)
        for outer, group in enumerate(groups)
        for inner, station in enumerate(group)
        if station.is_selected
    )
