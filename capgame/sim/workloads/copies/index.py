"""One key's updates, indexed as they arrive, so that a copy's gaps can be read in every frame.

An index gives the reader only the updates that a value leaves in doubt, instead of the key's whole history.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence, Set

from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.history.operation import Operation
from capgame.checkers.registers.durability import stored_value
from capgame.sim.workloads.copies.reader import NO_GAPS, CopyReader, Gaps
from capgame.sim.workloads.copies.sets import SetReader
from capgame.values.sequential import State


class UpdateIndex:
    """Suits any data type, and takes time linear in the key's updates."""

    def __init__(self, reader: CopyReader, key: str) -> None:
        self.reader, self.key = reader, key
        self.updates: list[Operation] = []  # in order of invocation
        self.acknowledged: list[Operation] = []  # in order of completion
        self.undecided: dict[int, Operation] = {}  # by id, the updates that are pending or of unknown outcome
        self.total = 0  # the sum of the acknowledged updates' amounts
        self.doubtful: set[int] = set()  # those of a set that an unacknowledged update may have undone

    def invoke(self, update: Operation) -> None:
        self.updates.append(update)
        self.undecided[update.id] = update

    def complete(self, update: Operation) -> None:
        if took_effect(update):
            self.acknowledged.append(update)
            self.total += self.reader.amount(update, self.key)
        if took_effect(update) or had_no_effect(update):
            self.undecided.pop(update.id, None)

    def gaps(self, value: State, applied: Set[int] | None) -> Gaps | None:
        """Return what a copy lacks, or None if that can't be told. `applied` is the strategy's report, for a sum."""
        return self.reader.gaps(self.key, self.updates, value, None) if self.reader.shows_updates else None

    def writer(self, value: State) -> Operation | None:
        """Return the update that stored this whole value, if there is one."""
        return None

    def rivals(self, update: Operation, value: State) -> Sequence[Operation]:
        """Return the updates that decide whether a copy with this value lacks the given one. It may be among them."""
        return self.updates

    def total_before(self, event: int) -> int:
        """Return `total` as it was at an event of the history."""
        first = bisect_left(self.acknowledged, event, key=lambda op: op.returned or 0)
        return self.total - sum(self.reader.amount(op, self.key) for op in self.acknowledged[first:])


class RegisterIndex(UpdateIndex):
    """The writes that are concurrent with a copy's own, and were invoked later, count as superseded there."""

    def __init__(self, reader: CopyReader, key: str) -> None:
        super().__init__(reader, key)
        self._positions: dict[State, int] = {}

    def invoke(self, update: Operation) -> None:
        self._positions[stored_value(update)] = len(self.updates)
        super().invoke(update)

    def writer(self, value: State) -> Operation | None:
        return self.updates[self._positions[value]] if value in self._positions else None

    def rivals(self, update: Operation, value: State) -> Sequence[Operation]:
        writer = self.writer(value)
        return [] if writer is None else [writer]

    def gaps(self, value: State, applied: Set[int] | None) -> Gaps | None:
        position = self._positions.get(value, -1)
        if position < 0 and value != self.reader.spec.initial:
            return None
        later = {op.id for op in self.updates[position + 1 :] if took_effect(op)}
        if not later:
            return NO_GAPS
        missing = self.reader.gaps(self.key, self.updates[max(0, position) :], value, None).missing
        return Gaps(missing, later - missing)


class SetIndex(UpdateIndex):
    reader: SetReader

    def __init__(self, reader: CopyReader, key: str) -> None:
        super().__init__(reader, key)
        self._by_element: dict[State, list[Operation]] = {}
        # By element, the id of its last acknowledged update:
        self._added: dict[State, int] = {}
        self._removed: dict[State, int] = {}

    def invoke(self, update: Operation) -> None:
        super().invoke(update)
        self._by_element.setdefault(update.value, []).append(update)
        self._reconsider(update.value)

    def complete(self, update: Operation) -> None:
        super().complete(update)
        self._reconsider(update.value)

    def gaps(self, value: State, applied: Set[int] | None) -> Gaps:
        unshown = set(map(self._added.__getitem__, set(self._added).difference(value)))
        if self._removed:
            unshown.update(map(self._removed.__getitem__, self._removed.keys() & value))
        return Gaps(unshown - self.doubtful, unshown & self.doubtful)

    def rivals(self, update: Operation, value: State) -> Sequence[Operation]:
        return self._by_element.get(update.value, ())

    def _reconsider(self, element: State) -> None:
        updates = self._by_element[element]
        last = next(filter(took_effect, reversed(updates)), None)
        if last is None:
            return
        is_add = last.f == self.reader.add
        (self._removed if is_add else self._added).pop(element, None)
        (self._added if is_add else self._removed)[element] = last.id
        self.doubtful.discard(last.id)
        if len(updates) > 1 and not self.reader.gaps(self.key, updates, () if is_add else (element,), None).missing:
            self.doubtful.add(last.id)


class SumIndex(UpdateIndex):
    def __init__(self, reader: CopyReader, key: str) -> None:
        super().__init__(reader, key)
        self._amounts: dict[int, int] = {}  # of the acknowledged updates
        self._ids: set[int] = set()  # the same updates
        self._irregular: dict[int, Operation] = {}  # those that may be in a sum other than exactly once

    def invoke(self, update: Operation) -> None:
        super().invoke(update)
        self._irregular[update.id] = update

    def complete(self, update: Operation) -> None:
        super().complete(update)
        if took_effect(update) and (amount := self.reader.amount(update, self.key)):
            self._amounts[update.id] = amount
            self._ids.add(update.id)
        if update.attempts == 1 and (took_effect(update) or had_no_effect(update)):
            del self._irregular[update.id]

    def gaps(self, value: State, applied: Set[int] | None) -> Gaps | None:
        """Return None for a report that the value contradicts, as in `SumReader.contradicts`."""
        if applied is None:
            return None
        missing = self._ids - applied
        surplus = value - self.reader.spec.initial - self.total + sum(map(self._amounts.__getitem__, missing))
        for op in map(self._irregular.__getitem__, self._irregular.keys() & applied if surplus else ()):
            optional = self.reader.amount(op, self.key) * (op.attempts - (op.id in self._ids))
            if optional * surplus > 0:
                surplus = 0 if abs(optional) >= abs(surplus) else surplus - optional
        return None if surplus else Gaps(missing)


def create_index(reader: CopyReader, key: str) -> UpdateIndex:
    if isinstance(reader, SetReader):
        return SetIndex(reader, key)
    if reader.is_sum:
        return SumIndex(reader, key)
    return RegisterIndex(reader, key) if reader.overwrites else UpdateIndex(reader, key)
