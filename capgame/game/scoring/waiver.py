"""Decides which wrong reads the price of a lost, doubled or diverged update also covers.

1. An update covers the reads of its key that began after it had completed, and that show its harm.
2. It covers them, earliest first, up to what the final check adds for it. The last read may be covered in part.
3. Whether a read shows a harm depends on the history alone, and not on how the replicas end.

So the final check never lowers the charges, and one more lost update raises the waivers by at most its own price.
Without the third rule, destroying an update would excuse the reads that had missed both it and an earlier loss. Without
partial waivers, two remainders could together pay for a read that costs more than the second loss.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from capgame.checkers.events import precedes, took_effect
from capgame.game.scoring.budgets import DECIMAL_CONTEXT
from capgame.history.operation import Operation
from capgame.values.sequential import READ_OPERATIONS, State
from capgame.workloads.copies.reader import CopyReader, ReadErrors


@dataclass(frozen=True, slots=True)
class HarmedUpdate:
    """An update for which the final check adds `amount`, at one of its stored keys."""

    op: Operation
    key: str
    is_doubled: bool  # otherwise it is lost or diverged
    amount: Decimal

    def explains(self, errors: ReadErrors) -> bool:
        return self.op.id in (errors.doubled if self.is_doubled else errors.missing)


class Waiver(NamedTuple):
    read: int  # an operation's id
    update: int  # a key of `harmed`
    amount: Decimal


def find_waivers(
    reader: CopyReader,
    operations: Sequence[Operation],
    prices: Mapping[int, Decimal],
    harmed: Mapping[int, HarmedUpdate],
) -> Iterator[Waiver]:
    """Yield the waivers for the outdated reads that `prices` lists by id."""
    unused: dict[str, dict[int, Decimal]] = {}  # by stored key, then like `harmed`, with the oldest update first
    for index, update in sorted(harmed.items(), key=lambda entry: entry[1].op.id):
        unused.setdefault(update.key, {})[index] = update.amount
    due, updates = dict(prices), reader.updates_by_key(operations)
    for key, reads in _reads_by_key(reader, operations, sorted(unused)).items():
        if not any(read.id in due for read, _ in reads):
            continue
        errors_of, left = reader.lasting_errors(key, updates[key], reads), unused[key]
        for read, value in (entry for entry in reads if due.get(entry[0].id)):
            earlier = [index for index in left if precedes(harmed[index].op, read)]
            errors = errors_of(read, value) if earlier else ReadErrors()
            for index in earlier:
                if due[read.id] and harmed[index].explains(errors):
                    amount = min(due[read.id], left[index])
                    due[read.id] = DECIMAL_CONTEXT.subtract(due[read.id], amount)
                    left[index] = DECIMAL_CONTEXT.subtract(left[index], amount)
                    if not left[index]:
                        del left[index]
                    yield Waiver(read.id, index, amount)


def _reads_by_key(
    reader: CopyReader, operations: Sequence[Operation], keys: Sequence[str]
) -> dict[str, list[tuple[Operation, State]]]:
    """Return the answered reads of these stored keys, each with what it shows of the key."""
    reads: dict[str, list[tuple[Operation, State]]] = {key: [] for key in keys}
    for op in operations:
        if op.f in READ_OPERATIONS and took_effect(op) and op.value is not None:
            for key, values in reader.split({op.key: {"": op.value}}).items():
                if key in reads:
                    reads[key].append((op, values[""]))
    return reads
