"""A run's moves as marks on a timeline. Refused moves are left out, and a free undo only ends an earlier mark."""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.game.results.schema import RunResult
from capgame.i18n import tr
from capgame.moves import Move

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
    marks: list[LaneMark] = []
    switches: dict[tuple[str, ...], int] = {}  # the index of each mark that is still open
    for played in result.moves_done:
        move = played.move
        if (index := switches.pop(_switch(move), None)) is not None:
            marks[index] = replace(marks[index], until_us=played.at_us)
            if not move.cost:
                continue
        is_switch = bool(move.cost and (move.row.sets or move.row.free_reset))
        if is_switch:
            switches[_switch(move)] = len(marks)
        marks.append(LaneMark(played.at_us, move.text, (result.stopped_us or duration_us) if is_switch else None))
    failovers = [change for change in result.takeovers if change.automatic]
    for index, change in enumerate(failovers):
        label = tr("diagnosis.lane-failover", node=change.node) if index < NAMED_FAILOVERS_MAX else ""
        marks.append(LaneMark(change.at_us, label, is_automatic=True))
    return tuple(marks)


def _switch(move: Move) -> tuple[str, ...]:
    return move.row.origin.name, *move.args[:1]
