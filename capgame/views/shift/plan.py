"""The markers in the timeline's lane of moves: those made, those planned, and the last attempt's."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum

from capgame.i18n import tr
from capgame.moves.attention import Attention
from capgame.moves.plan import MovePlan, TimedMove
from capgame.moves.verbs import Move
from capgame.values.units import format_instant


class MarkerKind(Enum):
    DONE = "done"
    PENDING = "pending"
    PLANNED = "planned"
    UNAFFORDABLE = "unaffordable"
    OUTLINE = "outline"  # a move of the last attempt


@dataclass(frozen=True, slots=True)
class MoveMarker:
    at: int
    move: Move
    kind: MarkerKind
    index: int | None = None  # in the plan
    selected: bool = False


@dataclass(frozen=True, slots=True)
class PlanView:
    markers: tuple[MoveMarker, ...]
    attention: str  # "needs 2 of 3 ◆"; empty if no move is waiting
    shortage: str  # a sentence on the first move that can't be paid for

    @property
    def has_moves(self) -> bool:
        return any(marker.index is not None for marker in self.markers)

    @property
    def has_outlines(self) -> bool:
        return any(marker.kind is MarkerKind.OUTLINE for marker in self.markers)

    @property
    def selected(self) -> MoveMarker | None:
        return next((marker for marker in self.markers if marker.selected), None)


def plan_view(plan: MovePlan, attention: Attention, selected: int | None, outlines: Sequence[TimedMove]) -> PlanView:
    need = plan.attention_need(attention)
    markers = [
        MoveMarker(
            *entry, MarkerKind.UNAFFORDABLE if index in need.short else MarkerKind.PLANNED, index, index == selected
        )
        for index, entry in plan.waiting.items()
    ]
    return PlanView(
        (*markers, *(MoveMarker(*entry, MarkerKind.OUTLINE) for entry in outlines)),
        tr("planner.needs", needed=need.needed, available=need.available) if need.needed else "",
        tr("planner.short", move=describe_timed_move(*plan.moves[need.short[0]])) if need.short else "",
    )


def describe_timed_move(at: int, move: Move) -> str:
    return tr("planner.move-at", move=move.text, at=format_instant(at))
