"""The last attempts at each night, for as long as the game is open."""

from __future__ import annotations

from collections.abc import Hashable, Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from capgame.values.seed import canonical_seed

if TYPE_CHECKING:
    from capgame.game.past import RewindableRun
    from capgame.game.results.schema import RunResult
    from capgame.game.script import TimedMoves
    from capgame.levels.level import Level
    from capgame.levels.placement import Placement

_NightKey = tuple[str, str, str]  # the level's hash, the seed and any forced cause


@dataclass(frozen=True, slots=True)
class Retry:
    """What a new attempt takes over from earlier ones at its night."""

    moves: TimedMoves = ()
    seen_us: int = 0  # how far the player has been into the night, with any strategy
    selected: int = 0  # the index of the move that they changed last
    # By a move's text, the placement under which the player chose it. That is empty if the level has none.
    placements: Mapping[str, Placement] = field(default_factory=dict, hash=False)

    def placements_still_waiting(self, moves: TimedMoves, now_us: int) -> dict[str, Placement]:
        """Return the `placements` of those of `moves` that are unchanged since this plan, and not yet due."""
        waiting = (move for at, move in moves if at >= now_us and (at, move) in self.moves)
        return {move.text: self.placements[move.text] for move in waiting}


class LastAttempts:
    def __init__(self) -> None:
        self._plans: dict[tuple[*_NightKey, str], Retry] = {}
        self._seen_us: dict[_NightKey, int] = {}
        self._results: dict[_NightKey, RunResult] = {}
        self._designs: dict[_NightKey, dict[Hashable, RunResult]] = {}

    def retry(
        self, level: Level, night: str, offer: str, best: RewindableRun | None = None, *, from_best: bool = False
    ) -> Retry:
        """The level's `best` run comes from the save, and counts as the earliest attempt at its night."""
        key = _key(level, night)
        plan, seen_us = self._plans.get((*key, offer)), self._seen_us.get(key, 0)
        if best is not None and _key(level, best.config.seed) == key:
            seen_us = level.duration_us
            if best.config.offer.name == offer and (from_best or plan is None):
                moves = tuple((at, replace(move, at=None)) for at, move in best.moves)
                plan = Retry(moves, placements={move.text: best.config.placement for _, move in moves})
        return replace(plan or Retry(), seen_us=seen_us)

    def result(self, level: Level, night: str) -> RunResult | None:
        """Return the last attempt that was played to its end, with any strategy."""
        return self._results.get(_key(level, night))

    def designs(self, level: Level, night: str) -> list[RunResult]:
        """Return the best result with each strategy and set of knobs; none if the level has no placement."""
        return list(self._designs.get(_key(level, night), {}).values())

    def set_plan(self, level: Level, night: str, offer: str, moves: TimedMoves, placement: Placement) -> None:
        """Make the moves of an earlier, finished run the plan for the next attempt with its offer."""
        key = _key(level, night)
        self._seen_us[key] = level.duration_us
        self._plans[*key, offer] = Retry(moves, placements={move.text: placement for _, move in moves})

    def record(
        self,
        level: Level,
        night: str,
        offer: str,
        moves: TimedMoves,
        until_us: int,
        result: RunResult | None = None,
        *,
        placement: Placement = (),
        kept: Retry | None = None,
    ) -> None:
        """An abandoned attempt has no result. It keeps the earlier moves if it has none.

        Those of the `kept` moves that it never reached still belong to the placement under which they were chosen.
        """
        key, before = _key(level, night), self.retry(level, night, offer)
        self._seen_us[key] = max(before.seen_us, min(until_us, level.duration_us))
        if result is not None:
            self._results[key] = result
        if result is not None and placement:
            designs = self._designs.setdefault(key, {})
            design = offer, tuple(result.knobs.items())
            if design not in designs or result.score >= designs[design].score:
                designs[design] = result
        if result is not None or moves:
            changed = (index for index, move in enumerate(moves) if move not in before.moves)
            selected = next(changed, min(before.selected, len(moves) - 1))
            placements = {move.text: placement for _, move in moves}
            if result is None and kept is not None:
                placements |= kept.placements_still_waiting(moves, until_us)
            self._plans[*key, offer] = Retry(moves, selected=selected, placements=placements)


def _key(level: Level, night: str) -> _NightKey:
    return level.hash, canonical_seed(night or level.seed), level.forced.name if level.forced else ""
