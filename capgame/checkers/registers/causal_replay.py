"""Replaying a recorded history so that every cause precedes its effects.

Session order and reads-from ignore real time, so a read may return a value that the recording shows being written later
(the recorders' clocks may differ). The read's session then waits for that write. Sessions that wait for each other form
a cycle in the causal order; one read of each cycle is rejected, and the others continue.

If no read returns a future value, the replay follows event order and matches the online checker.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from capgame.checkers.budget import CheckBudget
from capgame.checkers.events import iter_events
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.messages.phrases import format_key
from capgame.checkers.registers.causal_order import INITIAL_CLOCK, CausalConflict, CausalOrder, CausalWrite
from capgame.i18n import tr
from capgame.values.sequential import READ, WRITE

ReplayEvent = tuple[bool, Operation]  # (is an invocation, operation)
CLOCK_ENTRIES_PER_CONFIGURATION = 16  # clock entries that use as much memory as one cached configuration


class CausalReplay:
    """Feeds operations to a new causal order. `incomplete_reason` says what had to be skipped, or is empty."""

    def __init__(self, operations: Sequence[Operation], initial: Any) -> None:
        self.causality = CausalOrder(initial)
        unsupported = {op.key: op.f for op in operations if op.f not in (READ, WRITE)}
        self._operations = _informative_operations((op for op in operations if op.key not in unsupported), initial)
        writes = [op for op in self._operations if op.f == WRITE and op.completion is not Completion.FAIL]
        self._future = {(op.key, op.value): op for op in writes}
        written = Counter((op.key, op.value) for op in writes)
        self._known = {*written, *((op.key, initial) for op in self._operations)}
        self._ambiguous = {key_value for key_value, times in written.items() if times > 1 or key_value[1] == initial}
        self.incomplete_reason = "; ".join(
            filter(None, (self._describe_ambiguous(), *self._describe_unsupported(unsupported)))
        )
        self._blocked: dict[int, list[ReplayEvent]] = {}
        self._waiting: dict[tuple[str, Any], list[int]] = {}
        self._due: deque[ReplayEvent] = deque()

    def _describe_ambiguous(self) -> str:
        read = [op for op in self._operations if op.f == READ and op.completion is Completion.OK]
        ambiguous = sum((op.key, op.value) in self._ambiguous for op in read)
        return tr("checkers.unclear-reads", unclear=ambiguous, count=len(read)) if ambiguous else ""

    @staticmethod
    def _describe_unsupported(unsupported: dict[str, str]) -> list[str]:
        return [tr("checkers.key-left-out", key=format_key(key), f=f) for key, f in unsupported.items()]

    def conflicts(self, budget: CheckBudget) -> Iterator[CausalConflict]:
        """Yield the reads that no causal order explains. Raises BudgetExhausted."""
        for event in iter_events(self._operations):
            self._due.append(event)
            yield from self._run(budget)
        while self._blocked:
            yield self._break_cycle()
            yield from self._run(budget)

    def _run(self, budget: CheckBudget) -> Iterator[CausalConflict]:
        while self._due:
            event = self._due.popleft()
            budget.step()
            budget.remember(self.causality.clock_entries // CLOCK_ENTRIES_PER_CONFIGURATION)
            process = event[1].process
            if process in self._blocked:
                self._blocked[process].append(event)
            elif (conflict := self._apply(*event)) is not None:
                yield conflict

    def _apply(self, called: bool, op: Operation) -> CausalConflict | None:
        if op.f == READ:
            return None if called or op.completion is not Completion.OK else self._read(op)
        if op.completion is Completion.FAIL and (op.key, op.value) in self._known:
            return None  # another write, or the initial state, supplies the same value
        if called:
            self.causality.invoke_write(op)
            self._wake(op)
            return None
        return self.causality.complete_write(op)

    def _read(self, op: Operation) -> CausalConflict | None:
        key_value = op.key, op.value
        if key_value in self._ambiguous:
            return None
        if key_value in self._future:
            self._blocked[op.process] = [(False, op)]
            self._waiting.setdefault(key_value, []).append(op.process)
            return None
        return self.causality.read(op)

    def _wake(self, write: Operation) -> None:
        """Resume the sessions that were waiting for this write."""
        key_value = write.key, write.value
        self._future.pop(key_value, None)
        for process in self._waiting.pop(key_value, ()):
            self._due.extend(self._blocked.pop(process))

    def _break_cycle(self) -> CausalConflict:
        """Reject the first read of a cycle that returned before its value was sent."""
        trail: list[int] = [next(iter(self._blocked))]
        while trail[-1] not in trail[:-1]:
            trail.append(self._awaited_write(trail[-1]).process)
        cycle = trail[trail.index(trail[-1]) : -1]
        early = [
            process
            for process in cycle
            if _return_index(self._blocked_read(process)) < self._awaited_write(process).called
        ]
        process = min(early or cycle, key=lambda process: _return_index(self._blocked_read(process)))
        read, write = self._blocked_read(process), self._awaited_write(process)
        self._waiting[write.key, write.value].remove(process)
        self._due.extend(self._blocked.pop(process)[1:])
        return CausalConflict(read, CausalWrite(write, 0, 0, INITIAL_CLOCK, ()))

    def _blocked_read(self, process: int) -> Operation:
        return self._blocked[process][0][1]

    def _awaited_write(self, process: int) -> Operation:
        read = self._blocked_read(process)
        return self._future[read.key, read.value]


def _informative_operations(operations: Iterable[Operation], initial: Any) -> list[Operation]:
    """Drop unanswered reads, writes that were neither acknowledged nor read, and keys that were never read.

    A read of nil counts as answered only if the keys start as nil.
    """
    with_values = [op for op in operations if op.f != READ or op.value is not None or initial is None]
    answered = [op for op in with_values if op.f == READ and op.completion is Completion.OK]
    read = {(op.key, op.value) for op in answered}
    keys = {op.key for op in answered}
    on_read_keys = (op for op in with_values if op.key in keys)
    return [
        op for op in on_read_keys if op.completion is Completion.OK or (op.f == WRITE and (op.key, op.value) in read)
    ]


def _return_index(op: Operation) -> int:
    assert op.returned is not None
    return op.returned
