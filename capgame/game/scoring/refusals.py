"""Classifies operations by outcome, and groups the unserved ones by cause.

The operations of one cause share their client group, status, error and availability bound. A cause's sentence states
what was observed and assigns no blame.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from enum import Enum

from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.game.scoring.bounds import AvailabilityBound
from capgame.i18n import ReasonCode, join_names, reason_code, tr, tr_reason
from capgame.values.units import SECOND_US
from capgame.values.wire import wire


def is_stale_token(why: str) -> bool:
    """Return whether the error comes from a resource that has seen a newer fencing token."""
    return reason_code(why) is ReasonCode.STALE_TOKEN


class ResponseStatus(Enum):
    """An operation's outcome for the uptime SLO. Only `IN_TIME` counts as served; the other three cost the same.

    `REFUSED` means that the client received an error. After a client timeout a read completes as `fail` and a write as
    `info`, but both are `UNANSWERED`.
    """

    IN_TIME = "in time"
    LATE = "late"
    REFUSED = "refused"
    UNANSWERED = "unanswered"


# Module-level aliases, because looking up an enum member is slow.
IN_TIME, LATE, REFUSED, UNANSWERED = (
    ResponseStatus.IN_TIME,
    ResponseStatus.LATE,
    ResponseStatus.REFUSED,
    ResponseStatus.UNANSWERED,
)


def response_status(op: Operation) -> ResponseStatus:
    """Return the status as the client knows it now. An operation that has not completed is unanswered."""
    if op.completion is OK:
        return IN_TIME if op.in_time else LATE
    return REFUSED if op.completion is FAIL and op.why else UNANSWERED


# Errors that mean the client lacked something, rather than that a node refused it.
UNAVAILABLE_REASONS = (ReasonCode.LOCK_TIMEOUT, ReasonCode.DRAINED, ReasonCode.ALL_DRAINED)
Pluralize = Callable[[str], str]
CauseKey = tuple[str, ResponseStatus, str, AvailabilityBound]


@wire("Cause", "cause group count first_us last_us ceiling sentence per_second")
@dataclass(frozen=True, slots=True)
class RefusalCause:
    """Unserved operations with one cause: a line of NOT ANSWERED in the debrief. Times refer to first sends."""

    cause: str  # the status and the untranslated error: "refused: no leader", "late", "unanswered"
    group: str
    count: int
    first_us: int
    last_us: int
    ceiling: AvailabilityBound
    sentence: str
    per_second: tuple[int, ...] = field(default=(), kw_only=True)  # `count`, from the second of `first_us` on

    @property
    def fate(self) -> ResponseStatus:
        return ResponseStatus(self.cause.partition(":")[0])


def group_refusals(
    operations: Iterable[Operation], ceilings: Iterable[AvailabilityBound], plural: Pluralize = "{}s".format
) -> tuple[RefusalCause, ...]:
    """Group the operations that were not served in time by cause, largest group first.

    `ceilings` has one bound per operation. `plural` returns the plural noun for an operation name.
    """
    groups: dict[CauseKey, list[Operation]] = {}
    for op, bound in zip(operations, ceilings, strict=True):
        if not op.in_time:
            status = response_status(op)
            why = "" if status is ResponseStatus.LATE else op.why
            groups.setdefault((op.group, status, why, bound), []).append(op)
    causes = (_build_cause(key, ops, plural) for key, ops in groups.items())
    return tuple(sorted(causes, key=lambda cause: (-cause.count, cause.cause, cause.group, cause.first_us)))


def _build_cause(key: CauseKey, ops: list[Operation], plural: Pluralize) -> RefusalCause:
    group, status, why, bound = key
    if status is ResponseStatus.LATE:
        sentence = _describe_late(ops, plural)
    else:
        sentence = describe_refusal(status, why, _describe_operations(ops, plural), ops)
    seconds = Counter(op.at // SECOND_US for op in ops)
    return RefusalCause(
        cause=f"{status.value}: {why}" if why else status.value,
        group=group,
        count=len(ops),
        first_us=min(op.at for op in ops),
        last_us=max(op.at for op in ops),
        ceiling=bound,
        sentence=sentence,
        per_second=tuple(seconds[second] for second in range(min(seconds), max(seconds) + 1)),
    )


def describe_refusal(became: ResponseStatus, why: str, subject: str, ops: Sequence[Operation]) -> str:
    """Return a sentence about `subject` for refused or unanswered operations with the status `became`."""
    lacking = reason_code(why) in UNAVAILABLE_REASONS
    why = tr_reason(why)
    match became:
        case ResponseStatus.REFUSED | ResponseStatus.UNANSWERED if lacking:
            return tr("refusals.had", subject=subject, why=why)
        case ResponseStatus.REFUSED:
            return tr("refusals.refused", subject=subject, why=why)
        case _ if why:
            return tr("refusals.unanswered-why", subject=subject, why=why)
        case _:
            return tr("refusals.unanswered", subject=subject, nodes=_describe_targets(ops))


def _describe_late(ops: Sequence[Operation], plural: Pluralize) -> str:
    median_ms, deadline_ms, measured = measure_lateness(ops)
    if len(ops) == 1:
        return tr("refusals.late-once", took=median_ms, promised=deadline_ms)
    subject = tr("refusals.answers") if len(measured) == len(ops) else _describe_operations(measured, plural)
    return tr("refusals.late", subject=subject, took=median_ms, promised=deadline_ms)


def measure_lateness(ops: Sequence[Operation]) -> tuple[int, int, Sequence[Operation]]:
    """Return the median latency and the deadline, in milliseconds, and the operations that were measured.

    Reads and writes may have different deadlines, so only those with the most common deadline are measured.
    """
    deadline_us = Counter(op.deadline_us for op in ops).most_common(1)[0][0]
    measured = [op for op in ops if op.deadline_us == deadline_us]
    latencies_us = sorted(op.ended - op.at for op in measured if op.ended is not None)
    return latencies_us[len(latencies_us) // 2] // 1000, deadline_us // 1000, measured


def _describe_operations(ops: Sequence[Operation], plural: Pluralize) -> str:
    """Name the kinds of operation: "writes", "reads and writes", "balances, deposits and withdrawals"."""
    kinds = [plural(f) for f in sorted({op.f for op in ops}, key=lambda f: (f == "cas", f))]  # cas goes after writes
    return tr("refusals.of-kinds", kinds=join_names(kinds)) if kinds[1:] else tr("refusals.of-a-kind", kind=kinds[0])


def _describe_targets(ops: Sequence[Operation]) -> str:
    """Name the nodes that were tried last: "n3", "n1 or n2", or a general term if there are more."""
    targets = sorted({op.asked for op in ops if op.asked is not None})
    return join_names(targets, "or") if 0 < len(targets) < 3 else tr("refusals.any-replica")
