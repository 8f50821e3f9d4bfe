"""The causal order of reads and writes, maintained online with one vector clock per write.

The causal order is the transitive closure of session order and reads-from. With unique written values, the client
history determines both. A read may return any write that does not causally precede another write of the key known to
the reader (Ahamad, Neiger, Burns, Kohli and Hutto, Causal memory, Distributed Computing 9, 1995; Bouajjani, Enea,
Guerraoui and Hamza, On verifying causal consistency, POPL 2017, section 4).

1. Only writes are counted. A clock holds, for each *line* of writes, the number of the last known one.
2. A line is a session's writes up to one that is never acknowledged. That write does not precede the session's later
   operations, so the session continues on a new line, with its previous clock.
3. A write is *visible* once it is acknowledged or read. Until then it constrains nothing.
4. A rejected read does not advance its session's clock.
5. The initial value is write 0 on line 0, and every clock covers it.
6. Clocks are never mutated, so they can be shared.

A read costs O(lines) if it advances the clock, plus a lookup for each line that wrote the key since the returned value
became visible.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import islice
from typing import Any

from capgame.checkers.history.operation import Completion, Operation

CausalClock = list[int]
INITIAL_CLOCK: CausalClock = [0]


class CausalWrite:
    """One written value of one key, with its position in the causal order."""

    __slots__ = ("causes", "clock", "failed", "first_read", "line", "number", "op", "visible_since")

    def __init__(
        self, op: Operation | None, line: int, number: int, clock: CausalClock, causes: tuple[CausalWrite, ...]
    ) -> None:
        self.op = op  # None for the initial value
        self.line = line
        self.number = number
        self.clock = clock  # covers this write and everything that its session knew
        self.causes = causes  # direct causes: the session's previous write, and the writes read since
        self.first_read: Operation | None = None
        self.visible_since = int(op is None)  # logical time at which it became visible; 0 if it has not
        self.failed = False


@dataclass(frozen=True, slots=True)
class AcceptedRead:
    """An accepted read, the write that it returned, and its session's clock afterwards."""

    read: Operation
    written: CausalWrite
    clock: CausalClock


@dataclass(frozen=True, slots=True)
class CausalConflict:
    """A read that no causal order explains."""

    read: Operation
    written: CausalWrite | None  # None if the returned value was never written
    newer: CausalWrite | None = None  # a causally later write that the session knew of
    seen: AcceptedRead | None = None  # the read that revealed `newer`; None if the session wrote it
    refuted_by: Operation | None = None  # the completion that made the read impossible, if not its own


class CausalSession:
    """One process: its current line, its clock and its reads."""

    __slots__ = ("clock", "last", "latest", "line", "number", "open", "seen")

    def __init__(self, line: int) -> None:
        self.line = line
        self.number = 0  # of the last write on this line
        self.clock = INITIAL_CLOCK
        self.last: list[CausalWrite] = []  # its last write, and the writes that it has learned of since
        self.open: CausalWrite | None = None
        self.seen: list[AcceptedRead] = []
        self.latest: dict[str, AcceptedRead] = {}  # the last accepted read of each key


