"""The markers in the timeline's lane of moves: those made and those planned."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum

from capgame.i18n import join_sentences, tr
from capgame.sim.moves.attention import Attention
from capgame.sim.moves.plan import MovePlan
from capgame.sim.moves.verbs import Move
from capgame.values.units import format_instant
from capgame.views.forecast.obstacles import PlanObstacle


class MarkerKind(Enum):
    DONE = "done"
    PENDING = "pending"
    PLANNED = "planned"
    FAILING = "failing"
    DOUBTFUL = "doubtful"  # it may fail, or its node is in another region now


@dataclass(frozen=True, slots=True)
class MoveMarker:
    at: int
    move: Move
    kind: MarkerKind
    index: int | None = None  # in the plan
    selected: bool = False
    warning: str = ""  # why it will or may fail


@dataclass(frozen=True, slots=True)
class PlanView:
    markers: tuple[MoveMarker, ...]
    attention: str  # "needs 2 of 3 ◆"; empty if no move is waiting
    shortage: str = ""  # a sentence on the first move that can't be paid for

    @property
    def warning(self) -> str:
        """What is wrong with the selected move, or else the plan's shortage of attention."""
        return (self.selected.warning if self.selected else "") or self.shortage

    @property
    def has_moves(self) -> bool:
        return any(marker.index is not None for marker in self.markers)

    @property
    def selected(self) -> MoveMarker | None:
        return next((marker for marker in self.markers if marker.selected), None)


def plan_view(
    plan: MovePlan,
    attention: Attention,
    selected: int | None,
    obstacles: Mapping[int, PlanObstacle],
    relocations: Mapping[str, str],
) -> PlanView:
    """Return a marker for each waiting move. `relocations` says, by a kept move's text, where its nodes have gone."""
    need, markers = plan.attention_need(attention), []
    for index, entry in plan.waiting.items():
        kind, warning = MarkerKind.PLANNED, ""
        if index in need.short:
            kind, warning = MarkerKind.FAILING, tr("planner.short", move=describe_timed_move(*entry))
        elif obstacle := obstacles.get(index):
            kind = MarkerKind.FAILING if obstacle.is_certain else MarkerKind.DOUBTFUL
            message = "planner.will-fail" if obstacle.is_certain else "planner.may-fail"
            warning = tr(message, why=obstacle.reason)
        if relocation := relocations.get(entry[1].text):
            kind = MarkerKind.DOUBTFUL if kind is MarkerKind.PLANNED else kind
            warning = join_sentences(relocation, warning)
        markers.append(MoveMarker(*entry, kind, index, index == selected, warning))
    needs = tr("planner.needs", needed=need.needed, available=need.available) if need.needed else ""
    shortage = next((marker.warning for marker in markers if marker.index in need.short), "")
    return PlanView(tuple(markers), needs, shortage)


def describe_timed_move(at: int, move: Move) -> str:
    return tr("planner.move-at", move=move.text, at=format_instant(at))
