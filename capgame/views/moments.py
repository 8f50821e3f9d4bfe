"""The moments of a played run that the player can jump to: events, pages, wrong answers and moves."""

from __future__ import annotations

from collections.abc import Iterable
from enum import Enum, auto

from capgame.game.past import Moment, RewindableRun
from capgame.views.shift.view import ShiftView


class MomentKind(Enum):
    """The kinds of moment that the player can step between."""

    EVENT = auto()  # any of the kinds below, or any other pager line
    PAGE = auto()
    WRONG = auto()  # a wrong answer
    MOVE = auto()


def moments_of_kind(
    past: RewindableRun, final_view: ShiftView, kind: MomentKind, wrong_times: Iterable[int] = ()
) -> list[Moment]:
    """Return the moments of one kind, in order.

    `final_view` is the view at the end of the run. `wrong_times` are needed because the pager logs only
    the first wrong answer of each kind.
    """
    moves = [Moment(at, index) for index, (at, _) in enumerate(past.moves)]
    if kind is MomentKind.MOVE:
        return moves
    log_kinds = {MomentKind.PAGE: ("fault",), MomentKind.WRONG: ("wrong",)}.get(kind)
    moments = {past.moment(line.at) for line in final_view.log if log_kinds is None or line.kind in log_kinds}
    if kind is MomentKind.WRONG:
        moments |= {past.moment(at) for at in wrong_times}
    if kind is MomentKind.EVENT:
        moments |= {past.moment(fault.begins) for fault in final_view.faults if fault.begins <= past.until}
        if final_view.is_experiment:
            moments |= {past.moment(request.at) for request in past.config.level.requests if request.at <= past.until}
        moments |= {*moves, past.moment(0), past.last}
    return sorted(moments)
