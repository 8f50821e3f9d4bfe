"""Records each retry of a write that reaches a real server.

A real server does not recognize a retry, and an attempt that its client has abandoned can still commit, even after the
retry and after later writes. A history with one operation for both would blame the database for the old value's return.
So, as in Jepsen, the additional attempt is an operation of its own whose outcome is unknown (`info`).
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.history.operation import FAIL, INFO, Operation
from capgame.checkers.online import OnlineChecker
from capgame.checkers.registers.cas import CasRegisterChecker
from capgame.checkers.registers.durability import stored_value
from capgame.game.service import Service
from capgame.sim.requests import Ok, Write
from capgame.values.sequential import READ

RESENT_REASON = "sent again"  # the `error` of such an operation in the history


class ResendRecorder:
    """Watches the writes that a service's servers receive. Create it before the first request."""

    def __init__(self, service: Service) -> None:
        self._service, self._judge = service, service.judge
        self._unrefused: dict[tuple[str, Any], int] = {}  # by key and value, which identify a write: attempts
        if service.level.workload.retry:
            judge = self._judge
            if judge.model == "linearizable":
                judge.replace_checker(CasRegisterChecker(judge.explain))  # it allows repeated values
            else:
                judge.replace_checker(IgnoringResentValues(service.workload.online_checker(judge.model, judge.explain)))

    def sending(self, write: Write) -> None:
        """Note that a server is about to receive the write."""
        identity = write.key, write.value
        if self._unrefused.get(identity):
            operations = reversed(self._judge.history.operations)
            self._record(next(op for op in operations if (op.f, op.key, op.value) == (write.f, *identity)))
        self._unrefused[identity] = self._unrefused.get(identity, 0) + 1

    def refused(self, write: Write) -> None:
        """Note that an attempt certainly had no effect."""
        self._unrefused[write.key, write.value] -= 1

    def _record(self, earlier: Operation) -> None:
        judge, now = self._judge, self._service.timeline.now
        counters = self._service.clients[earlier.group].counters
        counters.operations += 1
        attempt = Operation(
            counters.operations, counters.new_process(), earlier.group, earlier.f, earlier.key, earlier.value, now, -1
        )
        attempt.part_of = earlier.part_of or earlier.id  # it is no request of its own, and costs no uptime
        judge.invoke(attempt)
        judge.complete(attempt, INFO, Ok(None, ""), RESENT_REASON)


class IgnoringResentValues:
    """Adapts a checker that needs unique values: it sees no extra attempt, and no later read of such a value."""

    def __init__(self, checker: OnlineChecker) -> None:
        self._checker = checker
        self._resent: set[tuple[str, Any]] = set()  # keys and values; never iterated

    def invoke(self, op: Operation) -> None:
        if op.part_of:
            self._resent.add((op.key, stored_value(op)))
        else:
            self._checker.invoke(op)

    def complete(self, op: Operation) -> Anomaly | None:
        if op.part_of:
            return None
        is_ambiguous = op.f == READ and (op.key, op.value) in self._resent
        return self._checker.complete(replace(op, completion=FAIL, value=None) if is_ambiguous else op)