class CausalOrder:
    """The causal order of the operations accepted so far, on a group of keys."""

    def __init__(self, initial: Any = 0) -> None:
        self.initial = CausalWrite(None, 0, 0, INITIAL_CLOCK, ())
        self.sessions: dict[int, CausalSession] = {}
        self.clock_entries = 0  # total size of the clocks, for the memory budget
        self._initial_value = initial
        self._values: dict[str, dict[Any, CausalWrite]] = {}
        self._sent: dict[int, CausalWrite] = {}  # pending writes, by operation id
        self._lines: dict[str, dict[int, list[CausalWrite]]] = {}  # key -> line -> its visible writes
        # key -> line -> when a write last became visible; most recent last
        self._latest: dict[str, dict[int, int]] = {}
        self._line_count = 1
        self._visible_count = self.initial.visible_since

    def invoke_write(self, op: Operation) -> None:
        """Record a write's invocation. It may be read from now on."""
        session = self._session(op.process)
        session.number += 1
        clock = session.clock + [0] * (session.line + 1 - len(session.clock))
        clock[session.line] = session.number
        self.clock_entries += len(clock)
        written = CausalWrite(op, session.line, session.number, clock, tuple(session.last))
        self.values(op.key)[op.value] = self._sent[op.id] = session.open = written

    def complete_write(self, op: Operation) -> CausalConflict | None:
        """Record a write's completion. Return a conflict if it failed after being read. Unknown writes are ignored."""
        written = self._sent.pop(op.id, None)
        if written is None:
            return None
        session = self.sessions[op.process]
        if op.completion is Completion.OK:
            self._acknowledge(session, written)
        elif op.completion is Completion.FAIL:
            self._refuse(session, written)
            return None if written.first_read is None else CausalConflict(written.first_read, written, refuted_by=op)
        elif session.open is written:
            self._start_new_line(session)
        return None

    def _acknowledge(self, session: CausalSession, written: CausalWrite) -> None:
        """Order an acknowledged write before its session's later operations."""
        if session.open is written:
            session.clock, session.last, session.open = written.clock, [written], None
        else:  # the process did not wait for this response
            session.clock = merge_clocks(session.clock, written.clock)
            session.last.append(written)
        self._appear(written)

    def _refuse(self, session: CausalSession, written: CausalWrite) -> None:
        """Remove a failed write from the order."""
        assert written.op is not None
        written.failed = True
        if written.visible_since:
            self._lines[written.op.key][written.line].remove(written)
        session.open = None if session.open is written else session.open

    def read(self, op: Operation) -> CausalConflict | None:
        """Accept a read, or return the conflict if no causal order explains it."""
        session = self._session(op.process)
        written = self.values(op.key).get(op.value)
        if written is None or written.failed:
            return CausalConflict(op, written)
        clock = session.clock if clock_covers(session.clock, written) else merge_clocks(session.clock, written.clock)
        later = self._known_since(op.key, clock, written.visible_since) if written.visible_since else ()
        newer = [other for other in later if other is not written and clock_covers(other.clock, written)]
        if newer:
            lines = list(self._lines[op.key])
            return self._conflict(op, session, written, sorted(newer, key=lambda other: lines.index(other.line)))
        self._learn(session, op, written, clock)
        return None

    def other_conflicts(self, conflict: CausalConflict) -> list[CausalConflict]:
        """Return further proofs that a read is too old: at most one read of its key, and one of another key.

        Call it right after `read` has returned the conflict.
        """
        read = conflict.read
        written = conflict.written
        if written is None or conflict.newer is None:
            return []
        seen = self.sessions[read.process].seen
        # The session's clock only grows, so its reads before this one can't have shown a newer write.
        first = bisect_left(seen, True, key=lambda earlier: bool(self._successor(read.key, written, earlier.clock)))
        same_key = [earlier for earlier in seen[first:] if earlier.read.key == read.key]
        went_back = list(self._proofs(read, written, same_key))
        # A feed read shows two keys in one answer. An effect that came together with its cause has not leaked.
        with_cause = {proof.seen.read.id for proof in went_back if proof.seen}
        other_keys = (earlier for earlier in seen[first:] if earlier.read.id not in with_cause)
        leaks = list(islice(self._proofs(read, written, other_keys), 1))
        if conflict.seen is None:
            return went_back[-1:] + leaks
        return leaks if conflict.seen.read.key == read.key else went_back[-1:]

    def _proofs(self, read: Operation, written: CausalWrite, seen: Iterable[AcceptedRead]) -> Iterator[CausalConflict]:
        """Yield a conflict for each earlier read that revealed a successor of the write which `read` returned."""
        for earlier in seen:
            if newer := self._successor(read.key, written, earlier.written.clock):
                yield CausalConflict(read, written, newer, earlier)

    def _successor(self, key: str, written: CausalWrite, clock: CausalClock) -> CausalWrite | None:
        """Return a write of the key that follows `written` and that the clock covers, or None."""
        for other in self._known_since(key, clock, written.visible_since):
            if other is not written and clock_covers(other.clock, written):
                return other
        return None

    def latest_known_writes(self, key: str, clock: CausalClock) -> Iterator[CausalWrite]:
        """Yield the last write of the key on each line that the clock covers."""
        per_line = (_last_covered_write(writes, clock) for writes in self._lines.get(key, {}).values())
        return (last for last in per_line if last is not None)

    def _known_since(self, key: str, clock: CausalClock, since: int) -> Iterator[CausalWrite]:
        """Like `latest_known_writes`, but skip lines with no write that became visible after `since`.

        A write cannot be known before it is visible, so those lines hold no successor of a write visible at `since`.
        """
        lines = self._lines.get(key, {})
        for line, appeared in reversed(self._latest.get(key, {}).items()):
            if appeared <= since:
                return
            writes = lines[line]
            last = _last_covered_write(writes, clock)
            # the line's latest write may have failed and been removed
            if last is not None and writes[-1].visible_since > since:
                yield last

    def values(self, key: str) -> dict[Any, CausalWrite]:
        """Return the key's invoked writes by value, including the initial value."""
        values = self._values.get(key)
        if values is None:
            values = self._values[key] = {self._initial_value: self.initial}
        return values

    def visible_writes(self) -> Iterator[CausalWrite]:
        return (written for lines in self._lines.values() for writes in lines.values() for written in writes)

    def _session(self, process: int) -> CausalSession:
        """Return the process's session. If it still has a pending write, move it to a new line."""
        session = self.sessions.get(process)
        if session is None:
            session = self.sessions[process] = CausalSession(self._line_count)
            self._line_count += 1
        elif session.open is not None:
            self._start_new_line(session)
        return session

    def _start_new_line(self, session: CausalSession) -> None:
        session.open, session.line, session.number = None, self._line_count, 0
        self._line_count += 1

    def _learn(self, session: CausalSession, op: Operation, written: CausalWrite, clock: CausalClock) -> None:
        """Advance the session's clock for an accepted read."""
        if clock is not session.clock:
            self.clock_entries += len(clock)
            session.clock = clock
            session.last.append(written)
        session.latest[op.key] = AcceptedRead(op, written, clock)
        session.seen.append(session.latest[op.key])
        if written.first_read is None:
            written.first_read = op
        self._appear(written)

    def _appear(self, written: CausalWrite) -> None:
        """Make a write visible, unless it already is."""
        if not written.visible_since:
            assert written.op is not None
            self._visible_count += 1
            written.visible_since = self._visible_count
            self._lines.setdefault(written.op.key, {}).setdefault(written.line, []).append(written)
            latest = self._latest.setdefault(written.op.key, {})
            latest.pop(written.line, None)
            latest[written.line] = self._visible_count

    def _conflict(
        self, op: Operation, session: CausalSession, written: CausalWrite, newer: list[CausalWrite]
    ) -> CausalConflict:
        """Build a conflict with the simplest evidence: the session's own write, its read of the key, or any read."""
        for other in reversed(newer):
            if other.op is not None and other.op.process == op.process:
                return CausalConflict(op, written, other)
        latest = session.latest.get(op.key)
        if latest is not None and latest.written is not written and clock_covers(latest.written.clock, written):
            return CausalConflict(op, written, latest.written, latest)
        other = newer[-1]
        first = bisect_left(session.seen, True, key=lambda seen: clock_covers(seen.clock, other))
        return CausalConflict(op, written, other, session.seen[first])


def clock_covers(clock: CausalClock, written: CausalWrite) -> bool:
    return written.line < len(clock) and clock[written.line] >= written.number


def merge_clocks(longer: CausalClock, shorter: CausalClock) -> CausalClock:
    if len(longer) < len(shorter):
        longer, shorter = shorter, longer
    # This runs for nearly every read, and calls to max() would dominate its cost.
    common = [left if left > right else right for left, right in zip(longer, shorter, strict=False)]
    return common + longer[len(shorter) :]


def _last_covered_write(writes: list[CausalWrite], clock: CausalClock) -> CausalWrite | None:
    """Return the last write of one line that the clock covers, or None."""
    if not writes or writes[-1].line >= len(clock):
        return None
    last = writes[-1]
    if last.number <= clock[last.line]:
        return last
    index = bisect_right(writes, clock[last.line], key=_sequence_number)
    return writes[index - 1] if index else None


def _sequence_number(written: CausalWrite) -> int:
    return written.number
