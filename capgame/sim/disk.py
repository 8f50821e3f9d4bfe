"""A machine's disk, whose synced contents survive a crash.

Rules:
1. It holds cells (`disk[name] = value`) and logs (`disk.log(name)`). Stored values must never be mutated.
2. `sync()` returns at once and completes later. Until then (`busy_until`) the node's outgoing messages are held back,
   so an acknowledgement never leaves before the data that it acknowledges is durable.
3. Syncs run one after another. When `MAX_QUEUED_SYNCS` are waiting, the last one also covers later writes (group
   commit), so the backlog is bounded.
4. A crash can keep everything (process crash), lose unsynced writes (power failure), or wipe the disk.
5. A lying disk completes syncs without making anything durable. The first honest sync afterwards covers everything.
6. A full disk is enforced at the machine's queue: see `capacity.py`.

Unsynced writes are rolled back from an undo journal, because a snapshot at each sync would copy every log.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterator
from typing import Any, NoReturn

from capgame.sim.clock import TimeSource

MAX_QUEUED_SYNCS = 64  # beyond this, syncs are merged

UndoAction = Callable[[], None]
_ABSENT = object()


class Disk:
    """The disk of one machine. A sync takes `sync_us` of true time, regardless of clock drift."""

    def __init__(self, time: TimeSource, sync_us: int = 0) -> None:
        self.busy_until = 0  # when the last sync completes
        self.lies = False  # syncs complete without making anything durable
        self.full = False  # the machine rejects writes
        self._time = time
        self._sync_us = sync_us
        self._cells: dict[Hashable, Any] = {}
        self._logs: dict[str, DiskLog] = {}
        self._journal: list[UndoAction] = []  # undoes the unsynced writes; oldest first
        self._journal_offset = 0  # entries trimmed from the journal; positions are absolute
        self._syncs: deque[tuple[int, int]] = deque()  # (completes at, journal position it covers)

    def __getitem__(self, name: Hashable) -> Any:
        return self._cells[name]

    def __contains__(self, name: Hashable) -> bool:
        return name in self._cells

    def __iter__(self) -> Iterator[Hashable]:
        return iter(self._cells)

    def get(self, name: Hashable, default: Any = None) -> Any:
        return self._cells.get(name, default)

    def __setitem__(self, name: Hashable, value: Any) -> None:
        old = self._cells.get(name, _ABSENT)
        self._cells[name] = value
        self._journal.append(lambda: self._restore(name, old))

    def preload(self, name: Hashable, value: Any) -> None:
        """Store a value as if it had been there before the run. It needs no sync, and only a wipe removes it."""
        assert not self._journal, "lay_down() must be called before the run"
        self._cells[name] = value

    def _restore(self, name: Hashable, old: Any) -> None:
        if old is _ABSENT:
            self._cells.pop(name, None)
        else:
            self._cells[name] = old

    def log(self, name: str) -> DiskLog:
        """Return the log with this name, creating it if needed."""
        return self._logs.setdefault(name, DiskLog(self._journal))

    def sync(self) -> None:
        """Make all writes so far durable, `sync_us` after any earlier sync completes. Outgoing messages wait for it."""
        now = self._time.now
        self._complete_syncs(now)
        if self._sync_us == 0 and not self._syncs:
            if not self.lies:
                self._journal_offset += len(self._journal)
                self._journal.clear()
            return
        if self.busy_until - now < MAX_QUEUED_SYNCS * self._sync_us:
            self.busy_until = (now if now > self.busy_until else self.busy_until) + self._sync_us
        if not self.lies:
            self._syncs.append((self.busy_until, self._journal_offset + len(self._journal)))

    def _complete_syncs(self, now: int) -> None:
        """Trim the undo journal for the syncs that have completed by `now`."""
        syncs = self._syncs
        while syncs and syncs[0][0] <= now:
            _, position = syncs.popleft()
            del self._journal[: position - self._journal_offset]
            self._journal_offset = position

    def crash(self, fate: str) -> None:
        """Apply a crash. `fate` is "keep" (everything), "lose" (unsynced writes) or "wipe" (the whole disk)."""
        self._complete_syncs(self._time.now)
        if fate == "lose":
            for undo in reversed(self._journal):
                undo()
        elif fate == "wipe":
            self._cells.clear()
            self._logs.clear()
        self._journal_offset += len(self._journal)
        self._journal.clear()
        self._syncs.clear()
        self.busy_until = 0


class DiskLog(list[Any]):
    """An on-disk list that supports appending, truncating and dropping a prefix.

    It subclasses list because it is read for every message. Other mutations raise TypeError, since a crash could not
    undo them.
    """

    __slots__ = ("_journal", "_undo_append")

    def __init__(self, journal: list[UndoAction]) -> None:
        super().__init__()
        self._journal, self._undo_append = journal, super().pop

    def slice(self, start: int, stop: int) -> tuple[Any, ...]:
        return tuple(self[start:stop])

    def append(self, entry: Any) -> None:
        super().append(entry)
        self._journal.append(self._undo_append)

    def cut(self, length: int) -> None:
        """Keep only the first `length` entries."""
        removed = self[length:]
        if removed:
            super().__delitem__(slice(length, None))
            self._journal.append(lambda: list.extend(self, removed))

    def drop(self, count: int) -> None:
        """Remove the first `count` entries."""
        removed = self[:count]
        if removed:
            super().__delitem__(slice(count))
            self._journal.append(lambda: list.__setitem__(self, slice(0, 0), removed))

    def _reject_mutation(self, *_: object, **__: object) -> NoReturn:
        raise TypeError("a log on disk is changed by `append`, `cut` and `drop` alone")

    __setitem__ = __delitem__ = __iadd__ = __imul__ = _reject_mutation
    extend = insert = pop = remove = clear = sort = reverse = _reject_mutation
