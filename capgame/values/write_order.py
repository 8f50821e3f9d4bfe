"""The order of the writes to each register, as the protocol itself decides it.

The simulator records it, and the checkers use it to choose which read to blame. It never decides whether a history is
valid, and no protocol may act on it.

1. A write takes effect when the first replica applies it, because a client can read it from then on.
2. Under a leader, a write from a later term is newer than any from an earlier one, even if a deposed leader applied
   that one later. Within a term, the log's order decides.
3. Without a leader, the newer of two writes is the one that a replica shows once it has both.
4. A retry that the protocol recognizes has no effect. Any other retry applies its value again, as another write.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable
from dataclasses import dataclass, field
from operator import attrgetter
from typing import Any

from capgame.values.log import TermLog
from capgame.values.sequential import CAS, INITIAL_VALUE, SequentialSpec

# A write's place in the order, where the greater is the newer: a log entry's term and index, or `VERSION_TERM` and a
# version of any type that supports `>`.
Rank = tuple[int, Any]
VERSION_TERM = 1


@dataclass(frozen=True, slots=True)
class AppliedWrite:
    """A write that stored `value`. The first replica applied it at `at`, in microseconds."""

    value: Any
    rank: Rank
    at: int
    identity: int = 0  # the request of a log entry


INITIAL_WRITE = AppliedWrite(INITIAL_VALUE, rank=(0, 0), at=0)


@dataclass(frozen=True, slots=True)
class MergedVersion:
    """The version of a write in a store that merges states, and so may have no number by which to compare them.

    Among three siblings `>` can form a cycle, so compare the two versions in question, and not each with the newest.
    """

    value: Any
    state: Any  # the key's state with this write
    merged_value: Callable[[Any, Any], Any] = field(compare=False)  # returns what a replica with two states shows

    def __gt__(self, other: MergedVersion) -> bool:
        return bool(self.value != other.value and self.merged_value(self.state, other.state) == self.value)


class WriteOrder:
    """The applied writes of every register. No two operations may store the same value in one register."""

    def __init__(self, spec: SequentialSpec) -> None:
        self._spec = spec
        self._entries: set[tuple[int, int, int]] = set()  # the term, index and identity of those recorded so far
        self._by_key: dict[str, list[AppliedWrite]] = {}  # in order of time
        self._by_value: dict[tuple[str, Any], list[AppliedWrite]] = {}
        self._newest: dict[str, list[AppliedWrite]] = {}  # by key: those that were its newest write when applied

    @property
    def is_empty(self) -> bool:
        """Whether no write has been recorded, as on real servers or under a user's own strategy."""
        return not self._by_key

    def record(self, log: TermLog, index: int, write: Any, now: int) -> None:
        """Record that a replica applies the `Write` at `index` of its log, unless another replica already has."""
        term = log.term(index)
        if (term, index, write.identity) in self._entries:
            return
        self._entries.add((term, index, write.identity))
        key = self._spec.keys(write.f, write.key, write.value)[0]
        value = write.value
        if write.f == CAS:
            expected, value = write.value
            if self._value_before(log, index, key) != expected:
                return
        for earlier in self._by_value.get((key, value), ()):
            if earlier.identity == write.identity and _comes_before(earlier, log, index):
                return
        self._append(key, AppliedWrite(value, (term, index), now, write.identity))

    def record_version(self, key: str, value: Any, version: Any, now: int) -> None:
        """Record that a replica without a log stores `value` under `version`, unless another replica already has."""
        rank = (VERSION_TERM, version)
        if all(earlier.rank != rank for earlier in self._by_value.get((key, value), ())):
            self._append(key, AppliedWrite(value, rank, now))

    def newest(self, key: str, at: int) -> AppliedWrite:
        """Return the key's newest write among those applied up to time `at`."""
        writes = self._newest.get(key, [])
        count = bisect_right(writes, at, key=attrgetter("at"))
        return writes[count - 1] if count else INITIAL_WRITE

    def newest_of_value(self, key: str, value: Any, at: int) -> AppliedWrite | None:
        """Return the newest write of this value among those applied up to time `at`, or None if there is none."""
        if value == INITIAL_VALUE:
            return INITIAL_WRITE
        writes = [write for write in self._by_value.get((key, value), ()) if write.at <= at]
        return max(writes, key=attrgetter("rank"), default=None)

    def _value_before(self, log: TermLog, index: int, key: str) -> Any:
        """Return the key's value in this log, just before the entry at `index`."""
        for write in reversed(self._by_key.get(key, ())):
            if _comes_before(write, log, index):
                return write.value
        return INITIAL_VALUE

    def _append(self, key: str, write: AppliedWrite) -> None:
        self._by_key.setdefault(key, []).append(write)
        self._by_value.setdefault((key, write.value), []).append(write)
        newest = self._newest.setdefault(key, [])
        if not newest or write.rank > newest[-1].rank:
            newest.append(write)


def _comes_before(write: AppliedWrite, log: TermLog, index: int) -> bool:
    """Return whether the log has this write before `index`. It doesn't if a failover discarded the write."""
    write_term, write_index = write.rank
    return bool(write_index < index and log.matches(write_index, write_term))
