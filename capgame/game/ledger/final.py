"""Closes the ledger: decides the fate of each acknowledged update, and lists the harm to charge for.

1. An update is lost if no judged replica ends with it, and diverged if only some sides do.
2. A write that a later write replaced is kept, unless only a side of a lasting fork ever had it, and that side
   was shut out or gave way. An update of unknown outcome has no entry.
3. A report can add to what the history and the values prove, and can't take from it.
4. A sale that ends without a seat is lost, if the level charges for that.
5. A lost update keeps the harm that it had come to before a copy was wiped or discarded (`earlier.py`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from types import MappingProxyType

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState, FinalValues, is_disagreement
from capgame.game.ledger.divergence import divergences, stranded_updates, unreadable_updates
from capgame.game.ledger.earlier import as_earlier_divergence, hidden_surplus
from capgame.game.ledger.entries import NO_REPORT, Ledger, StrategyReport, UpdateState, count_sales, enter_updates
from capgame.game.ledger.records import ClusterRecords
from capgame.game.ledger.removals import destroyed_removals
from capgame.game.ledger.seats import find_bookings, unseated_anomalies
from capgame.game.ledger.sides import Sides, find_sides
from capgame.history.operation import Operation
from capgame.values.sequential import CONDITIONAL_UPDATES, SequentialSpec, apply_operation
from capgame.workloads.copies import CopyReader

FinalCheck = Callable[[FinalState], Sequence[Anomaly]]


def close_ledger(
    reader: CopyReader,
    run: FinalState,
    records: ClusterRecords,
    check: FinalCheck,
    *,
    report: StrategyReport = NO_REPORT,
    refunds: Mapping[int, int] = MappingProxyType({}),
    counts_seats: bool = False,
) -> Ledger:
    """`check` is the workload's checker. It gets the `run` with the judged replicas' values."""
    sides = find_sides(records)
    values = records.values_of(sides.judged)
    ending = run._replace(finals=reader.join(values))
    anomalies = _find_harm(reader, ending, records, sides, check)
    harmed = {
        op_id: UpdateState.DIVERGED if is_disagreement(anomaly) else UpdateState.LOST
        for op_id, anomaly in reader.blamed_losses(ending, anomalies).items()
    }
    bookings = find_bookings(reader.limit, records.updates, values)
    counted = list(bookings.values()) if counts_seats else []
    no_seat = {sale.id for booking in counted for sale in booking.unseated if took_effect(sale)} - harmed.keys()
    states = harmed | dict.fromkeys(no_seat, UpdateState.LOST)
    waiting = {op_id for op_id in report.discarded if harmed.get(op_id) is UpdateState.LOST}
    replays = [run.operations[op_id - 1] for op_id in report.discarded]
    declined = [op for op in _declined_replays(reader.spec, values, replays) if op.id in waiting]
    fates = enter_updates(reader.updates(run.operations), UpdateState.KEPT, states, report.replayed, refunds)
    lost = {op_id for op_id, state in harmed.items() if state is UpdateState.LOST}
    anomalies += unseated_anomalies(counted, run.at)
    return Ledger(
        fates=fates,
        anomalies=tuple(anomalies),
        hidden=tuple(hidden_surplus(reader, ending, records.copies.earlier, anomalies, lost)),
        missing=tuple(harmed),
        replayable=waiting - {op.id for op in declined},
        refundable=no_seat | {op.id for op in declined if reader.limit and op.f == reader.limit.takes},
        exact=_is_exact(reader, records),
        finals=ending.finals,
        bookings=bookings,
        sales=count_sales(reader.limit, records.updates, fates, bookings),
    )


def _find_harm(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, check: FinalCheck
) -> list[Anomaly]:
    """Return the anomalies, with at most one loss or divergence for each update."""
    proven = [anomaly for anomaly in check(ending) if not is_disagreement(anomaly)]
    lost = records.missing_from_all(sides.judged)
    if not records.copies.reports:
        for key, erased in records.copies.earlier.erased.items():
            lost.setdefault(key, set()).update(erased)
    disputed = {
        key: set[int]().union(*(records.replicas[node].lacks(key) for node in sides.judged)) - lost.get(key, set())
        for key in records.keys_with_gaps(sides.judged)
    }
    anomalies = reader.with_losses(ending, proven, lost, disputed, is_reported=bool(records.copies.reports))
    blamed = set(reader.blamed_losses(ending, anomalies))
    for find in (unreadable_updates, stranded_updates, divergences, destroyed_removals):
        for anomaly in find(reader, ending, records, sides, blamed):
            blamed.add(anomaly.operations[0])
            anomalies.append(anomaly)
    return [as_earlier_divergence(reader, ending, anomaly, records.copies.earlier) for anomaly in anomalies]


def _declined_replays(spec: SequentialSpec, values: FinalValues, replays: Sequence[Operation]) -> Iterator[Operation]:
    """Yield the updates that a replay on the final values would decline, as "sold out" for example."""
    if any(op.f in CONDITIONAL_UPDATES for op in replays):
        states = {key: next(iter(by_node.values())) for key, by_node in values.items() if by_node}
        yield from (op for op in replays if apply_operation(spec, states, op.f, op.key, op.value).no)


def _is_exact(reader: CopyReader, records: ClusterRecords) -> bool:
    copies = records.copies
    if not records.updates:
        return True
    if copies.unreadable or not (reader.shows_updates or (reader.is_sum and copies.reports)):
        return False
    has_unknown_side = any(ids is None or not copies.reports for ids in copies.forked.values())
    has_unknown_copy = has_unknown_side or any(node not in records.replicas for node in copies.outside)
    if has_unknown_copy and reader.overwrites and any(len(updates) > 1 for updates in records.updates.values()):
        return False
    may_hide_fork = any(reader.differ(copies.values[key].values()) for key in copies.may_lag)
    return bool(copies.reports) or not (records.estimated or may_hide_fork)
