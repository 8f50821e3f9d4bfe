"""Finding the operations to blame in a non-linearizable history: the same ones that an online checker would blame.

An online checker blames the first completion after which no order explains the history. More completions can only rule
out more orders, so a binary search finds it. The search starts at `furthest`, because the failed search of the whole
history explained everything that returned earlier.

1. A blamed read is dropped. A blamed update gets an unknown outcome, as it had while pending, and a blamed cas becomes
   a write. For example, if a cas on each side of a partition replaces the same value, the second is blamed; if its
   value survives, later reads of it are not.
2. The choice is greedy, not minimal: undoing one choice would change later ones.

Complexity: O(log n) searches per anomaly, up to the budget or `MAX_BLAMED` anomalies.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from capgame.checkers.budget import BudgetExhausted, CheckBudget
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.search.calls import SearchCall, calls_known_at
from capgame.checkers.search.order_search import OrderSearch
from capgame.checkers.verdict import Verdict
from capgame.i18n import tr
from capgame.values.sequential import CAS, READ_OPERATIONS, WRITE

MAX_BLAMED = 100
BoundSearchFactory = Callable[[Sequence[SearchCall]], OrderSearch]


def blame_operations(
    operations: Sequence[Operation], initial: Any, start_search: BoundSearchFactory, budget: CheckBudget, furthest: int
) -> Iterator[tuple[Operation, list[Operation]]]:
    """Yield each blamed operation of a non-linearizable key, with the history as it stood at that point.

    Raises BudgetExhausted if it has to stop early.
    """
    kept = {op.id: op for op in operations}
    for _ in range(MAX_BLAMED):
        event = _first_impossible_event(list(kept.values()), initial, start_search, budget, furthest)
        op = next(op for op in kept.values() if op.returned == event)
        yield op, list(kept.values())
        exclude_operation(kept, op)
        search = run_search(list(kept.values()), initial, start_search, budget)
        if search.verdict is Verdict.VALID:
            return
        furthest = search.furthest
    raise BudgetExhausted(tr("checkers.most-charged", most=MAX_BLAMED))


def exclude_operation(kept: dict[int, Operation], op: Operation) -> None:
    """Update `kept` as if the operation's response had never arrived."""
    if op.f in READ_OPERATIONS:
        del kept[op.id]
    else:
        kept[op.id] = with_unknown_outcome(op)


def with_unknown_outcome(op: Operation) -> Operation:
    """Return the update with an unknown outcome and no precondition."""
    if op.f == CAS and op.completion is Completion.OK and not op.no:
        return replace(op, f=WRITE, value=op.value[1], completion=Completion.INFO)
    return replace(op, completion=Completion.INFO, no="")


def _first_impossible_event(
    operations: list[Operation], initial: Any, start_search: BoundSearchFactory, budget: CheckBudget, furthest: int
) -> int:
    """Return the first event at which no order explains the history. Raises BudgetExhausted."""
    returns = sorted(op.returned for op in operations if op.returned is not None)
    low, high, stride = bisect_left(returns, furthest), len(returns) - 1, 0
    while low < high:  # galloping search: it is nearly always one of the first candidates
        middle = min(low + stride, (low + high) // 2)
        if run_search(operations, initial, start_search, budget, returns[middle]).verdict is Verdict.VALID:
            low, stride = middle + 1, 2 * stride + 1
        else:
            high = middle
    return returns[low]


def run_search(
    operations: list[Operation],
    initial: Any,
    start_search: BoundSearchFactory,
    budget: CheckBudget,
    now: int | None = None,
) -> OrderSearch:
    """Search the history as known at event `now` until there is a verdict. Raises BudgetExhausted."""
    calls = calls_known_at(operations, initial) if now is None else calls_known_at(operations, initial, now)
    search = start_search(list(calls))
    search.run(budget.steps + 1)
    budget.step(search.steps + 1)
    if search.verdict is None:
        budget.spent = True
        raise BudgetExhausted(tr("checkers.steps-spent"))
    return search
