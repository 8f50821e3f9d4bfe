"""Finds the repeats, overdrafts and sales without a seat that went with a lost update (see `earlier.py`)."""

from __future__ import annotations

from collections.abc import Iterator, Sequence, Set
from dataclasses import replace

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages.timed_text import tr
from capgame.game.ledger.records import ClusterRecords
from capgame.sim.workloads.copies import CopyReader


def hidden_surplus(
    reader: CopyReader, ending: FinalState, records: ClusterRecords, final: Sequence[Anomaly], lost: Set[int]
) -> Iterator[Anomaly]:
    """Yield an anomaly for each `lost` update that had earlier been applied twice, had no seat or overdrew.

    Leave out as much as the `final` anomalies still show. They are matched by number or by amount, for each key and
    kind, because the update that is blamed for such a harm may change.
    """
    for (key, kind), readings in records.copies.earlier.surplus.items():
        blamed = {anomaly.operations[0] for anomaly in final if anomaly.kind is kind}
        shown = [anomaly for anomaly in final if (anomaly.key, anomaly.kind) == (key, kind)]
        remaining = [anomaly for anomaly in shown if anomaly.operations[0] not in lost]
        if kind is AnomalyKind.OVERDRAFT:
            amounts = _applied_credits(reader, records, key)
            earlier = max((surplus.after_credits(amounts) for surplus in readings), key=_total_amount)
            gone = lost | _absent_unacknowledged(records, key)
            hidden = _up_to_amount(_blaming(earlier, gone - blamed), _total_amount(earlier) - _total_amount(remaining))
        else:
            cancelled = _cancelled_tickets(reader, ending, key, lost)
            earlier = max((surplus.without(cancelled, ending) for surplus in readings), key=_size)
            hidden = _blaming(earlier, lost - blamed)[: max(0, len(earlier) - len(remaining))]
        for anomaly in hidden:
            op = ending.blamed_by(anomaly)
            message = tr(_hidden_message_id(reader, kind), update=reader.describe(op))
            yield replace(make_anomaly(kind, message, op, at=ending.at, amount=anomaly.amount), key=key)


def _blaming(anomalies: Sequence[Anomaly], op_ids: Set[int]) -> list[Anomaly]:
    return [anomaly for anomaly in anomalies if anomaly.operations[0] in op_ids]


def _absent_unacknowledged(records: ClusterRecords, key: str) -> set[int]:
    """Return the account's unacknowledged updates that the reports show no replica to have."""
    if not records.counted:
        return set()
    return {op.id for op in records.updates[key] if not took_effect(op)} - records.applied_to(key)


def _up_to_amount(overdrafts: Sequence[Anomaly], amount: int) -> list[Anomaly]:
    """Return the first overdrafts, cut down so that they add up to at most `amount`."""
    kept = []
    for overdraft in overdrafts:
        if amount > 0:
            kept.append(replace(overdraft, amount=min(overdraft.amount, amount)))
        amount -= overdraft.amount
    return kept


def _applied_credits(reader: CopyReader, records: ClusterRecords, key: str) -> dict[int, int]:
    """Return, by id, the amounts of the account's credits that a replica has applied at some time."""
    seen = records.copies.earlier.applied | records.applied_to(key)
    applied = [op for op in records.updates[key] if took_effect(op) or op.id in seen]
    return {op.id: max(0, reader.amount(op, key)) for op in applied}


def _size(anomalies: Sequence[Anomaly]) -> tuple[int, int]:
    return len(anomalies), _total_amount(anomalies)


def _total_amount(anomalies: Sequence[Anomaly]) -> int:
    return sum(anomaly.amount for anomaly in anomalies)


def _hidden_message_id(reader: CopyReader, kind: AnomalyKind) -> str:
    if kind is AnomalyKind.OVERDRAFT:
        return "ledger.overdrawn-then-lost"
    return "ledger.unseated-then-lost" if reader.limit else "ledger.doubled-then-lost"


def _cancelled_tickets(reader: CopyReader, ending: FinalState, key: str, lost: Set[int]) -> set[int]:
    """Return the key's tickets whose cancellation was acknowledged and is not `lost`."""
    if reader.limit is None:
        return set()
    cancellations = (op for op in ending.operations if op.f == reader.limit.frees and op.key == key)
    return {op.value for op in cancellations if took_effect(op) and op.id not in lost}
