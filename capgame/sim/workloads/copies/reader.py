"""The interface through which the ledger reads a data type.

Keys here are the stored ones, as in `SequentialSpec.keys`. They differ from the clients' keys only for feeds.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Mapping, Sequence, Set
from dataclasses import replace
from enum import Enum
from functools import cache
from typing import ClassVar, NamedTuple

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.contracts import DATA_LOSS_KINDS
from capgame.checkers.events import group_by_key, precedes, took_effect
from capgame.checkers.final_state import FinalState, FinalValues
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.values.sequential import READ_OPERATIONS, Lock, SequentialSpec, State

UpdatesByKey = Mapping[str, Sequence[Operation]]  # in order of invocation, whatever their outcome
IdsByKey = Mapping[str, Set[int]]
ShownValues = Sequence[tuple[Operation, State]]  # a key's answered reads, in order of invocation, with their values


class UpdateReport(NamedTuple):
    """What a strategy says of one copy, as operation ids. It may include updates of other keys."""

    applied: Set[int]
    pending: Set[int] = frozenset()  # stored, but perhaps not yet in the value

    def includes(self, op_id: int) -> bool:
        return op_id in self.applied or op_id in self.pending


class Gaps(NamedTuple):
    """The ids of the acknowledged updates that one copy of a key lacks."""

    missing: Set[int] = frozenset()
    superseded: Set[int] = frozenset()  # it never had them, but has something that may have replaced them


NO_GAPS = Gaps()


class ReadErrors(NamedTuple):
    """The ids of the updates that a read may be wrong about."""

    missing: Container[int] = ()
    doubled: Container[int] = ()


ErrorFinder = Callable[[Operation, State], ReadErrors]  # takes a read, and what it shows of the key


class Limit(NamedTuple):
    """How many elements a key may hold, and the operations that take and free a place."""

    size: int
    takes: str
    frees: str


class PictureKind(Enum):
    """How the map draws a copy."""

    VALUE = "value"  # the first key's value, as text
    AMOUNT = "amount"  # the sum of the keys' levels, up to their capacity if they have one
    ITEMS = "items"  # the same, with the elements by name
    KEYS = "keys"  # a cell for each key
    LOCKS = "locks"


class CopyReader:
    """Reads one data type. The defaults assume nothing, so only what the workload's checker finds is charged."""

    data_type: ClassVar[type[SequentialSpec]] = SequentialSpec
    losses: ClassVar[Mapping[str, AnomalyKind]] = {}  # by operation: the name of its loss, if not `lost-write`
    shows_updates: ClassVar[bool] = False  # `gaps` finds every missing update without a report
    overwrites: ClassVar[bool] = False  # an update replaces the value, which hides the earlier ones
    is_sum: ClassVar[bool] = False
    only_grows: ClassVar[bool] = False
    stores_argument: ClassVar[bool] = False  # a key's whole value is the argument of its last update
    replays_safely: ClassVar[bool] = False  # replaying an old update never undoes a newer one
    picture: ClassVar[PictureKind] = PictureKind.VALUE
    direction: ClassVar[int] = 1  # -1 if a key's level rises as its value falls

    def __init__(self, spec: SequentialSpec) -> None:
        self.spec = spec

    @property
    def limit(self) -> Limit | None:
        return None

    @property
    def capacity(self) -> int | None:
        """The level that a key must not exceed, if there is one."""
        return self.limit.size if self.limit else None

    def level(self, value: State) -> int:
        """Return how full a key is: the seats sold, the money spent, the likes counted."""
        return 0

    def amount(self, update: Operation, key: str) -> int:
        """Return what the update adds to the key's value, or to its size; negative for a debit or a removal."""
        return 0

    def removes(self, update: Operation) -> bool:
        """Return whether a copy shows the update by lacking something."""
        return False

    def updates(self, operations: Iterable[Operation]) -> list[Operation]:
        """Return the operations whose effect must last, whatever their outcome."""
        return [op for op in operations if op.f not in READ_OPERATIONS]

    def updates_by_key(self, operations: Iterable[Operation]) -> UpdatesByKey:
        if type(self.spec).keys is SequentialSpec.keys:  # each operation has only its own key
            return group_by_key(self.updates(operations))
        updates: dict[str, list[Operation]] = {}
        for op in self.updates(operations):
            for key in self.spec.keys(op.f, op.key, op.value):
                updates.setdefault(key, []).append(op)
        return updates

    def split(self, answers: FinalValues) -> FinalValues:
        """Turn the answers to reads into the values of the stored keys."""
        return answers

    def join(self, values: FinalValues) -> FinalValues:
        """The inverse of `split`."""
        return values

    def value_of(self, state: State, read: str) -> State:
        """Return what the operation `read` shows of a stored key's state, or None if that is malformed."""
        value = self.spec.step(read, None, state)[1].value
        return value if self.spec.is_read_result(value) else None

    def differ(self, values: Iterable[State]) -> bool:
        return len(set(values)) > 1

    def gaps(self, key: str, updates: Sequence[Operation], value: State, report: UpdateReport | None) -> Gaps:
        """Return what a copy with this value lacks. `report` is None if the strategy gives none."""
        return NO_GAPS

    def estimate_gaps(self, state: FinalState, updates: UpdatesByKey) -> dict[str, dict[str, Gaps]]:
        """Guess, by key and node, the gaps that only a report could settle. Leave out the keys that need no guess."""
        return {}

    def contradicts(
        self, key: str, updates: Sequence[Operation], values: Mapping[str, State], reports: Mapping[str, UpdateReport]
    ) -> bool:
        """Return whether some node's value can't have come from the updates that it reports."""
        return False

    def with_losses(
        self, ending: FinalState, proven: Sequence[Anomaly], lost: IdsByKey, disputed: IdsByKey, *, is_reported: bool
    ) -> list[Anomaly]:
        """Return the checker's anomalies, and one for each `lost` update. Only some copies have the `disputed` ones."""
        blamed = self.blamed_losses(ending, proven)
        keys = {op_id: key for key, ids in lost.items() for op_id in sorted(ids) if op_id not in blamed}
        return [*proven, *(self.loss_anomaly(ending.operations[op_id - 1], keys[op_id], ending) for op_id in keys)]

    def lasting_errors(self, key: str, updates: Sequence[Operation], reads: ShownValues) -> ErrorFinder:
        """Return a function that finds the updates whose loss or repetition one of the key's `reads` shows.

        It finds none for a read that also missed an update which its replica showed later: that replica lagged. By
        default, `gaps` and the replica's last read decide that.
        """
        last = {read.node: value for read, value in reads}
        acknowledged = {op.id: op for op in updates if took_effect(op)}
        lacks = cache(lambda value: self.gaps(key, updates, value, None).missing)

        def errors_of(read: Operation, value: State) -> ReadErrors:
            missed = {op_id for op_id in lacks(value) if precedes(acknowledged[op_id], read)}
            gained = [acknowledged[op_id] for op_id in missed - lacks(last[read.node])]
            return ReadErrors() if self.has_received(gained, updates, last[read.node]) else ReadErrors(missed)

        return errors_of

    def has_received(self, gained: Sequence[Operation], updates: Sequence[Operation], value: State) -> bool:
        """Return whether a copy with this value has received any of `gained`, the updates that it no longer lacks."""
        return bool(gained)

    def loss_kind(self, update: Operation, key: str) -> AnomalyKind:
        return self.losses.get(update.f, AnomalyKind.LOST_WRITE)

    def is_missing(self, anomaly: Anomaly, op: Operation) -> bool:
        """Return whether the anomaly says that its operation is an acknowledged update which is lost or diverged.

        The kind alone doesn't tell: `money-made` is a lost withdrawal, but also a doubled deposit.
        """
        is_update = op.f not in READ_OPERATIONS and took_effect(op)
        return is_update and (anomaly.kind in DATA_LOSS_KINDS or anomaly.kind is self.loss_kind(op, anomaly.key))

    def blamed_losses(self, ending: FinalState, anomalies: Iterable[Anomaly]) -> dict[int, Anomaly]:
        """Return the anomalies of lost or diverged updates, by the update's id."""
        blamed = ((ending.operations[anomaly.operations[0] - 1], anomaly) for anomaly in anomalies)
        return {op.id: anomaly for op, anomaly in blamed if self.is_missing(anomaly, op)}

    def loss_anomaly(self, update: Operation, key: str, ending: FinalState, amount: int = 0) -> Anomaly:
        message = tr("ledger.discarded", update=self.describe(update), key=key)
        with_context = phrases.with_node_context(message, update, ending.context)
        anomaly = make_anomaly(self.loss_kind(update, key), with_context, update, at=ending.at, amount=amount)
        return anomaly if anomaly.key == key else replace(anomaly, key=key)

    def describe(self, update: Operation) -> str:
        """Describe an acknowledged update, as the subject of a sentence."""
        return phrases.describe_update(update)

    def describe_disagreement(self, key: str, values: Mapping[str, State]) -> str:
        return phrases.replicas_disagree(key, values)


class LockReader(CopyReader):
    """Locks expire by design, so they have no updates to keep."""

    data_type = Lock
    picture = PictureKind.LOCKS

    def updates(self, operations: Iterable[Operation]) -> list[Operation]:
        return []
