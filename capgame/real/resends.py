"""Records each retry of a write that reaches a real server.

A real server does not recognize a retry, and an attempt that its client has abandoned can still commit, even after the
retry and after later writes. A history with one operation for both would blame the database for the old value's return.
So, as in Jepsen, the additional attempt is an operation of its own whose outcome is unknown (`info`).
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.registers.cas import CasRegisterChecker
from capgame.game.service import Service
from capgame.history.operation import INFO, Operation
from capgame.sim.requests import Ok, Write

RESENT_REASON = "sent again"  # the `error` of such an operation in the history


class ResendRecorder:
    """Watches the writes that a service's servers receive. Create it before the first request."""

    def __init__(self, service: Service) -> None:
        self._service, self._judge = service, service.judge
        self._unrefused: dict[tuple[str, Any], int] = {}  # by key and value, which identify a write: attempts
        # The online checkers of the weaker models need unique values, so there only the history has the attempts.
        self._is_judged = self._judge.model == "linearizable"
        if self._is_judged and service.level.workload.retry:
            self._judge.replace_checker(CasRegisterChecker(self._judge.explain))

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
        if self._is_judged:
            judge.invoke(attempt)
            judge.complete(attempt, INFO, Ok(None, ""), RESENT_REASON)
        else:
            judge.history.invoke(attempt)
            judge.history.complete(attempt, INFO, now, why=RESENT_REASON)
