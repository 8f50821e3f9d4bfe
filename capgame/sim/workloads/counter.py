"""The counter workload: add to a key, or read its sum.

Its anomalies are lost or doubled adds, and reads that no combination of acknowledged and pending adds can explain.
"""

from __future__ import annotations

from typing import Any

from capgame.checkers.anomaly import Anomaly, AnomalyKind
from capgame.checkers.final_state import FinalState
from capgame.checkers.messages.phrases import NodeContext, no_context
from capgame.checkers.online import OnlineChecker
from capgame.checkers.weak_models import SumSessionChecker
from capgame.i18n import tr_lazy
from capgame.sim.group import Arrival
from capgame.sim.workloads.base import (
    OBJECT_MODELS,
    SESSION_ANOMALIES,
    ArgumentKind,
    Workload,
    WorkloadParameter,
    WorkloadVocabulary,
    checker_for_model,
)
from capgame.values.sequential import ADD, COUNTER_READ, Counter


class CounterWorkload(Workload):
    """Counters such as likes or views, where every add is 1."""

    id = "counter"
    title = tr_lazy("workloads.counter")
    wrong = tr_lazy("workloads.counter-wrong")
    wrong_in_brief = tr_lazy("workloads.counter-brief")
    operations = {ADD: tr_lazy("workloads.counter-add"), COUNTER_READ: tr_lazy("workloads.counter-read")}
    arguments = {ADD: ArgumentKind.AMOUNT}
    final_rounds = 3
    parameters = (WorkloadParameter("keys", "count", tr_lazy("workloads.counters"), "8"),)
    models = OBJECT_MODELS
    needs_order_search = True
    anomalies = frozenset((AnomalyKind.LOST_ADD, AnomalyKind.DOUBLE_ADD))
    weaker_anomalies = SESSION_ANOMALIES
    words = WorkloadVocabulary("counter", "workloads.counter-past", held="workloads.counter-held", subject="count")
    sequential = Counter()

    def question(self, arrival: Arrival, group: str, process: int) -> tuple[str, Any]:
        return self.pick(arrival.draw, group), None if arrival.f == COUNTER_READ else 1

    def online_checker(self, model: str, context: NodeContext = no_context) -> OnlineChecker:
        """Build the online checker of counters for a consistency model."""
        from capgame.checkers.numeric import counter, repeats

        sessions = SumSessionChecker(counter.add_postings, grow_only=True)
        checker = checker_for_model(model, counter.CounterChecker(context), sessions, context)
        if model == "linearizable":
            from capgame.checkers.numeric import answer_order

            checker = answer_order.for_sums(checker, counter.add_postings, context)
        return repeats.RepeatTolerantChecker(checker, counter.add_postings, applied=self.applied_attempts)

    def finish(self, ending: FinalState) -> list[Anomaly]:
        from capgame.checkers.numeric import counter

        return counter.counter_final_anomalies(ending)
