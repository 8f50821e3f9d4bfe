"""Random choices for case generation, built on a single stream of floats."""

from __future__ import annotations

from bisect import bisect
from collections.abc import Callable, Mapping, Sequence
from itertools import accumulate


class CaseRng:
    """Makes choices from `draw`, which returns floats in [0, 1)."""

    def __init__(self, draw: Callable[[], float]) -> None:
        self.draw = draw

    def between(self, low: int, high: int) -> int:
        """Return an integer from `low` to `high`, inclusive."""
        return low + int(self.draw() * (high - low + 1))

    def choice[T](self, items: Sequence[T]) -> T:
        return items[self.between(0, len(items) - 1)]

    def weighted[T](self, weights: Mapping[T, float]) -> T:
        totals = list(accumulate(weights.values()))
        return list(weights)[bisect(totals, self.draw() * totals[-1], hi=len(totals) - 1)]

    def sample[T](self, items: Sequence[T], count: int) -> list[T]:
        """Return up to `count` items, in their original order."""
        rest = list(range(len(items)))
        taken = sorted(rest.pop(self.between(0, len(rest) - 1)) for _ in range(min(count, len(rest))))
        return [items[index] for index in taken]

    def chance(self, percent: int) -> bool:
        return self.between(1, 100) <= percent
