"""Names the updates of a sum that were applied more than once, by the replicas' reports.

A final sum shows only how far off it is, and updates that timed out can make up for that. The workload's checker
therefore blames the fewest updates that explain the sums and the reads. A report counts every application.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.records import ClusterRecords
from capgame.values.counted_set import count_in, has_repeats
from capgame.workloads.copies import CopyReader, SumReader

Repeats = Mapping[tuple[int, str], int]  # by an update's id and a key: how often it was applied, if more than once


def find_repeats(reader: CopyReader, records: ClusterRecords, nodes: Collection[str]) -> Repeats:
    """Return the updates that any of these replicas has more than once. A report counts only if it adds up exactly."""
    repeats: dict[tuple[int, str], int] = {}
    if not reader.is_sum:
        return repeats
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
    reader: CopyReader,
    ending: FinalState,
    records: ClusterRecords,
    judged: Collection[str],
    anomalies: Sequence[Anomaly],
) -> list[Anomaly]:
    """Return the anomalies, with the repeats that the reports show in place of the guessed ones."""
    repeats = {**_vanished_repeats(records, judged), **find_repeats(reader, records, judged)}
    if not repeats:
        return list(anomalies)
    assert isinstance(reader, SumReader)
    reported = _repeat_anomalies(reader, ending, repeats)
    if not _may_have_torn_update(reader, records):  # then it is the repeats that unbalance the total of all keys
        anomalies = [anomaly for anomaly in anomalies if not _blames_unanswered_transfer(reader, ending, anomaly)]
    return [*_without_explained(reader, ending, anomalies, reported), *reported]


def has_same_updates(reader: CopyReader, records: ClusterRecords, key: str) -> bool:
    """Return whether all replicas report the same updates of a sum, however often each has applied them."""
    if not reader.is_sum:
        return False
    ids = {op.id for op in records.updates.get(key, ()) if reader.amount(op, key)}
    reports = records.copies.reports.get(key, {})
    return len({frozenset(ids & report.applied) for report in reports.values()}) == 1


def counts_repeats(reader: CopyReader, records: ClusterRecords, key: str) -> bool:
    """Return whether the reports account for every replica's sum, and so name all of the key's repeats."""
    return all(_adds_up(reader, records, key, node) for node in records.copies.reports[key])


def _adds_up(reader: CopyReader, records: ClusterRecords, key: str, node: str) -> bool:
    applied = records.copies.reports[key][node].applied
    total = sum(reader.amount(op, key) * count_in(applied, op.id) for op in records.updates.get(key, ()))
    return bool(records.copies.values[key][node] == reader.spec.initial + total)


def _vanished_repeats(records: ClusterRecords, judged: Collection[str]) -> Repeats:
    """Return the earlier repeats of the updates that have since been wiped or discarded."""
    vanished = {}
    for (op_id, key), times in records.copies.earlier.repeats.items():
        reports = [report for node, report in records.copies.reports.get(key, {}).items() if node in judged]
        if reports and not any(report.includes(op_id) for report in reports):
            vanished[op_id, key] = times
    return vanished


def _repeat_anomalies(reader: SumReader, ending: FinalState, repeats: Repeats) -> list[Anomaly]:
    """Return one anomaly for each repeated update. A transfer's has the other account as a further harm."""
    kinds = reader.imbalance_kinds()
    by_update: dict[int, Anomaly] = {}
    for (op_id, key), times in sorted(repeats.items()):
        update = ending.operation(op_id)
        amount = reader.amount(update, key)
        kind = kinds.credit_twice if amount > 0 else kinds.debit_twice
        text = tr("ledger.applied-times", update=reader.describe(update), times=times, key=key)
        message = phrases.with_node_context(text, update, ending.context)
        anomaly = replace(make_anomaly(kind, message, update, at=ending.at, amount=abs(amount) * (times - 1)), key=key)
        if op_id in by_update:
            anomaly = replace(by_update[op_id], also=(anomaly,))
        by_update[op_id] = anomaly
    return list(by_update.values())


def _without_explained(
    reader: CopyReader, ending: FinalState, anomalies: Sequence[Anomaly], reported: Sequence[Anomaly]
) -> Iterator[Anomaly]:
    """Yield the anomalies, except for guessed repeats up to the amount of the `reported` ones."""
    explained = Counter[tuple[str, AnomalyKind]]()  # the total amount, by key and kind
    for anomaly in reported:
        for harm in anomaly.harms:
            explained[harm.key, harm.kind] += harm.amount
    for anomaly in anomalies:
        is_guess = not reader.is_missing(anomaly, ending.blamed_by(anomaly))
        if is_guess and explained[anomaly.key, anomaly.kind] > 0:
            explained[anomaly.key, anomaly.kind] -= anomaly.amount
        else:
            yield anomaly


def _may_have_torn_update(reader: CopyReader, records: ClusterRecords) -> bool:
    """Return whether some replica may have applied an unacknowledged update more often to one key than to another."""
    counts = defaultdict[tuple[str, int], set[int]](set)  # by node and update: its count in each key
    for key, by_node in records.copies.reports.items():
        if not counts_repeats(reader, records, key):
            return True
        unacknowledged = [op for op in records.updates.get(key, ()) if not took_effect(op)]
        for node, report in by_node.items():
            for op in unacknowledged:
                counts[node, op.id].add(count_in(report.applied, op.id))
    return any(len(by_key) > 1 for by_key in counts.values())


def _blames_unanswered_transfer(reader: CopyReader, ending: FinalState, anomaly: Anomaly) -> bool:
    """Return whether the anomaly says that an update of several keys, whose outcome is unknown, made or lost money."""
    op = ending.blamed_by(anomaly)
    is_unknown = not (took_effect(op) or had_no_effect(op))
    has_several_keys = len(reader.spec.keys(op.f, op.key, op.value)) > 1
    return is_unknown and has_several_keys and anomaly.kind in reader.losses.values()
