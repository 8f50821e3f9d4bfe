"""Classifying a register response that the search found impossible, and finding evidence for it.

The search only knows that no order explains a response. These explanations are tried in order, for the value that a
read returned or a cas replaced:

    no update of the value was invoked before the response                       `phantom-read`
    a newer update was acknowledged between its last update and the operation    `stale-read`
    another value was read between its last update and the operation             `new-old-inversion`
    it is a cas, and others had replaced the value as often as it was written    `stale-read`

If none applies, no single operation is enough evidence, and the message says that no order explains the response.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.messages.phrases import (
    NodeContext,
    although,
    by_node,
    describe_action_and_time,
    format_key,
    format_register_value,
    had_read,
    had_read_after,
    no_context,
    was_acknowledged,
    with_node_context,
)
from capgame.checkers.messages.timed_text import disambiguate_times, tr
from capgame.values.sequential import CAS, READ

ANY_OTHER_VALUE = object()  # stands for the unknown value that a negative response observed


def diagnose_operation(
    op: Operation, history: Sequence[Operation], initial: Any, context: NodeContext = no_context
) -> Anomaly:
    """Build the anomaly for `op`, the first operation that no order explains. `history` holds the accepted ones."""
    assert op.returned is not None
    before = [_as_known_at(other, op.returned) for other in history if other.id != op.id and other.called < op.returned]
    before.sort(key=lambda other: other.called)
    if op.completion is Completion.FAIL and not op.no:
        return _diagnose_failed_update(op, before, context)
    if op.no:
        return _anomaly_with_evidence(
            AnomalyKind.STALE_READ, op, _last_write_of_expected(op, before), context, _describe_acknowledgement
        )
    return _diagnose_observed_value(op, op.value if op.f == READ else op.value[0], before, initial, context)


def find_obvious_anomalies(operations: Sequence[Operation], initial: Any) -> list[Operation]:
    """Return operations of one register that no order can explain, in order of completion.

    These are responses with a value that had not been written, and failed updates whose value had been observed.
    """
    writers: dict[Any, list[Operation]] = {}
    observed_at: dict[Any, list[int]] = {}  # value -> the return indexes of the operations that observed it
    for op in sorted(operations, key=lambda op: op.returned or 0):
        if op.no or took_effect(op):
            for value in (ANY_OTHER_VALUE,) if op.no else _observed_values(op):
                observed_at.setdefault(value, []).append(op.returned or 0)
    for op in operations:
        if op.f != READ:
            writers.setdefault(written_value(op), []).append(op)
    blamed_by_id: dict[int, Operation] = {}
    for op in operations:
        if took_effect(op) and _observed_values(op) not in ((), (initial,), (None,)):
            culprit = _blame_unwritten_value(op, writers.get(_observed_values(op)[0], ()))
            if culprit is not None and not (
                op.f == CAS
                and any(
                    _any_returned_during(op, observed_at.get(observed, ()))
                    for observed in (ANY_OTHER_VALUE, written_value(op))
                )
            ):
                blamed_by_id[culprit.id] = culprit
    return sorted(blamed_by_id.values(), key=lambda op: op.returned or 0)


def _any_returned_during(cas: Operation, returns: Sequence[int]) -> bool:
    """Return whether one of these responses arrived while the cas was pending, and so may depend on it."""
    index = bisect_right(returns, cas.called)
    return index < len(returns) and returns[index] < (cas.returned or 0)


def _blame_unwritten_value(op: Operation, writers: Sequence[Operation]) -> Operation | None:
    """Return `op` if its value cannot have been written yet, or the last write whose later failure rules it out.

    Return None if the value may have been written, or if that depends on a cas, which only the search can decide.
    """
    assert op.returned is not None
    refused = []
    for other in writers:  # in invocation order
        if other.called > op.returned:
            break
        if other is op:
            continue
        late = other.returned is not None and other.returned > op.returned
        if _may_have_taken_effect(other) or other.no or (late and other.f == CAS):
            return None
        if late:
            refused.append(other)
    return max(refused, key=lambda other: other.returned or 0, default=op)


def _diagnose_observed_value(
    op: Operation, observed: Any, before: list[Operation], initial: Any, context: NodeContext
) -> Anomaly:
    """Build the anomaly for a value that `op` cannot have observed, from the first explanation that applies."""
    sources = [other for other in before if other.f != READ and written_value(other) == observed]
    possible_sources = [other for other in sources if _may_have_taken_effect(other)]
    if not possible_sources and observed != initial:
        message = tr("judge.unwritten", value=format_register_value(observed, op), key=format_key(op.key))
        return _anomaly_with_evidence(
            AnomalyKind.PHANTOM_READ,
            op,
            sources[-1:],
            context,
            _describe_its_failed_write if op.f == READ else _describe_failed_write,
            message,
        )
    rivals = _rivals_since(possible_sources, op, observed, before)
    rival_updates = [other for other in rivals if other.f != READ]
    if rival_updates:
        return _anomaly_with_evidence(
            AnomalyKind.STALE_READ, op, rival_updates[-1:], context, _describe_acknowledgement
        )
    if not rivals and op.f == CAS and op.value[1] != observed:
        swaps = _swaps_away_from(observed, before)
        times_written = len(possible_sources) + (observed == initial)
        if len(swaps) >= times_written:
            return _anomaly_with_evidence(AnomalyKind.STALE_READ, op, swaps[-1:], context, _describe_rival_cas)
    describe_read: Callable[[Operation], str] = had_read
    if rivals and not _is_certainly_newer(rivals[-1].value, possible_sources, before):
        describe_read = partial(had_read_after, own=format_register_value(observed, op))
    return _anomaly_with_evidence(AnomalyKind.NEW_OLD_INVERSION, op, rivals[-1:], context, describe_read)


def _is_certainly_newer(value: Any, sources: Iterable[Operation], operations: Iterable[Operation]) -> bool:
    """Return whether every update that may have stored `value` began after all `sources` had ended."""
    last_source_end = max(map(_end_index, sources), default=-1)
    writers = [op for op in operations if op.f != READ and written_value(op) == value and _may_have_taken_effect(op)]
    return bool(writers) and all(writer.called > last_source_end for writer in writers)


def _rivals_since(
    sources: Iterable[Operation], op: Operation, observed: Any, before: Iterable[Operation]
) -> list[Operation]:
    """Return the operations that wrote or read another value than `observed`, after all `sources` and before `op`."""
    last_source_end = max(map(_end_index, sources), default=-1)
    between = [other for other in before if last_source_end < other.called and _end_index(other) < op.called]
    return [other for other in between if took_effect(other) and _value_after(other) != (observed,)]


def _swaps_away_from(value: Any, operations: Iterable[Operation]) -> list[Operation]:
    """Return each successful cas that replaced `value` with another."""
    return [op for op in operations if op.f == CAS and took_effect(op) and op.value[0] == value != op.value[1]]


def _diagnose_failed_update(op: Operation, before: Iterable[Operation], context: NodeContext) -> Anomaly:
    """Build the anomaly for a failed update whose effect was observed. The first observer is blamed."""
    # the same value may also have been there earlier
    since = [other for other in before if (other.returned or 0) > op.called]
    seen = [other for other in since if took_effect(other) and _observed_values(other) == (written_value(op),)]
    if not seen:  # its value was not read, so a cas that differed must have depended on it
        seen = [other for other in since if other.no and other.value[0] != written_value(op)]
    if not seen:
        return _anomaly_with_evidence(AnomalyKind.PHANTOM_READ, op, (), context, _describe_failed_write)
    first = min(seen, key=lambda other: other.returned or 0)
    id_ = "judge.write-then-refused" if first.no else "judge.its-write-then-refused"
    message = although(
        describe_action_and_time(first), tr(id_, value=format_register_value(written_value(op), op), when=by_node(op))
    )
    return make_anomaly(AnomalyKind.PHANTOM_READ, with_node_context(message, first, context), first, op, at=op.ended)


def _last_write_of_expected(op: Operation, before: Iterable[Operation]) -> list[Operation]:
    """Return the update that certainly left the value which a differing cas expected, or [] if none is obvious."""
    if op.f != CAS:
        return []
    old = op.value[0]
    updates = [other for other in before if other.f != READ and _may_have_taken_effect(other)]
    sources = [
        other
        for other in updates
        if written_value(other) == old and took_effect(other) and _end_index(other) < op.called
    ]
    if not sources:
        return []
    others = (other for other in updates if written_value(other) != old)
    return sources[-1:] if all(_end_index(other) < sources[-1].called for other in others) else []


def _anomaly_with_evidence(
    kind: AnomalyKind,
    op: Operation,
    evidence: Sequence[Operation],
    context: NodeContext,
    describe_evidence: Callable[[Operation], str],
    default_reason: str = "",
) -> Anomaly:
    answer, reason = describe_action_and_time(op), describe_evidence(evidence[0]) if evidence else default_reason
    if not reason:
        return no_order_anomaly(kind, answer, op, context)
    return make_anomaly(kind, with_node_context(although(answer, reason), op, context), op, *evidence)


def no_order_anomaly(kind: AnomalyKind, answer: str, op: Operation, context: NodeContext = no_context) -> Anomaly:
    """Build the anomaly for a response that no single operation refutes. The explainer may list several."""
    message = with_node_context(although(answer, tr("judge.no-order")), op, context)
    return replace(make_anomaly(kind, message, op), answer=disambiguate_times(answer))


def _as_known_at(op: Operation, now: int) -> Operation:
    """Return the operation as known at event `now`: pending, if it returned later."""
    return op if op.returned is None or op.returned < now else replace(op, completion=None, returned=None, no="")


def _may_have_taken_effect(op: Operation) -> bool:
    return op.completion is not Completion.FAIL and not op.no


def _end_index(op: Operation) -> int:
    """Return the return index of an `ok` operation, and otherwise an index after all events."""
    return op.returned if op.returned is not None and op.completion is Completion.OK else op.called + (1 << 62)


def written_value(op: Operation) -> Any:
    """Return the value that a write or cas stores."""
    return op.value[1] if op.f == CAS else op.value


def _value_after(op: Operation) -> tuple[Any, ...]:
    """Return the register's value after the operation, as a 1-tuple."""
    return (op.value if op.f == READ else written_value(op),)


def _observed_values(op: Operation) -> tuple[Any, ...]:
    """Return the value that a read or cas observed, as a 1-tuple, or () for a write."""
    if op.f == READ:
        return (op.value,)
    return (op.value[0],) if op.f == CAS else ()


def _describe_rival_cas(cas: Operation) -> str:
    return tr("judge.replaced-same", rival=describe_action_and_time(cas))


def _describe_failed_write(write: Operation) -> str:
    return tr("judge.write-was-refused", value=format_register_value(written_value(write), write), when=by_node(write))


def _describe_its_failed_write(write: Operation) -> str:
    return tr("judge.its-write-was-refused", when=by_node(write))


def _describe_acknowledgement(write: Operation) -> str:
    return was_acknowledged(format_register_value(written_value(write), write), write)
