"""The updates that some replica has, or may have, and that the judged replicas don't all show.

Each function yields anomalies for the updates that are not yet `blamed`, to which the caller adds as it goes.
"""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.final_state import FinalState, FinalValues, divergence_anomaly
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.counted_sums import has_same_updates
from capgame.game.ledger.records import ClusterRecords
from capgame.game.ledger.sides import Sides
from capgame.sim.workloads.copies import CopyReader


def unreadable_updates(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, blamed: Container[int]
) -> Iterator[Anomaly]:
    """Yield the updates that can't be read back: from any node, or from the one that acknowledged them."""
    for key, silent in records.copies.unreadable.items():
        showing = [node for node in sides.judged if node in records.copies.values[key]]
        for op in (op for op in records.updates.get(key, ()) if took_effect(op) and op.id not in blamed):
            if not showing:
                message = tr("ledger.nobody-answers", update=reader.describe(op), key=key)
                yield make_anomaly(reader.loss_kind(op, op.key), message, ending.operations[op.id - 1], at=ending.at)
            elif op.node in silent:
                yield _out_of_reach("ledger.no-answer", reader, op, (op.node or "", *showing), ending)


def stranded_updates(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, blamed: Container[int]
) -> Iterator[Anomaly]:
    """Yield the updates that only a side which was shut out or gave way ever had. Later writes would hide them."""
    shut_out = {node: record.held for node, record in records.replicas.items() if node not in sides.judged}
    forked = records.copies.forked if records.copies.reports else {}
    if not (shut_out or forked):
        return
    for key in records.keys_with_gaps(sides.judged):
        showing = [node for node in sides.judged if node in records.copies.values[key]]
        absent = set.intersection(*(set(records.replicas[node].lacks(key)) for node in showing))
        for op in records.updates[key]:
            if op.id not in absent or op.id in blamed:
                continue
            if holder := _first_holder(op, shut_out):
                message_id = "ledger.fenced" if holder in records.copies.fenced else "ledger.no-answer"
                yield _out_of_reach(message_id, reader, op, (holder, *showing), ending)
            elif holder := _first_holder(op, forked):
                yield _out_of_reach("ledger.gave-way", reader, op, (holder,), ending)


def divergences(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, sides: Sides, blamed: Container[int]
) -> Iterator[Anomaly]:
    """Yield the updates that the sides disagree about. A key that differs without any is charged once."""
    compared = _compared_values(records, sides.heads)
    disputed = {key: _disputed(records, key, list(compared[key])) for key in records.keys_with_gaps(sides.heads)}
    differences = {key: reader.describe_disagreement(key, compared[key]) for key, ids in disputed.items() if ids}
    updates = [(op, key) for key in differences for op in records.updates[key] if op.id in disputed[key]]
    for op, key in sorted(updates, key=lambda pair: pair[0].id):
        if op.id not in blamed:
            message = tr("judge.disputed", update=reader.describe(op), copies=differences[key])
            yield Anomaly(AnomalyKind.DIVERGED_WRITE, ending.at, key, (op.id,), tuple(compared[key]), message)
    for key, values in compared.items():
        if (
            key not in differences
            and reader.differ(values.values())
            and not _is_charged_as_repeats(reader, records, key)
        ):
            on_key = [op for op in ending.operations if key in reader.spec.keys(op.f, op.key, op.value)]
            if suspects := _suspects(reader, [op for op in on_key if op.id not in blamed]):
                yield divergence_anomaly(key, values, suspects, ending.at)


def _first_holder(update: Operation, held_by_node: Mapping[str, Container[int] | None]) -> str:
    """Return the first node that is known to have held the update, or an empty string."""
    for node, held in held_by_node.items():
        if held is not None and update.id in held:
            return node
    return ""


def _out_of_reach(
    message_id: str, reader: CopyReader, op: Operation, nodes: tuple[str, ...], ending: FinalState
) -> Anomaly:
    key = ending.operations[op.id - 1].key  # the clients' key, under which a node's silence is listed
    message = tr(message_id, update=reader.describe(op), key=key, node=nodes[0])
    return Anomaly(AnomalyKind.DIVERGED_WRITE, ending.at, key, (op.id,), nodes, message)


def _compared_values(records: ClusterRecords, heads: Sequence[str]) -> FinalValues:
    values = dict(records.values_of(heads))
    for key, lagging in () if records.copies.reports else records.copies.may_lag.items():
        values[key] = {node: value for node, value in values[key].items() if node not in lagging}
    return values


def _disputed(records: ClusterRecords, key: str, nodes: Sequence[str]) -> set[int]:
    """Return the updates of the key that don't stand alike on all these replicas."""
    replicas = [records.replicas[node] for node in nodes]
    disputed: set[int] = set()
    for record in replicas[1:]:
        disputed |= set(record.missing.get(key, ())) ^ set(replicas[0].missing.get(key, ()))
        disputed |= record.lacks(key) ^ replicas[0].lacks(key)
    return disputed


def _is_charged_as_repeats(reader: CopyReader, records: ClusterRecords, key: str) -> bool:
    return records.counted and has_same_updates(reader, records, key)


def _suspects(reader: CopyReader, operations: list[Operation]) -> list[Operation]:
    updates = [op for op in reader.updates(operations) if not had_no_effect(op)]
    return [op for op in updates if not took_effect(op)] or updates or operations
