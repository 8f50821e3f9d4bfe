"""Builds the checker for a level's model, so that a stronger model charges whatever a weaker one does.

Each model's checker already blames every answer that a weaker one would. But it uses only its own names, so a
weaker checker runs beside it if the level has a contract against, or lists a higher price for, one of its names.
"""

from __future__ import annotations

from collections.abc import Container, Mapping
from decimal import Decimal

from capgame.checkers.anomaly import AnomalyKind
from capgame.checkers.messages.phrases import NodeContext
from capgame.checkers.online import CombinedChecker, FallbackChecker, OnlineChecker
from capgame.sim.workloads.base import Workload


def create_checker(
    workload: Workload, model: str, prices: Mapping[str, Decimal], contracts: Container[str], context: NodeContext
) -> OnlineChecker:
    """Return the online checker for a consistency model.

    It also checks the weaker models whose anomalies have higher prices, and leaks if a contract forbids them.
    """
    dearer = [workload.online_checker(weaker, context) for weaker in workload.dearer_models(model, prices)]
    unchecked = workload.anomalies - workload.possible_anomalies(model)
    needs_causal = "no-leaks" in contracts and AnomalyKind.LEAK in unchecked
    causal = workload.online_checker("causal", context) if needs_causal else None
    checker = workload.online_checker(model, context)  # last, because the workload remembers the model
    for weaker in dearer:
        checker = FallbackChecker(checker, weaker)
    return checker if causal is None else CombinedChecker(checker, causal, AnomalyKind.LEAK)
