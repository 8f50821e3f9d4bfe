"""What a history alone proves about the order of a register's writes.

Real servers and a user's own strategy record no order, so the checker guesses that of overlapping writes from the first
read. It may then charge a read that returned the later write, so a charge is no proof that the read's node was behind.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Sequence
from typing import Any

from capgame.checkers.events import took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.registers.diagnosis import written_value
from capgame.values.sequential import INITIAL_VALUE, READ

NEVER_US = sys.maxsize


class RegisterHistory:
    """The writes to one register, and when each was first known to have taken effect. Their values are unique."""

    def __init__(self, operations: Iterable[Operation]) -> None:
        self.writes: dict[Any, Operation] = {}  # by the value that they store
        self._known_us: dict[Any, int] = {INITIAL_VALUE: -1}
        for op in operations:
            value = op.value if op.f == READ else written_value(op)
            if op.f != READ:
                self.writes[value] = op
            if took_effect(op) and op.ended is not None:
                self._known_us[value] = min(op.ended, self.known_us(value))

    def known_us(self, value: Any) -> int:
        """Return when a value was first acknowledged or read, or `NEVER_US`."""
        return self._known_us.get(value, NEVER_US)

    def later_writes(self, read: Operation) -> Sequence[Operation]:
        """Return the writes that certainly came after the one which a read returned, and before the read."""
        return [write for write in self._rivals(read) if write.at > self.known_us(read.value)]

    def overlapping_writes(self, read: Operation) -> Sequence[Operation]:
        """Return the writes before a read that may have come before or after the one which it returned."""
        source = self.writes.get(read.value)
        if source is None:
            return []
        not_later = [write for write in self._rivals(read) if write.at <= self.known_us(read.value)]
        return [write for write in not_later if source.at <= self.known_us(written_value(write))]

    def _rivals(self, read: Operation) -> list[Operation]:
        """Return the writes of other values that were known when a read began."""
        others = (value for value in self.writes if value != read.value)
        return [self.writes[value] for value in others if self.known_us(value) <= read.at]
