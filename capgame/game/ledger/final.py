"""Closes the ledger: decides the fate of each acknowledged update, and lists the anomalies to charge for.

By now every fault has healed, and `records.py` has worked out which updates each replica holds. It goes by their values
and, if the strategy gives one, by its *report* of the updates that each has applied. Replicas that agree, or that only
lag behind one another, are one *side*. There are several sides after a *lasting fork*, which no heal ends. A side is
*judged* unless the player has shut it out, by fencing all its nodes in favour of another side (`sides.py`).

Suppose that a, b and c were added to a set, and that two primaries end with {a, b} and {a}. Then a is kept, b has
diverged, and c is lost. If the player has fenced the first primary, only the second is judged, and b is lost too.

Rules:
1. An update is lost if no judged replica ends with it, and diverged if only some judged sides do.
2. Under a leader, an update that the surviving log lacks is lost, even if a later one hides that (`discards.py`).
   Without a leader, a write that a later write replaced is kept, unless only one side of a lasting fork ever had it,
   and that side was shut out or gave way to the other (`game/forks.py`).
3. An update that was not acknowledged has no fate. It is still charged if it unbalances a sum (`counted_sums.py`).
4. A report can reveal a loss, but can't excuse one that the history and the values prove.
5. A sale that ends without a seat is lost, if the level charges for that.
6. Destroying a copy hides nothing: an update that had diverged, overdrawn or been doubled before it was lost is
   still listed for that (`earlier.py`, `surplus.py`).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from types import MappingProxyType

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState, FinalValues, is_disagreement
from capgame.checkers.history.operation import Operation
from capgame.game.ledger.counted_sums import count_imbalances
from capgame.game.ledger.discards import destroyed_writes, discarded_updates
from capgame.game.ledger.divergence import divergences, stranded_updates, unreadable_updates
from capgame.game.ledger.earlier import as_earlier_divergence
from capgame.game.ledger.entries import NO_REPORT, Ledger, StrategyReport, UpdateState, count_sales, enter_updates
from capgame.game.ledger.exactness import is_exact
from capgame.game.ledger.records import ClusterRecords
from capgame.game.ledger.removals import destroyed_removals
from capgame.game.ledger.seats import Booking, find_bookings, unseated_anomalies
from capgame.game.ledger.sides import Sides, find_sides
from capgame.game.ledger.surplus import hidden_surplus
from capgame.sim.workloads.copies import CopyReader
from capgame.values.sequential import CONDITIONAL_UPDATES, SequentialSpec, apply_operation

FINDERS = (unreadable_updates, discarded_updates, destroyed_writes, stranded_updates, divergences, destroyed_removals)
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
    """Return the ledger of a run: each acknowledged update's fate, the anomalies, and what could have been recovered.

    - `reader` interprets the values of the workload's data type.
    - `check` is the workload's final checker. It gets `run` with the judged replicas' values.
    - `report` lists the updates that the strategy discarded, and those that the `reconcile` move has replayed.
    - `refunds` maps the id of each of the operator's cancellations to that of its sale.
    - `counts_seats` turns on rule 5.
    """
    sides = find_sides(records)
    values = records.values_of(sides.judged)
    ending = run._replace(finals=reader.join(values))

    # The updates that some or all judged replicas lack.
    anomalies = _find_harm(reader, ending, records, sides, check)
    harmed = _harmed_fates(reader, ending, anomalies)
    lost = {op_id for op_id, state in harmed.items() if state is UpdateState.LOST}

    # The sales that the replicas have, but for which there is no seat.
    bookings = find_bookings(reader.limit, records.updates, values)
    charged_bookings = list(bookings.values()) if counts_seats else []
    no_seat = _unseated_sales(charged_bookings) - harmed.keys()
    anomalies += unseated_anomalies(charged_bookings, run.at)

    # The lost updates that still wait for a replay, and those of them that a replay would not save.
    waiting = {op_id for op_id in report.discarded if op_id in lost}
    replays = [run.operations[op_id - 1] for op_id in report.discarded]
    declined = [op for op in _declined_replays(reader.spec, values, replays) if op.id in waiting]
    sold_out = {op.id for op in declined if reader.limit and op.f == reader.limit.takes}

    states = harmed | dict.fromkeys(no_seat, UpdateState.LOST)
    fates = enter_updates(reader.updates(run.operations), UpdateState.KEPT, states, report.replayed, refunds)
    return Ledger(
        fates=fates,
        anomalies=tuple(anomalies),
        hidden=tuple(hidden_surplus(reader, ending, records, anomalies, lost)),
        missing=tuple(harmed),
        replayable=waiting - {op.id for op in declined},
        refundable=no_seat | sold_out,
        exact=is_exact(reader, records),
        finals=ending.finals,
        bookings=bookings,
        sales=count_sales(reader.limit, records.updates, fates, bookings),
    )


def _find_harm(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, check: FinalCheck
) -> list[Anomaly]:
    """Return the anomalies in the final state, with at most one loss or divergence for each update."""
    anomalies = _check_values(reader, ending, records, sides, check)
    blamed = set(reader.blamed_losses(ending, anomalies))
    for find in FINDERS:
        for anomaly in find(reader, ending, records, sides, blamed):
            blamed.add(anomaly.operations[0])  # the finders are generators, and skip this update from now on
            anomalies.append(anomaly)
    return [as_earlier_divergence(reader, ending, anomaly, records.copies.earlier) for anomaly in anomalies]


def _check_values(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, check: FinalCheck
) -> list[Anomaly]:
    """Return what the workload's checker finds, with the losses that the records show."""
    lost = _lost_by_key(records, sides)
    if records.counted:
        imbalances = count_imbalances(reader, ending, records, sides.judged, lost)
        ending = ending._replace(imbalances=imbalances, applied_to=records.applied_to)
    # The checker's disagreements are left out, because `divergences` finds them update by update.
    proven = [anomaly for anomaly in check(ending) if not is_disagreement(anomaly)]
    if records.counted:
        return proven
    disputed = _disputed_by_key(records, sides, lost)
    return reader.with_losses(ending, proven, lost, disputed, is_reported=bool(records.copies.reports))


