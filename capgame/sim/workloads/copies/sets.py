"""A set shows its updates: an added element is there, and a removed one is not."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import ClassVar

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.events import precedes, took_effect
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import OK, Operation
from capgame.sim.workloads.copies.reader import (
    NO_GAPS,
    CopyReader,
    ErrorFinder,
    Gaps,
    Limit,
    PictureKind,
    ReadErrors,
    ShownValues,
    UpdateReport,
    UpdatesByKey,
)
from capgame.values.sequential import CANCEL, CART_ADD, REMOVE, RESERVE, Cart, State, Tickets


class SetReader(CopyReader):
    """For a collection of unique elements. `add` and `remove` name its updates, whose argument is the element."""

    add: ClassVar[str]
    remove: ClassVar[str] = ""
    shows_updates = True
    picture = PictureKind.ITEMS

    def level(self, value: State) -> int:
        return len(value)

    def amount(self, update: Operation, key: str) -> int:
        return 1 if update.f == self.add else -1

    def removes(self, update: Operation) -> bool:
        return update.f == self.remove

    def differ(self, values: Iterable[State]) -> bool:
        return len(set(map(frozenset, set(values)))) > 1

    def gaps(self, key: str, updates: Sequence[Operation], value: State, report: UpdateReport | None) -> Gaps:
        """Return the acknowledged updates that a replica's set doesn't show, as either missing or superseded."""
        unshown = self._unshown(updates, value)
        if not unshown:
            return NO_GAPS
        # An add is simply missing if nobody tried to remove its element. The checker decides on the others.
        removed = {op.value for op in updates if op.f != self.add}
        on_unshown = [op for op in updates if op.value in unshown]
        contested = [op for op in on_unshown if op.value in removed]
        missing = {op.id for op in on_unshown if op.value not in removed and took_effect(op)}
        if contested:
            missing.update(self._certainly_missing(key, contested, value))
        # An update of unknown outcome, or a concurrent one, may have undone the others.
        superseded = set(unshown.values()) - missing
        if report is None:
            return Gaps(missing, superseded)
        # The report settles that: an update is superseded only if the replica has one that undoes it.
        unreported = {op_id for op_id in superseded if not report.includes(op_id)}
        undone = unreported & _followed_by_reported(contested, report)
        missing -= report.pending
        missing |= unreported - undone
        return Gaps(missing, undone)

    def _unshown(self, updates: Sequence[Operation], value: State) -> dict[State, int]:
        """Return, by element, the id of its last acknowledged update, if the set doesn't show that update."""
        elements = set(value)
        last = {op.value: op for op in updates if op.completion is OK and not op.no}
        return {element: op.id for element, op in last.items() if (element in elements) != (op.f == self.add)}

    def _certainly_missing(self, key: str, updates: Sequence[Operation], value: State) -> list[int]:
        """Return the ids of the lost adds and undone removes that the checker finds in `value`."""
        from capgame.checkers.sets import final_state  # imported late: a run needs only its own checker

        copy = FinalState(updates, {key: {"": value}})
        lost = final_state.lost_adds(copy, self.add, self.remove)
        undone = final_state.undone_removes(copy, self.add, self.remove)
        return [op.id for op in (*lost, *undone)]

    def estimate_gaps(self, state: FinalState, updates: UpdatesByKey) -> dict[str, dict[str, Gaps]]:
        """Only a report tells an element that never arrived from one that an unanswered request removed."""
        estimates = {}
        for key, values in state.finals.items():
            if not any(op.f == self.remove for op in updates.get(key, ())):
                continue
            by_value = {value: self.gaps(key, updates[key], value, None) for value in dict.fromkeys(values.values())}
            if any(gaps.superseded for gaps in by_value.values()):
                estimates[key] = {node: by_value[value] for node, value in values.items()}
        return estimates

    def contradicts(
        self, key: str, updates: Sequence[Operation], values: Mapping[str, State], reports: Mapping[str, UpdateReport]
    ) -> bool:
        adds = {op.id: op.value for op in updates if op.f == self.add}
        removes = {op.id: op.value for op in updates if op.f == self.remove}
        acknowledged = {op.id for op in updates if op.id in adds and took_effect(op)}
        for node, value in values.items():
            applied, stored = reports[node].applied, reports[node].applied | reports[node].pending
            possible = set(map(adds.get, adds.keys() & stored))
            certain = set(map(adds.get, acknowledged & applied)) - set(map(removes.get, removes.keys() & stored))
            if not certain <= set(value) <= possible:
                return True
        return False

    def lasting_errors(self, key: str, updates: Sequence[Operation], reads: ShownValues) -> ErrorFinder:
        """An element may come and go between two reads, so every later read of the replica counts."""
        last_read = {read.node: read.called for read, _ in reads}
        last_shown: dict[str | None, dict[State, int]] = {node: {} for node in last_read}
        for read, value in reads:
            last_shown[read.node].update(dict.fromkeys(value, read.called))
        adds = {op.value: op for op in updates if op.f == self.add and took_effect(op)}
        removes = {op.value: op for op in updates if op.f == self.remove and took_effect(op)}

        def errors_of(read: Operation, value: State) -> ReadErrors:
            shown_until = last_shown[read.node]
            absent = [adds[element] for element in adds.keys() - value if precedes(adds[element], read)]
            present = [removes[element] for element in removes.keys() & value if precedes(removes[element], read)]
            arrives = any(shown_until.get(op.value, 0) > read.called for op in absent)
            if arrives or any(shown_until[op.value] < last_read[read.node] for op in present):
                return ReadErrors()
            return ReadErrors({op.id for op in (*absent, *present)})

        return errors_of


class CartReader(SetReader):
    data_type = Cart
    add, remove = CART_ADD, REMOVE
    losses = {CART_ADD: AnomalyKind.LOST_ADD, REMOVE: AnomalyKind.RESURRECTED_ITEM}


class TicketsReader(SetReader):
    data_type = Tickets
    add, remove = RESERVE, CANCEL
    losses = {RESERVE: AnomalyKind.LOST_SEAT, CANCEL: AnomalyKind.RESURRECTED_ITEM}
    replays_safely = True
    picture = PictureKind.AMOUNT
    spec: Tickets

    @property
    def limit(self) -> Limit:
        return Limit(self.spec.seats, RESERVE, CANCEL)


def _followed_by_reported(updates: Sequence[Operation], report: UpdateReport) -> set[int]:
    """Return the ids of the updates after which the opposite was asked for their element, and is in the report."""
    latest = {(op.value, op.f): op for op in updates if report.includes(op.id)}
    kinds = {op.f for op in updates}
    followed = set()
    for op in updates:
        opposites = (latest.get((op.value, f)) for f in kinds - {op.f})
        if any(other is not None and other.called > op.called for other in opposites):
            followed.add(op.id)
    return followed
