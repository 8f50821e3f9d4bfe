"""Tells a removal that was applied from one whose item only vanished with the copies that still had it.

An empty store lacks every item, so the final values can't tell them apart. A report can. Without one, a removal is lost
once a wipe leaves no replica that may have applied it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Mapping

from capgame.checkers.anomaly import Anomaly, make_anomaly
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.earlier import OpenRemoval
from capgame.game.ledger.records import ClusterRecords
from capgame.game.ledger.sides import Sides
from capgame.sim.workloads.copies import CopyReader


def update_open_removals(removals: dict[int, OpenRemoval], reader: CopyReader, records: ClusterRecords) -> None:
    """Drop the removals that have reached every replica, and add those whose items some replica still has."""
    for op_id, removal in list(removals.items()):
        if _has_spread(removal, records):
            del removals[op_id]
    for node, replica in records.replicas.items():
        for key, missing in replica.missing.items():
            for op in records.updates[key]:
                if op.id in missing and reader.removes(op):
                    removals.setdefault(op.id, OpenRemoval(op)).holders.add(node)


def survives_wipe(
    removal: Operation, doomed: str, records: ClusterRecords, wiped_at_us: Mapping[str, int], just_wiped: Container[str]
) -> bool:
    """Return whether, by the values alone, a replica other than `doomed` may have applied the removal.

    It must lack the item. Unless it acknowledged the removal itself, it must also have the older items of `doomed`,
    or it may never have heard of this one. A wiped node must have got an item back, unless there was none to get and
    it was not `just_wiped`.
    """
    values = records.copies.values
    for node, items in values[removal.key].items():
        if node == doomed or removal.value in items:
            continue
        if node in wiped_at_us and not _items_before(wiped_at_us[node], node, records):
            is_still_empty = node in just_wiped or _items_before(wiped_at_us[node], doomed, records)
            if is_still_empty:
                continue
        if node == removal.node:
            return True
        older = _items_before(removal.at, doomed, records)
        if all(node not in values[add.key] or add.value in values[add.key][node] for add in older):
            return True
    return False


def destroyed_removals(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, blamed: Container[int]
) -> Iterator[Anomaly]:
    """Yield the removals that are not yet `blamed`, and that no judged replica has applied."""
    for op_id, removal in sorted(records.copies.earlier.removals.items()):
        if op_id in blamed:
            continue
        op = removal.op
        if records.copies.reports:
            is_lost = _reporting_nodes(op, records).isdisjoint(sides.judged)
        else:
            is_lost = removal.is_wiped and removal.holders.isdisjoint(sides.judged)
        if is_lost:
            message = tr("ledger.removal-destroyed", update=reader.describe(op))
            yield make_anomaly(reader.loss_kind(op, op.key), message, op, at=ending.at)


def _has_spread(removal: OpenRemoval, records: ClusterRecords) -> bool:
    """Return whether the item is gone everywhere, and not merely because its holders were wiped."""
    copies = records.copies.values[removal.op.key]
    if not copies or any(removal.op.value in items for items in copies.values()):
        return False
    if records.copies.reports:
        return _reporting_nodes(removal.op, records) == copies.keys()
    return bool(removal.holders)


def _reporting_nodes(removal: Operation, records: ClusterRecords) -> set[str]:
    """Return the nodes that report this removal, or another of the same item."""
    alike = [op.id for op in records.updates[removal.key] if (op.f, op.value) == (removal.f, removal.value)]
    reports = records.copies.reports.get(removal.key, {})
    return {node for node, report in reports.items() if any(map(report.includes, alike))}


def _items_before(at_us: int, node: str, records: ClusterRecords) -> list[Operation]:
    """Return the adds from before this time whose items the node has, and that no other update concerns."""
    adds = []
    for key, updates in records.updates.items():
        items = set(records.copies.values[key].get(node, ()))
        counts = Counter(op.value for op in updates)
        adds += [op for op in updates if op.at < at_us and op.value in items and counts[op.value] == 1]
    return adds
