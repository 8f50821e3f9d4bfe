"""A run's moves as marks on a timeline. Refused moves are left out, and a free undo only ends an earlier mark."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.game.results.schema import RunResult
from capgame.i18n import tr
from capgame.sim.moves.plan import switch_ends

NAMED_FAILOVERS_MAX = 2  # a cluster that flaps would fill the page with labels


@dataclass(frozen=True, slots=True)
class LaneMark:
    at_us: int
    label: str
    until_us: int | None = None  # for a switch, such as a freeze: when it was undone, or the end of the shift
    is_automatic: bool = False  # the cluster did it by itself


@dataclass(frozen=True, slots=True)
class Lane:
    name: str
    marks: tuple[LaneMark, ...]
    is_own: bool = False


def lane_marks(result: RunResult, duration_us: int) -> tuple[LaneMark, ...]:
    """Return the timeline's marks for moves and automatic failovers. A free undo only ends its move's span."""
    played = result.moves_done
    times = {index: move.at_us for index, move in enumerate(played)} | {None: result.stopped_us or duration_us}
    ends = switch_ends([entry.move for entry in played])
    marks = [
        LaneMark(entry.at_us, entry.move.text, times[ends[index]] if index in ends else None)
        for index, entry in enumerate(played)
        if entry.move.cost or index not in ends.values()
    ]
    failovers = [change for change in result.takeovers if change.automatic]
    for index, change in enumerate(failovers):
        label = tr("account.lane-failover", node=change.node) if index < NAMED_FAILOVERS_MAX else ""
        marks.append(LaneMark(change.at_us, label, is_automatic=True))
    return tuple(marks)
