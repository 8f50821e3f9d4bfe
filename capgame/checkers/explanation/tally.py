"""The running state of a sum, set, box office or lock over the operations of a witness.

Each line describes the state after one operation: the bounds of a sum, whether an element is present, or who holds a
lock. An update certainly counts if it completed before the blamed operation was invoked. It may count if it was
concurrent or its outcome is unknown.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from typing import Any

from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages.phrases import format_key, format_register_value, format_value, session_name
from capgame.checkers.numeric import bank
from capgame.checkers.numeric.decimals import to_decimal
from capgame.checkers.value_types import initial_sum, is_number
from capgame.errors import Undecided
from capgame.i18n import tr
from capgame.values.sequential import READ_OPERATIONS

TallyLine = tuple[Operation, str]
ADDING_OPERATIONS, REMOVING_OPERATIONS = ("add", "reserve", "acquire"), ("remove", "cancel", "release")


def tally_operations(
    model: str, operations: Sequence[Operation], charged: Operation | None, recorded: RecordedHistory
) -> Iterator[TallyLine]:
    """Yield each operation in invocation order, with a description of the state after it."""
    ordered = sorted(operations, key=lambda op: op.called)
    if model == "counter":
        return _tally_sums(ordered, charged, initial_sum(recorded.initial), counter_postings)
    if model == "bank":
        return _tally_sums(ordered, charged, bank.opening_balance(recorded), bank_postings)
    if model in ("set", "tickets"):
        return _tally_membership(
            ordered, charged, lambda op, certainty: tr(f"checkers.there-{certainty}", value=format_value(op.value))
        )
    if model == "lock" or model.endswith("mutex"):
        return _tally_membership(
            ordered, charged, lambda op, certainty: tr(f"checkers.held-{certainty}", who=session_name(op))
        )
    return ((op, _describe_outcome(op)) for op in ordered)


def counter_postings(op: Operation) -> list[tuple[str, Any]]:
    return [(op.key, op.value)] if op.f == "add" and is_number(op.value) else []


def bank_postings(op: Operation) -> list[tuple[str, Any]]:
    try:
        return bank.postings(op) if op.f not in READ_OPERATIONS else []
    except Undecided:
        return []


def _tally_sums(
    operations: Sequence[Operation], blamed: Operation | None, base: Any, postings_of: Any
) -> Iterator[TallyLine]:
    bounds: dict[str, tuple[Any, Any]] = {}
    for op in operations:
        parts = []
        for key, amount in postings_of(op):
            low, high = _apply_posting(
                bounds.get(key, (to_decimal(base), to_decimal(base))), to_decimal(amount), op, blamed
            )
            bounds[key] = low, high
            parts.append(
                f"{format_key(key, tr('checkers.the-sum'))} {low}"
                if low == high
                else tr("checkers.sum-between", key=format_key(key, tr("checkers.the-sum")), low=low, high=high)
            )
        yield op, ", ".join(parts) or _describe_outcome(op)


def _apply_posting(bounds: tuple[Any, Any], amount: Any, op: Operation, blamed: Operation | None) -> tuple[Any, Any]:
    low, high = bounds
    if had_no_effect(op):
        return low, high
    if took_effect(op) and (blamed is None or op.returned is None or op.returned < blamed.called):
        return low + amount, high + amount
    return (low + amount, high) if amount < 0 else (low, high + amount)


def _tally_membership(
    operations: Sequence[Operation], blamed: Operation | None, describe: Callable[[Operation, str], str]
) -> Iterator[TallyLine]:
    """Describe each operation's effect. `describe` words it for a given certainty: "may be held by eu2"."""
    for op in operations:
        before = blamed is None or (op.returned is not None and op.returned < blamed.called)
        adds = op.f in ADDING_OPERATIONS
        if not adds and op.f not in REMOVING_OPERATIONS:
            yield op, _describe_outcome(op)
        elif had_no_effect(op):
            yield op, describe(op, "not" if adds else "still")
        elif took_effect(op) and before:
            yield op, describe(op, "sure" if adds else "gone")
        else:
            yield op, describe(op, "maybe" if adds else "maybe-gone")


def _describe_outcome(op: Operation) -> str:
    if op.f in READ_OPERATIONS:
        return (
            f"{format_key(op.key, tr('checkers.it'))}: {format_value(op.value)}"
            if took_effect(op)
            else tr("checkers.says-nothing")
        )
    if had_no_effect(op):
        return tr("checkers.did-not-happen")
    value = format_register_value(op.value, op) if op.f == "write" else ""
    outcome = tr("checkers.promised") if took_effect(op) else tr("checkers.may-have-happened")
    return f"{value} {outcome}".strip()
