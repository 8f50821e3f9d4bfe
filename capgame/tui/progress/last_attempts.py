"""The last attempts at each night, for as long as the game is open."""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.values.seed import canonical_seed

if TYPE_CHECKING:
    from capgame.game.results.schema import RunResult
    from capgame.levels.level import Level
    from capgame.rewind.snapshots import TimedMoves


class LastAttempts:
    def __init__(self) -> None:
        self._moves: dict[tuple[str, str, str], TimedMoves] = {}
        self._results: dict[tuple[str, str], RunResult] = {}

    def moves(self, level: Level, night: str, offer: str) -> TimedMoves:
        return self._moves.get((*_key(level, night), offer), ())

    def result(self, level: Level, night: str) -> RunResult | None:
        """Return the last attempt that was played to its end, with any strategy."""
        return self._results.get(_key(level, night))

    def record(self, level: Level, night: str, offer: str, moves: TimedMoves, result: RunResult | None = None) -> None:
        """An abandoned attempt has no result. It keeps the earlier moves if it has none."""
        if result is not None:
            self._results[_key(level, night)] = result
        if result is not None or moves:
            self._moves[*_key(level, night), offer] = moves


def _key(level: Level, night: str) -> tuple[str, str]:
    return level.hash, canonical_seed(night or level.seed)