def _lost_by_key(records: ClusterRecords, sides: Sides) -> dict[str, set[int]]:
    """Return the ids of the updates that no judged replica has."""
    lost = records.missing_from_all(sides.judged)
    if not records.copies.reports:  # a sum alone may not show what a wipe erased: credits and debits cancel out
        for key, erased in records.copies.earlier.erased.items():
            lost.setdefault(key, set()).update(erased)
    return lost


def _disputed_by_key(records: ClusterRecords, sides: Sides, lost: Mapping[str, set[int]]) -> dict[str, set[int]]:
    """Return the ids of the updates that some judged replica lacks, other than the `lost` ones."""
    disputed = {}
    for key in records.keys_with_gaps(sides.judged):
        lacking: set[int] = set()
        for node in sides.judged:
            lacking.update(records.replicas[node].lacks(key))
        disputed[key] = lacking - lost.get(key, set())
    return disputed


def _harmed_fates(reader: CopyReader, ending: FinalState, anomalies: Sequence[Anomaly]) -> dict[int, UpdateState]:
    """Return `LOST` or `DIVERGED` for each update that the anomalies show to be missing, by its id."""
    return {
        op_id: UpdateState.DIVERGED if is_disagreement(anomaly) else UpdateState.LOST
        for op_id, anomaly in reader.blamed_losses(ending, anomalies).items()
    }


def _unseated_sales(bookings: Sequence[Booking]) -> set[int]:
    """Return the ids of the acknowledged sales that have no seat."""
    return {sale.id for booking in bookings for sale in booking.unseated if took_effect(sale)}


def _declined_replays(spec: SequentialSpec, values: FinalValues, replays: Sequence[Operation]) -> Iterator[Operation]:
    """Yield the updates that a replay on the final values would decline, as "sold out" for example."""
    if any(op.f in CONDITIONAL_UPDATES for op in replays):
        states = {key: next(iter(by_node.values())) for key, by_node in values.items() if by_node}
        yield from (op for op in replays if apply_operation(spec, states, op.f, op.key, op.value).no)
