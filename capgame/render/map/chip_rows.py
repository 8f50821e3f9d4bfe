"""Divides the rows under a chip's name among its data, what its protocol stores, and its requests."""

from __future__ import annotations

from typing import NamedTuple

from capgame.levels.sections.display import ScreenDetail
from capgame.render.digits import HALF_HEIGHT_ROWS
from capgame.render.map.store_rows import essential_rows, wanted_rows
from capgame.views.shift.view import ShiftView

_PICTURE_ROWS = 3  # the value, a bar and its counts


class ChipRows(NamedTuple):
    data: int  # the same on every chip, so that their pictures can be compared
    store: int
    requests: int


def divide_rows(view: ShiftView, node: str, rows: int, request_rows: int) -> ChipRows:
    """The store comes first in an experiment, or when asked for. Otherwise it gets what the picture can spare."""
    free = rows - request_rows
    if not view.stores:
        return ChipRows(free, 0, request_rows)
    comes_first = view.is_experiment or view.shows(ScreenDetail.LOG)
    least = max(map(essential_rows, view.stores.values())) if comes_first else 0
    wanted = max(map(wanted_rows, view.stores.values()))
    data = max(0, free - max(least, min(wanted, free - _PICTURE_ROWS)))
    if not view.is_experiment:
        data = max(data, min(1, free - 1))  # for the index and the load
    elif data < HALF_HEIGHT_ROWS and any(copy.large for copy in view.copies):
        data = min(data, 1)  # a bar of one key says no more than its value
    if node not in view.stores:
        return ChipRows(data, 0, request_rows)
    store = free - data
    if comes_first:
        store = max(store, min(essential_rows(view.stores[node]), rows - data - min(1, request_rows)))
    return ChipRows(data, store, rows - data - store)
