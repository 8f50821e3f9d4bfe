"""Checking feeds as registers: each user's latest post and friend list.

`post` and `set-acl` are writes, and a feed read is two reads in one session, the post first. So a reader who sees a
post must see the list that its author had set or seen before, or a later one.

The reverse can leak too: an author deletes a post and then opens the list, and a reader gets the old post with the new
list (Lloyd et al. 2011, COPS-GT). Two separate reads may do that, but a snapshot may not. For models with snapshot
reads (`at_once`), a feed read is checked as post, list, and the same post again.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import fields, replace
from operator import attrgetter
from typing import Any

from capgame.checkers.anomaly import Anomaly, gather_anomalies
from capgame.checkers.budget import CheckBudget
from capgame.checkers.final_state import FinalValues
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.online import OnlineChecker
from capgame.checkers.verdict import CheckFunction, CheckResult
from capgame.values import sequential
from capgame.values.sequential import FEED_READ, POST, SET_ACL, Feed

FEED = Feed()
FEED_WORKLOAD = "feed"
FEED_UPDATES = (POST, SET_ACL)
# the fields of Operation that follow `value`
_FIELDS_AFTER_VALUE = attrgetter(*[field.name for field in fields(Operation)][6:])


class FeedChecker:
    """Adapts an online register checker to feeds."""

    def __init__(self, judge: OnlineChecker, *, at_once: bool = False) -> None:
        self._checker = judge
        self._at_once = at_once
        self._writes: dict[int, Operation] = {}

    def invoke(self, op: Operation) -> None:
        if op.f != FEED_READ:
            (write,) = to_register_operations(op)
            self._writes[op.id] = write
            self._checker.invoke(write)

    def complete(self, op: Operation) -> Anomaly | None:
        """Return the anomaly for this completion, if any. A feed read is blamed once, for the post or the list."""
        if op.f != FEED_READ:
            return self._checker.complete(_copy_completion(self._writes[op.id], op))
        if op.completion is not Completion.OK:
            return None
        anomalies = []
        for read in to_checked_operations(op, at_once=self._at_once):
            self._checker.invoke(read)
            anomalies.append(self._checker.complete(read))
        return gather_anomalies(*anomalies)


def to_register_operations(op: Operation) -> tuple[Operation, ...]:
    """Convert a feed operation to register operations, in order."""
    keys = FEED.keys(op.f, op.key, op.value)
    if op.f != FEED_READ:
        return (_copy_as(op, sequential.WRITE, keys[0], op.value),)
    values = op.value if op.value is not None else (None, None)
    return tuple([_copy_as(op, sequential.READ, key, value) for key, value in zip(keys, values, strict=True)])


def _copy_as(op: Operation, f: str, key: str, value: Any) -> Operation:
    """Copy an operation with new contents. Every feed read needs three copies, and `replace` is three times slower."""
    return Operation(op.id, op.process, op.group, f, key, value, *_FIELDS_AFTER_VALUE(op))


def to_checked_operations(op: Operation, *, at_once: bool) -> tuple[Operation, ...]:
    """Like `to_register_operations`, but with `at_once` a read repeats the post after the list."""
    parts = to_register_operations(op)
    if not at_once or op.f != FEED_READ:
        return parts
    post = parts[0]
    return (*parts, _copy_as(post, post.f, post.key, post.value))


def feed_history_as_registers(operations: Iterable[Operation], *, at_once: bool = False) -> list[Operation]:
    return [part for op in operations for part in to_checked_operations(op, at_once=at_once)]


def with_feed_support(check: CheckFunction, *, at_once: bool = False) -> CheckFunction:
    """Wrap a register check so that it also accepts feeds. Each feed read is blamed at most once."""

    def judge(recorded: RecordedHistory, budget: CheckBudget) -> CheckResult:
        if not is_feed(recorded):
            return check(recorded, budget)
        result = check(
            replace(recorded, operations=feed_history_as_registers(recorded.operations, at_once=at_once)), budget
        )
        first_by_operation = {anomaly.operations[0]: anomaly for anomaly in reversed(result.anomalies)}
        return replace(result, anomalies=tuple(reversed(first_by_operation.values())))

    return judge


def is_feed(recorded: RecordedHistory) -> bool:
    return recorded.workload == FEED_WORKLOAD or any(op.f in FEED_UPDATES for op in recorded.operations)


def to_distinct_register_operations(operations: Iterable[Operation]) -> list[Operation]:
    """Convert to register operations with distinct ids: the read of the list gets the negated id of its feed read."""
    parts = (part for op in operations for part in enumerate(to_register_operations(op)))
    return [replace(part, id=-part.id) if index else part for index, part in parts]


def final_feeds_as_registers(finals: FinalValues) -> FinalValues:
    """Split the replicas' final feeds into their registers."""
    by_register: dict[str, dict[str, Any]] = {}
    for key, replicas in finals.items():
        for index, name in enumerate(FEED.keys(FEED_READ, key, None)):
            by_register[name] = {node: value[index] for node, value in replicas.items()}
    return by_register


def _copy_completion(write: Operation, op: Operation) -> Operation:
    write.completion, write.ended, write.returned = op.completion, op.ended, op.returned
    write.node, write.why = op.node, op.why
    write.sender = op.sender
    return write
