"""A cluster's shape: its regions, the machines in each, and the one that leads first.

A machine keeps its name wherever it goes, and a new machine gets an unused name. So a step never comes to mean another
machine, although the numbers may have gaps and need not follow the order of the regions.
"""

from __future__ import annotations

from collections.abc import Container, Mapping
from dataclasses import dataclass, replace
from itertools import count

from capgame.game.config import RunConfig
from capgame.levels.placement import role_knob_names
from capgame.levels.sections.cluster import RTT_BETWEEN_DEFAULT_US, ClusterSpec, RateStep, RegionSpec


@dataclass(frozen=True, slots=True)
class Shape:
    """Apart from its regions and round trips, `cluster` is the level's, and may name machines that are gone."""

    cluster: ClusterSpec
    chosen_leader: str  # "" if there is none, or it is elected

    @property
    def nodes(self) -> dict[str, tuple[str, ...]]:
        """The machines of each region."""
        return {region.name: region.nodes for region in self.cluster.regions}

    @property
    def replicas(self) -> tuple[str, ...]:
        """The machines that store data."""
        without_data = (*self.cluster.witnesses, *self.cluster.resource)
        return tuple(node for node in self.cluster.nodes if node not in without_data)

    @property
    def leader(self) -> str:
        """The chosen leader or, while that is off the map, the first replica."""
        if not self.chosen_leader or self.chosen_leader in self.cluster.nodes:
            return self.chosen_leader
        return next(iter(self.replicas), "")

    def with_nodes(self, name: str, nodes: tuple[str, ...]) -> Shape:
        """Return the shape with these machines in the region `name`."""
        regions = (replace(region, nodes=nodes) if region.name == name else region for region in self.cluster.regions)
        return replace(self, cluster=replace(self.cluster, regions=tuple(regions)))

    def without_region(self, name: str) -> Shape:
        regions = tuple(region for region in self.cluster.regions if region.name != name)
        return replace(self, cluster=replace(self.cluster, regions=regions))

    def with_region(self, name: str, original: ClusterSpec) -> Shape:
        """Return the shape with one more region, which is empty.

        A region of the `original` cluster gets its customers and round trips back. A new one is as far from the others
        as the farthest two were, and starts as busy as the busiest.
        """
        clients = next((region.clients for region in original.regions if region.name == name), _busiest(original))
        rtt_us = dict(self.cluster.rtt_us)
        first = original.regions[0].name
        rtt_us.setdefault((name, name), rtt_us[first, first])
        for other in self.nodes:
            rtt_us.setdefault((name, other), _farthest_us(original.rtt_us))
            rtt_us.setdefault((other, name), _farthest_us(original.rtt_us))
        regions = (*self.cluster.regions, RegionSpec(name, (), clients))
        return replace(self, cluster=replace(self.cluster, regions=regions, rtt_us=rtt_us).with_default_rtts())


def shape_of(config: RunConfig) -> Shape:
    return Shape(config.level.cluster, config.first_leader if can_choose_leader(config) else "")


def can_choose_leader(config: RunConfig) -> bool:
    """With several products, each has a leader of its own, so the map has none."""
    return not config.products and bool(role_knob_names(config.strategy))


def unused_node_name(taken: Container[str]) -> str:
    return next(f"n{number}" for number in count(1) if f"n{number}" not in taken)


def _busiest(cluster: ClusterSpec) -> tuple[RateStep, ...]:
    """Return a steady rate that equals the highest at the start; none if no region has customers."""
    rates = [region.clients[0].milli for region in cluster.regions if region.clients]
    return (RateStep(0, max(rates)),) if rates else ()


def _farthest_us(rtt_us: Mapping[tuple[str, str], int]) -> int:
    return max((us for (first, second), us in rtt_us.items() if first != second), default=RTT_BETWEEN_DEFAULT_US)
