"""The placement map for any cluster, without a forecast. The playground shapes its cluster on it."""

from __future__ import annotations

from capgame.levels.sections.cluster import ClusterSpec, RegionSpec
from capgame.views.briefing.design import DesignRegion, DesignView, PlacedMachine
from capgame.views.region_links import calm_links


def layout_view(cluster: ClusterSpec, leader: str, *, has_leader: bool) -> DesignView:
    """`has_leader` says whether the player can choose where the leader starts."""
    return DesignView(
        regions=tuple(_region_view(cluster, region, leader) for region in cluster.regions),
        links=calm_links(cluster),
        machines=len(cluster.nodes),
        has_leader=has_leader,
        fault="",
        fault_index=None,
        has_sides=False,
    )


def _region_view(cluster: ClusterSpec, region: RegionSpec, leader: str) -> DesignRegion:
    rates = [step.milli for step in region.clients]
    served_by = _serving_region(cluster, region.name)
    return DesignRegion(
        name=region.name,
        machines=tuple(PlacedMachine(node, node == leader, None) for node in region.nodes),
        limit=None,
        rates=(min(rates), max(rates)) if rates else None,
        served_by=served_by,
        round_trip_us=cluster.client_rtt_us.get((region.name, served_by), 0),
        side=None,
    )


def _serving_region(cluster: ClusterSpec, name: str) -> str:
    """Return the region itself if it has a replica, or else the nearest that has one; "" if none has."""
    without_data = {*cluster.witnesses, *cluster.resource}
    candidates = [region.name for region in cluster.regions if not without_data.issuperset(region.nodes)]
    if name in candidates:
        return name
    return min(candidates, key=lambda other: cluster.client_rtt_us[name, other], default="")
