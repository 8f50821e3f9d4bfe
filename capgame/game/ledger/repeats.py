"""Names the updates of a sum that were applied more than once, by the replicas' reports.

A final sum shows only how far off it is, and updates that timed out can make up for that. The workload's checker
therefore blames the fewest updates that explain the sums and the reads. A report counts every application.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.records import ClusterRecords
from capgame.history.operation import Operation
from capgame.values.counted_set import count_in, has_repeats
from capgame.workloads.copies import SumReader

Repeats = Mapping[tuple[int, str], int]  # by an update's id and a key: how often it was applied, if more than once


def find_repeats(reader: SumReader, records: ClusterRecords, nodes: Collection[str]) -> Repeats:
    """Return the updates that any of these replicas has more than once. A report counts only if it adds up exactly."""
    repeats: dict[tuple[int, str], int] = {}
    for key, by_node in records.copies.reports.items():
        for node, report in by_node.items():
            if node not in nodes or not has_repeats(report.applied) or not _adds_up(reader, records, key, node):
                continue
            for op in records.updates.get(key, ()):
                times = count_in(report.applied, op.id)
                if times > repeats.get((op.id, key), 1) and reader.amount(op, key):
                    repeats[op.id, key] = times
    return repeats


def with_reported_repeats(
    reader: SumReader, ending: FinalState, records: ClusterRecords, judged: Collection[str], found: Sequence[Anomaly]
) -> list[Anomaly]:
    """Return the anomalies that were `found`, with the repeats that the reports show in place of the guessed ones."""
    repeats = {**_vanished_repeats(ending, records, judged), **find_repeats(reader, records, judged)}
    if not repeats:
        return list(found)
    by_update: dict[int, Anomaly] = {}
    explained = Counter[tuple[str, AnomalyKind]]()  # the total amount, by key and kind
    for (op_id, key), times in sorted(repeats.items()):
        anomaly = _repeat_anomaly(reader, ending.operations[op_id - 1], key, times, ending)
        explained[key, anomaly.kind] += anomaly.amount
        if op_id in by_update:  # the other account of a transfer
            anomaly = replace(by_update[op_id], also=(anomaly,))
        by_update[op_id] = anomaly
    others = []
    for anomaly in found:
        is_guess = not reader.is_missing(anomaly, ending.blamed_by(anomaly))
        if is_guess and explained[anomaly.key, anomaly.kind] > 0:
            explained[anomaly.key, anomaly.kind] -= anomaly.amount
        else:
            others.append(anomaly)
    return [*others, *by_update.values()]


def has_same_updates(records: ClusterRecords, key: str) -> bool:
    """Return whether all replicas report the same updates of a key, however often each has applied them."""
    ids = {op.id for op in records.updates.get(key, ())}
    reports = records.copies.reports.get(key, {})
    return len({frozenset(ids & report.applied) for report in reports.values()}) == 1


def counts_repeats(reader: SumReader, records: ClusterRecords, key: str) -> bool:
    """Return whether the reports account for every replica's sum, and so name all of the key's repeats."""
    return all(_adds_up(reader, records, key, node) for node in records.copies.reports[key])


def _adds_up(reader: SumReader, records: ClusterRecords, key: str, node: str) -> bool:
    applied = records.copies.reports[key][node].applied
    total = sum(reader.amount(op, key) * count_in(applied, op.id) for op in records.updates.get(key, ()))
    return bool(records.copies.values[key][node] == reader.spec.initial + total)


def _vanished_repeats(ending: FinalState, records: ClusterRecords, judged: Collection[str]) -> Repeats:
    """Return the earlier repeats of the unacknowledged updates that have since been wiped or discarded.

    An acknowledged update is then lost, and `earlier.py` lists its repeat.
    """
    vanished = {}
    for (op_id, key), times in records.copies.earlier.repeats.items():
        reports = [report for node, report in records.copies.reports.get(key, {}).items() if node in judged]
        is_gone = bool(reports) and not any(report.includes(op_id) for report in reports)
        if is_gone and not took_effect(ending.operations[op_id - 1]):
            vanished[op_id, key] = times
    return vanished


def _repeat_anomaly(reader: SumReader, update: Operation, key: str, times: int, ending: FinalState) -> Anomaly:
    amount = reader.amount(update, key)
    kinds = reader.imbalance_kinds()
    kind = kinds.credit_twice if amount > 0 else kinds.debit_twice
    text = tr("ledger.applied-times", update=reader.describe(update), times=times, key=key)
    message = phrases.with_node_context(text, update, ending.context)
    anomaly = make_anomaly(kind, message, update, at=ending.at, amount=abs(amount) * (times - 1))
    return replace(anomaly, key=key)
