"""Inferring dependencies between transactions that read registers and overwrite them with unique values.

A read identifies its writer (wr), but reveals little about the version order. These rules are safe:

1. The initial state precedes every write, so its readers precede all writers (rw).
2. A transaction that reads a version and then writes overwrites that version or a later one, so the version's other
   readers precede it (rw). This holds under read committed; below that, a worse anomaly is found anyway.
3. For levels that respect real time, non-overlapping writes are ordered; for those that respect process order, so are
   one process's writes. The resulting rw edges count only in `-realtime` and `-process` cycles, unless the user
   declares each key linearizable or sequential.
4. Reads between transactions also order their other writes, and under serializability so does every edge
   (`saturation.py`).

If a transaction writes the initial value again, a read of that value does not identify its writer. It is taken to have
read that write, or with `skips_ambiguous_reads` it shows nothing.

Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 14(3), 2020.
"""

from __future__ import annotations

from bisect import bisect, bisect_left
from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from typing import Any

from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.transactions.cycles import ORDER_VARIANTS
from capgame.checkers.transactions.evidence import EdgeReason, ExternalRead
from capgame.checkers.transactions.graph import (
    EDGE_STRIDE,
    FORCED_REALTIME,
    MAX_DIRECT_EDGES,
    PROCESS,
    REALTIME,
    RW,
    RW_PROCESS,
    RW_REALTIME,
    WR,
    DependencyGraph,
    strong_components,
)
from capgame.checkers.transactions.micro_operations import (
    READ,
    READ_NAMES,
    common_keys,
    format_edn,
    transaction_name,
    values_written,
)
from capgame.checkers.transactions.saturation import (
    ForcedEdge,
    PrecedenceIndex,
    RegisterVersion,
    infer_anti_dependencies,
    saturate,
)
from capgame.i18n import tr

NO_TRANSACTION = -1
LONG_HISTORY = 5_000  # with more transactions than this, per-level inference covers only the keys near a cycle
LINEARIZABLE_KEYS, SEQUENTIAL_KEYS = "linearizable-keys", "sequential-keys"  # Elle's names for these parameters


class RegisterHistory:
    """The writers of one register's values, their readers, and the readers that then overwrote them."""

    __slots__ = (
        "aborted",
        "has_duplicates",
        "intermediate",
        "last_accessor",
        "last_reader",
        "last_value_read",
        "last_writer",
        "overwriters",
        "readers",
        "writers",
    )

    def __init__(self) -> None:
        self.writers: dict[Any, int] = {}
        self.aborted: dict[Any, int] = {}  # value -> the failed transaction that wrote it
        self.intermediate: set[Any] = set()  # values that their own transaction overwrote
        self.has_duplicates = False  # a value was written twice
        self.readers: dict[Any, list[int]] = {}
        self.overwriters: dict[Any, list[int]] = {}
        self.last_accessor = self.last_writer = self.last_reader = NO_TRANSACTION
        self.last_value_read: Any = None


