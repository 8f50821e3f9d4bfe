"""Dropping unacknowledged register updates that cannot affect the verdict.

A crashed client leaves an update that may take effect at any later time, and long histories have many. Two rules remove
nearly all of them:

1. If its value was never read or expected, and no cas responded "differs", the update is unobservable.
2. Between two definite operations, at most one of a group of equivalent updates is needed. So it is enough to keep as
   many as there are definite operations, and the earliest can stand in for the others.

Complexity: O(operations).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Hashable, Sequence
from typing import Any

from capgame.checkers.events import group_by_key
from capgame.checkers.history.operation import Completion, Operation
from capgame.values.sequential import CAS, READ

UNOBSERVED = object()  # stands for any value that was never read or expected
DEFINITE_COMPLETIONS = (Completion.OK, Completion.FAIL)


def prune_key(operations: Sequence[Operation], busy: Container[int] = ()) -> list[Operation]:
    """Prune the operations of one key, given in invocation order.

    Updates of `busy` processes are kept, because rule 2 does not hold if session order matters.
    """
    uncertain = [
        op for op in operations if op.completion not in DEFINITE_COMPLETIONS and not op.no and op.process not in busy
    ]
    if not uncertain:
        return list(operations)
    prunable = _prunable_ids(uncertain, operations)
    return [op for op in operations if op.id not in prunable]


def prune_history(operations: Sequence[Operation], keep: Container[int] = ()) -> list[Operation]:
    """Prune all keys. An update is kept if its process has other operations, or if its id is in `keep`."""
    operation_counts = Counter(op.process for op in operations)
    busy = {process for process, times in operation_counts.items() if times > 1}
    busy |= {op.process for op in operations if op.id in keep}
    kept = [op for ops in group_by_key(operations).values() for op in prune_key(ops, busy)]
    return sorted(kept, key=lambda op: op.called)


def _prunable_ids(uncertain: Sequence[Operation], operations: Sequence[Operation]) -> set[int]:
    """Return the ids of the `uncertain` operations that nobody can have observed, or that earlier ones stand in for."""
    definite_count = len([op for op in operations if op.completion is Completion.OK or op.no])
    differed = any(op.no for op in operations)
    observed = {op.value if op.f == READ else op.value[0] for op in operations if op.f in (READ, CAS)}
    prunable: set[int] = set()
    group_sizes: dict[Hashable, int] = {}
    for op in uncertain:
        written: Any = op.value[1] if op.f == CAS else op.value
        is_observed = written in observed
        if op.f == READ or not (is_observed or differed):  # rule 1
            prunable.add(op.id)
            continue
        expected = op.value[0] if op.f == CAS else None
        group = (op.f, op.value) if is_observed else (op.f, expected, UNOBSERVED)
        size = group_sizes.get(group, 0) + 1
        group_sizes[group] = size
        if size > definite_count:  # rule 2
            prunable.add(op.id)
    return prunable
