"""Pairs each invocation with its process's next completion, producing a `RecordedHistory`.

1. A process runs one operation at a time. A second invocation before a completion is an error, and so is an `ok` or
   `fail` without an invocation. An `info` without one is reported as skipped.
2. After `info` an operation stays open forever. Jepsen then retires the process, but one that continues is accepted.
3. As in Knossos, the value of an `ok` replaces the invoked value, unless it is nil. A read without an `ok` has no
   value.
4. An `ok` read of nil carries no information (in Knossos it matches anything), unless the `HistoryDialect` says so.
5. Keys and versions are extracted from values by `formats.keyed_values`. Without keys there is one register, "".
6. A list of micro-operations, [[:append 1 2] [:r 1 nil]], is a `txn` whatever its `:f`. Its value is the steps,
   including the read results once it has completed.
7. A file with only transaction completions, which Elle accepts, gets synthetic invocations. Their times are unknown, so
   only per-process order counts.
8. Events are in line order unless `ordering` finds otherwise. If any line lacks a time, all times are ignored.
"""

from __future__ import annotations

import sys
from array import array
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from capgame.checkers.history.details import VERSIONED
from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.entry import ABOUT, FINAL_READ, INVOKE, HistoryDialect, HistoryEntry
from capgame.checkers.history.formats.kafka import POLL, SEND, is_log_operation, is_pair, merge_partial_result
from capgame.checkers.history.formats.keyed_values import (
    InterpretedOperations,
    ValueShapes,
    cas_arguments,
    interpret_values,
)
from capgame.checkers.history.formats.transactions import TransactionResults, is_transaction
from capgame.checkers.history.operation import NIL_READ_REASON, TXN, Completion, EdnLiteral, Operation
from capgame.checkers.history.ordering import LineOrder
from capgame.checkers.history.recorded import HistoryMetadata, RecordedHistory, RecordedRemark
from capgame.checkers.history.skipped import NIL_READS, AffectedVerdicts, SkippedInput, SkippedKind
from capgame.checkers.history.source import HistorySource
from capgame.i18n import tr
from capgame.values.sequential import CAS, DIFFERS, READ, READ_OPERATIONS, TRANSFER, WRITE

MAX_REMARKS = 1_000
OPERATION_ALIASES = {"broadcast": "add", FINAL_READ: READ}
UPDATE_OPERATIONS = (WRITE, CAS, TXN, TRANSFER, "add", "put", "append", "enqueue")  # no nemesis uses these names
NORMALIZED_OPERATIONS = (CAS, TRANSFER)
LOG_OPERATIONS = frozenset((SEND, POLL, TXN))
COMPLETIONS = {completion.value: completion for completion in Completion}


def pair_entries(
    entries: Iterable[HistoryEntry],
    source: HistorySource,
    dialect: HistoryDialect,
    keyed: bool | None = None,
    *,
    by_lines: bool = False,
) -> RecordedHistory:
    """Return the history that the entries form. Raises BadInput. `by_lines` forces line order."""
    pairing = EntryPairer(source)
    invoke, complete = pairing.invoke, pairing.complete
    add_index, add_time = pairing.clock.indices.append, pairing.clock.instants.append
    for entry in entries:
        type_ = entry[4]  # indexing is twice as fast as attribute access, and there are millions
        if type_ == ABOUT:
            pairing.about = HistoryMetadata(entry.f, dict(entry.value))
            continue
        add_index(entry[9])
        add_time(entry[10])
        if type_ == INVOKE:
            invoke(entry)
        elif type_ in COMPLETIONS:
            complete(entry)
        else:
            pairing.remark(entry)
    return pairing.recorded(dialect, keyed, by_lines=by_lines)


