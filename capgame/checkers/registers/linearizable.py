"""Linearizable read/write registers, checked online or offline.

Definition: each operation takes effect at one instant between its invocation and its return, and a read returns the
last value written (M. Herlihy and J. Wing, Linearizability, ACM TOPLAS 12(3), 1990).

If every value is written once per key, the check uses Gibbons and Korach's zones (`zones.py`) in O(n log n). Otherwise
it uses the search (`search/order_search.py`).

1. A read is blamed at its completion if no order of the operations accepted so far explains it. It is then excluded.
2. A write is never blamed, because its response says nothing about the state.
3. If a write fails after it was read, its first reader is blamed and the others are excluded too.
4. Blame is greedy, not minimal: undoing one choice would change later ones.
5. The first read that shows an order for two overlapping writes may come from a lagging replica. So if the protocol's
   order is known, and a read conflicts only with earlier reads that it proves stale, those are blamed instead of it.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind, gather_anomalies, make_anomaly
from capgame.checkers.budget import BudgetExhausted, CheckBudget, unlimited_budget
from capgame.checkers.events import NEVER, group_by_key
from capgame.checkers.history.operation import FAIL, OK, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.messages import phrases, register_anomalies
from capgame.checkers.online import replay_anomalies
from capgame.checkers.registers.pruning import prune_key
from capgame.checkers.registers.staleness import outdates
from capgame.checkers.registers.zones import KeyZones, ValueZone, build_offline_zones
from capgame.checkers.verdict import CheckResult, Verdict
from capgame.errors import Undecided
from capgame.i18n import tr
from capgame.values.sequential import INITIAL_VALUE, READ, WRITE
from capgame.values.write_order import WriteOrder

FEW_OPERATIONS_PER_KEY = 8  # below this average, many keys are likely to be write-only


class RegisterChecker:
    """An online checker for linearizable registers. `invoke` raises Undecided if a value is written twice."""

    def __init__(
        self,
        context: phrases.NodeContext = phrases.no_context,
        initial: Any = INITIAL_VALUE,
        order: WriteOrder | None = None,
    ) -> None:
        self._keys: dict[str, KeyZones] = {}
        self._context = context
        self._initial = initial
        self._order = order

    def invoke(self, op: Operation) -> None:
        if op.f != WRITE:
            return
        zones = self._zones(op.key)
        assert op.value is not None
        if op.value in zones.values:
            raise Undecided(tr("checkers.register-twice", value=op.value, key=op.key))
        zones.values[op.value] = ValueZone(op)

    def complete(self, op: Operation) -> Anomaly | None:
        if op.f == READ:
            has_value = op.completion is OK and (op.value is not None or self._initial is None)
            return self._read(op) if has_value else None
        assert op.f == WRITE, f"register: {op.f} is neither read nor write"
        return self._write(op)

    def _zones(self, key: str) -> KeyZones:
        zones = self._keys.get(key)
        if zones is None:
            zones = self._keys[key] = KeyZones(self._initial)
        return zones

    def _read(self, read: Operation) -> Anomaly | None:
        zones = self._zones(read.key)
        zone = zones.values.get(read.value)
        if zone is None or zone.failed:
            return self._phantom(read, zone)
        if zones.fits(zone, read):
            return None
        rivals = list(zones.newer(zone, read.called))
        newer = [rival for rival in rivals if not self._was_read_too_late(rival, zone, read)]
        if newer:
            return self._outdated(read, zone, newer)
        return self._blame_earlier_reads(read, zones, zone, rivals)

    def _was_read_too_late(self, rival: ValueZone, zone: ValueZone, read: Operation) -> bool:
        """Return whether `rival` looks newer than the value of `read` only because of stale reads of it."""
        order = self._order
        assert rival.write is not None  # the initial value is never the newer one
        if order is None or rival.write.called > zone.first_return or outdates(order, rival.write.value, read):
            return False
        return all(outdates(order, read.value, other) for other in rival.reads if other.called > zone.first_return)

    def _blame_earlier_reads(
        self, fresh: Operation, zones: KeyZones, zone: ValueZone, rivals: Sequence[ValueZone]
    ) -> Anomaly | None:
        """Accept a fresh read, and blame the reads of `rivals` that began after its value had first been returned."""
        stale = [read for rival in rivals for read in rival.withdraw_reads(zone.first_return)]
        is_accepted = zones.fits(zone, fresh)
        assert is_accepted, "only the withdrawn reads contradict this one"
        assert fresh.ended is not None
        stale.sort(key=lambda read: read.id)
        inversions = [self._inverted(read, zones.values[read.value], zone) for read in stale]
        return gather_anomalies(*(replace(inversion, at=fresh.ended) for inversion in inversions))

    def _write(self, write: Operation) -> Anomaly | None:
        zones = self._keys[write.key]
        assert write.value is not None
        zone = zones.values[write.value]
        if write.completion is OK and zone.first_return == NEVER:
            zones.appear(zone, write)
        elif write.completion is FAIL:
            zones.refute(zone)
            return self._dirty(zone, write) if zone.first_return != NEVER else None
        return None

    def _phantom(self, read: Operation, zone: ValueZone | None) -> Anomaly:
        """Build the anomaly for a read of a value that was never written, or whose write had failed."""
        if zone is None:
            return make_anomaly(
                AnomalyKind.PHANTOM_READ, register_anomalies.unwritten_value_message(read, self._context), read
            )
        assert zone.write is not None
        return make_anomaly(
            AnomalyKind.PHANTOM_READ,
            register_anomalies.failed_write_message(read, zone.write, self._context),
            read,
            zone.write,
        )

    def _dirty(self, zone: ValueZone, write: Operation) -> Anomaly:
        """Build the anomaly for a write that failed after it had been read."""
        assert zone.first is not None
        assert write.ended is not None
        message = register_anomalies.failed_write_message(zone.first, write, self._context)
        return make_anomaly(AnomalyKind.PHANTOM_READ, message, zone.first, write, at=write.ended)

    def _outdated(self, read: Operation, zone: ValueZone, rivals: Sequence[ValueZone]) -> Anomaly:
        """Build the anomaly for a read of an old value. The evidence is an acknowledged write, or else another read."""
        for rival in rivals:
            write = rival.write
            assert write is not None  # the initial value is never the newer one
            if _acknowledged_before(write, read.called) and write.called > zone.first_return:
                return make_anomaly(
                    AnomalyKind.STALE_READ,
                    register_anomalies.stale_read_message(read, write, self._context),
                    read,
                    write,
                )
        return self._inverted(read, zone, rivals[0])

    def _inverted(self, read: Operation, zone: ValueZone, rival: ValueZone) -> Anomaly:
        """Build a new-old inversion: `rival` was returned before the read began, and is shown to follow `zone`."""
        first, last, write = rival.first, rival.last, rival.write
        assert first is not None
        assert last is not None
        assert write is not None
        if last.f == READ and last.returned is not None and last.returned < read.called:
            first = last
        if first.f == READ and write.called > zone.first_return:
            message = register_anomalies.inversion_message(read, first, self._context)
        elif first.f == READ and first.called > zone.first_return:
            message = register_anomalies.overlapping_inversion_message(read, first, self._context)
        elif first.f == READ:  # the read that completes the contradiction ended after this one began
            message = register_anomalies.repeated_inversion_message(read, first, last, self._context)
        else:
            message = register_anomalies.indirect_inversion_message(read, first, last, self._context)
        return make_anomaly(AnomalyKind.NEW_OLD_INVERSION, message, read, write, first, last)


def check_register(
    recorded: RecordedHistory, budget: CheckBudget, context: phrases.NodeContext = phrases.no_context
) -> CheckResult:
    """Check a recorded history: by zones where possible, and by search on keys with a cas or a repeated value."""
    from capgame.checkers.registers.search_spec import SEARCHABLE_REGISTER  # imported late: a run needs no search
    from capgame.checkers.search import linearizability

    keys, initial = group_by_key(recorded.operations), recorded.initial
    verdicts = {
        key: zones.verdict()
        for key, zones in build_offline_zones(_without_write_only_keys(keys, recorded), initial).items()
    }
    by_zones = tuple(key for key in keys if verdicts.get(key) is not Verdict.UNKNOWN)
    invalid_keys = [key for key in by_zones if verdicts.get(key) is Verdict.INVALID]
    to_search = {key: prune_key(keys[key]) for key, verdict in verdicts.items() if verdict is Verdict.UNKNOWN}
    try:
        budget.step(len(recorded.operations))
        operations = [op for key in invalid_keys for op in keys[key]]
        anomalies = list(replay_anomalies(RegisterChecker(context, initial), operations, unlimited_budget()))
    except BudgetExhausted as exhausted:
        return CheckResult(Verdict.UNKNOWN, (), str(exhausted), (), tuple(keys))
    searched = (
        linearizability.check_linearizable(to_search, initial, SEARCHABLE_REGISTER, budget)
        if to_search
        else CheckResult(Verdict.VALID)
    )
    decided = (*by_zones, *searched.decided)
    if not anomalies:
        return replace(searched, decided=decided)
    return CheckResult(Verdict.INVALID, (*anomalies, *searched.anomalies), searched.why, decided, searched.undecided)


def _without_write_only_keys(keys: Mapping[str, Sequence[Operation]], recorded: RecordedHistory) -> Sequence[Operation]:
    """Drop the keys that are only written. The extra pass pays off only if there are many keys."""
    if len(keys) * FEW_OPERATIONS_PER_KEY < len(recorded.operations):
        return recorded.operations
    read_keys = {op.key for op in recorded.operations if op.f != WRITE}
    return [op for op in recorded.operations if op.key in read_keys]


def _acknowledged_before(write: Operation, before: int) -> bool:
    return write.completion is OK and write.returned is not None and write.returned < before
