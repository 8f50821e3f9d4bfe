"""Gibbons and Korach's zones: linearizability of a register whose values are each written once.

A value's zone has two event indexes: `first_return`, the first return of its write or of a read of it, and `last_call`,
the last invocation of any of those. If `v.first_return < u.last_call`, then v precedes u. The key is linearizable
exactly if no two values precede each other. In the paper's terms, forward zones (first_return < last_call) are
disjoint, and no backward zone lies inside a forward one (P. Gibbons and E. Korach, Testing Shared Memories, SIAM J.
Computing 26(4), 1997, section 4).

1. A write that was neither acknowledged nor read has no zone, because it may never have happened.
2. For an unacknowledged write that was read, only the reads count towards `first_return`.
3. A failed write did not happen.
4. Values enter `order` when they first return, so it stays sorted by `first_return`. Only `last_call` changes later.

So a read of v only inspects the values that first returned between v's previous `last_call` and the read's invocation.
Those that do not conflict had an operation pending when v first returned, and no interval is inspected twice for one
value. An accepted read thus costs O(log n + c) amortized, for c concurrent operations on the key. A blamed read may
inspect every newer value, to find the best evidence.
"""

from __future__ import annotations

from array import array
from bisect import bisect_left
from collections.abc import Callable, Iterable, Iterator, Sequence
from operator import attrgetter
from typing import TYPE_CHECKING, Any

from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.checkers.verdict import Verdict
from capgame.values.sequential import CAS, INITIAL_VALUE, READ, WRITE

if TYPE_CHECKING:
    from capgame.checkers.search.calls import SearchCall


class ValueZone:
    """The zone of one value. `write` is None for the initial value; `first` and `last` set the two indexes."""

    __slots__ = ("failed", "first", "first_return", "last", "last_call", "reads", "write")

    def __init__(self, write: Operation | None) -> None:
        self.write = write
        self.failed = False
        self.first: Operation | None = None
        self.last = write
        self.first_return = NEVER
        self.last_call = -1 if write is None else write.called
        self.reads: list[Operation] = []  # the accepted ones

    def withdraw_reads(self, after: int) -> list[Operation]:
        """Remove and return the accepted reads that were invoked after this event. `first_return` stays."""
        assert self.write is not None
        withdrawn = [read for read in self.reads if read.called > after]
        self.reads = [read for read in self.reads if read.called <= after]
        self.last = max([self.write, *self.reads], key=attrgetter("called"))
        self.last_call = self.last.called
        return withdrawn


class KeyZones:
    """The zones of one key, updated online from the accepted responses."""

    __slots__ = ("order", "returns", "values")

    def __init__(self, initial: Any = INITIAL_VALUE) -> None:
        origin = ValueZone(None)  # the initial value precedes all events
        origin.first_return = -1
        self.values: dict[Any, ValueZone] = {initial: origin}
        self.order: list[ValueZone] = [origin]  # the values that took effect, sorted by first_return
        self.returns: list[int] = [-1]  # the first_return of each

    def fits(self, zone: ValueZone, read: Operation) -> bool:
        """Accept a completed read of the zone's value. Return False, changing nothing, if the read is impossible."""
        if zone.first_return == NEVER:
            self.appear(zone, read)  # the value precedes nothing invoked so far, so nothing can conflict
        elif self.returns[-1] > zone.last_call < read.called and any(self.newer(zone, read.called)):
            return False
        if read.called > zone.last_call:
            zone.last_call = read.called
            zone.last = read
        zone.reads.append(read)
        return True

    def newer(self, zone: ValueZone, called: int) -> Iterator[ValueZone]:
        """Yield the values that rule out a read of `zone` invoked at `called`, latest first.

        They returned before that invocation, and had an operation invoked after `zone` first returned.
        """
        index = bisect_left(self.returns, called) - 1
        while self.returns[index] > zone.last_call:
            rival = self.order[index]
            if rival.last_call > zone.first_return:
                yield rival
            index -= 1

    def appear(self, zone: ValueZone, op: Operation) -> None:
        """Record that `op` is the first operation of this value to return."""
        assert op.returned is not None
        zone.first = op
        zone.first_return = op.returned
        self.order.append(zone)
        self.returns.append(op.returned)

    def refute(self, zone: ValueZone) -> None:
        """Record that the value's write failed, so that it conflicts with nothing."""
        zone.failed = True
        zone.last_call = -1