class EntryPairer:
    """Accumulates one file's entries; `recorded` returns the finished history."""

    def __init__(self, source: HistorySource) -> None:
        self.about = HistoryMetadata()
        self._source = source
        self._operations: list[Operation] = []
        self._lines = array("q")
        self._open: dict[int, Operation] = {}
        self.clock = LineOrder()
        self._shapes = ValueShapes()
        self._transaction_results = TransactionResults(source)
        self._timed = True
        self._remarks: list[HistoryEntry] = []
        self._final: list[Operation] = []
        self._orphans: list[tuple[str, int]] = []  # name and line of each `info` that has no invocation
        self._early_completions: list[HistoryEntry] = []  # transaction completions seen before any invocation

    def remark(self, entry: HistoryEntry) -> None:
        """Record an event that came from the nemesis or the player."""
        self._source.quiet_from = entry.number + 1
        if len(self._remarks) < MAX_REMARKS:
            self._remarks.append(entry)

    def invoke(self, entry: HistoryEntry) -> None:
        line, _, number, process, _, f, key, value, at, _, _, group, *_, final = entry
        if process in self._open:
            self._reject_concurrent(entry)
        if self._early_completions:
            self._reject_early_completions()
        if type(value) is tuple and value and type(value[-1]) is tuple and is_transaction(value):
            f = TXN
        elif f in OPERATION_ALIASES:
            f, final = OPERATION_ALIASES[f], final or f == FINAL_READ
        if f != TXN:
            self._shapes.ask(f, key, value)
        if at is None:
            at, self._timed = number, False
        operations = self._operations
        self._shapes.blank |= key == ""
        f, key = sys.intern(f), sys.intern(key or "")  # a million operations share few names
        op = self._open[process] = Operation(len(operations) + 1, process, group, f, key, value, at, number)
        operations.append(op)
        if final:
            self._final.append(op)
        self._lines.append(line)

    def complete(self, entry: HistoryEntry) -> None:
        _, _, number, process, type_, f, _, _, at, _, _, _, node, error, no, answered, attempts, anew, final = entry
        op = self._open.pop(process, None)
        completion = COMPLETIONS[type_]
        if op is None:
            if not self._operations and type(entry.value) is tuple and entry.value and is_transaction(entry.value):
                self._early_completions.append(entry)
            elif completion is not Completion.INFO:
                self._reject_uninvoked(entry)
            else:
                self._orphans.append((f, entry.line))
            return
        if op.f != f or entry[6] is not None:
            self._check_completion(op, entry)
        if no and completion is Completion.FAIL and answered:
            completion = Completion.OK
        if at is None:
            at, self._timed = number, False
        op.completion, op.no, op.returned, op.ended, op.node = completion, no, number, at, node
        op.attempts, op.anew = attempts, anew
        if final:
            self._final.append(op)
        if completion is Completion.OK:
            self._apply_result(op, entry[7], entry[0])
        else:  # polled messages are in the log whatever the operation's outcome
            op.why = error
            if is_log_operation(entry[7]):
                op.value = merge_partial_result(op.value, entry[7])

    def _apply_result(self, op: Operation, result: Any, line: int) -> None:
        """Apply the value of an `ok` completion."""
        if op.f in LOG_OPERATIONS and is_log_operation(op.value):
            self._transaction_results.expect_on_logs(op.value, result, line, self._lines[op.id - 1])
        if op.f == TXN:
            self._transaction_results.learn(op, result, line, self._lines[op.id - 1])
        else:
            self._shapes.answer(op, result, line)

    def _check_completion(self, op: Operation, entry: HistoryEntry) -> None:
        """Check that a completion has its invocation's `f` and key. A keyless invocation takes the completion's."""
        line = self._lines[op.id - 1]
        if op.f not in (entry.f, TXN, OPERATION_ALIASES.get(entry.f)):
            asked = tr("formats.invoked", f=op.f, process=op.process, line=line)
            self._source.refuse_entry(entry, "f", entry.f, asked)
        if entry.key is None or entry.key == op.key:
            return
        if op.key:
            self._source.refuse_entry(entry, "key", str(entry.key), tr("formats.asked-about", key=op.key, line=line))
        op.key = sys.intern(entry.key)
        self._shapes.keyless.append(line)

    def _reject_concurrent(self, entry: HistoryEntry) -> None:
        first = self._lines[self._open[entry.process].id - 1]
        expected = tr("formats.free", first=first)
        self._source.refuse_entry(entry, "process", str(entry.process), expected, tr("formats.process-advice"))

    def _reject_uninvoked(self, entry: HistoryEntry) -> None:
        expected = tr("formats.waiting", type=entry.type, f=entry.f)
        self._source.refuse_entry(entry, "process", str(entry.process), expected, tr("formats.part-missing"))

    def _reject_early_completions(self) -> None:
        """Reject the early completions, now that the file turns out to have invocations."""
        uninvoked, self._early_completions = self._early_completions, []
        for entry in uninvoked:
            if entry.type != Completion.INFO:
                self._reject_uninvoked(entry)
            self._orphans.append((TXN, entry.line))

    def recorded(self, dialect: HistoryDialect, keyed: bool | None, *, by_lines: bool) -> RecordedHistory:
        """Finish pairing and return the history."""
        notes = self._settle_order(by_lines=by_lines)
        in_line_order = not notes
        interpreted = interpret_values(self._operations, self._lines, self._shapes, keyed, self._source)
        operations = interpreted.operations
        if interpreted.keyed and not (dialect.sure or self.about.workload):
            dialect = replace(dialect, initial=None)
        if not self._timed:
            _use_indexes_as_times(operations)
        for op in operations:
            if op.f in NORMALIZED_OPERATIONS:
                _normalize_update(op, dialect)
        if not dialect.sure and _initial_value_is_nil(operations):
            dialect = replace(dialect, initial=None, sure=True)  # a cas shows it
        silent = _discard_uninformative_reads(operations, dialect)
        self._skip_orphans()
        source = self._source
        return RecordedHistory(
            operations,
            dialect.initial,
            self.about.parameters,
            self._source.name,
            interpreted.lines,
            self._timed,
            VERSIONED if source.details else self.about.workload,
            [self._to_remark(entry) for entry in self._remarks],
            silent,
            (*notes, *interpreted.notes, *self._transaction_results.notes()),
            self._final_ids(operations),
            skipped=(*source.skips.summary(), *self._nil_reads(interpreted)),
            details={op.id: source.details[op.called] for op in operations} if source.details else {},
            copies=interpreted.copies,
            keys_apart=interpreted.keys_apart,
            quiet_from=source.quiet_from if in_line_order else 0,
            guessed_initial=not (dialect.sure or dialect.nil_tells or self.about.workload),
            guessed_values=keyed is None and not self.about.workload,
        )

    def _settle_order(self, *, by_lines: bool) -> list[str]:
        """Put the events in their final order, and return notes on how it departs from that of the lines.

        Completions that had no invocation become whole operations, and then all operations count as concurrent.
        """
        uninvoked = self._early_completions
        self._early_completions = []
        for entry in uninvoked:
            self.invoke(entry)
            self.complete(entry)
        notes = [] if by_lines else self._reorder()
        if uninvoked:
            self._make_all_concurrent()
            notes.append(tr("formats.overlap"))
        return notes

    def _nil_reads(self, interpreted: InterpretedOperations) -> Iterator[SkippedInput]:
        """Report the reads of nil that were left out, with a doubt unless the history is capgame's own."""
        reads = [op for op in interpreted.operations if op.why == NIL_READ_REASON]
        if reads:
            doubt = AffectedVerdicts.NONE if self.about.workload else AffectedVerdicts.VALID
            yield SkippedInput(SkippedKind.FIELD, NIL_READS, len(reads), interpreted.lines[reads[0].id - 1], doubt)

    def _skip_orphans(self) -> None:
        """An update without an invocation may still have happened, and may explain what looks like an anomaly."""
        strays = [] if self.about.workload else self._source.stray_infos  # in our own histories they are moves
        if not (self._orphans or strays):
            return
        client_operations = {
            *UPDATE_OPERATIONS,
            *OPERATION_ALIASES,
            *READ_OPERATIONS,
            *(op.f for op in self._operations),
        }
        updates = client_operations - READ_OPERATIONS - {FINAL_READ}
        for f, line in (*self._orphans, *(stray for stray in strays if stray[0] in client_operations)):
            name = tr("formats.without-invocation", f=f)
            self._source.skips.add(
                SkippedKind.OPERATION, name, line, AffectedVerdicts.INVALID if f in updates else AffectedVerdicts.NONE
            )

    def _final_ids(self, operations: Sequence[Operation]) -> frozenset[int]:
        """Return the operations that are marked as final, or else the reads that follow the wait for recovery."""
        marked = frozenset(op.id for op in self._final if operations[op.id - 1 : op.id] == [op])
        start = self._source.final_from
        if marked or start is None or start < self._source.quiet_from:
            return marked
        late = [op for op in operations if op.called >= start]
        return frozenset(op.id for op in late) if all(op.f in READ_OPERATIONS for op in late) else marked

    def _make_all_concurrent(self) -> None:
        """Move every invocation before every completion, since the invocation times are unknown."""
        for called, op in enumerate(self._operations):
            op.called, op.returned = called, len(self.clock.indices) + (op.returned or 0)

    def _reorder(self) -> list[str]:
        """Reorder the operations if `LineOrder` says so, and return a note about it; otherwise return []."""
        reordering = self.clock.places(self._operations)
        if reordering is None:
            return []
        positions, field = reordering
        for op in self._operations:
            op.called, op.returned = positions[op.called], None if op.returned is None else positions[op.returned]
        self._operations.sort(key=lambda op: op.called)
        self._lines = array("q", [self._lines[op.id - 1] for op in self._operations])
        for op_id, op in enumerate(self._operations, 1):
            op.id = op_id
        return [tr("formats.sorted", field=field)]

    def _to_remark(self, entry: HistoryEntry) -> RecordedRemark:
        at = entry.at if self._timed and entry.at is not None else entry.number
        return RecordedRemark(at, entry.f, "" if entry.value is None else str(entry.value))


