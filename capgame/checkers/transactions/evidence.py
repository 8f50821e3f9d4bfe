"""The interface between a transactional model and the cycle checker."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Protocol

from capgame.checkers.anomaly import IsolationAnomalyKind
from capgame.checkers.history.operation import Operation
from capgame.checkers.transactions.graph import DependencyGraph


class NonCycleAnomaly(NamedTuple):
    """An anomaly that is not a cycle."""

    kind: IsolationAnomalyKind
    message: str
    transactions: tuple[int, ...]  # indexes in the history, the blamed one first


class EdgeReason(NamedTuple):
    """Why one transaction precedes another."""

    message: str
    key: Any = None


class ExternalRead(NamedTuple):
    """A committed transaction's read of other transactions' writes."""

    reader: int
    key: Any
    value: Any
    writers: tuple[int, ...]  # of the register's value, or of the list's elements in order; empty for the initial state


class TransactionEvidence(Protocol):
    """The dependencies that a model infers from a history. What cannot be inferred is omitted, never guessed."""

    graph: DependencyGraph

    @property
    def orders_writes(self) -> bool:
        """Whether reads show which of two writes came first."""

    @property
    def unclear(self) -> Sequence[Any]:
        """The keys to which a value was written twice. Their versions are ambiguous, so they are skipped."""

    def name(self, number: int) -> str:
        """Return a transaction's name for messages."""

    def reads(self) -> Iterator[ExternalRead]:
        """Yield the reads of all keys that are not `unclear`."""

    def writers(self) -> Mapping[Any, Collection[int]]:
        """Return, by key, the transactions that wrote it and did not fail."""

    def tested(self) -> bool:
        """Return whether some read could have been wrong."""

    def complete(self) -> None:
        """Add the edges that follow from the existing ones, including the real-time edges."""

    def because(self, before: Operation, after: Operation, relation: int) -> EdgeReason:
        """Explain an existing ww, wr, rw or forced edge."""
