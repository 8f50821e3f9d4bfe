"""The last attempt at each night with each strategy, for as long as the game is open."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from capgame.values.seed import canonical_seed

if TYPE_CHECKING:
    from capgame.levels.level import Level
    from capgame.rewind.snapshots import TimedMoves


class LastAttempt(NamedTuple):
    moves: TimedMoves = ()
    score: int | None = None  # of the last attempt that was played to its end


class LastAttempts:
    def __init__(self) -> None:
        self._attempts: dict[tuple[str, str, str], LastAttempt] = {}

    def get(self, level: Level, night: str, offer: str) -> LastAttempt:
        return self._attempts.get(_key(level, night, offer), LastAttempt())

    def record(self, level: Level, night: str, offer: str, attempt: LastAttempt) -> None:
        """An abandoned attempt keeps the earlier score, and the earlier moves if it has none."""
        if attempt.score is None:
            earlier = self.get(level, night, offer)
            attempt = earlier._replace(moves=attempt.moves or earlier.moves)
        self._attempts[_key(level, night, offer)] = attempt


def _key(level: Level, night: str, offer: str) -> tuple[str, str, str]:
    return level.hash, canonical_seed(night or level.seed), offer
