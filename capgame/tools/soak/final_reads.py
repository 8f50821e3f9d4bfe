"""Tells what the final reads prove from what they leave open.

The game charges for data that it can't read, or refusing would be a way to win. Here that would accuse a protocol that
only blocks, as two-phase commit does, of losing data.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.checkers.final_state import FinalState
from capgame.game.scoring.judge import Charge
from capgame.game.service import Service
from capgame.i18n import tr
from capgame.strategies.strategy import Strategy
from capgame.strategies.user_strategies import is_users_class
from capgame.tools.soak.liveness import must_answer_final_reads


def proven_charges(service: Service, charges: Sequence[Charge]) -> Sequence[Charge]:
    """Return the charges of the final check, without those that rest on a node's silence."""
    if not charges or not service.silent_nodes or not is_users_class(service.config.strategy):
        return charges
    answers = {
        key: values
        for key, values in service.final_values.items()
        if values and all(map(service.workload.sequential.is_read_result, values.values()))
    }
    anomalies = service.workload.finish(FinalState(service.judge.history.operations, answers))
    proven = {anomaly.key for anomaly in anomalies if anomaly.key in answers}
    if service.config.strategy.salvage is not Strategy.salvage:  # it has said what its disks hold
        proven |= service.final_values.keys() - answers.keys()
    unproven = service.silent_nodes.keys() - proven
    return [charge for charge in charges if charge.anomaly.key not in unproven]


def describe_blocked_read(service: Service) -> str:
    """Describe a final read that had to be answered and wasn't, or return "". A follower may leave it to the leader."""
    strategy = service.config.strategy
    if not is_users_class(strategy) or not must_answer_final_reads(service.config) or service.needs_promotion:
        return ""
    for key, nodes in service.silent_nodes.items():
        if strategy.leaderless or not service.final_values[key]:
            return tr("soak.no-final-answer", key=key, nodes=", ".join(nodes))
    return ""
