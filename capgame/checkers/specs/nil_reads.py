"""Reads that returned nil. For Knossos they match any value; elsewhere they may mean that the key was missing.

Readers leave them out of the history and report them as skipped. This module finds out whether that matters.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import FAIL, NIL_READ_REASON, OK
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.skipped import NIL_READS, AffectedVerdicts
from capgame.checkers.verdict import CheckFunction, Verdict
from capgame.values.sequential import CAS, READ_OPERATIONS, WRITE

LIN_KV = "lin-kv"  # Maelstrom's workload, in which a node may answer nil for a key that it has lost
KEY_UPDATES = frozenset({WRITE, CAS, "put", "append"})


def flag_nil_reads(recorded: RecordedHistory, workload: str) -> RecordedHistory:
    """Return the history with a doubt about its reads of nil, if the workload gives them a meaning."""
    if workload != LIN_KV:
        return recorded
    skipped = (
        replace(skip, doubt=AffectedVerdicts.VALID) if skip.name == NIL_READS else skip for skip in recorded.skipped
    )
    return replace(recorded, skipped=tuple(skipped))


def nil_reads_as_empty_strings(recorded: RecordedHistory) -> RecordedHistory:
    """Return a history of texts that start as nil with "" for nil, which is what an append to a missing key extends."""
    operations = [
        replace(op, value="") if op.f in READ_OPERATIONS and op.completion is OK and op.value is None else op
        for op in recorded.operations
    ]
    return replace(recorded, operations=operations, initial="")


def is_key_value_history(recorded: RecordedHistory) -> bool:
    """Whether it is a history of registers or texts, where nil can stand for a key's initial value."""
    updates = {op.f for op in recorded.operations} - READ_OPERATIONS
    return bool(updates) and updates <= KEY_UPDATES


def nil_reads_could_matter(recorded: RecordedHistory, judge: CheckFunction, budget: CheckBudget) -> bool:
    """Whether a valid history may be invalid if its reads of nil found no key."""
    if is_key_value_history(recorded):
        return (
            judge(nil_reads_as_initial_value(recorded), replace(budget, verdict_only=True)).verdict is not Verdict.VALID
        )
    first_update: dict[str, int] = {}
    for op in recorded.operations:
        if op.f not in READ_OPERATIONS and op.completion is OK and op.returned is not None:
            first_update[op.key] = min(op.returned, first_update.get(op.key, op.returned))
    return any(
        op.why == NIL_READ_REASON and first_update.get(op.key, op.called) < op.called for op in recorded.operations
    )


def nil_reads_as_initial_value(recorded: RecordedHistory) -> RecordedHistory:
    """Return the history in which each read of nil found the initial value, or a nil that somebody wrote."""
    written = any(op.f == WRITE and op.value is None and op.completion is not FAIL for op in recorded.operations)
    initial = None if written else recorded.initial
    operations = [
        replace(op, completion=OK, value=initial, why="") if op.why == NIL_READ_REASON else op
        for op in recorded.operations
    ]
    return replace(recorded, operations=operations, initial=initial)
