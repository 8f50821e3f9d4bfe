"""A replicated log: entries with terms, numbered from 1, that can be truncated and compacted.

After Ongaro & Ousterhout 2014, sections 5.3, 5.4 and 7. By the Log Matching property, two logs that contain an entry
with the same index and term are identical up to that entry.

Only committed entries are compacted, and no leader contradicts a committed entry. A log therefore assumes that it
agrees with a leader about the entries that it no longer stores.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Callable, Sequence
from operator import attrgetter
from typing import Any, NamedTuple, Protocol

from capgame.values.wire import wire


class CorruptLog(LookupError):
    """A replica lacks an entry that it has committed, or that a peer has acknowledged to it.

    With a correct protocol this takes a broken assumption, such as a disk that lied. See `Node.aborts_on_corrupt_log`.
    """

    owner: Any = None  # the `EventOwner` of the node whose message handler raised it


@wire("Entry", "term command")
class LogEntry(NamedTuple):
    """A command and the term of the leader that created it. The command is None in a new leader's no-op entry."""

    term: int
    command: Any


class LogStorage(Protocol):
    """The list behind a `TermLog`, such as a `DiskLog`."""

    def __len__(self) -> int: ...
    def __getitem__(self, index: int) -> Any: ...
    def slice(self, start: int, stop: int) -> tuple[Any, ...]:
        """Return the elements in [start, stop)."""
        ...

    def append(self, entry: Any) -> None:
        """Add an element at the end."""

    def cut(self, length: int) -> None:
        """Keep only the first `length` elements."""

    def drop(self, count: int) -> None:
        """Remove the first `count` elements."""


class TermLog:
    """Stored entries with Raft's numbering: the first index is 1, and index 0 has term 0.

    `start` and `start_term` are the index and term of the last compacted entry. `on_cut` is called whenever entries
    are deleted from the end.
    """

    __slots__ = ("_on_cut", "_storage", "discarded", "last", "last_term", "start", "start_term")

    def __init__(
        self, storage: LogStorage, start: int = 0, start_term: int = 0, *, on_cut: Callable[[], None] | None = None
    ) -> None:
        self._storage = storage
        self._on_cut = on_cut
        self.start, self.start_term = start, start_term
        self.discarded: tuple[tuple[int, LogEntry], ...] = ()  # by the latest `cut`, with indexes; only for display
        # Cached because they are read constantly. Nothing else writes to the storage.
        self.last = start + len(storage)
        self.last_term: int = storage[-1].term if storage else start_term

    def term(self, index: int) -> int:
        """Return the term of a stored entry, or of the last compacted one."""
        if index == self.last:
            return self.last_term
        offset = index - self.start
        assert offset >= 0, f"entry {index} was dropped: the log begins behind {self.start}"
        if index > self.last:
            raise CorruptLog(f"entry {index} is missing: the log ends at {self.last}")
        term: int = self._storage[offset - 1].term if offset else self.start_term
        return term

    def terms(self) -> tuple[int, ...]:
        """Return the term of every stored entry. Terms never decrease, so this can bisect."""
        terms: tuple[int, ...] = ()
        while len(terms) < len(self._storage):
            term = self._storage[len(terms)].term
            term_end = bisect_right(self._storage, term, len(terms), key=attrgetter("term"))
            terms += (term,) * (term_end - len(terms))
        return terms

    def entry(self, index: int) -> LogEntry:
        assert index > self.start, f"entry {index} was dropped: the log begins behind {self.start}"
        entry: LogEntry = self._storage[index - self.start - 1]
        return entry

    def after(self, index: int, most: int) -> tuple[LogEntry, ...]:
        """Return up to `most` entries following `index`, which must be at least `start`."""
        offset = index - self.start
        return self._storage.slice(offset, offset + most)

    def append(self, entry: LogEntry) -> int:
        """Append an entry and return its index."""
        self._storage.append(entry)
        self.last_term = entry.term
        self.last += 1
        return self.last

    def matches(self, index: int, term: int) -> bool:
        """Return whether the log has an entry with this index and term, or has already compacted that index."""
        return index < self.start or (index <= self.last and self.term(index) == term)

    def merge(self, index: int, entries: Sequence[LogEntry], before_cut: Callable[[int], object] | None = None) -> int:
        """Store `entries` after the matching `index`, and return the index up to which both logs now agree.

        The log is truncated only at a conflict, after calling `before_cut` with its index. Truncating on every call
        would let a delayed, shorter message delete newer entries.
        """
        if conflict := self.conflict(index, entries):
            if before_cut is not None:
                before_cut(conflict)
            self.cut(conflict)
        for entry in entries[self.last - index :]:
            self.append(entry)
        return max(self.start, index + len(entries))

    def conflict(self, index: int, entries: Sequence[LogEntry]) -> int:
        """Return the first index at which `entries`, following `index`, conflict with this log; 0 if there is none."""
        if self.last <= index:
            return 0  # all the entries are new
        dropped = max(0, self.start - index)
        for position, entry in enumerate(entries[dropped : self.last - index], index + dropped + 1):
            if self.term(position) != entry.term:
                return position
        return 0

    def cut(self, index: int) -> None:
        """Delete the entry at `index` and all later ones."""
        if index <= self.last:
            self.discarded = tuple(enumerate(self.after(index - 1, self.last), index))
            self._storage.cut(index - self.start - 1)
            self.last, self.last_term = index - 1, self.term(index - 1)
            if self._on_cut is not None:
                self._on_cut()

    def upto(self, index: int, term: int) -> int:
        """Return the highest index, at most `index`, whose entry has a term no newer than `term`.

        This is the last point at which two logs can agree. Given index 400 and term 1, a log whose term 2 starts at 101
        returns 100, which saves probing 300 entries one by one. If the search reaches compacted entries, the result is
        `start - 1`.
        """
        index = min(index, self.last)
        while index >= self.start and index and self.term(index) > term:
            index -= 1
        return index

    def behind(self, last: int, last_term: int) -> bool:
        """Return whether a log ending at (`last`, `last_term`) is at least as up to date as this one (5.4.1)."""
        return (last_term, last) >= (self.last_term, self.last)

    def drop(self, index: int) -> None:
        """Compact the entries up to and including `index`."""
        term = self.term(index)
        self._storage.drop(index - self.start)
        self.start, self.start_term = index, term

    def restart(self, index: int, term: int) -> None:
        """Discard all entries and continue after a snapshot that ends at this index and term."""
        self._storage.cut(0)
        self.start = self.last = index
        self.start_term = self.last_term = term


def first_divergence(one: Sequence[int], start: int, other: Sequence[int], other_start: int) -> int | None:
    """Return the first position at which two logs differ, or None if they agree wherever they overlap.

    Each log is given as the terms of its entries and the position of the first of them. By the Log Matching property
    all entries after a difference also differ, so bisection works.
    """
    first, end = max(start, other_start), min(start + len(one), other_start + len(other))
    common = range(first, max(first, end))
    position = bisect_left(common, True, key=lambda position: one[position - start] != other[position - other_start])
    return common[position] if position < len(common) else None
