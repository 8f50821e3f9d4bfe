"""A played run as the inputs that repeat it, and the moments in it."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from capgame.game.config import RunConfig
from capgame.game.headless import RunChoices, build_move_script
from capgame.game.runs import PlannedRun
from capgame.game.script import TimedMoves
from capgame.game.session import Session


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
    def of(cls, run: PlannedRun, stopped_us: int | None = None) -> RewindableRun:
        """Build a run that lasts until `stopped_us`, or to the end of the level. May raise BadInput."""
        config = run.config()
        until = run.loaded_level.duration_us if stopped_us is None else stopped_us
        return cls(config, tuple(build_move_script(config, run.choices.moves)), until)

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
