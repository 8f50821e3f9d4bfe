"""Matches the requests in a recording with the operations of the history."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from capgame.checkers.history.operation import Operation
from capgame.game.request_path import find_operation
from capgame.sim.causality import SentMessage


class Attempts:
    """Each client's message, with its operation. The steps of a job under a lock belong to the job."""

    def __init__(self, messages: Iterable[SentMessage], operations: Sequence[Operation]) -> None:
        self._operations: dict[SentMessage, Operation] = {}
        self._retries: set[SentMessage] = set()  # membership tests only
        for message in messages:
            if message.request is message and (op := find_operation(message, operations)):
                self._operations[message] = operations[op.part_of - 1] if op.part_of else op
                if message.sent_us > op.at:
                    self._retries.add(message)

    def operation_of(self, message: SentMessage) -> Operation | None:
        """Return the operation that caused a message, if any did."""
        return self._operations.get(message.request) if message.request else None

    def caused(self, op: Operation, message: SentMessage) -> bool:
        cause = self.operation_of(message)
        return cause is not None and op.id in (cause.id, message.request and message.request.body.identity)

    def is_retry(self, message: SentMessage) -> bool:
        return message in self._retries

    def first_targets(self) -> dict[int, str]:
        """Return the node that each operation was first sent to, by the operation's id."""
        return {op.id: attempt.target for attempt, op in reversed(self._operations.items())}
