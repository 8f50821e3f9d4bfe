"""Recovers the event order of a file whose lines are out of order, such as per-client logs joined with `cat`.

Line order is the event order unless the file itself contradicts it:

1. If every line has a unique `:index` and they don't ascend, the indices give the order, provided that this keeps each
   process's own events in sequence.
2. Otherwise, if every line has a `:time` and time only goes back where a different set of clients starts, the times
   give the order. Time going back within the same clients' lines is just a bad clock.

This takes O(n) if the lines are in order, and O(n log n) otherwise.
"""

from __future__ import annotations

from array import array
from bisect import bisect_right
from collections.abc import Sequence
from heapq import merge
from itertools import pairwise
from operator import lt

from capgame.checkers.history.entry import MISSING
from capgame.checkers.history.operation import Operation


class LineOrder:
    """The `:index` and `:time` of every entry, by entry number (from 0)."""

    def __init__(self) -> None:
        self.indices = array("q")
        self.instants = array("q")

    def places(self, operations: Sequence[Operation]) -> tuple[list[int], str] | None:
        """Return each entry's true position and the field that determined it, or None if they are already in order."""
        indices = self.indices
        numbered = MISSING not in indices
        if numbered and _is_ascending(indices):
            return None
        if numbered and len(set(indices)) == len(indices):
            positions = _ranks(sorted(range(len(indices)), key=indices.__getitem__))
            if _keeps_process_order(positions, operations):
                return positions, ":index"
        if MISSING in self.instants:
            return None
        segment_starts = [
            0,
            *(line for line, (earlier, later) in enumerate(pairwise(self.instants), 1) if later < earlier),
        ]
        if len(segment_starts) == 1 or not _processes_are_disjoint(segment_starts, operations):
            return None
        return _ranks(self._merged(segment_starts, operations)), ":time"

    def _merged(self, segment_starts: Sequence[int], operations: Sequence[Operation]) -> list[int]:
        """Merge the sorted segments by time. On a tie invocations come first, because the true order is unknown."""
        called = {op.called for op in operations}
        segments = [range(begin, end) for begin, end in pairwise([*segment_starts, len(self.instants)])]
        return list(merge(*segments, key=lambda line: (self.instants[line], line not in called)))


def _is_ascending(values: Sequence[int]) -> bool:
    return all(map(lt, values, values[1:], strict=False))


def _keeps_process_order(positions: Sequence[int], operations: Sequence[Operation]) -> bool:
    """Return whether the new positions keep each process's events in their file order."""
    last: dict[int, int] = {}
    for op in operations:
        for line in (op.called, op.called if op.returned is None else op.returned):
            if positions[line] < last.get(op.process, 0):
                return False
            last[op.process] = positions[line]
    return True


def _processes_are_disjoint(segment_starts: Sequence[int], operations: Sequence[Operation]) -> bool:
    """Return whether every process has all its lines in one segment."""
    segment_of: dict[int, int] = {}
    for op in operations:
        for line in (op.called, op.called if op.returned is None else op.returned):
            segment = bisect_right(segment_starts, line)
            if segment_of.setdefault(op.process, segment) != segment:
                return False
    return True


def _ranks(order: Sequence[int]) -> list[int]:
    ranks = [0] * len(order)
    for rank, line in enumerate(order):
        ranks[line] = rank
    return ranks
