"""The anomalies of rw-register histories that are not cycles. The names are Elle's."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from capgame.checkers.anomaly import IsolationAnomalyKind
from capgame.checkers.transactions.evidence import NonCycleAnomaly
from capgame.checkers.transactions.micro_operations import READ_NAMES, format_edn
from capgame.checkers.transactions.rw_register_evidence import RegisterHistory, RwRegisterEvidence
from capgame.i18n import tr


def find_register_anomalies(evidence: RwRegisterEvidence) -> Iterator[NonCycleAnomaly]:
    for key, history in evidence.histories.items():
        if not history.has_duplicates:
            for value, readers in history.readers.items():
                if value not in history.writers or value in history.intermediate:
                    yield from _read_anomalies(key, value, readers, evidence)
            yield from _lost_updates(key, history, evidence)
    for txn in evidence.repeat_accessors:
        yield from _internal_anomalies(txn, evidence)


def _read_anomalies(
    key: Any, value: Any, readers: list[int], evidence: RwRegisterEvidence
) -> Iterator[NonCycleAnomaly]:
    """Yield anomalies for reads of a value that was aborted, intermediate or never written."""
    history = evidence.histories[key]
    for reader in readers:
        read = tr("txn.read-as", key=format_edn(key), value=format_edn(value), who=evidence.name(reader))
        if value in history.intermediate:
            writer = history.writers[value]
            if reader != writer:
                yield NonCycleAnomaly(
                    IsolationAnomalyKind.G1B,
                    tr("txn.intermediate-write", read=read, writer=evidence.name(writer)),
                    (reader, writer),
                )
        elif value in history.aborted:
            writer = history.aborted[value]
            yield NonCycleAnomaly(
                IsolationAnomalyKind.G1A,
                tr("txn.aborted-write", read=read, writer=evidence.name(writer)),
                (reader, writer),
            )
        elif not evidence.is_initial(history, value):
            yield NonCycleAnomaly(IsolationAnomalyKind.GARBAGE_READ, tr("txn.garbage-write", read=read), (reader,))


def _lost_updates(key: Any, history: RegisterHistory, evidence: RwRegisterEvidence) -> Iterator[NonCycleAnomaly]:
    for value, txns in history.overwriters.items():
        if len(txns) > 1:
            first_name, second_name = map(evidence.name, txns[:2])
            message = tr(
                "txn.lost-update", one=first_name, two=second_name, key=format_edn(key), value=format_edn(value)
            )
            yield NonCycleAnomaly(IsolationAnomalyKind.LOST_UPDATE, message, tuple(txns))


def _internal_anomalies(txn: int, evidence: RwRegisterEvidence) -> Iterator[NonCycleAnomaly]:
    """Yield the first read that contradicts its own transaction's earlier steps, or sees one of its later writes."""
    expected: dict[Any, Any] = {}
    read: set[tuple[Any, Any]] = set()
    for name, key, value in evidence.recorded.operations[txn].value:
        if name not in READ_NAMES:
            if (key, value) in read:
                message = tr("txn.future-write", key=format_edn(key), value=format_edn(value), who=evidence.name(txn))
                yield NonCycleAnomaly(IsolationAnomalyKind.FUTURE_READ, message, (txn,))
                return
        elif expected.get(key, value) != value:
            message = tr(
                "txn.internal",
                key=format_edn(key),
                value=format_edn(value),
                who=evidence.name(txn),
                state=format_edn(expected[key]),
            )
            yield NonCycleAnomaly(IsolationAnomalyKind.INTERNAL, message, (txn,))
            return
        elif not evidence.is_skipped(key, value):
            read.add((key, value))
        expected[key] = value
