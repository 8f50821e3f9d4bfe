"""Finds what is wrong with the sums by counting, from the replicas' reports, how often each update was applied.

A final sum shows only how far off it is, and updates that timed out can make up for that. Without reports, the
workload's checker therefore blames the fewest updates that explain the sums. With them, nothing is guessed:

    the client was told   the update may be applied
    that it happened      once
    nothing               once to all its keys, or not at all
    that it did not       not at all, even if it was told so only on a retry
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.records import ClusterRecords
from capgame.history.operation import FAIL, Operation
from capgame.values.counted_set import count_in
from capgame.workloads.copies import CopyReader, SumReader
from capgame.workloads.copies.reader import IdsByKey
from capgame.workloads.copies.sums import one_for_each_update

Applications = dict[tuple[int, str], int]  # by an update's id and a key: how often it was applied


def count_imbalances(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, judged: Collection[str], lost: IdsByKey
) -> list[Anomaly]:
    """Return an anomaly for each update that the `judged` replicas applied too often, in part, or never.

    The records must be `counted`.
    """
    assert isinstance(reader, SumReader)
    applications = _count_applications(reader, records, judged) | _vanished_repeats(records, judged)
    too_often = one_for_each_update(_excess_applications(reader, ending, applications))
    torn = _torn_updates(reader, ending, records, applications)
    return [*too_often, *torn, *reader.loss_anomalies(ending, lost)]


def find_repeats(reader: CopyReader, records: ClusterRecords) -> Applications:
    """Return the updates that some replica has applied more than once; none unless the records are `counted`."""
    if not records.counted:
        return {}
    applications = _count_applications(reader, records, records.replicas)
    return {application: times for application, times in applications.items() if times > 1}


def has_same_updates(reader: CopyReader, records: ClusterRecords, key: str) -> bool:
    """Return whether all replicas report the same updates of a sum, however often each has applied them."""
    if not reader.is_sum:
        return False
    ids = {op.id for op in records.updates.get(key, ()) if reader.amount(op, key)}
    reports = records.copies.reports.get(key, {})
    return len({frozenset(ids & report.applied) for report in reports.values()}) == 1


def _count_applications(reader: CopyReader, records: ClusterRecords, nodes: Collection[str]) -> Applications:
    """Return each update's highest count on these replicas. Leave out the keys that none of them shows."""
    applications = {}
    for key, by_node in records.copies.reports.items():
        reports = [report.applied for node, report in by_node.items() if node in nodes]
        if not reports:
            continue
        for op in records.updates.get(key, ()):
            if reader.amount(op, key):
                applications[op.id, key] = max([count_in(applied, op.id) for applied in reports])
    return applications


def _vanished_repeats(records: ClusterRecords, judged: Collection[str]) -> Applications:
    """Return the earlier counts of the repeated updates that have since been wiped or discarded."""
    vanished = {}
    for (op_id, key), times in records.copies.earlier.repeats.items():
        reports = [report for node, report in records.copies.reports.get(key, {}).items() if node in judged]
        if reports and not any(report.includes(op_id) for report in reports):
            vanished[op_id, key] = times
    return vanished


def _is_rejected(update: Operation) -> bool:
    """Return whether the client was told that the update did not happen."""
    return update.completion is FAIL or bool(update.no)


def _excess_applications(reader: SumReader, ending: FinalState, applications: Applications) -> Iterator[Anomaly]:
    """Yield an anomaly for each key to which an update was applied more often than its answer allows."""
    for (op_id, key), times in sorted(applications.items()):
        update = ending.operation(op_id)
        allowed = 0 if _is_rejected(update) else 1
        if times > allowed:
            yield _excess_anomaly(reader, ending, update, key, times)


def _excess_anomaly(reader: SumReader, ending: FinalState, update: Operation, key: str, times: int) -> Anomaly:
    amount = reader.amount(update, key)
    kinds = reader.imbalance_kinds()
    if _is_rejected(update):
        kind = kinds.credit_twice if amount > 0 else kinds.credit_lost
        text = tr("ledger.applied-anyway", update=reader.describe(update), key=key)
        excess_amount = abs(amount) * times
    else:
        kind = kinds.credit_twice if amount > 0 else kinds.debit_twice
        text = tr("ledger.applied-times", update=reader.describe(update), times=times, key=key)
        excess_amount = abs(amount) * (times - 1)
    return replace(_anomaly(kind, text, update, ending, excess_amount), key=key)


def _torn_updates(
    reader: SumReader, ending: FinalState, records: ClusterRecords, applications: Applications
) -> Iterator[Anomaly]:
    """Yield the unanswered updates that were applied once to one key, and never to another."""
    kinds = reader.imbalance_kinds()
    for update in _unanswered(reader.updates(ending.operations)):
        keys = reader.spec.keys(update.f, update.key, update.value)
        key_by_count = {applications.get((update.id, key)): key for key in keys}
        if key_by_count.keys() != {0, 1}:
            continue
        applied_to = key_by_count[1]
        missing_from = key_by_count[0]
        if any(update.id in report.pending for report in records.copies.reports[missing_from].values()):
            continue
        amount = reader.amount(update, missing_from)
        kind = kinds.credit_lost if amount > 0 else kinds.debit_lost
        text = tr("ledger.half-applied", update=reader.describe(update), key=applied_to, other=missing_from)
        yield _anomaly(kind, text, update, ending, abs(amount))


def _unanswered(updates: Iterable[Operation]) -> list[Operation]:
    return [op for op in updates if not took_effect(op) and not _is_rejected(op)]


def _anomaly(kind: AnomalyKind, text: str, update: Operation, ending: FinalState, amount: int) -> Anomaly:
    message = phrases.with_node_context(text, update, ending.context)
    return make_anomaly(kind, message, update, at=ending.at, amount=amount)
