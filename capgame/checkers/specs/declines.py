"""Declines that a history records as Jepsen does: as a `fail` whose `error` is the decline's word."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from capgame.checkers.history.operation import FAIL, Operation
from capgame.checkers.history.recorded import RecordedHistory


def errors_as_declines(recorded: RecordedHistory, declines: Mapping[str, str]) -> RecordedHistory:
    """Return the history with each failure as a decline, if its error is the word that `declines` has for its `f`.

    capgame's own histories are returned unchanged. They mark every decline with `no`, and their errors are a strategy's
    reasons for refusing: a replica that is only locally full may refuse with "sold-out", and asserts nothing by that.
    """
    if not declines or recorded.workload:
        return recorded
    operations = [replace(op, no=op.why) if _names_decline(op, declines) else op for op in recorded.operations]
    return replace(recorded, operations=operations)


def _names_decline(op: Operation, declines: Mapping[str, str]) -> bool:
    return op.completion is FAIL and not op.no and op.why == declines.get(op.f)
