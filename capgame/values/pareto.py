"""The Pareto frontier of uptime and correctness."""

from __future__ import annotations

from collections.abc import Callable, Iterable


def pareto_frontier[T](items: Iterable[T], position: Callable[[T], tuple[float, float]]) -> list[T]:
    """Return the items that no other beats, by rising uptime. Of equal items, the first stays.

    `position` gives an item's uptime and correctness.
    """
    frontier: list[T] = []
    for item in sorted(items, key=lambda item: position(item)[::-1], reverse=True):
        if not frontier or position(item)[0] > position(frontier[-1])[0]:
            frontier.append(item)
    return frontier
