"""Decides whether requests that failed before some instant have been served since."""

from __future__ import annotations

from collections.abc import Sequence
from enum import StrEnum
from itertools import takewhile
from typing import NamedTuple

from capgame.checkers.history.operation import Operation
from capgame.values.sequential import READ_OPERATIONS

MIN_REQUESTS = 2  # failed before, and served since
MAX_CHANCE = 0.005  # that so many would be served in a row at the earlier failure rate


class RequestKind(StrEnum):
    ALL = "requests"
    READS = "reads"
    WRITES = "writes"


class Relief(NamedTuple):
    kind: RequestKind
    served: Sequence[Operation]  # consecutive requests of that kind, oldest first
    others_fail: bool = False


def find_relief(requests: Sequence[Operation], since: int, now: int) -> Relief | None:
    """Return the requests that have been served in a row from `since` on, after earlier ones failed, or None.

    `requests` are those of one group, oldest first.
    """
    before = [op for op in requests if op.at < since and _is_decided(op, now)]
    after = [op for op in requests if op.at >= since]
    failed_kinds = {_kind(op) for op in before if not op.in_time}
    served = _served_in_a_row(before, after, now)
    if served and failed_kinds <= {*map(_kind, served)}:
        return Relief(RequestKind.ALL, served)
    decided = [op for op in after if _is_decided(op, now)]
    if _served_share(decided) <= _served_share(before):
        return None
    for kind in sorted(failed_kinds):
        if served := _served_in_a_row(_of_kind(before, kind), _of_kind(after, kind), now):
            return Relief(kind, served, others_fail=_other_kind_fails(decided, kind))
    return None


def _of_kind(requests: Sequence[Operation], kind: RequestKind) -> list[Operation]:
    return [op for op in requests if _kind(op) is kind]


def _other_kind_fails(decided: Sequence[Operation], kind: RequestKind) -> bool:
    """Return whether the latest request that is not of this kind failed."""
    for op in reversed(decided):
        if _kind(op) is not kind:
            return not op.in_time
    return False


def _served_in_a_row(before: Sequence[Operation], after: Sequence[Operation], now: int) -> list[Operation]:
    """Return the requests since the last failure, or [] if luck could explain them.

    They end at the first open request, or quick answers would hide those that are about to time out.
    """
    if sum(not op.in_time for op in before) < MIN_REQUESTS:
        return []
    unfailed = list(takewhile(lambda op: op.in_time or not _is_decided(op, now), reversed(after)))
    served = list(takewhile(lambda op: op.in_time, reversed(unfailed)))
    chance = (sum(op.in_time for op in before) + 1) / (len(before) + 2)  # Laplace's rule: a small sample proves little
    return served if len(served) >= MIN_REQUESTS and chance ** len(served) <= MAX_CHANCE else []


def _served_share(requests: Sequence[Operation]) -> float:
    return sum(op.in_time for op in requests) / max(1, len(requests))


def _is_decided(op: Operation, now: int) -> bool:
    return op.ended is not None or op.at + op.deadline_us < now


def _kind(op: Operation) -> RequestKind:
    return RequestKind.READS if op.f in READ_OPERATIONS else RequestKind.WRITES
