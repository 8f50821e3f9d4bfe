"""Finds what is wrong with the sums by counting, from the replicas' reports, how often each update was applied.

A final sum shows only how far off it is, and updates that timed out can make up for that. Without reports, the
workload's checker therefore blames the fewest updates that explain the sums. With them, nothing is guessed:

    the client was told   the update may be applied
    that it happened      once
    nothing               once to all its keys, or not at all
    that it did not       not at all, even if it was told so only on a retry
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import FAIL, INFO, Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.earlier import EarlierHarms, Misbooking
from capgame.game.ledger.records import ClusterRecords
from capgame.sim.workloads.copies import CopyReader, SumReader, UpdateReport
from capgame.sim.workloads.copies.reader import IdsByKey
from capgame.sim.workloads.copies.sums import one_for_each_update
from capgame.values.counted_set import count_in


def count_imbalances(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, judged: Collection[str], lost: IdsByKey
) -> list[Anomaly]:
    """Return an anomaly for each update that the `judged` replicas applied too often, in part, or never.

    The records must be `counted`.
    """
    assert isinstance(reader, SumReader)
    misbookings = [*_find_misbookings(reader, records, judged), *_vanished_misbookings(records, judged)]
    misbookings.sort()
    harms = [harm for misbooking in misbookings for harm in _describe_harms(reader, ending, misbooking)]
    return [*one_for_each_update(harms), *reader.loss_anomalies(ending, lost)]


def note_misbookings(earlier: EarlierHarms, reader: CopyReader, records: ClusterRecords) -> None:
    """Remember what the replicas have misbooked now, in case those updates are wiped or discarded."""
    if not records.counted:
        return
    for misbooking in _find_misbookings(reader, records, records.replicas):
        reports = _reports_on(misbooking.key, records, records.replicas)
        is_everywhere = all(misbooking.op_id in report.applied for report in reports)
        if misbooking.times == 1 and not is_everywhere:
            continue  # a failover may discard this attempt, and the client's answer is then true
        known = earlier.misbookings.get((misbooking.op_id, misbooking.key))
        if known is None or known.times < misbooking.times:
            earlier.misbookings[misbooking.op_id, misbooking.key] = misbooking


def has_same_updates(reader: CopyReader, records: ClusterRecords, key: str) -> bool:
    """Return whether all replicas report the same updates of a sum, however often each has applied them."""
    if not reader.is_sum:
        return False
    ids = {op.id for op in records.updates.get(key, ()) if reader.amount(op, key)}
    reports = records.copies.reports.get(key, {})
    return len({frozenset(ids & report.applied) for report in reports.values()}) == 1


def _find_misbookings(reader: CopyReader, records: ClusterRecords, nodes: Collection[str]) -> Iterator[Misbooking]:
    """Yield the updates that any of these replicas has applied in a way that their answers don't allow."""
    for key, updates in records.updates.items():
        reports = _reports_on(key, records, nodes)
        for update in updates:
            times = max([count_in(report.applied, update.id) for report in reports], default=0)
            if not times or not reader.amount(update, key):
                continue
            if times > 1 or _is_rejected(update):
                yield Misbooking(update.id, key, times)
            elif update.completion is INFO and (other_key := _key_that_lacks(reader, records, nodes, update)):
                yield Misbooking(update.id, key, times, missing_from=other_key)


def _vanished_misbookings(records: ClusterRecords, judged: Collection[str]) -> Iterator[Misbooking]:
    """Yield the earlier misbookings whose updates have since been wiped or discarded."""
    for misbooking in records.copies.earlier.misbookings.values():
        if _is_absent(misbooking.op_id, _reports_on(misbooking.key, records, judged)):
            yield misbooking


def _key_that_lacks(reader: CopyReader, records: ClusterRecords, nodes: Collection[str], update: Operation) -> str:
    """Return one of the update's keys in which none of these replicas has it, or an empty string."""
    for key in reader.spec.keys(update.f, update.key, update.value):
        if _is_absent(update.id, _reports_on(key, records, nodes)):
            return key
    return ""


def _reports_on(key: str, records: ClusterRecords, nodes: Collection[str]) -> list[UpdateReport]:
    return [report for node, report in records.copies.reports.get(key, {}).items() if node in nodes]


def _is_absent(op_id: int, reports: Collection[UpdateReport]) -> bool:
    """Return whether there are reports, and none of them includes the update."""
    return bool(reports) and not any(report.includes(op_id) for report in reports)


def _is_rejected(update: Operation) -> bool:
    """Return whether the client was told that the update did not happen."""
    return update.completion is FAIL or bool(update.no)


def _describe_harms(reader: SumReader, ending: FinalState, misbooking: Misbooking) -> Iterator[Anomaly]:
    """Yield a misbooking's harms. An update that was applied twice and then declined has two."""
    op_id, key, times, missing_from = misbooking
    update = ending.operation(op_id)
    subject = reader.describe(update)
    amount = reader.amount(update, key)
    kinds = reader.imbalance_kinds()
    if missing_from:
        kind = kinds.debit_lost if amount > 0 else kinds.credit_lost
        text = tr("ledger.half-applied", update=subject, key=key, other=missing_from)
        yield _anomaly(kind, text, update, update.key, ending, abs(amount))
    if times > 1:
        kind = kinds.credit_twice if amount > 0 else kinds.debit_twice
        text = tr("ledger.applied-times", update=subject, times=times, key=key)
        yield _anomaly(kind, text, update, key, ending, abs(amount) * (times - 1))
    if _is_rejected(update):
        kind = kinds.credit_twice if amount > 0 else kinds.credit_lost
        text = tr("ledger.applied-anyway", update=subject, key=key)
        yield _anomaly(kind, text, update, key, ending, abs(amount))


def _anomaly(kind: AnomalyKind, text: str, update: Operation, key: str, ending: FinalState, amount: int) -> Anomaly:
    message = phrases.with_node_context(text, update, ending.context)
    return replace(make_anomaly(kind, message, update, at=ending.at, amount=amount), key=key)
