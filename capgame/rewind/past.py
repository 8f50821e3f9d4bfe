"""A played run and the moments in it that the player can jump to: events, pages, wrong answers and moves."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from enum import Enum
from typing import NamedTuple

from capgame.game.config import RunConfig
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.trials.snapshots import TimedMoves
from capgame.views.shift.view import ShiftView


class Moment(NamedTuple):
    """A time in microseconds and the number of moves submitted by then.

    The count distinguishes the moments between several moves made at the same time.
    """

    at: int
    move_count: int


class RewindableRun(NamedTuple):
    """Everything needed to replay a run up to the time `until`."""

    config: RunConfig
    moves: TimedMoves
    until: int

    @classmethod
    def of(cls, level: Level, choices: RunChoices, stopped_us: int | None = None) -> RewindableRun:
        """Build a run that lasts until `stopped_us`, or to the end of the level. May raise BadInput."""
        config = choices.config(level)
        until = level.duration_us if stopped_us is None else stopped_us
        return cls(config, tuple(build_move_script(config, choices.moves)), until)

    @property
    def choices(self) -> RunChoices:
        config, values = self.config, self.config.knob_texts
        knobs = tuple((name, values[name]) for name in config.level.plan_knobs if name in values)
        return RunChoices(
            config.offer.name, config.seed, knobs, tuple(replace(move, at=at).line for at, move in self.moves)
        )

    @property
    def last(self) -> Moment:
        return Moment(self.until, len(self.moves))

    def moment(self, at: int) -> Moment:
        """Return the moment at time `at`, before any move made then. At or after the end, return the final moment."""
        if at >= self.until:
            return self.last
        return Moment(max(0, at), sum(submitted_at < at for submitted_at, _ in self.moves))


def submitted_moves(session: Session) -> TimedMoves:
    return tuple((record.at, record.move) for record in session.operator.records)


class MomentKind(Enum):
    """The kinds of moment that the player can step between."""

    EVENT = "event"  # any of the kinds below, or any other pager line
    PAGE = "page"
    WRONG = "wrong answer"
    MOVE = "move"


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
