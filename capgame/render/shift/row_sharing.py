"""Shares the middle of the shift screen among the map, the table of replicas and the timeline."""

from __future__ import annotations

from typing import NamedTuple

from capgame.render.map.cluster_map import map_shape
from capgame.render.map.layout import min_map_height
from capgame.render.replicas.table import table_heights
from capgame.views.shift.view import ShiftView

MIN_MAP_HEIGHT = 8  # in fewer rows, chips have no pictures
_ROOMY_MAP_FACTOR = 2.5  # the table's rows become tall only beside a map that is this much higher than it needs


class SharedRows(NamedTuple):
    map: int
    table: int
    timeline: int


def least_map_rows(view: ShiftView, width: int) -> int:
    """Return the fewest rows in which the chips of a map of this width have their usual contents."""
    if view.is_playground:
        return min_map_height(width, map_shape(view), chip_height=2)
    return max(MIN_MAP_HEIGHT, min_map_height(width, map_shape(view)))


def share_rows(view: ShiftView, width: int, map_rows: int, timeline_rows: int, *, keeps_timeline: bool) -> SharedRows:
    """Find rows for the table, given those that the map and the timeline would have without it.

    The map gives its spare rows first, and then the timeline shrinks. After that, the playground's chips shrink to
    one row, and last the table is drawn in two halves. A table that still doesn't fit is left out.
    """
    without_table = SharedRows(map_rows, 0, timeline_rows)
    if not view.stores:
        return without_table
    tall_table, plain_table, halved_table = table_heights(view)
    least = least_map_rows(view, width)
    if map_rows - tall_table >= _ROOMY_MAP_FACTOR * max(least, MIN_MAP_HEIGHT):
        return SharedRows(map_rows - tall_table, tall_table, timeline_rows)
    map_minimums = [least]
    if view.is_playground:
        map_minimums.append(min_map_height(width, map_shape(view)))
    timelines = [timeline_rows] if keeps_timeline else range(timeline_rows, 0, -1)
    for table in (plain_table, halved_table):
        for map_minimum in map_minimums:
            for timeline in timelines:
                remaining = map_rows + timeline_rows - table - timeline
                if remaining >= map_minimum:
                    return SharedRows(remaining, table, timeline)
    return without_table
