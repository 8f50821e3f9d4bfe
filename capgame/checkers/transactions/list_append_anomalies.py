"""The anomalies of list-append histories that are not cycles.

The names are Elle's: aborted read (G1a), intermediate read (G1b), garbage read, duplicate elements, incompatible order,
dirty update, internal, future read and lost update.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from capgame.checkers.anomaly import IsolationAnomalyKind
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.transactions.evidence import NonCycleAnomaly
from capgame.checkers.transactions.list_append_evidence import NO_TRANSACTION, ListAppendEvidence, ListHistory
from capgame.checkers.transactions.micro_operations import READ_NAMES, format_edn
from capgame.i18n import tr

ListState = tuple[Any, ...]


def find_list_anomalies(evidence: ListAppendEvidence) -> Iterator[NonCycleAnomaly]:
    for key, history in evidence.histories.items():
        if not history.duplicates and not _reads_are_consistent(history):
            yield from _order_anomalies(key, history, evidence)
            yield from _element_anomalies(key, history, evidence)
            yield from _dirty_updates(key, history, evidence)
    for txn in evidence.repeat_accessors:
        yield from _internal_anomalies(txn, evidence)
    yield from _lost_updates(evidence)


def _reads_are_consistent(history: ListHistory) -> bool:
    """Return whether all reads of a key are consistent; a fast path for the usual case."""
    if len(history.order) < len(history.longest) or not history.writers.keys() >= history.order.keys():
        return False
    return not history.intermediate or not any(state and state[-1] in history.intermediate for state in history.states)


def _order_anomalies(key: Any, history: ListHistory, evidence: ListAppendEvidence) -> Iterator[NonCycleAnomaly]:
    """Yield the reads with duplicate elements, and the first read that is not a prefix of the longest."""
    reported_incompatible = False
    for reader, state in zip(history.readers, history.states, strict=True):
        has_duplicates = len(set(state)) < len(state)
        if not has_duplicates and (reported_incompatible or history.longest[: len(state)] == state):
            continue
        read = tr("txn.read-as", key=format_edn(key), who=evidence.name(reader), value=format_edn(state))
        if has_duplicates:
            duplicate = format_edn(next(element for index, element in enumerate(state) if element in state[:index]))
            yield NonCycleAnomaly(
                IsolationAnomalyKind.DUPLICATE_ELEMENTS, tr("txn.duplicate", read=read, twice=duplicate), (reader,)
            )
        else:
            reported_incompatible = True
            message = tr(
                "txn.incompatible",
                read=read,
                witness=evidence.name(history.longest_reader),
                longest=format_edn(history.longest),
            )
            yield NonCycleAnomaly(IsolationAnomalyKind.INCOMPATIBLE_ORDER, message, (reader, history.longest_reader))


def _element_anomalies(key: Any, history: ListHistory, evidence: ListAppendEvidence) -> Iterator[NonCycleAnomaly]:
    """Yield the first read of each aborted or unwritten element, and every intermediate read."""
    reported: set[Any] = set()
    for reader, state in zip(history.readers, history.states, strict=True):
        for element in state:
            if element in history.writers or element in reported:
                continue
            reported.add(element)
            read = tr("txn.read-in", reader=evidence.name(reader), element=format_edn(element), key=format_edn(key))
            if element in history.aborted:
                writer = history.aborted[element]
                yield NonCycleAnomaly(
                    IsolationAnomalyKind.G1A,
                    tr("txn.aborted-append", read=read, writer=evidence.name(writer)),
                    (reader, writer),
                )
            else:
                yield NonCycleAnomaly(IsolationAnomalyKind.GARBAGE_READ, tr("txn.garbage-append", read=read), (reader,))
        writer = history.writers.get(state[-1], reader) if state else reader
        if writer != reader and state[-1] in history.intermediate:
            message = tr(
                "txn.intermediate-append",
                reader=evidence.name(reader),
                key=format_edn(key),
                state=format_edn(state),
                writer=evidence.name(writer),
            )
            yield NonCycleAnomaly(IsolationAnomalyKind.G1B, message, (reader, writer))


def _dirty_updates(key: Any, history: ListHistory, evidence: ListAppendEvidence) -> Iterator[NonCycleAnomaly]:
    """Yield the committed appends that follow an aborted one."""
    aborted = None
    for element in history.order:
        writer = history.writers.get(element, NO_TRANSACTION)
        if writer == NO_TRANSACTION:
            aborted = element if element in history.aborted else aborted
        elif aborted is not None and evidence.recorded.operations[writer].completion is Completion.OK:
            failed = history.aborted[aborted]
            message = tr(
                "txn.dirty-update",
                writer=evidence.name(writer),
                element=format_edn(element),
                key=format_edn(key),
                aborted=format_edn(aborted),
                failed=evidence.name(failed),
            )
            yield NonCycleAnomaly(IsolationAnomalyKind.DIRTY_UPDATE, message, (writer, failed))
            aborted = None


def _internal_anomalies(txn: int, evidence: ListAppendEvidence) -> Iterator[NonCycleAnomaly]:
    """Yield the first read that contradicts its own transaction's earlier steps, or sees one of its later appends."""
    name = evidence.name(txn)
    # key -> (expected list, whether it is the whole list or only a suffix)
    expected: dict[Any, tuple[ListState, bool]] = {}
    read: dict[Any, set[Any]] = {}
    for step, key, value in evidence.recorded.operations[txn].value:
        state, is_exact = expected.get(key, ((), False))
        if step not in READ_NAMES:
            if value in read.get(key, ()):
                message = tr("txn.future-append", name=name, value=format_edn(value), key=format_edn(key))
                yield NonCycleAnomaly(IsolationAnomalyKind.FUTURE_READ, message, (txn,))
                return
            expected[key] = (*state, value), is_exact
            continue
        value = value or ()
        if value != state if is_exact else value[len(value) - len(state) :] != state:
            message = tr(
                "txn.internal" if is_exact else "txn.internal-end",
                who=name,
                key=format_edn(key),
                value=format_edn(value),
                state=format_edn(state),
            )
            yield NonCycleAnomaly(IsolationAnomalyKind.INTERNAL, message, (txn,))
            return
        expected[key] = value, True
        read.setdefault(key, set()).update(value)


def _lost_updates(evidence: ListAppendEvidence) -> Iterator[NonCycleAnomaly]:
    updates: dict[tuple[Any, Any], list[int]] = {}
    for txn in evidence.repeat_accessors:
        for update in _read_then_appended(evidence.recorded.operations[txn]):
            updates.setdefault(update, []).append(txn)
    for (key, element), txns in updates.items():
        if len(txns) > 1 and not evidence.histories[key].duplicates:
            version = tr("txn.empty") if element is None else tr("txn.up-to", element=format_edn(element))
            first_name, second_name = map(evidence.name, txns[:2])
            message = tr("txn.lost-append", one=first_name, two=second_name, key=format_edn(key), version=version)
            yield NonCycleAnomaly(IsolationAnomalyKind.LOST_UPDATE, message, tuple(txns))


def _read_then_appended(op: Operation) -> Iterator[tuple[Any, Any]]:
    """Yield each key that the transaction read and then appended to, with the last element read."""
    first: dict[Any, Any] = {}
    written: set[Any] = set()
    for name, key, value in op.value:
        if name in READ_NAMES:
            first.setdefault(key, value[-1] if value else None)
        elif key not in written:
            written.add(key)
            if key in first:
                yield key, first[key]
