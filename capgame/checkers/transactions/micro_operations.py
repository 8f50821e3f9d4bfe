"""The steps of a transaction, which Elle calls micro-operations.

A step is (name, key, value): `:append` and `:w` write, and `:r` reads. Read results are known only for committed
transactions.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from typing import Any

from capgame.checkers.history.edn import MICRO_OPERATION_KEYWORDS, to_edn
from capgame.checkers.history.operation import TXN, Completion, EdnLiteral, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.specs.object_types import ObjectType, ValueSpec
from capgame.errors import shorten
from capgame.i18n import tr, tr_lazy

# the EDN reader's interned objects, so that hot loops can compare with `is`
READ, APPEND, WRITE = (
    MICRO_OPERATION_KEYWORDS["r"],
    MICRO_OPERATION_KEYWORDS["append"],
    MICRO_OPERATION_KEYWORDS["w"],
)
READ_NAMES: frozenset[Any] = frozenset({READ, EdnLiteral(":read"), "r", "read"})
APPEND_NAMES: frozenset[Any] = frozenset({APPEND, "append"})
WRITE_NAMES: frozenset[Any] = frozenset({WRITE, EdnLiteral(":write"), "w", "write"})
MAX_VALUE_LENGTH = 40  # characters
LIST_TAIL_LENGTH = 4  # elements shown of a long list
MAX_STEPS_SHOWN = 6  # per transaction


def transaction_validator(writes: Collection[Any], *, lists: bool) -> Callable[[Any], bool]:
    """Return a test for transactions that write only with `writes`, and read only lists or only single values."""

    def fits(value: Any) -> bool:
        if type(value) is not tuple:
            return False
        for step in value:
            if type(step) is not tuple or len(step) != 3:
                return False
            name, _, read = step
            if name is READ or name in READ_NAMES:
                if read is not None and (type(read) is tuple) is not lists:
                    return False
            elif name not in writes:
                return False
        return True

    return fits


def values_read(op: Operation, key: Any) -> list[Any]:
    return [value for name, step_key, value in op.value if step_key == key and name in READ_NAMES]


def values_written(op: Operation, key: Any) -> list[Any]:
    return [value for name, step_key, value in op.value if step_key == key and name not in READ_NAMES]


def common_keys(*operations: Operation) -> Iterable[Any]:
    """Return the keys that all the transactions access, in the first one's order."""
    first, *others = ({key: None for _, key, _ in op.value} for op in operations)
    return [key for key in first if all(key in other for other in others)]


def line_of(op: Operation, recorded: RecordedHistory) -> int | None:
    return recorded.lines[op.id - 1] if 0 < op.id <= len(recorded.lines) else None


def transaction_name(op: Operation, recorded: RecordedHistory) -> str:
    """Name a transaction after the line of its invocation: "T12"."""
    return f"T{line_of(op, recorded) or op.id}"


def format_edn(value: Any) -> str:
    """Format a value as EDN. A long list is cut to its tail, which identifies the version."""
    if isinstance(value, tuple) and len(value) > 2 * LIST_TAIL_LENGTH:
        return f"[… {' '.join(map(to_edn, value[-LIST_TAIL_LENGTH:]))}]"
    return shorten(to_edn(value), MAX_VALUE_LENGTH)


def format_transaction(op: Operation) -> str:
    """Format a transaction's steps, "r 5 [1 2], append 7 4", with "?" for an unknown read result."""
    committed = op.completion is Completion.OK
    steps = []
    for name, key, value in op.value[:MAX_STEPS_SHOWN]:
        result = format_edn(value) if committed or name not in READ_NAMES else "?"
        steps.append(f"{str(name).removeprefix(':')} {format_edn(key)} {result}")
    more = len(op.value) - len(steps)
    return ", ".join(steps) + (tr("txn.and-more", more=more) if more else "")


REGISTER_TRANSACTIONS_TYPE = ObjectType(
    "registers", {TXN: ValueSpec(tr_lazy("models.register-steps"), transaction_validator(WRITE_NAMES, lists=False))}
)
