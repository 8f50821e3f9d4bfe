"""Finding the fewest operations whose amounts explain a gap in a total.

A total does not reveal which parts are missing, but it does show how few could be. Blaming more could not be proved.
Among equal solutions, earlier candidates are preferred.

Complexity: subset sum is NP-complete. Dynamic programming takes O(n x most) for integers, and O(n) if all amounts are
equal. Beyond `MAX_WORK`, callers fall back to taking the largest amounts first.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

MAX_WORK = 1_000_000  # candidates times partial sums; about half a second

type WeightedItems[Item] = Sequence[tuple[Any, Item]]  # (positive amount, item)


def smallest_subset_within[Item](candidates: WeightedItems[Item], least: Any, most: Any) -> list[Item] | None:
    """Return the fewest items whose sum is between `least` (positive) and `most`. None if there are none, or it is too
    slow.
    """
    amounts = {amount for amount, _ in candidates}
    if len(amounts) == 1:
        return _subset_of_equal_amounts(candidates, next(iter(amounts)), least, most)
    reached: dict[Any, tuple[int, Any]] = {0: (0, None)}  # sum -> (item count, linked list of the items)
    work = 0
    for amount, item in candidates:
        work += len(reached)
        if work > MAX_WORK:
            return None
        for total, (count, chain) in list(reached.items()):
            new_total = total + amount
            if new_total <= most and (new_total not in reached or reached[new_total][0] > count + 1):
                reached[new_total] = count + 1, (item, chain)
    fitting = [solution for total, solution in reached.items() if total >= least]
    return _linked_list_items(min(fitting, key=lambda solution: solution[0])[1]) if fitting else None


def smallest_subset_reaching[Item](candidates: WeightedItems[Item], least: Any) -> list[Item]:
    """Return the fewest items whose sum is at least `least`, or all of them if that is impossible."""
    taken, total = [], 0
    for amount, item in sorted(candidates, key=lambda weighed: -weighed[0]):
        if total >= least:
            break
        taken.append(item)
        total += amount
    return taken


def _subset_of_equal_amounts[Item](
    candidates: WeightedItems[Item], amount: Any, low: Any, high: Any
) -> list[Item] | None:
    count = int(low // amount) + (low % amount > 0)
    if count > len(candidates) or count * amount > high:
        return None
    return [item for _, item in candidates[:count]]


def _linked_list_items(chain: Any) -> list[Any]:
    items = []
    while chain is not None:
        item, chain = chain
        items.append(item)
    return items[::-1]