def _normalize_update(op: Operation, dialect: HistoryDialect) -> None:
    """Normalize the argument of a cas or transfer, which sources write in several ways."""
    if op.f == CAS:
        op.value = cas_arguments(op.value)
        if dialect.differs and op.completion is Completion.FAIL:
            op.no = DIFFERS
    elif is_pair(op.value) and type(op.value[0]) in (int, EdnLiteral):
        op.value = to_edn(op.value[0]), op.value[1]  # an account is a key, and keys are strings


def _use_indexes_as_times(operations: Iterable[Operation]) -> None:
    for op in operations:
        op.at = op.called
        op.ended = op.returned
        op.timed = False


def _discard_uninformative_reads(operations: Iterable[Operation], dialect: HistoryDialect) -> int:
    """Discard the results of the reads that show nothing, and return how many were meaningless reads of nil."""
    silent = 0
    for op in operations:
        if op.f in READ_OPERATIONS and (op.value is None or op.completion is not Completion.OK):
            silent += _discard_uninformative_read(op, dialect)
    return silent


def _discard_uninformative_read(op: Operation, dialect: HistoryDialect) -> bool:
    """Clear an unanswered read's value, or fail a meaningless read of nil. Return True for the latter."""
    if op.completion is not Completion.OK:
        op.value = None
    elif op.value is None and not dialect.nil_tells:
        op.completion, op.why = Completion.FAIL, NIL_READ_REASON
        return True
    return False


def _initial_value_is_nil(operations: Sequence[Operation]) -> bool:
    """Return whether a cas expects nil although nothing writes nil, which implies that keys start as nil."""
    compared = [op.value for op in operations if op.f == CAS and is_pair(op.value)]
    if not any(old is None for old, _ in compared) or any(new is None for _, new in compared):
        return False
    return not any(op.f == WRITE and op.value is None for op in operations)
