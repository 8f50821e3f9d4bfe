"""A scrollable view of a whole history, row by row in event order.

A row holds one or more events (invocations or completions), so the display shows their order regardless of timestamps.
Only the selected operations have rows: all of them, those of one key, or those of one anomaly. An operation that never
completed has no completion event.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Collection, Sequence
from functools import cached_property
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.explanation.diagram import HistorySlice, ProcessLane, build_slice
from capgame.checkers.explanation.nemesis_events import collect_annotations
from capgame.checkers.history.formats.kafka import is_log_operation, log_messages
from capgame.checkers.history.operation import TXN, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import session_name

LOOKBACK_EVENTS = 2_000  # how far back to look for operations that are still pending


class CursorEvent(NamedTuple):
    place: int  # event index
    at: int
    operation: Operation


class HistoryRows(NamedTuple):
    """The visible rows: the sessions with their bars, and the first event of each row."""

    slice: HistorySlice
    events: tuple[CursorEvent, ...]
    until: int  # index of the last visible event

    def row(self, place: int) -> int:
        """Return the row that contains an event index, or -1 if it precedes the first row."""
        return bisect_right(self.events, place, key=lambda event: event.place) - 1

    def row_at(self, at: int) -> int:
        """Return the first row that starts at or after a time."""
        return bisect_left(self.events, at, key=lambda event: event.at)


class HistoryCursor:
    """A position in a history. `first` is the index in `events` of the first visible event."""

    def __init__(self, recorded: RecordedHistory) -> None:
        self.recorded = recorded
        self.first = 0
        self._annotations = collect_annotations(recorded)
        self._versions = any(op.f in ("write", "cas") for op in recorded.operations)
        self.events = self._all_events = _sorted_events(recorded.operations)

    def show(self, operations: Sequence[Operation] | None = None) -> None:
        """Show only these operations, or all of them if None."""
        self.events = self._all_events if operations is None else _sorted_events(operations)

    def about(self, key: str) -> list[Operation]:
        """Return the operations that touch a key."""
        return [op for op in self.recorded.operations if key in operation_keys(op)]

    @cached_property
    def nodes(self) -> dict[str, list[Operation]]:
        """The operations by node name, or by session if no node was recorded."""
        by_node: dict[str, list[Operation]] = {}
        for op in self.recorded.operations:
            by_node.setdefault(op.node or op.asked or session_name(op), []).append(op)
        return {name: by_node[name] for name in sorted(by_node, key=lambda name: (len(name), name))}

    def of(self, anomaly: Anomaly) -> list[Operation]:
        """Return the operations that an anomaly names."""
        ids = set(anomaly.operations)
        return [op for op in self.recorded.operations if op.id in ids]

    def go_to(self, anomaly: Anomaly, room: int) -> None:
        """Scroll to show all of the anomaly's operations if they fit in `room` events, and otherwise the blamed one."""
        ids = set(anomaly.operations)
        indexes = [index for index, event in enumerate(self.events) if event.operation.id in ids]
        if indexes and indexes[-1] - indexes[0] < room:
            self.first = max(0, indexes[0] - 1)
        elif indexes:
            blamed_indexes = (index for index in indexes if self.events[index].operation.id == anomaly.operations[0])
            self.first = max(0, next(blamed_indexes, indexes[-1]) - room // 2)

    def rows(self, count: int, each: int, first_of: Collection[int] = ()) -> HistoryRows:
        """Return `count` rows of `each` events. Sessions with an operation id in `first_of` are listed first."""
        self.first = max(0, min(self.first, len(self.events) - count * each // 2))
        shown = self.events[self.first : self.first + count * each]
        last = shown[-1].place if shown else 0
        before = (event.operation for event in self.events[max(0, self.first - LOOKBACK_EVENTS) : self.first])
        pending = [op for op in before if op.returned is not None and op.returned > last]
        operations = {op.id: op for op in (*pending, *(event.operation for event in shown))}
        view = build_slice(list(operations.values()), tuple(first_of), self._annotations, versions=self._versions)

        def comes_later(lane: ProcessLane) -> bool:
            return not any(bar.operation in first_of for bar in lane.bars)

        lanes = tuple(sorted(view.lanes, key=comes_later))
        return HistoryRows(HistorySlice(lanes, view.happenings, self.recorded.timed), tuple(shown[::each]), last)


def _sorted_events(operations: Sequence[Operation]) -> list[CursorEvent]:
    calls = [CursorEvent(op.called, op.at, op) for op in operations]
    ended = [op for op in operations if op.returned is not None and op.ended is not None]
    returns = [CursorEvent(op.returned or 0, op.ended or 0, op) for op in ended]
    return sorted(calls + returns, key=lambda event: event.place)


def operation_keys(op: Operation) -> tuple[str, ...]:
    """Return the keys that an operation touches. A transaction or log operation may have several."""
    if is_log_operation(op.value):
        return tuple(message.key for message in log_messages(op))
    return tuple(str(key) for _, key, _ in op.value) if op.f == TXN else (op.key,)
