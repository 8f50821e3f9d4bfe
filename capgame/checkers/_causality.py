"""What each session may know: causal order of reads and writes, kept online with a vector clock a write.

The causal order is the session order and reads-from, closed transitively. With unique written values both are facts of
the client history alone. A read may return any value whose write does not come, in that order, before another write of
the key that the reader knows of (Ahamad, Neiger, Burns, Kohli, Hutto: Causal memory, Distributed Computing 9, 1995;
Bouajjani, Enea, Guerraoui, Hamza: On verifying causal consistency, POPL 2017, section 4).

Rules:
1. Only writes are counted. A clock holds, for each line of writes, the number of the last one that is known.
2. A line is a session up to a write that was never acknowledged. Such a write comes after what its session had done,
   and before nothing: the session goes on along a new line, with what it knew before.
3. A write that nobody acknowledged and nobody read has not appeared, and forbids nothing.
4. A refused read teaches its session nothing.
5. On line 0 stands the initial value, number 0, which everybody knows.
6. A clock is never changed in place, so many may share it.

A read costs O(lines) when it brings something new, and a look at each line on which its key was written since what it
returned appeared.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter, deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from capgame.checkers.sentence import named
from capgame.checkers.verdict import Budget, events
from capgame.history.operation import Completion, Operation
from capgame.values.sequential import READ, WRITE
from capgame.words import say

Clock = list[int]
ORIGIN: Clock = [0]


class Written:
    """One value of one key: its place in the causal order, and who read it first."""

    __slots__ = ("appeared", "causes", "clock", "failed", "first", "line", "number", "op")

    def __init__(self, op: Operation | None, line: int, number: int, clock: Clock, causes: tuple[Written, ...]) -> None:
        self.op = op  # None: the initial value
        self.line = line
        self.number = number
        self.clock = clock  # all that its session knew, and itself
        self.causes = causes  # the writes next before it: its session's last one, and those read since
        self.first: Operation | None = None
        self.appeared = int(op is None)  # when it was acknowledged or read for the first time, counted; 0: not yet
        self.failed = False


@dataclass(frozen=True, slots=True)
class Seen:
    """An accepted read: what it returned, and what its session knew then."""

    read: Operation
    written: Written
    clock: Clock


@dataclass(frozen=True, slots=True)
class Conflict:
    """A read that no causal order explains."""

    read: Operation
    written: Written | None  # None: nobody had written what it returned
    newer: Written | None = None  # a write after that one, which the session knew of
    seen: Seen | None = None  # from which read it knew; None: the newer write is its own
    end: Operation | None = None  # the completion that refuted it, where that is not its own


class Session:
    """One process: the line it writes on, what it knows and what it has read."""

    __slots__ = ("clock", "last", "latest", "line", "number", "open", "seen")

    def __init__(self, line: int) -> None:
        self.line = line
        self.number = 0  # of the last write on this line
        self.clock = ORIGIN
        self.last: list[Written] = []  # its last write, and what it has learned of since
        self.open: Written | None = None
        self.seen: list[Seen] = []
        self.latest: dict[str, Seen] = {}  # by key


class Causality:
    """The causal order of everything accepted so far, on all keys that belong together."""

    def __init__(self, initial: Any = 0) -> None:
        self.initial = Written(None, 0, 0, ORIGIN, ())
        self.sessions: dict[int, Session] = {}
        self.entries = 0  # of clocks, for who counts memory
        self._first = initial
        self._values: dict[str, dict[Any, Written]] = {}
        self._sent: dict[int, Written] = {}  # by the operation's identity, until it completes
        self._lines: dict[str, dict[int, list[Written]]] = {}  # key: line: what appeared there
        self._latest: dict[str, dict[int, int]] = {}  # key: line: when something last appeared there, latest last
        self._count = 1
        self._appeared = self.initial.appeared

    # ── writes

    def begin(self, op: Operation) -> None:
        """A write is sent: from now on it may be read."""
        session = self._session(op.process)
        session.number += 1
        clock = session.clock + [0] * (session.line + 1 - len(session.clock))
        clock[session.line] = session.number
        self.entries += len(clock)
        written = Written(op, session.line, session.number, clock, tuple(session.last))
        self.values(op.key)[op.value] = self._sent[op.id] = session.open = written

    def settle(self, op: Operation) -> Conflict | None:
        """A write has completed, as its completion says; nothing for one that was not begun. A refused one may have
        been read.
        """
        written = self._sent.pop(op.id, None)
        if written is None:
            return None
        session = self.sessions[op.process]
        if op.completion is Completion.OK:
            self._acknowledge(session, written)
        elif op.completion is Completion.FAIL:
            self._refuse(session, written)
            return None if written.first is None else Conflict(written.first, written, end=op)
        elif session.open is written:
            self._turn(session)
        return None

    def _acknowledge(self, session: Session, written: Written) -> None:
        """It happened: it comes before all that its session does from now on."""
        if session.open is written:
            session.clock, session.last, session.open = written.clock, [written], None
        else:  # a process that does not wait for its answers
            session.clock = merged(session.clock, written.clock)
            session.last.append(written)
        self._appear(written)

    def _refuse(self, session: Session, written: Written) -> None:
        """It did not happen: it comes before nothing and forbids nothing."""
        assert written.op is not None
        written.failed = True
        if written.appeared:
            self._lines[written.op.key][written.line].remove(written)
        session.open = None if session.open is written else session.open

    # ── reads

    def read(self, op: Operation) -> Conflict | None:
        """Take a read in, unless no causal order explains it."""
        session = self._session(op.process)
        written = self.values(op.key).get(op.value)
        if written is None or written.failed:
            return Conflict(op, written)
        clock = session.clock if knows(session.clock, written) else merged(session.clock, written.clock)
        later = self._known_since(op.key, clock, written.appeared) if written.appeared else ()
        newer = [other for other in later if other is not written and knows(other.clock, written)]
        if newer:
            lines = list(self._lines[op.key])
            return self._conflict(op, session, written, sorted(newer, key=lambda other: lines.index(other.line)))
        self._learn(session, op, written, clock)
        return None

    def known(self, key: str, clock: Clock) -> Iterator[Written]:
        """The last write of the key on each line that such a clock knows; what is before them is older than they."""
        found = (_last_known(writes, clock) for writes in self._lines.get(key, {}).values())
        return (last for last in found if last is not None)

    def _known_since(self, key: str, clock: Clock, since: int) -> Iterator[Written]:
        """The same without lines on which nothing appeared after `since`: nobody knows a write before it has appeared,
        so they have none that comes after one that appeared then."""
        lines = self._lines.get(key, {})
        for line, appeared in reversed(self._latest.get(key, {}).items()):
            if appeared <= since:
                return
            writes = lines[line]
            last = _last_known(writes, clock)
            if last is not None and writes[-1].appeared > since:  # not so where the latest was refused
                yield last

    def values(self, key: str) -> dict[Any, Written]:
        """The values of a key that have been sent, and its initial one."""
        values = self._values.get(key)
        if values is None:
            values = self._values[key] = {self._first: self.initial}
        return values

    def appeared(self) -> Iterator[Written]:
        return (written for lines in self._lines.values() for writes in lines.values() for written in writes)

    # ── inside

    def _session(self, process: int) -> Session:
        """The session, which has given up what it was waiting for if it now does something else."""
        session = self.sessions.get(process)
        if session is None:
            session = self.sessions[process] = Session(self._count)
            self._count += 1
        elif session.open is not None:
            self._turn(session)
        return session

    def _turn(self, session: Session) -> None:
        session.open, session.line, session.number = None, self._count, 0
        self._count += 1

    def _learn(self, session: Session, op: Operation, written: Written, clock: Clock) -> None:
        if clock is not session.clock:
            self.entries += len(clock)
            session.clock = clock
            session.last.append(written)
        session.latest[op.key] = Seen(op, written, clock)
        session.seen.append(session.latest[op.key])
        if written.first is None:
            written.first = op
        self._appear(written)

    def _appear(self, written: Written) -> None:
        if not written.appeared:
            assert written.op is not None
            self._appeared += 1
            written.appeared = self._appeared
            self._lines.setdefault(written.op.key, {}).setdefault(written.line, []).append(written)
            latest = self._latest.setdefault(written.op.key, {})
            latest.pop(written.line, None)
            latest[written.line] = self._appeared

    def _conflict(self, op: Operation, session: Session, written: Written, newer: list[Written]) -> Conflict:
        """The plainest proof: its own write, else what it had read of the key, else another effect."""
        for other in reversed(newer):
            if other.op is not None and other.op.process == op.process:
                return Conflict(op, written, other)
        latest = session.latest.get(op.key)
        if latest is not None and latest.written is not written and knows(latest.written.clock, written):
            return Conflict(op, written, latest.written, latest)
        other = newer[-1]
        first = bisect_left(session.seen, True, key=lambda seen: knows(seen.clock, other))
        return Conflict(op, written, other, session.seen[first])


def knows(clock: Clock, written: Written) -> bool:
    return written.line < len(clock) and clock[written.line] >= written.number


def merged(one: Clock, other: Clock) -> Clock:
    if len(one) < len(other):
        one, other = other, one
    # not max(): this is done for nearly every read, and calls would take most of it
    both = [mine if mine > theirs else theirs for mine, theirs in zip(one, other, strict=False)]
    return both + one[len(other) :]


def _last_known(writes: list[Written], clock: Clock) -> Written | None:
    """The last write of one line that such a clock knows."""
    if not writes or writes[-1].line >= len(clock):
        return None
    last = writes[-1]
    if last.number <= clock[last.line]:
        return last
    place = bisect_right(writes, clock[last.line], key=_number)
    return writes[place - 1] if place else None


def _number(written: Written) -> int:
    return written.number


# ── A history that is over, told again in an order in which every cause comes before its effects.
#
# Session order and reads-from know no real time: a read may return what is only written later in the recording (clocks
# of recorders differ, and models without real time allow it). So its session waits for that write. Sessions that end up
# waiting for each other are a cycle in the causal order; one read of each cycle is refused, and the others go on.
#
# Where no read is from the future, the order told is the order of events, and the judgement is that of the live
# referee.

Event = tuple[bool, Operation]  # invocation or completion
ENTRIES = 16  # entries of clocks that take the room of one remembered configuration


class Replay:
    """Tells operations to a causal order of their own. `refusal` says what cannot be told, or is empty."""

    def __init__(self, operations: Sequence[Operation], initial: Any) -> None:
        self.causality = Causality(initial)
        foreign = {op.key: op.f for op in operations if op.f not in (READ, WRITE)}
        self._operations = _telling((op for op in operations if op.key not in foreign), initial)
        happened = [op for op in self._operations if op.f == WRITE and op.completion is not Completion.FAIL]
        self._future = {(op.key, op.value): op for op in happened}
        written = Counter((op.key, op.value) for op in happened)
        self._known = {*written, *((op.key, initial) for op in self._operations)}
        self._ambiguous = {it for it, times in written.items() if times > 1 or it[1] == initial}
        self.refusal = "; ".join(filter(None, (self._unclear(), *self._foreign(foreign))))
        self._blocked: dict[int, list[Event]] = {}
        self._waiting: dict[tuple[str, Any], list[int]] = {}
        self._due: deque[Event] = deque()

    def _unclear(self) -> str:
        read = [op for op in self._operations if op.f == READ and op.completion is Completion.OK]
        unclear = sum((op.key, op.value) in self._ambiguous for op in read)
        return say("checkers.unclear-reads", unclear=unclear, count=len(read)) if unclear else ""

    @staticmethod
    def _foreign(foreign: dict[str, str]) -> list[str]:
        return [say("checkers.key-left-out", key=named(key), f=f) for key, f in foreign.items()]

    def conflicts(self, budget: Budget) -> Iterator[Conflict]:
        """What no causal order explains, told in order. Raises Spent."""
        for event in events(self._operations):
            self._due.append(event)
            yield from self._run(budget)
        while self._blocked:
            yield self._break_cycle()
            yield from self._run(budget)

    def _run(self, budget: Budget) -> Iterator[Conflict]:
        while self._due:
            event = self._due.popleft()
            budget.step()
            budget.remember(self.causality.entries // ENTRIES)
            process = event[1].process
            if process in self._blocked:
                self._blocked[process].append(event)
            elif (conflict := self._tell(*event)) is not None:
                yield conflict

    def _tell(self, called: bool, op: Operation) -> Conflict | None:
        if op.f == READ:
            return None if called or op.completion is not Completion.OK else self._read(op)
        if op.completion is Completion.FAIL and (op.key, op.value) in self._known:
            return None  # what it asked for was written by another one, or is the initial value
        if called:
            self.causality.begin(op)
            self._wake(op)
            return None
        return self.causality.settle(op)

    def _read(self, op: Operation) -> Conflict | None:
        it = op.key, op.value
        if it in self._ambiguous:
            return None
        if it in self._future:
            self._blocked[op.process] = [(False, op)]
            self._waiting.setdefault(it, []).append(op.process)
            return None
        return self.causality.read(op)

    def _wake(self, write: Operation) -> None:
        """The write is there now: whoever waited for it goes on."""
        it = write.key, write.value
        self._future.pop(it, None)
        for process in self._waiting.pop(it, ()):
            self._due.extend(self._blocked.pop(process))

    def _break_cycle(self) -> Conflict:
        """Refuse the first read of a cycle that returned before its value was sent."""
        trail: list[int] = [next(iter(self._blocked))]
        while trail[-1] not in trail[:-1]:
            trail.append(self._awaited(trail[-1]).process)
        cycle = trail[trail.index(trail[-1]) : -1]
        early = [process for process in cycle if _returned(self._head(process)) < self._awaited(process).called]
        process = min(early or cycle, key=lambda process: _returned(self._head(process)))
        read, write = self._head(process), self._awaited(process)
        self._waiting[write.key, write.value].remove(process)
        self._due.extend(self._blocked.pop(process)[1:])
        return Conflict(read, Written(write, 0, 0, ORIGIN, ()))

    def _head(self, process: int) -> Operation:
        return self._blocked[process][0][1]

    def _awaited(self, process: int) -> Operation:
        read = self._head(process)
        return self._future[read.key, read.value]


def _telling(operations: Iterable[Operation], initial: Any) -> list[Operation]:
    """Without what says nothing: reads without an answer (nil is one only where keys begin with it), writes that nobody
    acknowledged and nobody read, and all on keys that nobody read."""
    known = [op for op in operations if op.f != READ or op.value is not None or initial is None]
    answered = [op for op in known if op.f == READ and op.completion is Completion.OK]
    read = {(op.key, op.value) for op in answered}
    keys = {op.key for op in answered}
    told = (op for op in known if op.key in keys)
    return [op for op in told if op.completion is Completion.OK or (op.f == WRITE and (op.key, op.value) in read)]


def _returned(op: Operation) -> int:
    assert op.returned is not None
    return op.returned
