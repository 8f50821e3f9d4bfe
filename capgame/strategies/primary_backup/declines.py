"""Records why a site did not fail over, for the debrief. This uses knowledge that no site has, and affects no run."""

from __future__ import annotations

from capgame.i18n import ReasonCode, as_reason
from capgame.sim.cluster import Cluster
from capgame.strategies.primary_backup.knobs import FAILOVER_SCOPE
from capgame.strategies.primary_backup.messages import FailoverRequest, FenceEpoch, Promote
from capgame.values.declined_failover import DeclinedFailover, FailoverObstacle
from capgame.values.wire import wire_name

OBSTACLE_BY_REASON = {
    ReasonCode.NO_CANDIDATE: FailoverObstacle.NO_CANDIDATE,
    ReasonCode.LEASE_HELD: FailoverObstacle.LEASE_HELD,
    ReasonCode.DIRECTORY_SILENT: FailoverObstacle.DIRECTORY_SILENT,
    ReasonCode.TOO_FEW_TO_FENCE: FailoverObstacle.TOO_FEW_FENCED,
    ReasonCode.CANDIDATES_BEHIND: FailoverObstacle.CANDIDATES_BEHIND,
    ReasonCode.EPOCH_REFUSED: FailoverObstacle.EPOCH_REFUSED,
}
OBSTACLE_BY_FAILED_CALL = {
    wire_name(FailoverRequest): FailoverObstacle.NO_WITNESS_MAJORITY,
    wire_name(FenceEpoch): FailoverObstacle.TOO_FEW_FENCED,
    wire_name(Promote): FailoverObstacle.CANDIDATE_SILENT,
}


def record_decline(cluster: Cluster, led_last: str, obstacle: FailoverObstacle, detail: str = "") -> None:
    """Record that a site leaves `led_last` in place, unless that says nothing about the cluster.

    A site that is cut off may miss a primary which the others have replaced, or which serves most of them.
    """
    if not cluster.takeovers:
        return
    primary = cluster.takeovers[-1].node
    if led_last in ("", primary) and (obstacle is not FailoverObstacle.FEW_SITES or _is_out_of_reach(cluster, primary)):
        cluster.evidence.declined_failovers.append(DeclinedFailover(cluster.timeline.now, primary, obstacle, detail))


def record_failed_attempt(cluster: Cluster, led_last: str, why: str) -> None:
    """Record the reason that `FailoverController.fail_over` gave."""
    obstacle, detail = _obstacle_of(why)
    if obstacle is FailoverObstacle.NO_CANDIDATE and led_last and FAILOVER_SCOPE.of(cluster.knobs) == "region":
        obstacle = FailoverObstacle.NO_CANDIDATE_IN_REGION
    record_decline(cluster, led_last, obstacle, detail)


def _obstacle_of(why: str) -> tuple[FailoverObstacle, str]:
    reason = as_reason(why)
    if reason is None:
        return FailoverObstacle.OTHER, why
    if reason.code is ReasonCode.NO_QUORUM and reason.params["message"] in OBSTACLE_BY_FAILED_CALL:
        return OBSTACLE_BY_FAILED_CALL[reason.params["message"]], reason.params["need"]
    if reason.code in OBSTACLE_BY_REASON:
        return OBSTACLE_BY_REASON[reason.code], reason.params.get("node") or reason.params.get("need", "")
    return FailoverObstacle.OTHER, why


def _is_out_of_reach(cluster: Cluster, primary: str) -> bool:
    """Return whether the primary is stopped, or cut off from more than half of the replicas."""
    links = cluster.network.links
    others = (name for name in cluster.copies if name != primary)
    cut_off = sum(links[primary, name].down or links[name, primary].down for name in others)
    return not cluster.machines[primary].up or 2 * cut_off > len(cluster.copies)
