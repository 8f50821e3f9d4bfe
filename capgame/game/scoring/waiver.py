"""Keeps a lost update from being charged twice: once as a loss, and again for the reads that missed it.

During the shift, nobody knows yet that an update is lost, so each read that misses it is charged as outdated. The final
check then charges for the update itself. What it adds is the update's *credit*, which is used to take back (*waive*)
the charges for those reads. The same goes for an update that was applied twice, or that only some replicas have.

With a lost write at a price of 7, and stale reads at 2:

    reads that missed it   charged for them   waived          cost, with the write
    2                      4                  2 + 2           7
    5                      10                 2 + 2 + 2 + 1   10

A lone loss thus costs the greater of its price and the charges of the reads that show it. A lost ticket sale can cost
more: if the level charges for `no-seat`, its credit is lower by that price (`Judge._harmed_update`).

Rules:
1. An update covers the reads of its key that began after it had completed, and that show its harm. A read from a
   replica that was also lagging, as its later answers reveal, is not covered (`CopyReader.lasting_errors`).
2. It covers them, earliest first, until its credit is used up. The last read may be covered in part.
3. Whether a read shows a harm depends on the history alone, and not on how the replicas end.

So the final check never lowers the total, and a player gains nothing by destroying one more update: that waives at most
its own price. Two details are there to keep this true:

- Without rule 3, destroying an update would excuse the reads that had missed both it and an earlier loss.
- Without partial waivers, an update could be left with credit. A second, cheap loss could top that up, and so waive a
  read that costs more than the second loss does.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple

from capgame.checkers.events import precedes, took_effect
from capgame.checkers.history.operation import Operation
from capgame.game.scoring.budgets import DECIMAL_CONTEXT
from capgame.sim.workloads.copies.reader import CopyReader, ReadErrors
from capgame.values.sequential import CAS, READ_OPERATIONS, State


@dataclass(frozen=True, slots=True)
class HarmedUpdate:
    """A lost, doubled or diverged update. `amount` is its credit, which covers reads of the stored key `key`."""

    op: Operation
    key: str
    is_doubled: bool  # otherwise it is lost or diverged
    amount: Decimal

    def explains(self, errors: ReadErrors) -> bool:
        """Return whether a read with these errors shows this update's harm."""
        return self.op.id in (errors.doubled if self.is_doubled else errors.missing)


class Waiver(NamedTuple):
    """An amount that is taken off a read's charge, and paid from an update's credit."""

    read: int  # an operation's id
    update: int  # the update's key in the `harmed` argument of `find_waivers`
    amount: Decimal


def find_waivers(
    reader: CopyReader,
    operations: Sequence[Operation],
    prices: Mapping[int, Decimal],
    harmed: Mapping[int, HarmedUpdate],
) -> Iterator[Waiver]:
    """Yield a waiver for each part of a read's charge that a harmed update covers.

    `prices` has what each outdated read was charged, by its id. `harmed` has the updates, by the index of their charge.
    """
    credit_by_key = _credit_by_key(harmed)
    due = dict(prices)
    updates = reader.updates_by_key(operations)
    for key, reads in _reads_by_key(reader, operations, sorted(credit_by_key)).items():
        if not any(read.id in due for read, _ in reads):
            continue
        errors_of = reader.lasting_errors(key, updates[key], reads)
        credit = credit_by_key[key]
        for read, value in reads:
            if not due.get(read.id):
                continue
            earlier = [index for index in credit if precedes(harmed[index].op, read)]
            if not earlier:
                continue
            errors = errors_of(read, value)
            covering = (index for index in earlier if harmed[index].explains(errors))
            yield from _cover_read(read.id, covering, due, credit)


def _credit_by_key(harmed: Mapping[int, HarmedUpdate]) -> dict[str, dict[int, Decimal]]:
    """Return each update's credit, by stored key and then by its index in `harmed`, with the oldest update first."""
    credit: dict[str, dict[int, Decimal]] = {}
    for index, update in sorted(harmed.items(), key=lambda entry: entry[1].op.id):
        credit.setdefault(update.key, {})[index] = update.amount
    return credit


def _cover_read(
    read_id: int, covering: Iterable[int], due: dict[int, Decimal], credit: dict[int, Decimal]
) -> Iterator[Waiver]:
    """Yield a waiver from each covering update until the read is paid for, and deduct it from `due` and `credit`."""
    for index in covering:
        amount = min(due[read_id], credit[index])
        due[read_id] = DECIMAL_CONTEXT.subtract(due[read_id], amount)
        credit[index] = DECIMAL_CONTEXT.subtract(credit[index], amount)
        if not credit[index]:
            del credit[index]
        yield Waiver(read_id, index, amount)
        if not due[read_id]:
            return


def _reads_by_key(
    reader: CopyReader, operations: Sequence[Operation], keys: Sequence[str]
) -> dict[str, list[tuple[Operation, State]]]:
    """Return the answered reads of these stored keys, each with what it shows of the key."""
    reads: dict[str, list[tuple[Operation, State]]] = {key: [] for key in keys}
    for op in operations:
        value = _value_read(op)
        if value is None:
            continue
        # One read may show several stored keys. `split` takes values by node, so "" stands in for a node.
        for key, values in reader.split({op.key: {"": value}}).items():
            if key in reads:
                reads[key].append((op, values[""]))
    return reads


def _value_read(op: Operation) -> State:
    """Return the value that an operation read, or None. A successful `cas` read the value that it expected."""
    if not took_effect(op):
        return None
    if op.f == CAS:
        expected, _ = op.value
        return expected
    return op.value if op.f in READ_OPERATIONS else None