class RwRegisterEvidence:
    """The dependencies inferred from an rw-register history."""

    orders_writes = False

    def __init__(self, recorded: RecordedHistory, *, skips_ambiguous_reads: bool = False) -> None:
        self.recorded = recorded
        self._skipped = rewritten_initial_values(recorded) if skips_ambiguous_reads else {}
        self.graph = DependencyGraph(len(recorded.operations))
        self.histories: dict[Any, RegisterHistory] = {}
        self.repeat_accessors: list[int] = []  # committed transactions that access a key more than once
        self._forced: dict[tuple[int, int, int], ForcedEdge] = {}
        self._indexes = {op.id: txn for txn, op in enumerate(recorded.operations)}
        parameters = recorded.parameters
        self._order_relations = (
            RW if parameters.get(LINEARIZABLE_KEYS) else RW_REALTIME,
            RW if parameters.get(SEQUENTIAL_KEYS) else RW_PROCESS,
        )
        for txn, op in enumerate(recorded.operations):
            if op.completion is not Completion.FAIL:
                self._record_transaction(txn, op)
            else:
                self._record_aborted(txn, op)
        self.unclear = [key for key, history in self.histories.items() if history.has_duplicates]
        for history in self.histories.values():
            if not history.has_duplicates:
                self._link_versions(history)

    def _record_aborted(self, txn: int, op: Operation) -> None:
        for name, key, value in op.value:
            if name not in READ_NAMES:
                self.histories.setdefault(key, RegisterHistory()).aborted.setdefault(value, txn)

    def _record_transaction(self, txn: int, op: Operation) -> None:
        rows, answered, repeats_key = self.histories, op.completion is Completion.OK, False
        for name, key, value in op.value:
            history = rows.get(key)
            if history is None:
                history = rows[key] = RegisterHistory()
            first, history.last_accessor = history.last_accessor != txn, txn
            repeats_key = repeats_key or not first
            if name is not READ and name not in READ_NAMES:
                self._record_write(txn, history, value)
            elif answered and first and not self.is_skipped(key, value):
                history.readers.setdefault(value, []).append(txn)
                history.last_reader, history.last_value_read = txn, value
        if repeats_key and answered:
            self.repeat_accessors.append(txn)

    def _record_write(self, txn: int, history: RegisterHistory, value: Any) -> None:
        history.has_duplicates = history.has_duplicates or value in history.writers
        if history.last_writer == txn:
            history.intermediate.add(next(reversed(history.writers)))
        elif history.last_reader == txn:
            history.overwriters.setdefault(history.last_value_read, []).append(txn)
        history.writers[value] = history.last_writer = txn

    def is_skipped(self, key: Any, value: Any) -> bool:
        """Return whether a read of this value is ignored, because it may have seen the initial state or a write."""
        return (key, value) in self._skipped

    def is_initial(self, history: RegisterHistory, value: Any) -> bool:
        """Return whether a value is the key's initial one: nil or the history's initial value, and never written."""
        return value not in history.writers and value not in history.aborted and value in (None, self.recorded.initial)

    def _link_versions(self, history: RegisterHistory) -> None:
        """Add the edges for one key."""
        link_all, writers = self.graph.link_all, history.writers
        for value, readers in history.readers.items():
            if self.is_initial(history, value):
                link_all(readers, writers.values(), RW)
                continue
            if value in writers and value not in history.intermediate:
                link_all((writers[value],), readers, WR)
            link_all(readers, history.overwriters.get(value, ()), RW)
        self._link_by_time(history)

    def _link_by_time(self, history: RegisterHistory) -> None:
        """Apply rule 3: a version's readers precede every writer invoked after that version's writer returned."""
        operations, by_time, by_process = self.recorded.operations, *self._order_relations
        writers = list(dict.fromkeys(history.writers.values()))  # in invocation order
        if len(writers) <= 1:
            return
        call_indexes = [operations[writer].called for writer in writers]
        next_: dict[int, int] = {}  # writer -> the next writer of the same process
        last: dict[int, int] = {}
        for writer in writers:
            next_[last.get(operations[writer].process, NO_TRANSACTION)] = writer
            last[operations[writer].process] = writer
        chain = self.graph.add_junction_chain(writers)
        for value, readers in history.readers.items():
            writer = history.writers.get(value, NO_TRANSACTION)
            answered = operations[writer].returned if writer != NO_TRANSACTION else None
            if answered is None or operations[writer].completion is not Completion.OK:
                continue
            first = bisect(call_indexes, answered)
            for reader in readers:
                self._link_to_later_writers(reader, writers, first, chain, by_time)
                if writer in next_:
                    self.graph.link(reader, next_[writer], by_process)

    def _link_to_later_writers(
        self, reader: int, writers: list[int], first: int, chain: Sequence[int], relation: int
    ) -> None:
        """Link a reader to all writers from index `first` on, except itself."""
        index = bisect_left(writers, reader, first)
        if writers[index : index + 1] == [reader]:
            self.graph.link_all((reader,), writers[max(first, index - MAX_DIRECT_EDGES) : index], relation)
            first = index + 1
        if first < len(writers):
            self.graph.link(reader, chain[first], relation)

    def reads(self) -> Iterator[ExternalRead]:
        """Yield the external reads, except of aborted, unwritten and future values, which are reported already."""
        for key, history in self.histories.items():
            for value, readers in () if history.has_duplicates else history.readers.items():
                writer = history.writers.get(value)
                if writer is not None:
                    yield from (ExternalRead(reader, key, value, (writer,)) for reader in readers if reader != writer)
                elif self.is_initial(history, value):
                    yield from (ExternalRead(reader, key, value, ()) for reader in readers)

    def writers(self) -> dict[Any, set[int]]:
        return {key: set(history.writers.values()) for key, history in self.histories.items()}

    def tested(self) -> bool:
        """Return whether a register was read that was written to or held a value."""
        return bool(self.repeat_accessors) or any(
            history.writers or history.aborted or any(not self.is_initial(history, value) for value in history.readers)
            for history in self.histories.values()
            if history.readers
        )

    def complete(self) -> None:
        """Add the edges that reads force under each level. If the strictest level can hold, the others are skipped."""
        graph = self.graph
        forced = saturate(graph.out, self.recorded.operations, self._versions(), FORCED_REALTIME, timed=True)
        self._remember_reasons(forced, FORCED_REALTIME)
        cyclic = [node for members in strong_components(graph.out, graph.size) for node in members if node < graph.size]
        graph.acyclic = not cyclic
        if cyclic:
            numbers, near = self._neighbourhood(cyclic) if graph.size > LONG_HISTORY else (range(graph.size), self)
            for edges, relation in near._forced_by_level():
                self._link([edge.renumbered(numbers) for edge in edges], relation)

    def _versions(self) -> dict[Any, list[RegisterVersion]]:
        return {
            key: versions for key, history in self.histories.items() if len(versions := _visible_versions(history)) > 1
        }

    def _forced_by_level(self) -> Iterator[tuple[list[ForcedEdge], int]]:
        """Yield the forced edges with their relation: first under read committed, then under serializability."""
        operations, rows = self.recorded.operations, self._versions()
        for extra_order, (_, rw_relations, _) in ORDER_VARIANTS.items():
            past = PrecedenceIndex(
                self._edges_of(WR, *extra_order), self.graph.size, operations, timed=REALTIME in extra_order
            )
            yield (
                [forced for key, versions in rows.items() for forced in infer_anti_dependencies(past, key, versions)],
                rw_relations[-1],
            )
        for extra_order, (_, rw_relations, relation) in ORDER_VARIANTS.items():
            if REALTIME not in extra_order:
                yield saturate(self._edges_of(WR, *rw_relations, *extra_order), operations, rows, relation), relation

    def _neighbourhood(self, cyclic: Collection[int]) -> tuple[list[int], RwRegisterEvidence]:
        """Return the history restricted to the keys near these transactions, with its original transaction indexes.

        It keeps their keys, and all keys of the transactions that share one. A cycle in it is a cycle in the whole.
        """
        operations = self.recorded.operations
        keys = {key for txn in cyclic for _, key, _ in operations[txn].value}
        keys.update(
            [
                key
                for op in operations
                if any(other_key in keys for _, other_key, _ in op.value)
                for _, key, _ in op.value
            ]
        )
        steps = [tuple([step for step in op.value if step[1] in keys]) for op in operations]
        numbers = [txn for txn, kept in enumerate(steps) if kept]
        near = RwRegisterEvidence(
            replace(self.recorded, operations=[replace(operations[txn], value=steps[txn]) for txn in numbers]),
            skips_ambiguous_reads=bool(self._skipped),
        )
        near.graph.link_real_time(near.recorded.operations)
        near.graph.link_overlapping(near.recorded.operations)
        return numbers, near

    def _edges_of(self, *relations: int) -> list[list[int]]:
        """Return the adjacency lists restricted to these relations."""
        size = self.graph.size
        out = [[edge for edge in edges if edge % EDGE_STRIDE in relations] for edges in self.graph.out[:size]]
        if PROCESS in relations:
            last: dict[int, int] = {}
            for txn, op in enumerate(self.recorded.operations):
                if op.completion is not Completion.FAIL:
                    if op.process in last:
                        out[last[op.process]].append(txn * EDGE_STRIDE + PROCESS)
                    if op.completion is Completion.OK:
                        last[op.process] = txn
        return out + self.graph.out[size:]

    def _link(self, edges: Sequence[ForcedEdge], relation: int) -> None:
        for forced in edges:
            self.graph.link(forced.before, forced.after, relation)
        self._remember_reasons(edges, relation)

    def _remember_reasons(self, edges: Sequence[ForcedEdge], relation: int) -> None:
        for forced in edges:
            self._forced.setdefault((forced.before, forced.after, relation), forced)

    def name(self, txn: int) -> str:
        return transaction_name(self.recorded.operations[txn], self.recorded)

    def because(self, before: Operation, after: Operation, relation: int) -> EdgeReason:
        """Explain an existing edge."""
        forced = self._forced.get((self._indexes[before.id], self._indexes[after.id], relation))
        if forced is not None:
            return self._because_forced(forced)
        return next(
            EdgeReason(message, key)
            for key in common_keys(before, after)
            for message in self._reasons(before, after, key, relation)
        )

    def _because_forced(self, forced: ForcedEdge) -> EdgeReason:
        """Explain a forced edge by the register that forced it."""
        key, operations = forced.key, self.recorded.operations
        before, after, writer = map(self.name, (forced.before, forced.after, forced.writer))
        read = tr(
            "txn.read-as",
            key=format_edn(key),
            who=self.name(forced.reader),
            value=format_edn(values_written(operations[forced.writer], key)[-1]),
        )
        if forced.reader == forced.before:
            value = format_edn(values_written(operations[forced.after], key)[-1])
            return EdgeReason(tr("txn.wrote-after", read=read, value=value, writer=writer, who=after), key)
        value = format_edn(values_written(operations[forced.before], key)[-1])
        return EdgeReason(tr("txn.overwrote", read=read, before=before, value=value, writer=writer), key)

    def _reasons(self, before: Operation, after: Operation, key: Any, relation: int) -> Iterator[str]:
        before_name, after_name = transaction_name(before, self.recorded), transaction_name(after, self.recorded)
        history, written = self.histories[key], values_written(after, key)
        if relation == WR:
            for value in first_read(after, key):
                if value in values_written(before, key):
                    yield tr(
                        "txn.read-written",
                        two=after_name,
                        key=format_edn(key),
                        value=format_edn(value),
                        one=before_name,
                    )
            return
        for value in first_read(before, key) if written else ():
            read, wrote = (
                tr("txn.read-as", key=format_edn(key), value=format_edn(value), who=before_name),
                format_edn(written[-1]),
            )
            if self.is_initial(history, value):
                yield tr("txn.as-before", read=read, two=after_name, wrote=wrote)
            elif value in first_read(after, key):
                yield tr("txn.read-as-well", read=read, two=after_name, wrote=wrote)
            elif value in history.writers:
                writer = self.recorded.operations[history.writers[value]]
                if writer.returned is not None and writer.returned < after.called:
                    yield tr(
                        "txn.wrote-after",
                        read=read,
                        who=after_name,
                        value=wrote,
                        writer=transaction_name(writer, self.recorded),
                    )


def rewritten_initial_values(recorded: RecordedHistory) -> dict[tuple[Any, Any], None]:
    """Return each (key, value) by which a transaction wrote, or tried to write, the initial value."""
    initial_values = (None, recorded.initial)
    steps = (step for op in recorded.operations for step in op.value)
    return {(key, value): None for name, key, value in steps if name not in READ_NAMES and value in initial_values}


def _visible_versions(history: RegisterHistory) -> list[RegisterVersion]:
    """Return the versions that other transactions can have read, each with its readers."""
    if history.has_duplicates:
        return []
    return [
        RegisterVersion(writer, [reader for reader in history.readers.get(value, ()) if reader != writer])
        for value, writer in history.writers.items()
        if value not in history.intermediate
    ]


def first_read(op: Operation, key: Any) -> list[Any]:
    """Return the transaction's first read of a key as a one-element list, or [] if it wrote first or did not commit."""
    name, value = next((name, value) for name, step_key, value in op.value if step_key == key)
    return [value] if name in READ_NAMES and op.completion is Completion.OK else []
