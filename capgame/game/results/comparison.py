"""Compares two runs: where they diverge, and which did better."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest
from typing import NamedTuple

from capgame.game.results.schema import RunResult
from capgame.values.seed import canonical_seed


def first_difference(one: Sequence[object], other: Sequence[object]) -> int | None:
    """Return the first index at which the sequences differ or one of them ends, or None if they are equal."""
    pairs = enumerate(zip_longest(one, other))
    return next((index for index, (left, right) in pairs if left != right), None)


def divergence_time(one: Sequence[tuple[int, object]], other: Sequence[tuple[int, object]], until: int) -> int:
    """Return the time of the first difference between two lists of (time, move), or `until` if they are equal.

    Only a move can make two runs with the same seed and plan diverge.
    """
    index = first_difference(one, other)
    return until if index is None else min(moves[index][0] for moves in (one, other) if index < len(moves))


class RunComparison(NamedTuple):
    """Two results side by side. Numeric differences are `new` minus `old`."""

    old: RunResult
    new: RunResult

    @property
    def apart(self) -> tuple[str, ...]:
        """The inputs that differ, out of "level", "night", "cause", "strategy" and "knobs", in that order."""
        old, new = self
        differs = {
            "level": old.level != new.level,
            "night": canonical_seed(old.seed) != canonical_seed(new.seed),
            "cause": old.cause != new.cause and canonical_seed(old.seed) == canonical_seed(new.seed),
            "strategy": old.offer != new.offer,
            "knobs": old.knobs != new.knobs,
        }
        return tuple(name for name, differ in differs.items() if differ)

    @property
    def differs_in_a_scenario(self) -> bool:
        """Whether any scenario of a drill differs. `second` compares only the worst."""
        old, new = ([scenario.digest for scenario in result.scenarios] for result in self)
        return old != new

    @property
    def second(self) -> int | None:
        """The second, counted from 1, in which the digests first differ; None if the runs are identical."""
        if self.old.digest == self.new.digest:
            return None
        index = first_difference(self.old.digests, self.new.digests)
        return 1 + (len(self.new.digests) if index is None else index)
