"""Tells a removal that was applied from one whose item only vanished with the copies that still had it.

An empty store lacks every item, so the final values can't tell them apart. A report can. Without one, a removal is lost
once a wipe leaves no replica that may have applied it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Mapping

from capgame.checkers.anomaly import Anomaly, make_anomaly
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.records import ClusterRecords
from capgame.game.ledger.sides import Sides
from capgame.history.operation import Operation
from capgame.workloads.copies import CopyReader


def unapplied_removals(reader: CopyReader, records: ClusterRecords, node: str) -> Iterator[Operation]:
    """Yield the acknowledged removals whose items the node still has."""
    for key, missing in records.replicas[node].missing.items():
        yield from (op for op in records.updates[key] if op.id in missing and reader.removes(op))


def survives_wipe(removal: Operation, doomed: str, records: ClusterRecords, wiped_at_us: Mapping[str, int]) -> bool:
    """Return whether, by the values alone, a replica other than `doomed` may have applied the removal.

    It must lack the item. Unless it acknowledged the removal itself, it must also have the older items of `doomed`,
    or it may never have heard of this one. If it was wiped since, it must have got some item back.
    """
    values = records.copies.values
    for node, items in values[removal.key].items():
        if node == doomed or removal.value in items:
            continue
        was_wiped = wiped_at_us.get(node, -1) > removal.at
        if node == removal.node and not was_wiped:
            return True
        if was_wiped and not _items_before(wiped_at_us[node], node, records):
            continue
        older = _items_before(removal.at, doomed, records)
        if all(node not in values[add.key] or add.value in values[add.key][node] for add in older):
            return True
    return False


def destroyed_removals(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, blamed: Container[int]
) -> Iterator[Anomaly]:
    """Yield the removals that are not yet `blamed`, and that no judged replica has applied."""
    earlier = records.copies.earlier
    for op_id, node in sorted(earlier.unapplied_removals.items()):
        removal = ending.operations[op_id - 1]
        if op_id in blamed:
            continue
        if records.copies.reports:
            is_lost = not _is_reported(removal, records, sides.judged)
        else:
            is_lost = op_id in earlier.wiped_removals
        if is_lost:
            message = tr("ledger.removal-destroyed", update=reader.describe(removal), node=node)
            yield make_anomaly(reader.loss_kind(removal, removal.key), message, removal, at=ending.at)


def _is_reported(removal: Operation, records: ClusterRecords, nodes: Container[str]) -> bool:
    """Return whether one of the nodes reports this removal, or another of the same item."""
    alike = [op for op in records.updates[removal.key] if (op.f, op.value) == (removal.f, removal.value)]
    reports = [report for node, report in records.copies.reports.get(removal.key, {}).items() if node in nodes]
    return any(report.includes(op.id) for report in reports for op in alike)


def _items_before(at_us: int, node: str, records: ClusterRecords) -> list[Operation]:
    """Return the adds from before this time whose items the node has, and that no other update concerns."""
    adds = []
    for key, updates in records.updates.items():
        items = set(records.copies.values[key].get(node, ()))
        counts = Counter(op.value for op in updates)
        adds += [op for op in updates if op.at < at_us and op.value in items and counts[op.value] == 1]
    return adds
