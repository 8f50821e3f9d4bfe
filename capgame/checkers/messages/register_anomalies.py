"""The message for each kind of register anomaly. See `phrases.py` for the conventions."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.messages.phrases import (
    AnomalyMessage,
    NodeContext,
    although,
    by_node,
    describe_action_and_time,
    describe_outcome,
    format_instant,
    format_key,
    format_key_value,
    format_own_value,
    format_register_value,
    format_replica_values,
    from_node,
    had_read,
    had_read_after,
    replicas_disagree,
    session_name,
    was_acknowledged,
    with_node_context,
)
from capgame.checkers.messages.timed_text import join_names, punctuate, tr
from capgame.i18n import tr_term
from capgame.values.sequential import CAS


def stale_read_message(read: Operation, write: Operation, context: NodeContext) -> AnomalyMessage:
    return _read_despite(read, was_acknowledged(format_own_value(write), write), context)


def inversion_message(read: Operation, seen: Operation, context: NodeContext) -> AnomalyMessage:
    return _read_despite(read, had_read(seen), context)


def overlapping_inversion_message(read: Operation, seen: Operation, context: NodeContext) -> AnomalyMessage:
    """Describe a read that contradicts the earlier read `seen` about the order of two overlapping writes."""
    return _read_despite(read, had_read_after(seen, format_own_value(read)), context)


def indirect_inversion_message(
    read: Operation, write: Operation, seen: Operation, context: NodeContext
) -> AnomalyMessage:
    """Describe a read of a write that overlaps `write`, whose value `seen` still read afterwards."""
    return _read_despite_later_read(read, was_acknowledged(format_own_value(seen), write), seen, context)


def repeated_inversion_message(
    read: Operation, first: Operation, seen: Operation, context: NodeContext
) -> AnomalyMessage:
    """Describe a read of an overlapping write. `first` had read another value, and `seen` still read that."""
    value = format_own_value(seen)
    earlier = tr("judge.had-read-earlier", who=session_name(first), value=value, when=from_node(first))
    return _read_despite_later_read(read, earlier, seen, context)


def _read_despite_later_read(read: Operation, earlier: str, seen: Operation, context: NodeContext) -> AnomalyMessage:
    value = format_own_value(seen)
    own = format_own_value(read)
    proof = tr("judge.still-read", earlier=earlier, who=session_name(seen), value=value, when=from_node(seen), own=own)
    return _read_despite(read, proof, context)


def missed_write_message(op: Operation, value: Any, applied_at: int, context: NodeContext) -> AnomalyMessage:
    """Describe a read, or a declined cas, that began after a replica had applied `value`, and missed it."""
    id_ = "judge.newest-since" if op.no else "judge.newer-applied"
    evidence = tr(id_, value=format_register_value(value, op), at=format_instant(op, applied_at))
    return with_node_context(although(describe_action_and_time(op), evidence), op, context)


def unwritten_value_message(read: Operation, context: NodeContext) -> AnomalyMessage:
    return _read_despite(read, tr("judge.unwritten", value=format_own_value(read), key=format_key(read.key)), context)


def failed_write_message(read: Operation, write: Operation, context: NodeContext) -> AnomalyMessage:
    assert read.returned is not None
    assert write.returned is not None
    id_ = "judge.its-write-was-refused" if write.returned < read.returned else "judge.its-write-then-refused"
    return _read_despite(read, tr(id_, when=by_node(write)), context)


def lost_own_write_message(read: Operation, write: Operation, context: NodeContext) -> AnomalyMessage:
    if write.completion is Completion.OK:
        return _read_despite(
            read, tr("judge.own-acknowledged", value=format_own_value(write), when=by_node(write)), context
        )
    return _read_despite(
        read, tr("judge.own-seen", value=format_own_value(write), at=format_instant(write, write.at)), context
    )


def non_monotonic_read_message(read: Operation, seen: Operation, context: NodeContext) -> AnomalyMessage:
    return _read_despite(read, tr("judge.it-had-read", value=format_own_value(seen), when=from_node(seen)), context)


def missing_cause_message(read: Operation, effect: Operation, cause: Operation, context: NodeContext) -> AnomalyMessage:
    """Describe a read that misses `cause`, although its session saw a value whose writer knew of `cause`."""
    return _read_despite(
        read,
        tr(
            "judge.missing-cause",
            effect=format_key_value(effect, effect.value),
            when=from_node(effect),
            cause=format_key_value(cause, cause.value),
        ),
        context,
    )


def future_read_message(read: Operation, write: Operation, context: NodeContext) -> AnomalyMessage:
    return _read_despite(
        read, tr("judge.future-read", value=format_own_value(write), at=format_instant(write, write.at)), context
    )


def conflicting_order_message(read: Operation, rivals: Sequence[Operation], context: NodeContext) -> AnomalyMessage:
    """Describe a read of a value that had been overwritten, as the reads in `rivals` show."""
    reads = join_names(
        [
            tr(
                "judge.read-of",
                who=session_name(rival),
                value=format_key_value(rival, rival.value),
                when=from_node(rival),
            )
            for rival in rivals
        ]
    )
    return _read_despite(read, tr("judge.conflicting-order", count=len(rivals), reads=reads), context)


def no_interleaving_message(op: Operation, context: NodeContext) -> AnomalyMessage:
    """Describe an operation that fits no sequentially consistent order."""
    return with_node_context(although(describe_action_and_time(op), tr("judge.no-interleaving")), op, context)


def describe_acknowledged_write(write: Operation) -> str:
    return punctuate("{}, {}", describe_write(write), describe_outcome(write))


def lost_write_message(write: Operation, finals: Mapping[str, Any], context: NodeContext) -> AnomalyMessage:
    return with_node_context(
        tr(
            "judge.write-gone",
            write=describe_write(write),
            when=by_node(write),
            copies=_format_final_values(write, finals),
        ),
        write,
        context,
    )


def diverged_write_message(
    write: Operation, promoted: tuple[int, str], finals: Mapping[str, Any], context: NodeContext
) -> AnomalyMessage:
    """Describe a write that was acknowledged after a failover and then lost. `promoted` is (time, new primary)."""
    at, node = promoted
    message = tr(
        "judge.write-diverged",
        write=describe_write(write),
        when=by_node(write),
        node=node,
        at=format_instant(write, at),
        copies=_format_final_values(write, finals),
    )
    return with_node_context(message, write, context)


def replica_disagreement_message(key: str, finals: Mapping[str, Any]) -> str:
    return replicas_disagree(key, finals, lambda value: f"v{value}")


def _describe_read(op: Operation) -> str:
    return tr("judge.read", who=session_name(op), value=format_key_value(op, op.value), when=from_node(op))


def _read_despite(read: Operation, evidence: str, context: NodeContext) -> AnomalyMessage:
    return with_node_context(although(_describe_read(read), evidence), read, context)


def describe_write(op: Operation) -> str:
    return tr(
        "judge.update",
        who=session_name(op),
        operation=tr_term(op.f),
        value=format_key_value(op, op.value[1] if op.f == CAS else op.value),
    )


def _format_final_values(write: Operation, finals: Mapping[str, Any]) -> str:
    return format_replica_values(finals, lambda value: format_register_value(value, write))
