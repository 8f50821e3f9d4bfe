"""A run's history: everything that the clients, the nemesis and the player did, in order.

1. Events are only appended. An event's index is its position, so indices are unique even where times tie.
2. An operation's `called` and `returned` are the indices of its invocation and its completion.
3. An invocation is recorded before the operation can take effect.
4. A late completion counts like any other. A second completion is a bug in the caller.

Both events of an operation are stored as the bare `Operation`, and the index says which is which. Recording thus costs
one list append per event; `History.events` builds the event objects on demand.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from capgame.checkers.history.operation import Completion, Operation
from capgame.values.sequential import READ_OPERATIONS


@dataclass(frozen=True, slots=True)
class InvocationEvent:
    """An operation was sent for the first time."""

    index: int
    at: int  # microseconds
    operation: Operation


@dataclass(frozen=True, slots=True)
class CompletionEvent:
    """An operation's client got its final outcome: ok, fail or info."""

    index: int
    at: int  # microseconds
    operation: Operation


@dataclass(frozen=True, slots=True)
class NoteEvent:
    """An event outside the clients: a fault began or ended, the player moved, or the leader changed."""

    index: int
    at: int  # microseconds
    kind: str  # "nemesis", "move", "leader": one word, which becomes Jepsen's :f
    text: str  # "cut n3 | n1 n2"


HistoryEvent = InvocationEvent | CompletionEvent | NoteEvent


class History:
    """The record of one run, and the only evidence that the checkers use."""

    def __init__(self) -> None:
        self.operations: list[Operation] = []  # in the order of invocation
        self._record: list[Operation | NoteEvent] = []

    def invoke(self, op: Operation) -> None:
        """Record that `op` is about to be sent, and set `op.called`."""
        op.called = len(self._record)
        self._record.append(op)
        self.operations.append(op)

    def complete(
        self,
        op: Operation,
        completion: Completion,
        at: int,
        value: Any = None,
        node: str | None = None,
        why: str = "",
        no: str = "",
    ) -> None:
        """Record the outcome of `op`, and set `op.returned`. `value` is a read's result; for `no`, see `Operation`."""
        assert op.completion is None, f"operation {op.id} completed twice"
        op.completion = completion
        op.ended = at
        op.returned = len(self._record)
        op.node = node
        op.why = why
        op.no = no
        if value is not None:
            op.value = value
        self._record.append(op)

    def note(self, kind: str, at: int, text: str) -> None:
        """Record a nemesis or player event. Notes appear in explanations but never affect a verdict."""
        self._record.append(NoteEvent(len(self._record), at, kind, text))

    def __len__(self) -> int:
        return len(self._record)

    def __iter__(self) -> Iterator[HistoryEvent]:
        return self.events()

    def events(self, first: int = 0) -> Iterator[HistoryEvent]:
        for index in range(first, len(self._record)):
            yield self._event(index)

    def _event(self, index: int) -> HistoryEvent:
        entry = self._record[index]
        if isinstance(entry, NoteEvent):
            return entry
        if index == entry.called:
            return InvocationEvent(index, entry.at, entry)
        assert entry.ended is not None
        return CompletionEvent(index, entry.ended, entry)


def event_value(event: InvocationEvent | CompletionEvent) -> Any:
    """Return the operation's value as known at this event: None for a read that has not succeeded yet."""
    op = event.operation
    answered = isinstance(event, CompletionEvent) and op.completion is Completion.OK
    return op.value if op.f not in READ_OPERATIONS or answered else None
