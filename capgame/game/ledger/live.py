"""The ledger during a shift.

An update is safe if the cluster would keep it, were the faults to end now. It is at risk if it is only on a replica
that would give way or that is down. It is waiting once the strategy has set it aside for a replay, and lost if no
replica has it. Without a report, a copy may simply be late, so nothing counts as lost before the final check.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from types import MappingProxyType

from capgame.checkers.history.operation import Operation
from capgame.game.ledger.discards import find_discarded
from capgame.game.ledger.entries import NO_REPORT, LiveLedger, StrategyReport, UpdateState, count_sales, enter_updates
from capgame.game.ledger.records import ClusterRecords
from capgame.game.ledger.seats import Booking, find_bookings
from capgame.sim.workloads.copies import CopyReader


@dataclass(frozen=True, slots=True)
class RunningReplicas:
    records: ClusterRecords
    # Each group of nodes whose merged copies may prevail: the newest leader, all of a CRDT's nodes, or any single one.
    contenders: Sequence[Sequence[str]]
    is_complete: bool  # whether an update that none of these copies has is nowhere else either


def live_ledger(
    reader: CopyReader,
    operations: Sequence[Operation],
    replicas: RunningReplicas,
    *,
    report: StrategyReport = NO_REPORT,
    refunds: Mapping[int, int] = MappingProxyType({}),
    counts_seats: bool = False,
) -> LiveLedger:
    records = replicas.records
    is_known = reader.shows_updates or (reader.is_sum and bool(records.copies.reports))
    harmed: dict[int, UpdateState] = {}
    for nodes in replicas.contenders:
        harmed |= dict.fromkeys(_missing(reader, records, nodes), UpdateState.AT_RISK)
        if counts_seats:
            harmed |= _overbooked(find_bookings(reader.limit, records.updates, records.values_of(nodes)).values())
    if harmed and replicas.is_complete and is_known:
        harmed |= dict.fromkeys(_missing(reader, records, records.replicas), UpdateState.LOST)
    harmed |= {op_id: UpdateState.WAITING for op_id in report.discarded if op_id in harmed}
    states = enter_updates(reader.updates(operations), UpdateState.SAFE, harmed, report.replayed, refunds)
    exact = not states or (is_known and all(records.copies.values.values()))
    bookings = find_bookings(reader.limit, records.updates, records.copies.values)
    return LiveLedger(states, exact, bookings, count_sales(reader.limit, records.updates, states, bookings))


def _missing(reader: CopyReader, records: ClusterRecords, nodes: Collection[str]) -> list[int]:
    """Return the ids of the acknowledged updates that none of these replicas has."""
    missing = [op_id for ids in records.missing_from_all(nodes).values() for op_id in ids]
    return missing + [op.id for op in find_discarded(reader, records, nodes)]


def _overbooked(bookings: Iterable[Booking]) -> dict[int, UpdateState]:
    """Tickets beyond the seats wait for a refund as far as one replica knows of them. The others are at risk."""
    return {
        sale.id: UpdateState.WAITING if index < -min(booking.free.values()) else UpdateState.AT_RISK
        for booking in bookings
        for index, sale in enumerate(booking.unseated)
    }
