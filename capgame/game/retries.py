"""Finds the update whose second application explains a wrong answer, for `soak` and for debriefs.

1. At least two of its attempts were delivered. One that a node only forwarded, and that was then lost, doesn't count.
2. For a register, the linearizability checker accepts the wrong answer once the history has a second copy of the
   update. The copy of a write precedes every update that began after the nodes had stopped working on that write.
   Without that limit, any read of an old value that happened to be resent would be explained.
3. Other data types have no such check, except that a repeated add can only make a counter too high, and a repeated
   withdrawal makes no money.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Protocol

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.budget import unlimited_budget
from capgame.checkers.events import had_no_effect
from capgame.checkers.history.operation import FAIL, INFO, OK, Operation
from capgame.checkers.online import replay_anomalies
from capgame.checkers.registers.cas import CasRegisterChecker
from capgame.checkers.verdict import Verdict
from capgame.game.service import Service
from capgame.values.sequential import READ, READ_OPERATIONS, TRANSFER, WITHDRAW, WRITE


class DeliveryRecord(Protocol):
    """What the traced messages of a run tell about its updates."""

    def delivered_attempts(self, update: Operation) -> int: ...

    def last_activity_us(self, op: Operation) -> int: ...


def find_resent_update(
    service: Service, anomaly: Anomaly, trace_since: Callable[[int], DeliveryRecord] | None = None
) -> Operation | None:
    """Return the update of a finished run that most likely took effect twice, or None if the evidence fits none.

    `trace_since` repeats the run from a time on. Without it, the history alone must point to the update.
    """
    resent = _resent_updates(service, anomaly)
    if trace_since is None:
        resent = [op for op in resent if _is_implicated(service, anomaly, op)]
    suspects = [op for op in resent if _explains(service, anomaly, op, anomaly.at)]
    if trace_since is None or not suspects:
        return next(iter(suspects), None)
    record = trace_since(suspects[0].at)
    for op in sorted(suspects, key=lambda op: (op.id not in anomaly.operations, -op.id)):
        if record.delivered_attempts(op) > 1 and _explains(service, anomaly, op, record.last_activity_us(op)):
            return op
    return None


def _resent_updates(service: Service, anomaly: Anomaly) -> list[Operation]:
    return [
        op
        for op in service.judge.history.operations
        if op.attempts > 1 and op.f not in READ_OPERATIONS and op.completion is not FAIL and op.at <= anomaly.at
        if anomaly.key == op.key or (op.f == TRANSFER and anomaly.key == op.value[0])
    ]


def _is_implicated(service: Service, anomaly: Anomaly, update: Operation) -> bool:
    """Return whether the update is the one charged, or wrote a register's value that a read of the anomaly saw."""
    if not service.workload.reader.stores_argument:
        return update.id == anomaly.operations[0]
    involved = (service.judge.history.operations[number - 1] for number in anomaly.operations)
    return any(op.f == READ and op.value == update.value for op in involved)


def _explains(service: Service, anomaly: Anomaly, update: Operation, active_until_us: int) -> bool:
    """Return whether the anomaly could come from applying the update again, by `active_until_us`."""
    reader = service.workload.reader
    if anomaly.kind is AnomalyKind.DIVERGED_WRITE:  # replicas must agree however often it was applied
        return False
    if reader.only_grows:
        return anomaly.kind is AnomalyKind.DOUBLE_ADD
    if not reader.stores_argument:
        return not (anomaly.kind is AnomalyKind.MONEY_MADE and update.f == WITHDRAW)
    history = _register_history(service, anomaly)
    copy = _second_application(update, history, active_until_us)
    before, after = (_verdict_at(ops, anomaly.at) for ops in (history, [copy, *history]))
    return before is Verdict.INVALID and after is Verdict.VALID


def _verdict_at(history: Sequence[Operation], at_us: int) -> Verdict:
    """Check the answers given at `at_us`. Earlier ones may be wrong in ways that a weaker claim allows."""
    checker = CasRegisterChecker()
    if any(anomaly.at == at_us for anomaly in replay_anomalies(checker, history, unlimited_budget())):
        return Verdict.INVALID
    return Verdict.UNKNOWN if checker.unjudged else Verdict.VALID


def _register_history(service: Service, anomaly: Anomaly) -> list[Operation]:
    """Return the key's operations up to the anomaly. For a lost write, they end with a read of each final value."""
    operations = service.judge.history.operations
    history = [
        replace(op, called=2 * op.called, returned=op.returned and 2 * op.returned)  # odd events are for the copy
        for op in operations
        if op.key == anomaly.key and op.at <= anomaly.at
    ]
    if anomaly.kind is AnomalyKind.LOST_WRITE:
        last_event = max(op.returned or op.called for op in history)
        read = replace(history[0], f=READ, completion=OK, no="", at=anomaly.at, ended=anomaly.at)
        read = replace(read, called=last_event + 1, returned=last_event + 2)
        values = dict.fromkeys(service.final_values.get(anomaly.key, {}).values())
        history += [replace(read, id=number, value=value) for number, value in enumerate(values, len(operations) + 1)]
    return history


def _second_application(update: Operation, history: Sequence[Operation], active_until_us: int) -> Operation:
    copy = replace(
        update, id=-update.id, called=2 * update.called + 1, completion=INFO, no="", returned=None, ended=None
    )
    later = (op for op in history if op.at > active_until_us and op.f != READ and not had_no_effect(op))
    following = next(later, None)
    if update.f != WRITE or following is None:
        return copy
    return replace(copy, completion=OK, returned=following.called - 1, ended=following.at)