class OfflineZones:
    """The zones of one key in a recorded history: each value's first return and last call.

    They are kept in arrays, because memory locality dominates the time for a million operations.
    """

    __slots__ = ("begun", "early", "first", "is_applicable", "last", "places", "refuted")

    def __init__(self, initial: Any) -> None:
        self.places = {initial: 0}  # value -> its index in the arrays
        self.begun = array("q", [-1])  # the call index of each value's write; NEVER if it failed
        self.first = array("q", [-1])
        self.last = array("q", [-1])
        self.early: list[Operation] = []  # reads that were invoked before their value's write
        self.refuted = False  # a value was read that had not been written
        self.is_applicable = True  # zones apply: there are only reads and writes, and all values are unique

    def verdict(self) -> Verdict:
        """Return whether the key is linearizable, or unknown if zones do not apply."""
        if not self.is_applicable:
            return Verdict.UNKNOWN
        for op in self.early:
            self._read(op, self.places.get(op.value))
        return Verdict.VALID if not self.refuted and _zones_are_compatible(self.first, self.last) else Verdict.INVALID

    def write(self, op: Operation) -> None:
        """Record a write, whatever its outcome."""
        value = op.value
        if value in self.places or value is None:
            self.is_applicable = False
            return
        self.places[value] = len(self.begun)
        self.begun.append(NEVER if op.completion is FAIL else op.called)
        self.first.append(op.returned if op.completion is OK and op.returned is not None else NEVER)
        self.last.append(op.called)

    def read(self, op: Operation) -> None:
        """Record a successful read."""
        index = self.places.get(op.value)
        if index is None:
            self.early.append(op)
        else:
            self._read(op, index)

    def _read(self, op: Operation, index: int | None) -> None:
        returned = op.returned
        assert returned is not None
        if index is None or self.begun[index] > returned:
            self.refuted = True
            return
        if returned < self.first[index]:
            self.first[index] = returned
        if op.called > self.last[index]:
            self.last[index] = op.called


def build_offline_zones(operations: Iterable[Operation], initial: Any) -> dict[str, OfflineZones]:
    """Build each key's zones. They give the same verdict as `KeyZones`, but do not say which read to blame.

    It makes one pass in history order, which is the fastest way to read a million operations.
    """
    by_key: dict[str, OfflineZones] = {}
    for op in operations:
        zones = by_key.get(op.key)
        if zones is None:
            zones = by_key[op.key] = OfflineZones(initial)
        if not zones.is_applicable:
            continue  # zones cannot decide this key
        if op.f == READ:
            if op.completion is OK and (op.value is not None or initial is None):
                zones.read(op)
        elif op.f == WRITE:
            zones.write(op)
        else:
            zones.is_applicable = False
    return by_key


def has_conflicting_zones(calls: Iterable[SearchCall], is_written_once: Callable[[Any], bool]) -> bool:
    """Return whether two values that are each written once precede each other. False proves nothing.

    A successful cas is in the zones of both its values. Declined and unacknowledged calls are ignored.
    """
    first: dict[Any, int] = {}
    last: dict[Any, int] = {}
    for call in calls:
        if call.no or call.returned == NEVER:
            continue
        values = call.argument if call.f == CAS else (call.argument,)
        for value in values:
            first[value] = min(call.returned, first.get(value, NEVER))
            last[value] = max(call.called, last.get(value, -1))
    unique = list(filter(is_written_once, first))
    if not unique:
        return False
    return not _zones_are_compatible([first[value] for value in unique], [last[value] for value in unique])


def _zones_are_compatible(first: Sequence[int], last: Sequence[int]) -> bool:
    """Return whether no two zones conflict, given each value's first return and last call."""
    span = max(last) + 2
    forward = sorted((begin + 1) * span + end for begin, end in zip(first, last, strict=True) if begin < end)
    begins = [code // span - 1 for code in forward]
    ends = [code % span for code in forward]
    if any(end > begin for end, begin in zip(ends, begins[1:], strict=False)):
        return False
    for end, begin in zip(first, last, strict=True):
        if begin <= end != NEVER:  # a backward zone
            index = bisect_left(begins, begin) - 1
            if index >= 0 and end < ends[index]:
                return False
    return True
