"""Which answers are stale by the protocol's own order of the writes (`values/write_order.py`)."""

from __future__ import annotations

from typing import Any

from capgame.checkers.events import NEVER
from capgame.checkers.history.operation import Operation
from capgame.values.sequential import READ
from capgame.values.write_order import INITIAL_WRITE, Rank, WriteOrder

UNAPPLIED_RANK = (NEVER, NEVER)  # nothing outdates a value that no replica has applied


def is_stale(order: WriteOrder, op: Operation) -> bool:
    """Return whether a completed operation was answered from an outdated copy, and changed nothing.

    That is a read which began after a newer write had been applied, or a cas that was declined although it expected
    the newest value.
    """
    assert op.ended is not None
    newest = order.newest(op.key, op.at)
    if op.f == READ:
        return newest.rank > rank_of_answer(order, op)
    if not op.no or newest is INITIAL_WRITE:
        return False
    return newest.value == op.value[0] and newest is order.newest(op.key, op.ended)


def outdates(order: WriteOrder, value: Any, read: Operation) -> bool:
    """Return whether `value` had been applied when the read began, and is newer than the value that it returned."""
    write = order.newest_of_value(read.key, value, read.at)
    return write is not None and write.rank > rank_of_answer(order, read)


def rank_of_answer(order: WriteOrder, op: Operation) -> Rank:
    """Return the rank of the newest write that a read can have returned. A declined cas shows none, and ranks last."""
    assert op.ended is not None
    if op.f != READ:
        return INITIAL_WRITE.rank
    write = order.newest_of_value(op.key, op.value, op.ended)
    return UNAPPLIED_RANK if write is None else write.rank
