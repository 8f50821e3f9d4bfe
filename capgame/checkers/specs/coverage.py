"""Completion statistics, and whether a history tests a model at all.

As in Jepsen's `stats` checker, completions are counted per operation name. An operation that never completed counts as
`info`. A nil response counts as `ok`, even though register checkers ignore it.

Each model declares which operations it can find wrong (`CheckedOperations`). If none of them got a response, a system
that never served looks the same as a correct one, so the verdict is unknown.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from operator import attrgetter
from typing import NamedTuple

from capgame.checkers.history.operation import FAIL, INFO, NIL_READ_REASON, OK, TXN, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.errors import shorten
from capgame.i18n import join_names, tr

_NAME_AND_COMPLETION = attrgetter("f", "completion")


class CompletionCounts(NamedTuple):
    """The number of operations with each kind of completion."""

    ok: int
    fail: int
    info: int

    def __str__(self) -> str:
        counted = zip(self, ("ok", "failed", "unsure"), strict=True)
        return join_names([tr(f"checkers.rate-{how}", count=count) for count, how in counted if count], "")


CompletionStats = Mapping[str, CompletionCounts]  # by operation name, in alphabetical order


def count_completions(recorded: RecordedHistory) -> CompletionStats:
    counts = Counter(map(_NAME_AND_COMPLETION, recorded.operations))
    failed = any(completion is FAIL for _, completion in counts)
    nil = Counter(op.f for op in recorded.operations if op.why == NIL_READ_REASON) if failed else Counter[str]()
    return {
        f: CompletionCounts(counts[f, OK] + nil[f], counts[f, FAIL] - nil[f], counts[f, INFO] + counts[f, None])
        for f in sorted({f for f, _ in counts})
    }


def total_completions(found: CompletionStats) -> CompletionCounts:
    return CompletionCounts(*map(sum, zip(*found.values(), strict=True)))


def never_succeeded_warnings(found: CompletionStats) -> Iterator[str]:
    """Yield a warning for each operation name that never succeeded."""
    for f, rates in found.items():
        if not rates.ok:
            yield tr("checkers.never-ok", f=shorten(f), rates=rates)


class CheckedOperations(NamedTuple):
    """The operations whose responses a model can find wrong. `tells` is the predicate that selects them."""

    name: str  # for messages: "read or cas"
    tells: Callable[[Operation], bool]
    nil: bool = False  # whether a nil response counts as a response


# for models in which any response can be wrong, even an update's
ALL_REQUESTS = CheckedOperations("request", lambda _op: True)
CheckedOperationsSelector = Callable[[RecordedHistory], CheckedOperations]  # most models ignore the history


def operations_matching(
    name: str, tells: Callable[[Operation], bool], *, nil: bool = False
) -> CheckedOperationsSelector:
    """Return a selector for the operations that satisfy the predicate `tells`."""
    return lambda _recorded: CheckedOperations(name, tells, nil)


def operations_named(*names: str) -> CheckedOperationsSelector:
    """Return a selector for the operations with these names."""
    return lambda _recorded: CheckedOperations(join_names(names, "or"), lambda op: op.f in names)


def untested_reason(recorded: RecordedHistory, wanted: CheckedOperations) -> str:
    """Return why no response in the history could have been wrong, or "" if one could."""
    if any(wanted.tells(op) and _has_response(op, wanted) for op in recorded.operations):
        return ""
    relevant = [op for op in recorded.operations if wanted.tells(op)]
    if not relevant:
        message = tr("checkers.untested-none", name=wanted.name)
        any_succeeded = any(op.completion is OK for op in recorded.operations)
        return (
            message
            if any_succeeded
            else tr("checkers.nor-succeeded", clause=message, look=_describe_failure(recorded.operations[0], recorded))
        )
    names = {op.f for op in relevant}
    name = wanted.name if TXN in names else join_names(sorted(names), "or")
    nil = next((op for op in relevant if op.why == NIL_READ_REASON), None)
    if nil is not None:
        return tr("checkers.untested-nil", name=name, line=_describe_location(nil, recorded))
    return tr("checkers.untested-failed", name=name, look=_describe_failure(relevant[0], recorded))


def _has_response(op: Operation, checked: CheckedOperations) -> bool:
    """Return whether the operation's response says something about the state. A negative response does."""
    return op.completion is OK or (op.completion is FAIL and bool(op.no or (checked.nil and op.why == NIL_READ_REASON)))


def _describe_failure(op: Operation, recorded: RecordedHistory) -> str:
    """Describe where to find a failed or unanswered operation, and its error."""
    message_id = "checkers.see-failed" if op.completion is FAIL else "checkers.see-open"
    return tr(message_id, line=_describe_location(op, recorded), f=shorten(op.f)) + (
        f": {shorten(op.why)}" if op.why else ""
    )


def _describe_location(op: Operation, recorded: RecordedHistory) -> str:
    return tr("checkers.line", line=recorded.lines[op.id - 1]) if recorded.lines else tr("checkers.operation", id=op.id)
