"""Decides which of the replicas' values count at the end of a run, and passes them to the judge."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import TYPE_CHECKING

from capgame.checkers.anomaly import Anomaly
from capgame.checkers.final_state import FinalState, FinalValues, Promotions, superseding_promotion
from capgame.errors import SimulationError
from capgame.game.known_answers import is_built_in
from capgame.game.ledger.entries import acknowledged_updates
from capgame.game.replica_reports import final_report, local_value, local_values
from capgame.game.scoring.judge import MISSING_DATA_KINDS
from capgame.i18n import tr
from capgame.runtime.user_errors import print_notice
from capgame.strategies.strategy import Strategy
from capgame.values.sequential import State, is_read_result

if TYPE_CHECKING:
    from capgame.game.service_state import ServiceState


def check_final_state(service: ServiceState) -> None:
    """Judge the answers of the settle phase. A key that went unanswered is read from the replicas' own copies."""
    promotions = [(takeover.at, takeover.node) for takeover in service.cluster.takeovers]
    sequential, f = service.workload.sequential, service.workload.final
    answers = {
        key: {node: values[node] for node in sorted(values) if is_read_result(sequential, values[node])}
        for key, values in service.final_values.items()
    }
    try:
        salvaged = _salvage(service, answers)
        finals = answers | salvaged
        copies, unreadable = _copies_to_compare(service, answers, promotions)
        if unanswered := [key for key, values in finals.items() if not values]:
            print_notice(tr("judge.unreadable", offer=service.config.offer.name))
            unreadable |= dict.fromkeys(unanswered, service.cluster.copies)
        report = final_report(service, copies | salvaged, salvaged.keys())
        if service.cluster.reigns:  # the cluster is down, and only a report can tell a fork from copies that lag
            copies |= {key: values if key in report.applied else {} for key, values in salvaged.items()}
        silent = {part for key in salvaged for part in (key, *sequential.keys(f, key, None))}
        service.judge.settle(finals, promotions, silent, copies, report=replace(report, unreadable=unreadable))
    except (TypeError, ValueError) as error:  # a user's strategy may answer with values of another data type
        message = tr("api.unreadable-final-state", offer=service.config.offer.name, kind=service.workload.id, why=error)
        raise SimulationError(message) from error


def find_losses(service: ServiceState, keys: Iterable[str]) -> list[Anomaly]:
    """Return the data losses at `keys` if the replicas' own copies were final now."""
    copies = {key: local_values(service, key) for key in dict.fromkeys(keys)}
    anomalies = service.workload.finish(FinalState(service.judge.history.operations, copies)) if copies else ()
    return [anomaly for anomaly in anomalies if anomaly.kind in MISSING_DATA_KINDS and anomaly.key in copies]


def _salvage(service: ServiceState, answers: FinalValues) -> dict[str, dict[str, State]]:
    """Return what the replicas' disks hold of the keys that too few of them answered for."""
    # Without a leader, a replica answers only for its own copy, so every replica must have answered.
    needed = len(service.cluster.copies) if service.lacks_leader else 1
    salvaged = {}
    for key in (key for key, values in answers.items() if len(values) < needed):
        copies = local_values(service, key, lambda node, part: node.salvage(part))
        if not copies and not answers[key]:
            copies = local_values(service, key)
        if copies:
            salvaged[key] = copies
    return salvaged


def _copies_to_compare(
    service: ServiceState, answers: FinalValues, promotions: Promotions
) -> tuple[dict[str, dict[str, State]], dict[str, tuple[str, ...]]]:
    """Return the answers together with the copies of the silent nodes that must agree, and the nodes that show none."""
    copies = {key: dict(values) for key, values in answers.items()}
    unreadable: dict[str, tuple[str, ...]] = {}
    if service.cluster.reigns and service.lacks_leader:  # the copies differ until the cluster commits again
        return {key: values for key, values in copies.items() if len(values) == len(service.cluster.copies)}, {}
    for node in _independent_nodes(service, promotions):
        for key in (key for key, values in answers.items() if node.name not in values):
            if (value := local_value(service, node.name, key)) is not None:
                copies[key][node.name] = value
            elif node.leaderless:
                unreadable[key] = (*unreadable.get(key, ()), node.name)
    return copies, unreadable


def _independent_nodes(service: ServiceState, promotions: Promotions) -> list[Strategy]:
    """Return the members whose copies count even if they don't answer. A silent follower's copy may merely lag."""
    cluster, removed = service.cluster, service.removed_nodes()
    names = [name for name in cluster.copies if name not in removed and not cluster.machines[name].fenced]
    if cluster.reigns:
        # A built-in leader that can't answer has lost its cluster, and what only it holds is charged as lost.
        operations = () if is_built_in(service.config.strategy) else service.judge.history.operations
        updates = acknowledged_updates(service.workload.sequential, operations)
        rivals = {op.node for op in updates if superseding_promotion(op, promotions)}
        names = [name for name in names if name in rivals]
    nodes = (cluster.machines[name].node for name in names)
    return [node for node in nodes if isinstance(node, Strategy) and node.keeps_every_key]
