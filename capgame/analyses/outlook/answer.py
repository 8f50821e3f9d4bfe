"""The question that an outlook answers, and its answer."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from capgame.game.config import RunConfig
from capgame.game.session import Session
from capgame.sim.moves import Move
from capgame.sim.moves.plan import TimedMove


@dataclass(frozen=True, slots=True)
class OutlookQuery:
    """A moment of a run, and the move that the player is considering there."""

    config: RunConfig
    moves: tuple[TimedMove, ...]  # those that were accepted
    now: int
    seen_us: int = 0  # how far an earlier attempt has shown the night
    move: Move | None = None

    @classmethod
    def of(cls, session: Session, move: Move | None = None, seen_us: int = 0) -> OutlookQuery:
        """Return the query for the present moment of a session."""
        moves = tuple((record.at, record.move) for record in session.operator.records if record.accepted)
        return cls(session.config, moves, session.now, seen_us, move)


@dataclass(frozen=True, slots=True)
class ProductOutlook:
    """What one product has spent by the end."""

    failed: Decimal  # of the uptime budget
    charged: Decimal  # of the correctness budget
    charges: tuple[tuple[str, Decimal], ...]  # the kind and the price of each
    broken: tuple[str, ...]  # the names of the broken contracts


@dataclass(frozen=True, slots=True)
class Outlook:
    """How the night would end, and what had to be assumed to say so."""

    products: tuple[ProductOutlook, ...]  # in the level's order
    clean_up: tuple[TimedMove, ...] = ()  # the moves that it assumes
    is_estimate: bool = False  # the player's knowledge of the faults or the crowds has gaps
    has_open_end: bool = False  # a present fault has no announced end, so it is assumed to last
    assumes_steady_crowds: bool = False  # no crowd is forecast, so all are assumed to stay as they are
    until_us: int | None = None  # where it stops, if a fault without an announced end begins there
    failure: str = ""  # why the considered move is refused or fails
    splits: bool = False  # just after that move, several nodes act as leaders; see `_has_several_leaders`
