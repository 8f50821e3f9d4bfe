"""The operator's moves on the quorum store: `repair` and `reconcile`. Each returns None on success, or a refusal.

The console only starts them. The replicas then use their own links, so a partition limits both moves.
"""

from __future__ import annotations

from collections.abc import Mapping

from capgame.i18n import tr
from capgame.sim.cluster import Cluster
from capgame.strategies.quorum.anti_entropy import AntiEntropy
from capgame.strategies.quorum.conflict import LWW, why_cannot_reconcile
from capgame.strategies.quorum.coordinator import Coordinator
from capgame.strategies.quorum.knobs import CONFLICT
from capgame.strategies.quorum.messages import HintRequest

ALL_KEYS = "all"
MAX_HARMLESS_SKEW_US = 100_000  # a smaller skew only reorders nearly concurrent writes

CoordinatorsByNode = Mapping[str, Coordinator]


def serving_coordinators(cluster: Cluster) -> CoordinatorsByNode:
    """Return the coordinators of the running, unfenced nodes that the console can reach, by name."""
    reachable = cluster.answering(Coordinator)
    return {
        name: coordinator
        for name, coordinator in reachable.items()
        if coordinator.node.ready and not coordinator.node.machine.fenced
    }


def repair(cluster: Cluster, name: str) -> str | None:
    """Make a node run anti-entropy with every peer, deliver its hints, and request the hints held for it."""
    coordinator = serving_coordinators(cluster).get(name)
    if coordinator is None:
        return tr("strategies.no-answer", name=name)
    node, anti_entropy = coordinator.node, cluster.answering(AntiEntropy)[name]
    for peer in node.peers:
        anti_entropy.compare(peer)
    coordinator.replica.handoff.hand_off()
    node.broadcast(HintRequest())
    return None


def reconcile(cluster: Cluster, key: str, way: str) -> str | None:
    """Collapse the versions of `key`, or of all keys, each at its first serving home."""
    if reason := reconcile_noop_reason(cluster, key, way):
        return reason
    coordinators = serving_coordinators(cluster)
    for stored_key, home in _reconcilers_by_key(coordinators, key).items():
        if not _is_reconciled(coordinators, home, stored_key):
            home.node.spawn(home.settle, stored_key, way)
    return None


def reconcile_noop_reason(cluster: Cluster, key: str, way: str) -> str | None:
    """Return why reconciling would have no effect, or None."""
    if reason := why_cannot_reconcile(way, cluster.sequential, CONFLICT.of(cluster.knobs)):
        return reason
    coordinators = serving_coordinators(cluster)
    reconcilers = _reconcilers_by_key(coordinators, key)
    if not reconcilers:
        return tr("strategies.quorum-no-replica") if key == ALL_KEYS else tr("strategies.quorum-no-replica-of", key=key)
    if all(_is_reconciled(coordinators, home, stored_key) for stored_key, home in reconcilers.items()):
        if CONFLICT.of(cluster.knobs) != LWW:
            return tr("strategies.quorum-settled")
        return tr("strategies.quorum-clocks-apart" if clocks_disagree(cluster) else "strategies.quorum-clocks-agree")
    return None


def clocks_disagree(cluster: Cluster) -> bool:
    """Return whether last-writer-wins is in use with clocks so far apart that reconciling would not help for long.

    Replicas cannot tell which clock is wrong; the operator needs a probe for that.
    """
    walls = [coordinator.node.wall for coordinator in serving_coordinators(cluster).values()]
    return CONFLICT.of(cluster.knobs) == LWW and max(walls, default=0) - min(walls, default=0) > MAX_HARMLESS_SKEW_US


def _reconcilers_by_key(coordinators: CoordinatorsByNode, key: str) -> dict[str, Coordinator]:
    """Return the coordinator that should reconcile each matching key stored on a reachable node."""
    keys = sorted(
        {
            stored_key
            for node in coordinators.values()
            for stored_key in node.store.held()
            if key in (ALL_KEYS, stored_key)
        }
    )
    return {
        stored_key: home for stored_key in keys if (home := _first_serving_home(coordinators, stored_key)) is not None
    }


def _first_serving_home(coordinators: CoordinatorsByNode, key: str) -> Coordinator | None:
    placement = next(iter(coordinators.values())).replica.placement  # identical on every node
    return next((coordinators[name] for name in placement.homes(key) if name in coordinators), None)


def _is_reconciled(coordinators: CoordinatorsByNode, home: Coordinator, key: str) -> bool:
    """Return whether the replicas that `home` would contact leave nothing to reconcile."""
    placement = home.replica.placement
    contacted = [
        coordinators[name]
        for name in placement.targets(key)
        if name in coordinators and name in placement.detector.last_healthy
    ]
    return home.is_settled(home.store.merge(node.replica.shown(key) for node in contacted))
