"""The lock workload: jobs that must run under a lock. Its anomaly is a double execution by two lock holders.

Clients request `work`. Lock workers perform it in three steps, each a separate operation in the history: `acquire`, a
`job` at the resource, and `release`.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Sequence
from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.online import OnlineChecker
from capgame.checkers.reservations.leases import LeaseRules
from capgame.i18n import tr_lazy
from capgame.sim.group import Arrival
from capgame.sim.workloads.base import Workload, WorkloadConfig, WorkloadParameter, WorkloadVocabulary
from capgame.values.sequential import Lock

WORK = "work"


class LockWorkload(Workload):
    """Jobs that take `hold_us` under one of several locks."""

    id = "lock"
    title = tr_lazy("workloads.lock")
    wrong = tr_lazy("workloads.lock-wrong")
    operations = {WORK: tr_lazy("workloads.work")}
    nouns = {WORK: ("job", "jobs")}
    client_settings = ()  # no client settings apply: a worker always retries with a new request, and never roams
    parameters = (
        WorkloadParameter("locks", "count", tr_lazy("workloads.locks")),
        WorkloadParameter("hold", "duration", tr_lazy("workloads.job-takes"), "150ms"),
    )
    final = ""  # there is no final read
    key_prefix = "l"
    takes_locks = True
    models = ("invariant", "linearizable")
    anomalies = frozenset((AnomalyKind.DOUBLE_EXECUTION,))
    words = WorkloadVocabulary(
        "lock",
        keys="locks",
        harms={
            AnomalyKind.DOUBLE_EXECUTION: "workloads.double-execution",
        },
    )
    sequential = Lock()

    def __init__(self, demand: WorkloadConfig) -> None:
        super().__init__(demand)
        self.hold_us = demand.parameters["hold"]
        self.lease_rules: Callable[[], LeaseRules] | None = None  # the cluster's so far; None if its leases are unknown

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        return self.pick(arrival.draw, group), None

    def online_checker(self, model: str, context: NodeContext = no_context) -> OnlineChecker:
        from capgame.checkers.reservations.lock import LockChecker

        return LockStepsChecker(LockChecker(context, job_tokens=True, lease_rules=self._rules_under(model)))

    def checker_parameters(self, model: str) -> dict[str, Any]:
        from capgame.checkers.reservations.lock import DRIFT_PPM, JOB_TOKENS, TTL_US

        parameters: dict[str, Any] = {JOB_TOKENS: True}
        if read_rules := self._rules_under(model):
            rules = read_rules()
            parameters |= {TTL_US: rules.ttl_us, DRIFT_PPM: rules.drift_ppm}
        return parameters

    def _rules_under(self, model: str) -> Callable[[], LeaseRules] | None:
        """Only `linearizable` judges the grants. The `invariant` is about what happens at the resource."""
        return self.lease_rules if model == "linearizable" else None

    def unexplained_answers(
        self, ending: FinalState, anomalies: Sequence[Anomaly], *, allows_overbooking: bool, refunds: Container[int]
    ) -> list[Anomaly]:
        from capgame.checkers.reservations.lease_order import find_overlapping_leases

        if self.lease_rules is None:
            return []
        refuted = {anomaly.key for anomaly in anomalies if anomaly.kind is AnomalyKind.DOUBLE_EXECUTION}
        operations = [op for op in ending.operations if op.key not in refuted]
        return find_overlapping_leases(operations, self.lease_rules(), ending.context)

    def finish(self, ending: FinalState) -> list[Anomaly]:
        return []  # every job was checked when it completed


class LockStepsChecker:
    """Passes the steps to a lock checker, and hides the enclosing `work` operations from it."""

    def __init__(self, judge: OnlineChecker) -> None:
        self._checker = judge

    def invoke(self, op: Operation) -> None:
        if op.f != WORK:
            self._checker.invoke(op)

    def complete(self, op: Operation) -> Anomaly | None:
        return None if op.f == WORK else self._checker.complete(op)
