"""A transaction's steps as files spell them.

A step is (name, key, value): `:append` and `:w` write, `:r` reads. What a read returned is known of an answered
transaction only.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from typing import Any

from capgame.checkers.model import (
    ObjectType,
    Takes,
)
from capgame.errors import shorten
from capgame.history.formats.edn import NAMES, spell
from capgame.history.operation import TXN, Completion, Literal, Operation, Recorded
from capgame.words import later, say

READ, APPEND, WRITE = NAMES["r"], NAMES["append"], NAMES["w"]  # the quick reader's own objects, to be told by `is`
READS: frozenset[Any] = frozenset({READ, Literal(":read"), "r", "read"})
APPENDS: frozenset[Any] = frozenset({APPEND, "append"})
WRITES: frozenset[Any] = frozenset({WRITE, Literal(":write"), "w", "write"})
SHOWN = 40  # characters of a value
LAST = 4  # elements of a long list
STEPS_MAX = 6  # of a transaction


def takes(writes: Collection[Any], *, lists: bool) -> Callable[[Any], bool]:
    """A test whether a transaction writes only so, and reads only lists, or only single values."""

    def fits(value: Any) -> bool:
        if type(value) is not tuple:
            return False
        for step in value:
            if type(step) is not tuple or len(step) != 3:
                return False
            name, _, read = step
            if name is READ or name in READS:
                if read is not None and (type(read) is tuple) is not lists:
                    return False
            elif name not in writes:
                return False
        return True

    return fits


def read_by(op: Operation, key: Any) -> list[Any]:
    return [value for name, its, value in op.value if its == key and name in READS]


def written_by(op: Operation, key: Any) -> list[Any]:
    return [value for name, its, value in op.value if its == key and name not in READS]


def keys_of(*operations: Operation) -> Iterable[Any]:
    """The keys that all of them touch, in the order of the first."""
    first, *others = ({key: None for _, key, _ in op.value} for op in operations)
    return [key for key in first if all(key in other for other in others)]


def line_of(op: Operation, recorded: Recorded) -> int | None:
    return recorded.lines[op.id - 1] if 0 < op.id <= len(recorded.lines) else None


def named(op: Operation, recorded: Recorded) -> str:
    """A transaction by the line that invoked it: T12."""
    return f"T{line_of(op, recorded) or op.id}"


def spelt(value: Any) -> str:
    """A value as EDN has it; of a long list the end, which tells versions apart."""
    if isinstance(value, tuple) and len(value) > 2 * LAST:
        return f"[… {' '.join(map(spell, value[-LAST:]))}]"
    return shorten(spell(value), SHOWN)


def shown(op: Operation) -> str:
    """Its steps, "r 5 [1 2], append 7 4"; a ? where nobody knows what was read."""
    answered = op.completion is Completion.OK
    said = [
        f"{str(name).removeprefix(':')} {spelt(key)} {spelt(value) if answered or name not in READS else '?'}"
        for name, key, value in op.value[:STEPS_MAX]
    ]
    more = len(op.value) - len(said)
    return ", ".join(said) + (say("txn.and-more", more=more) if more else "")


REGISTERS = ObjectType("registers", {TXN: Takes(later("models.register-steps"), takes(WRITES, lists=False))})
