"""A register shows only its last write. Whether a copy had the earlier ones takes a report, or else a guess."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from itertools import permutations

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.events import group_by_key, took_effect
from capgame.checkers.final_state import FinalState, FinalValues
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.register_anomalies import describe_acknowledged_write, replica_disagreement_message
from capgame.checkers.registers.durability import COVERS_NOTHING, covers_until, stored_value
from capgame.checkers.registers.feeds import feed_history_as_registers, final_feeds_as_registers
from capgame.sim.workloads.copies.reader import (
    NO_GAPS,
    CopyReader,
    Gaps,
    IdsByKey,
    PictureKind,
    UpdateReport,
    UpdatesByKey,
)
from capgame.values.sequential import FEED_READ, READ, Feed, Register, State

# (replica, origin) -> the invocation of the origin's newest write that the replica was seen with
Sightings = Mapping[tuple[str | None, str | None], int]


class RegisterReader(CopyReader):
    data_type = Register
    shows_updates = True
    overwrites = True
    stores_argument = True
    picture = PictureKind.KEYS

    def value_of(self, state: State, read: str) -> State:
        return state

    def gaps(self, key: str, updates: Sequence[Operation], value: State, report: UpdateReport | None) -> Gaps:
        if report is None and updates[-1].value == value and took_effect(updates[-1]):
            return NO_GAPS
        covered = max(map(covers_until, _writers(updates, value)), default=COVERS_NOTHING)
        writes = [op for op in updates if took_effect(op)]
        missing = {op.id for op in writes if op.called > covered}
        if report is None:
            return Gaps(missing)
        return Gaps(missing - report.pending, {op.id for op in writes} - report.applied - report.pending - missing)

    def estimate_gaps(self, state: FinalState, updates: UpdatesByKey) -> dict[str, dict[str, Gaps]]:
        """The replicas with the same value are one side.

        A side is taken to have had a write if it was seen with a write from the same origin that is no older.
        """
        differing = {key: values for key, values in state.finals.items() if self.differ(values.values())}
        in_doubt = [key for key in differing if len(updates.get(key, ())) > 1]
        seen = _sightings(state._replace(finals=differing), updates) if in_doubt else {}
        estimates: dict[str, dict[str, Gaps]] = {key: {} for key in in_doubt}
        for key in in_doubt:
            for node, value in differing[key].items():
                missing = self.gaps(key, updates[key], value, None).missing
                estimates[key][node] = Gaps(missing, _never_seen(node, updates[key], differing[key], seen) - missing)
        return estimates

    def contradicts(
        self, key: str, updates: Sequence[Operation], values: Mapping[str, State], reports: Mapping[str, UpdateReport]
    ) -> bool:
        for node, value in values.items():
            if value == self.spec.initial:
                if any(op.id in reports[node].applied and took_effect(op) for op in updates):
                    return True
            elif not any(reports[node].includes(op.id) for op in _writers(updates, value)):
                return True
        # Of two different values, each can't have replaced the other, unless one was written twice.
        last = {node: op for node, value in values.items() for op in _writers(updates, value) if op.attempts == 1}
        return any(
            last[a] is not last[b] and last[a].id in reports[b].applied and last[b].id in reports[a].applied
            for a, b in permutations(last, 2)
        )

    def with_losses(
        self, ending: FinalState, proven: Sequence[Anomaly], lost: IdsByKey, disputed: IdsByKey, *, is_reported: bool
    ) -> list[Anomaly]:
        """The checker has the last word: a weak model lets an earlier write replace a later one."""
        return list(proven)

    def has_received(self, gained: Sequence[Operation], updates: Sequence[Operation], value: State) -> bool:
        """A later write from the other side of a fork hides these too, so it must come from the same node."""
        origins = {op.node for op in gained}
        return any(op.node in origins for op in _writers(updates, value))

    def describe(self, update: Operation) -> str:
        return describe_acknowledged_write(update)

    def describe_disagreement(self, key: str, values: Mapping[str, State]) -> str:
        return replica_disagreement_message(key, values)


class FeedReader(RegisterReader):
    """A feed is stored as two registers."""

    data_type = Feed  # type: ignore[assignment]
    stores_argument = False

    def updates_by_key(self, operations: Iterable[Operation]) -> UpdatesByKey:
        return group_by_key(feed_history_as_registers(self.updates(operations)))

    def split(self, answers: FinalValues) -> FinalValues:
        return final_feeds_as_registers(answers)

    def join(self, values: FinalValues) -> FinalValues:
        feeds = {}
        for user in dict.fromkeys(key.partition(".")[2] for key in values):
            posts, lists = (values.get(key, {}) for key in self.spec.keys(FEED_READ, user, None))
            feeds[user] = {node: (posts[node], lists[node]) for node in posts if node in lists}
        return feeds

    def estimate_gaps(self, state: FinalState, updates: UpdatesByKey) -> dict[str, dict[str, Gaps]]:
        if not any(self.differ(values.values()) for values in state.finals.values()):
            return {}
        return super().estimate_gaps(state._replace(operations=feed_history_as_registers(state.operations)), updates)


def _writers(updates: Sequence[Operation], value: State) -> list[Operation]:
    return [op for op in updates if stored_value(op) == value]


def _sightings(state: FinalState, updates: UpdatesByKey) -> Sightings:
    writes = {(key, stored_value(op)): op for key in state.finals for op in updates.get(key, ())}
    shown = [(op.key, op.node, op.value) for op in state.operations if op.f == READ and took_effect(op)]
    shown += [(key, node, value) for key, values in state.finals.items() for node, value in values.items()]
    seen: dict[tuple[str | None, str | None], int] = {}
    for key, node, value in shown:
        if write := writes.get((key, value)):
            seen[node, write.node] = max(write.called, seen.get((node, write.node), COVERS_NOTHING))
    return seen


def _never_seen(node: str, updates: Sequence[Operation], values: Mapping[str, State], seen: Sightings) -> set[int]:
    """Return the other sides' last writes, and those that they took since this node's side last heard from them."""
    sides = {name: [other for other in values if values[other] == value] for name, value in values.items()}
    heard: dict[str | None, int] = {
        name: max(seen.get((member, origin), COVERS_NOTHING) for member in sides[node] for origin in side)
        for name, side in sides.items()
        if node not in side
    }
    return {
        op.id
        for op in updates
        if took_effect(op) and stored_value(op) != values[node]
        if stored_value(op) in values.values() or heard.get(op.node, op.called) < op.called
    }
