"""A level with its machines in other regions. It keeps its hash and its rules, so it can be laid out again."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.level import Level
from capgame.levels.nights import draw_night
from capgame.levels.placement import Placement, number_nodes
from capgame.levels.sections.cluster import RegionSpec
from capgame.runtime.identity_cache import cached_by_identity


def with_layout(level: Level, placement: Placement, head: str = "") -> Level:
    """Return the level with this placement. A chain starts at the node `head`, and wraps round after the last node."""
    cluster = replace(level.cluster, regions=_with_nodes(level.cluster.regions, placement), chain=())
    if head:
        start = cluster.nodes.index(head)
        cluster = replace(cluster, chain=cluster.nodes[start:] + cluster.nodes[:start])
    written = level.written
    if written is not None:
        written = replace(written, regions=_with_nodes(written.regions, placement))
    return replace(level, cluster=cluster, written=written)


def night_before_placement(level: Level, seed: str) -> Level:
    """Return the night to plan for while the machines may still go anywhere.

    With placement it has a machine in every region, so that its forecast leaves out no fault as harmless.
    """
    if level.placement is None:
        return draw_night(level, seed)
    return _night_with_layout(level, seed, tuple((region, 1) for region in level.placement.regions))


@cached_by_identity
def _night_with_layout(level: Level, seed: str, placement: Placement) -> Level:
    return with_layout(draw_night(level, seed), placement)


def _with_nodes(regions: tuple[RegionSpec, ...], placement: Placement) -> tuple[RegionSpec, ...]:
    nodes = number_nodes(placement)
    return tuple(replace(region, nodes=nodes[region.name]) for region in regions)
