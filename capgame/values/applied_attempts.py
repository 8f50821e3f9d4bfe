"""How many attempts of each update the replicas have applied, where clients send every retry as a new request.

The simulator records it, so that the checker of a sum allows only for the repeats that happened. No protocol may act
on it.
"""

from __future__ import annotations

from collections import Counter


class AppliedAttempts:
    """Counts an attempt from the moment that the first replica applies it, even if a failover discards it later."""

    def __init__(self) -> None:
        self._identities: set[int] = set()
        self._counts = Counter[int]()
        self.operation_ids: list[int] = []  # one for each attempt, in the order in which they were applied

    def record(self, identity: int, op_id: int) -> None:
        """Record that a replica applies this attempt of an operation, unless another replica already has."""
        if identity not in self._identities:
            self._identities.add(identity)
            self._counts[op_id] += 1
            self.operation_ids.append(op_id)

    def count(self, op_id: int) -> int:
        return self._counts[op_id]
