"""Helpers for ordering, grouping and classifying the operations of a history."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator
from typing import Final

from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.values.applied_attempts import AppliedAttempts


def iter_events(operations: Iterable[Operation], until: int = sys.maxsize) -> Iterator[tuple[bool, Operation]]:
    """Yield `(True, op)` for each invocation and `(False, op)` for each completion before event `until`, in order.

    An operation that never returned has only an invocation.
    """
    ops = list(operations)
    span = 2 * len(ops)  # each event is encoded as one integer, because those sort much faster than tuples
    codes = [op.called * span + 2 * index + 1 for index, op in enumerate(ops)]
    codes += [op.returned * span + 2 * index for index, op in enumerate(ops) if op.returned is not None]
    codes.sort()
    last = until * span
    for code in codes:
        if code >= last:
            return
        index, called = divmod(code % span, 2)
        yield called == 1, ops[index]


def group_by_key(operations: Iterable[Operation]) -> dict[str, list[Operation]]:
    """Group operations by key, with the keys in order of first use."""
    keys: dict[str, list[Operation]] = {}
    for op in operations:
        ops = keys.get(op.key)
        if ops is None:
            ops = keys[op.key] = []
        ops.append(op)
    return keys


def took_effect(op: Operation) -> bool:
    """Return whether a completed operation certainly took effect."""
    return op.completion is OK and not op.no


def further_attempts(update: Operation, applied: AppliedAttempts | None) -> int:
    """Return how often an update may have been applied, apart from the attempt that its completion describes."""
    if applied is None:
        return update.anew
    count = applied.count(update.id)
    return min(update.anew, count if update.no else max(0, count - 1))


def had_no_effect(op: Operation) -> bool:
    """Return whether a completed update certainly had no effect.

    If it was resent as a new request, a negative response covers only the last attempt.
    """
    return op.completion is FAIL or (bool(op.no) and not op.anew)


def precedes(first: Operation, second: Operation) -> bool:
    """Return whether `first` had completed when `second` was invoked."""
    return first.returned is not None and first.returned < second.called


NEVER: Final = sys.maxsize  # the return index of an operation that has not returned
