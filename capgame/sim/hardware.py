"""A machine's two clocks. `now` is monotonic and may drift; `wall` also jumps.

Timers and leases use `now`; last-writer-wins uses `wall`. A timer that is set keeps its instant when the clock changes.
What makes `wall` wrong is a jump, which whoever sets the clock right undoes, or a skew, which comes from the time
server and is there again whatever one sets.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Hashable, Iterator
from typing import Any, NoReturn, Protocol

MILLION = 1_000_000
SLOWEST_PPM = -800_000  # timers that are set meanwhile keep their instants: slower, and they outlast the fault by far


class TrueTime(Protocol):
    """What knows the time: the timeline."""

    @property
    def now(self) -> int: ...


class Clock:
    """The clocks of one machine, in microseconds. A drift of 50,000 ppm gains 50 ms a second."""

    def __init__(self, true: TrueTime) -> None:
        self._true = true
        self._since = 0  # true time at the last change of rate
        self._ahead_us = 0  # what `now` was ahead of it then
        self._drift_ppm = 0
        self._offset_us = 0  # what `wall` is ahead of `now`, by jumps
        self.skew_us = 0  # and by what the time server says
        self.corrections = 0  # how often somebody has set it right
        self.teller: TrueTime = true  # what knows its `now`: who needs that at every message asks here

    @property
    def now(self) -> int:
        """Monotonic time, as this machine measures it."""
        true = self._true.now
        if not self._drift_ppm:
            return true + self._ahead_us
        return true + self._ahead_us + (true - self._since) * self._drift_ppm // MILLION

    @property
    def wall(self) -> int:
        """The time of day, as this machine believes it."""
        return self.now + self._offset_us + self.skew_us

    def duration(self, us: int) -> int:
        """How long `us` on this clock really takes, rounded up: a timer rings when its time is over, not just before.

        Rounded down, the last microsecond of a fast clock took no time, and an alarm waited for it for ever.
        """
        return us if not self._drift_ppm else -(-us * MILLION // (MILLION + self._drift_ppm))

    def jump(self, us: int) -> None:
        """Move the wall clock."""
        self._offset_us += us

    def set_right(self) -> bool:
        """Let the wall clock show what is true, but for what the time server has wrong; a drift goes on from here.

        False: it did already.
        """
        right_us = self._true.now - self.now
        if self._offset_us == right_us:
            return False
        self._offset_us = right_us
        self.corrections += 1
        return True

    def drift(self, ppm: int) -> None:
        self._ahead_us, self._since = self.now - self._true.now, self._true.now
        self._drift_ppm = ppm
        self.teller = self if ppm or self._ahead_us else self._true


# ── A machine's disk: what survives a crash, as far as it was synced.
#
# Rules:
# 1. Content is cells (`disk[name] = value`) and logs (`disk.log(name)`). Values are immutable, or never changed in
#    place.
# 2. `sync()` is a plain call. It completes a little later; until then nothing that the node sends leaves the machine
#    (`busy_until`), so an acknowledgement never overtakes what it acknowledges.
# 3. Syncs are done one after the other. Where `IN_LINE` of them wait already, the last of these covers what has been
#    written since as well (group commit): a disk may be slow, and never falls behind for good.
# 4. A crash may keep everything (a process died), lose what was not synced (the power failed), or wipe the disk.
# 5. A disk that lies completes its syncs as ever, and nothing of them is there after a crash with `lose`. The first
#    honest sync afterwards covers everything. A full disk is the machine's affair: see `machine.py`.
#
# Unsynced content is undone from a journal, newest first: a snapshot a sync would copy every log.

IN_LINE = 64  # syncs that wait; more, and one is done for several

Undo = Callable[[], None]
_ABSENT = object()


class Disk:
    """The disk of one machine. A sync takes `sync_us`, whatever the machine's own clock shows."""

    def __init__(self, time: TrueTime, sync_us: int = 0) -> None:
        self.busy_until = 0  # when the last sync completes
        self.lies = False  # syncs complete, and make nothing survive
        self.full = False  # it takes no update
        self._time = time
        self._sync_us = sync_us
        self._cells: dict[Hashable, Any] = {}
        self._logs: dict[str, DiskLog] = {}
        self._journal: list[Undo] = []  # how to take back what is not synced, oldest first
        self._forgotten = 0  # journal entries dropped so far: positions count from the beginning of time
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

    def lay_down(self, name: Hashable, value: Any) -> None:
        """Content that was there before the run: it needs no sync, and only a wipe takes it."""
        assert not self._journal, "the run has begun"
        self._cells[name] = value

    def _restore(self, name: Hashable, old: Any) -> None:
        if old is _ABSENT:
            self._cells.pop(name, None)
        else:
            self._cells[name] = old

    def log(self, name: str) -> DiskLog:
        return self._logs.setdefault(name, DiskLog(self._journal))

    def sync(self) -> None:
        """Make everything written so far survive. It completes `sync_us` later, or once those before it have; sends
        wait for it."""
        now = self._time.now
        self._settle(now)
        if self._sync_us == 0 and not self._syncs:
            if not self.lies:
                self._forgotten += len(self._journal)
                self._journal.clear()
            return
        if self.busy_until - now < IN_LINE * self._sync_us:
            self.busy_until = (now if now > self.busy_until else self.busy_until) + self._sync_us
        if not self.lies:
            self._syncs.append((self.busy_until, self._forgotten + len(self._journal)))

    def _settle(self, now: int) -> None:
        """Forget how to take back what has been synced by now."""
        syncs = self._syncs
        while syncs and syncs[0][0] <= now:
            _, position = syncs.popleft()
            del self._journal[: position - self._forgotten]
            self._forgotten = position

    def crash(self, fate: str) -> None:
        """Lose power: `keep` everything, `lose` what was not synced, or `wipe` it all."""
        self._settle(self._time.now)
        if fate == "lose":
            for undo in reversed(self._journal):
                undo()
        elif fate == "wipe":
            self._cells.clear()
            self._logs.clear()
        self._forgotten += len(self._journal)
        self._journal.clear()
        self._syncs.clear()
        self.busy_until = 0


class DiskLog(list[Any]):
    """A list on disk that grows at its end and may be cut back, and whose beginning may be dropped.

    It is a list because it is read at every message. What else changes a list is refused: a crash could not undo it.
    """

    __slots__ = ("_journal", "_shorten")

    def __init__(self, journal: list[Undo]) -> None:
        super().__init__()
        self._journal, self._shorten = journal, super().pop

    def slice(self, start: int, stop: int) -> tuple[Any, ...]:
        return tuple(self[start:stop])

    def append(self, entry: Any) -> None:
        super().append(entry)
        self._journal.append(self._shorten)

    def cut(self, length: int) -> None:
        gone = self[length:]
        if gone:
            super().__delitem__(slice(length, None))
            self._journal.append(lambda: list.extend(self, gone))

    def drop(self, count: int) -> None:
        """Forget the first `count` entries; those behind them move to the front."""
        gone = self[:count]
        if gone:
            super().__delitem__(slice(count))
            self._journal.append(lambda: list.__setitem__(self, slice(0, 0), gone))

    def _refuse(self, *_: object, **__: object) -> NoReturn:
        raise TypeError("a log on disk is changed by `append`, `cut` and `drop` alone")

    __setitem__ = __delitem__ = __iadd__ = __imul__ = _refuse
    extend = insert = pop = remove = clear = sort = reverse = _refuse
