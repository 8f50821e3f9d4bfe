"""Finds the acknowledged updates that the replicas have lost although their values don't show it.

Suppose that n1 acknowledges x = 1, a failover discards that write, and n2 then acknowledges x = 2. The final values are
the same as if nothing had been lost. But replicas that follow a leader apply all of its updates, so their reports show
that x = 1 is gone. Without a leader the same reports prove nothing: under last-writer-wins a replica may skip a write
that another one has replaced. There a write is lost only if none of the values that remain came after it.
"""

from __future__ import annotations

from collections.abc import Collection, Container, Iterator, Sequence

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import NEVER, took_effect
from capgame.checkers.final_state import FinalState, superseding_promotion
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.register_anomalies import lost_write_message
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.records import ClusterRecords
from capgame.game.ledger.sides import Sides
from capgame.sim.workloads.copies import CopyReader, UpdateReport
from capgame.values.sequential import State
from capgame.values.write_order import WriteOrder


def find_discarded(reader: CopyReader, records: ClusterRecords, nodes: Collection[str]) -> Iterator[Operation]:
    """Yield the acknowledged updates that none of these replicas has stored, if a leader may have discarded any.

    Sums are left out, because no update of a sum hides another.
    """
    if not (records.copies.may_have_discarded and reader.shows_updates):
        return
    for key, by_node in records.copies.reports.items():
        reports = [report for node, report in by_node.items() if node in nodes]
        if not reports:
            continue
        updates = records.updates.get(key, ())
        absent = [op for op in updates if took_effect(op) and not _is_stored(op, reports)]
        if absent and not reader.overwrites:
            undone = _undone_elements(reader, absent, updates, reports)
            absent = [op for op in absent if op.value not in undone or op.id in records.copies.earlier.discarded]
        yield from absent


def find_half_discarded(records: ClusterRecords, leader: str) -> set[int]:
    """Return the ids of a set's acknowledged updates that the leader lacks, although it has another of their element.

    If a wipe later takes that other update too, the two were still not discarded together.
    """
    ids = set()
    for key, by_node in records.copies.reports.items():
        if leader not in by_node:
            continue
        report = by_node[leader]
        elements = {op.value for op in records.updates[key] if report.includes(op.id)}
        for op in records.updates[key]:
            if took_effect(op) and op.value in elements and not report.includes(op.id):
                ids.add(op.id)
    return ids


def discarded_updates(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, blamed: Container[int]
) -> Iterator[Anomaly]:
    """Yield an anomaly for each discarded update that is not yet `blamed`."""
    for op in find_discarded(reader, records, sides.judged):
        if op.id not in blamed:
            yield _discard_anomaly(reader, op, ending)


def find_unreplaced(order: WriteOrder, writes: Sequence[Operation], finals: Collection[State]) -> list[Operation]:
    """Return those acknowledged writes of one register that no final value follows, in time or in the `order`."""
    key = writes[0].key
    last_call = max((write.called for write in writes if write.value in finals), default=-1)
    final_writes = [order.newest_of_value(key, value, NEVER) for value in finals]
    unreplaced = []
    for write in filter(took_effect, writes):
        applied = order.newest_of_value(key, write.value, NEVER)
        assert write.returned is not None
        is_followed_in_time = write.returned < last_call
        if applied is None or is_followed_in_time:
            continue
        if all(final is not None and applied.rank > final.rank for final in final_writes):
            unreplaced.append(write)
    return unreplaced


def destroyed_writes(
    _reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, blamed: Container[int]
) -> Iterator[Anomaly]:
    """Yield an anomaly for each write, not yet `blamed`, that nothing has replaced and that went with a lost disk."""
    values = records.values_of(sides.judged)
    for write in records.copies.unreplaced:
        reports = list(records.copies.reports.get(write.key, {}).values())
        if reports and write.id not in blamed and not _is_stored(write, reports):
            message = lost_write_message(write, values[write.key], ending.context)
            yield make_anomaly(AnomalyKind.LOST_WRITE, message, write, at=ending.at)


def _is_stored(update: Operation, reports: Sequence[UpdateReport]) -> bool:
    return any(report.includes(update.id) for report in reports)


def _undone_elements(
    reader: CopyReader, absent: Sequence[Operation], updates: Sequence[Operation], reports: Sequence[UpdateReport]
) -> set[State]:
    """Return the elements of a set whose add is absent together with its removal, such as a sale that was refunded.

    The two undo each other, so nobody is missing an item, and no item has come back.
    """
    added = {op.value for op in updates if not reader.removes(op) and _is_stored(op, reports)}
    removed = {op.value for op in absent if reader.removes(op)}
    return removed - added


def _discard_anomaly(reader: CopyReader, update: Operation, ending: FinalState) -> Anomaly:
    """Name the loss as the final checker would if nothing hid it: a replaced leader's write has diverged."""
    kind = reader.loss_kind(update, update.key)
    message = tr("ledger.left-no-trace", update=reader.describe(update))
    promotion = superseding_promotion(update, ending.promotions)
    if reader.overwrites and promotion is not None:
        kind = AnomalyKind.DIVERGED_WRITE
        _, leader = promotion
        message = tr("ledger.after-takeover", update=reader.describe(update), node=leader)
    return make_anomaly(kind, phrases.with_node_context(message, update, ending.context), update, at=ending.at)
