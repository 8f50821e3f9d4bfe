"""Inferring dependencies between transactions that append unique elements to lists and read whole lists.

A read reveals all earlier versions: [1 2 3] was [], [1] and [1 2]. So the longest list read from a key gives its
version order, and appends that were never read come later, in an unknown order. That yields the edges of Adya's graph:
from the previous writer (ww), from the writer to its readers (wr), and from readers to the next writer (rw). If reads
contradict each other, only their common prefix is used; Elle trusts the longest list instead.

A transaction with an unknown outcome happened if one of its elements was read. Its own reads are ignored, so otherwise
it has no outgoing edge and cannot be part of a cycle.

Kingsbury and Alvaro, Elle: Inferring Isolation Anomalies from Experimental Observations, VLDB 14(3), 2020.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise
from typing import Any

from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.transactions.evidence import EdgeReason, ExternalRead
from capgame.checkers.transactions.graph import RW, WR, WW, DependencyGraph
from capgame.checkers.transactions.micro_operations import (
    APPEND,
    APPEND_NAMES,
    READ,
    common_keys,
    format_edn,
    transaction_name,
    values_read,
    values_written,
)
from capgame.i18n import tr

NO_TRANSACTION = -1


class ListHistory:
    """The appends and reads of one list. Transactions are indexes in the history."""

    __slots__ = (
        "aborted",
        "duplicates",
        "intermediate",
        "last_accessor",
        "last_element",
        "last_writer",
        "longest",
        "longest_reader",
        "order",
        "readers",
        "states",
        "writers",
    )

    def __init__(self) -> None:
        self.writers: dict[Any, int] = {}
        self.aborted: dict[Any, int] = {}  # element -> the failed transaction that appended it
        self.intermediate: set[Any] = set()  # elements that their own transaction appended to again
        self.duplicates: list[Any] = []  # elements that were appended twice
        self.readers: list[int] = []
        self.states: list[tuple[Any, ...]] = []  # the list that each of `readers` read
        self.longest: tuple[Any, ...] = ()
        self.longest_reader = NO_TRANSACTION
        self.order: dict[Any, int] = {}  # element -> its index in the agreed prefix of `longest`
        self.last_accessor = self.last_writer = NO_TRANSACTION
        self.last_element: Any = None

    def agreed_prefix_length(self) -> int:
        """Return the length of the prefix of `longest` that no other read contradicts."""
        longest, length = self.longest, len(self.longest)
        for state in self.states:
            if longest[: len(state)] != state:
                length = min(length, next(index for index, element in enumerate(state) if element != longest[index]))
        return length


class ListAppendEvidence:
    """The dependencies inferred from a list-append history."""

    orders_writes = True

    def __init__(self, recorded: RecordedHistory) -> None:
        operations = recorded.operations
        self.graph = DependencyGraph(len(operations))
        self.histories: dict[Any, ListHistory] = {}
        self.repeat_accessors: list[int] = []  # committed transactions that access a key more than once
        self.recorded = recorded
        for txn, op in enumerate(operations):
            if op.completion is not Completion.FAIL:
                self._record_transaction(txn, op)
            else:
                self._record_aborted(txn, op)
        self.unclear = [key for key, history in self.histories.items() if history.duplicates]
        for history in self.histories.values():
            if not history.duplicates:
                self._link_versions(history)

    def _record_aborted(self, txn: int, op: Operation) -> None:
        for name, key, value in op.value:
            if name in APPEND_NAMES:
                self.histories.setdefault(key, ListHistory()).aborted.setdefault(value, txn)

    def _record_transaction(self, txn: int, op: Operation) -> None:
        histories, committed, repeats_key = self.histories, op.completion is Completion.OK, False
        for name, key, value in op.value:
            history = histories.get(key)
            if history is None:
                history = histories[key] = ListHistory()
            if history.last_accessor == txn:
                repeats_key = True
            history.last_accessor = txn
            if name is APPEND or (name is not READ and name in APPEND_NAMES):
                if value in history.writers:
                    history.duplicates.append(value)
                if history.last_writer == txn:
                    history.intermediate.add(history.last_element)
                history.writers[value] = history.last_writer = txn
                history.last_element = value
            elif committed:
                history.readers.append(txn)
                history.states.append(value or ())
                if value and len(value) > len(history.longest):
                    history.longest, history.longest_reader = value, txn
        if repeats_key and committed:
            self.repeat_accessors.append(txn)

    def _link_versions(self, history: ListHistory) -> None:
        """Add the edges for one key."""
        link, writers = self.graph.link, history.writers
        history.order = {
            element: index
            for index, element in enumerate(dict.fromkeys(history.longest[: history.agreed_prefix_length()]))
        }
        writer_order = [writers.get(element, NO_TRANSACTION) for element in history.order]
        seen = [writer for writer in writer_order if writer != NO_TRANSACTION]
        for before, after in pairwise(seen):
            link(before, after, WW)
        later = [NO_TRANSACTION] * (len(writer_order) + 1)  # length of a read -> the next writer after it
        for index in range(len(writer_order) - 1, -1, -1):
            later[index] = later[index + 1] if writer_order[index] == NO_TRANSACTION else writer_order[index]
        last = self._link_reads(history, writer_order, later)
        if len(seen) < len(writers):
            unseen = [writer for element, writer in writers.items() if element not in history.order]
            self.graph.link_all(last, unseen, RW)
            self.graph.link_all(seen[-1:], unseen, WW)

    def _link_reads(self, history: ListHistory, writer_order: list[int], later: list[int]) -> list[int]:
        """Add the wr and rw edges of a key's reads. Return the readers of its last known version."""
        link, order = self.graph.link, history.order
        last = []
        for reader, state in zip(history.readers, history.states, strict=True):
            index = 0
            if state:
                index = order.get(state[-1], NO_TRANSACTION) + 1
                writer = writer_order[index - 1] if index else history.writers.get(state[-1], NO_TRANSACTION)
                if writer != NO_TRANSACTION:
                    link(writer, reader, WR)
                if index != len(state):
                    continue  # the read does not fit the version order
            if later[index] != NO_TRANSACTION:
                link(reader, later[index], RW)
            else:
                last.append(reader)
        return last

    def reads(self) -> Iterator[ExternalRead]:
        for key, history in self.histories.items():
            if history.duplicates:
                continue
            for reader, state in zip(history.readers, history.states, strict=True):
                writers = (history.writers.get(element, reader) for element in state)
                yield ExternalRead(reader, key, state, tuple(writer for writer in writers if writer != reader))

    def writers(self) -> dict[Any, set[int]]:
        return {key: set(history.writers.values()) for key, history in self.histories.items()}

    def tested(self) -> bool:
        """Return whether a list was read that was appended to or was not empty."""
        return any(
            history.readers and (history.writers or history.aborted or history.longest)
            for history in self.histories.values()
        )

    def complete(self) -> None:
        """Do nothing: lists reveal their version order, so there is nothing more to infer."""

    def because(self, before: Operation, after: Operation, relation: int) -> EdgeReason:
        """Explain an existing ww, wr or rw edge."""
        explain = {WW: self._explain_ww, WR: self._explain_wr, RW: self._explain_rw}[relation]
        return next(
            EdgeReason(message, key) for key in common_keys(before, after) for message in explain(before, after, key)
        )

    def _explain_ww(self, before: Operation, after: Operation, key: Any) -> Iterator[str]:
        history = self.histories[key]
        order, end = history.order, len(history.order)
        for element in values_written(before, key):
            for next_ in values_written(after, key):
                index = order.get(next_, end)
                if order.get(element, end) < index:
                    message = tr(
                        "txn.appended-before",
                        before=self._name(before),
                        element=format_edn(element),
                        key=format_edn(key),
                    )
                    message += tr("txn.appended-next", after=self._name(after), next=format_edn(next_))
                    yield message + (
                        tr("txn.as-read", witness=self.name(history.longest_reader))
                        if index < end
                        else tr("txn.none-earlier")
                    )

    def _explain_wr(self, before: Operation, after: Operation, key: Any) -> Iterator[str]:
        for state in values_read(after, key):
            if state and state[-1] in values_written(before, key):
                read = tr("txn.read-as", key=format_edn(key), who=self._name(after), value=format_edn(state))
                yield tr("txn.where-appended", read=read, before=self._name(before), state=format_edn(state[-1]))

    def _explain_rw(self, before: Operation, after: Operation, key: Any) -> Iterator[str]:
        order = self.histories[key].order
        end = len(order)
        for state in values_read(before, key):
            index = order.get(state[-1], end) + 1 if state else 0
            for element in values_written(after, key):
                if order.get(element, end) >= min(index, end):
                    read = tr("txn.read-as", key=format_edn(key), who=self._name(before), value=format_edn(state or ()))
                    yield tr("txn.without-appended", read=read, element=format_edn(element), after=self._name(after))

    def name(self, txn: int) -> str:
        return transaction_name(self.recorded.operations[txn], self.recorded)

    def _name(self, op: Operation) -> str:
        return transaction_name(op, self.recorded)
