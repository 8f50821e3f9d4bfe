"""A set that remembers how often it was given each element."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Set


class CountedSet(frozenset[int]):
    """Compares and combines like any set. Only `count_in` shows the repeats."""

    counts: Counter[int]

    def __new__(cls, elements: Iterable[int] = ()) -> CountedSet:
        counts = Counter(iter(elements))  # of a mapping, count the keys
        counted = super().__new__(cls, counts)
        counted.counts = counts
        return counted


def count_in(elements: Set[int], element: int) -> int:
    """Return how often a set was given an element. A plain set has each of its elements once."""
    return elements.counts[element] if isinstance(elements, CountedSet) else int(element in elements)
