"""Shares a timeline's rows among its regions.

With the fewest rows, each region has one, in which its faults are drawn behind its outcomes. The faults of no one
region and the legend then share the axis. Further rows go, in this order, to:

1. the faults of no one region,
2. a lane for the faults of each region that has any,
3. the legend,
4. further lanes for faults that overlap,
5. an empty lane for every other region, so that no row moves when a fault begins there.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from capgame.i18n import tr
from capgame.views.timeline.view import TimelineRow, TimelineView, add_outcomes

LANES_MAX = 3  # for one region's faults
_ALWAYS_AXIS_ROWS = 5  # a lower timeline gives up its axis before it pools any regions


@dataclass(frozen=True, slots=True)
class ChartRows:
    unplaced: int  # lanes for the faults of no one region
    lanes: tuple[int, ...]  # for each region's faults, above its outcomes
    has_axis: bool
    has_legend: bool  # in a row of its own

    @property
    def height(self) -> int:
        return self.unplaced + sum(self.lanes) + len(self.lanes) + self.has_axis + self.has_legend


def fit_rows(view: TimelineView, height: int) -> TimelineView:
    """Return a timeline that needs at most `height` rows.

    Regions with nothing to show go first. Then those that suffered least share the last row. Without an axis to stand
    on, the faults of no one region stand in every row.
    """
    rows = view.rows
    if len(rows) >= height:
        rows = tuple(row for row in rows if row.outcomes is not None or row.faults or row.crowd) or rows[:1]
    room = height - 1 if height >= _ALWAYS_AXIS_ROWS else height
    if len(rows) > room:
        worst = sorted(rows, key=lambda row: -row.totals.failed - row.totals.wrong)[: room - 1]
        kept = {row.region for row in worst}
        rest = [row for row in rows if row.region not in kept]
        name = tr("timeline.more-regions", count=len(rest)) if kept else tr("forecast.all")
        rows = (*(row for row in rows if row.region in kept), _pool(rest, name))
    if len(rows) < height or not view.faults:
        return replace(view, rows=rows)
    return replace(view, rows=tuple(replace(row, faults=(*row.faults, *view.faults)) for row in rows), faults=())


def share_rows(
    height: int, unplaced: int, wanted: Sequence[int], is_empty: Sequence[bool], *, wants_legend: bool
) -> ChartRows:
    """`unplaced` and `wanted` are the lanes in which no faults would overlap: those of no region, and each region's.

    A region whose row `is_empty` gets its lanes last, because its faults cover nothing there.
    """
    spare = height - len(wanted) - 1
    if spare < 0:
        return ChartRows(0, (0,) * len(wanted), has_axis=False, has_legend=False)
    needs = [unplaced, *wanted]
    granted = [0] * len(needs)
    most_crowded = [0, *sorted(range(1, len(needs)), key=lambda index: (is_empty[index - 1], -needs[index]))]
    may_have_legend = wants_legend and spare > 1  # the first fault would take a single row from it
    has_legend = False
    for lane in range(LANES_MAX):
        for index in most_crowded:
            if spare and needs[index] > lane:
                granted[index] += 1
                spare -= 1
        if spare and may_have_legend and not has_legend:
            has_legend = True
            spare -= 1
    lanes = granted[1:]
    if wants_legend and lanes.count(0) <= spare:
        lanes = [max(1, count) for count in lanes]
    return ChartRows(granted[0], tuple(lanes), has_axis=True, has_legend=has_legend)


def _pool(rows: Sequence[TimelineRow], name: str) -> TimelineRow:
    """Return one row for several regions, whose faults keep their regions' names."""
    faults = []
    for row in rows:
        for fault in row.faults:
            full, _, tag = fault.labels
            faults.append(fault._replace(labels=(full, full, tag)))
    outcomes = [row.outcomes for row in rows if row.outcomes is not None]
    return TimelineRow(
        "",
        tuple(sorted(dict.fromkeys(faults), key=lambda fault: fault.begins.low)),
        add_outcomes(outcomes) if outcomes else None,
        title=name,
    )
