"""The map on which the player places machines. It shows who reaches what, and leaves the outcome to the run."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import chain, product

from capgame.game.config import RunConfig, build_geography
from capgame.game.placement import resolve_design
from capgame.i18n import join_names, join_sentences, tr
from capgame.levels.layouts import with_layout
from capgame.levels.level import Level
from capgame.levels.placement import PLACE, Placement
from capgame.sim.cluster import client_endpoint
from capgame.sim.geography import Geography, replicas_by_distance
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.views.briefing.details import LoadStep, RegionPlan
from capgame.views.briefing.fault_scenes import Damage, FaultScene, find_damage
from capgame.views.region_links import RegionLink, calm_links
from capgame.views.wording.cuts import FaultStart, timeline_labels


@dataclass(frozen=True, slots=True)
class PlacedMachine:
    name: str
    leads: bool
    fault: FaultStyle | None


@dataclass(frozen=True, slots=True)
class DesignRegion:
    """A region as it starts or, if a fault is selected, during that fault."""

    name: str
    machines: tuple[PlacedMachine, ...]
    limit: int | None
    rates: tuple[int, int] | None  # the fewest and most requests per 1,000 s; None without customers
    served_by: str  # the region of the nearest replica that its customers reach; "" if they reach none
    round_trip_us: int  # to that replica
    side: int | None  # the running machines on that replica's side; None unless a fault is drawn


@dataclass(frozen=True, slots=True)
class DesignView:
    regions: tuple[DesignRegion, ...]
    links: tuple[RegionLink, ...]
    machines: int  # with those that are not placed yet
    has_leader: bool  # the player can choose where it starts
    fault: str  # the selected fault in words
    fault_index: int | None  # among the forecast's faults
    has_sides: bool  # that fault cuts some link
    crossable: frozenset[tuple[int, int]] = frozenset()  # the ends of the cut links that customers can still cross
    is_fixed: bool = False  # the player can't move the machines

    @property
    def unplaced(self) -> int:
        return self.machines - sum(len(region.machines) for region in self.regions)


def design_view(
    tonight: Level,
    placement: Placement,
    config: RunConfig | None,
    plans: Sequence[RegionPlan],
    scene: FaultScene | None,
) -> DesignView:
    """Return the map of a placement, which may lack some machines. `config` is None until an offer is selected.

    A level without placement has its own layout.
    """
    rules = tonight.placement
    level = with_layout(tonight, placement) if rules else tonight
    limits = dict(rules.limits) if rules else {}
    geography = build_geography(level)
    leader = _first_leader(config, placement, level.cluster.nodes)
    is_leaderless = config is not None and config.strategy.leaderless
    target = next(iter(level.cluster.nodes), "") if is_leaderless else leader
    damage = find_damage(scene.faults if scene else (), level.cluster.topology, target)
    regions = []
    for region, plan in zip(level.cluster.regions, plans, strict=True):
        replicas = _replicas_in_use(geography, damage, region.name) if region.clients else region.nodes
        served_by = geography.nodes[replicas[0]] if replicas else ""
        has_side = scene is not None and damage.is_complete and bool(region.clients or region.nodes)
        regions.append(
            DesignRegion(
                name=region.name,
                machines=tuple(PlacedMachine(node, node == leader, damage.marks.get(node)) for node in region.nodes),
                limit=limits.get(region.name),
                rates=_rates(plan.load, scene),
                served_by=served_by,
                round_trip_us=geography.client_rtt_us.get((region.name, served_by), 0),
                side=_side_size(geography, damage, replicas) if has_side else None,
            )
        )
    links, crossable = _links(level, scene, target)
    return DesignView(
        regions=tuple(regions),
        links=links,
        machines=rules.machines if rules else len(level.cluster.nodes),
        has_leader=bool(config and config.design and config.design.roles),
        fault=_describe_scene(scene, level.cluster.topology, target, is_leaderless=is_leaderless) if scene else "",
        fault_index=scene.index if scene else None,
        has_sides=bool(damage.cut),
        crossable=crossable,
        is_fixed=rules is None,
    )


def _first_leader(config: RunConfig | None, placement: Placement, nodes: Sequence[str]) -> str:
    """Return the node that would lead first under `placement`; "" if none does or it is elected."""
    if config is None or not nodes:
        return ""
    if config.level.placement is None:
        return config.strategy.first_leader(config.knobs, nodes)
    design = resolve_design(config.level, config.strategy, config.settings | {PLACE: placement}, {})
    chosen = [design.node_for(role) for role in design.roles]
    return chosen[0] if chosen and chosen[0] else config.strategy.first_leader(config.knobs, nodes)


def _replicas_in_use(geography: Geography, damage: Damage, region: str) -> tuple[str, ...]:
    """Return the replicas that a region's customers end up with, once they have failed over."""
    for replicas in replicas_by_distance(geography, region):
        if reached := tuple(node for node in replicas if damage.reaches(client_endpoint(region), node)):
            return reached
    return ()


def _side_size(geography: Geography, damage: Damage, replicas: Sequence[str]) -> int:
    """Return how many running machines the best connected of these replicas reaches, counting itself."""
    running = (node for node in replicas if node not in damage.stopped)
    return max((sum(damage.reaches(node, other) for other in geography.nodes) for node in running), default=0)


def _rates(load: Sequence[LoadStep], scene: FaultScene | None) -> tuple[int, int] | None:
    """Return the range of a region's request rate over the shift, or while the scene's fault may last."""
    if not load:
        return None
    if scene is not None:
        begins = scene.coming.begins.low
        ends = scene.coming.ends
        earlier = [step for step in load if step.at <= begins]
        later = [step for step in load if step.at > begins and (ends is None or step.at < ends.high)]
        load = [*earlier[-1:], *later]
    return min(step.least for step in load), max(step.most for step in load)


def _links(
    placed: Level, scene: FaultScene | None, leader: str
) -> tuple[tuple[RegionLink, ...], frozenset[tuple[int, int]]]:
    """Return the link between each two regions, and the ends of those that are cut only for the replicas.

    A link is drawn as cut even if a region is empty.
    """
    topology = placed.cluster.topology.without_empty_regions()
    damage = find_damage(scene.faults if scene else (), topology, leader)
    names = list(topology.regions)
    links = []
    crossable = set()
    for link in calm_links(placed.cluster):
        one, other = (names[end] for end in link.ends)
        there = set(product(topology.regions[one], topology.regions[other]))
        back = set(product(topology.regions[other], topology.regions[one]))
        is_cut = there <= damage.cut or back <= damage.cut
        is_degraded = not is_cut and not damage.degraded.isdisjoint(there | back)
        links.append(replace(link, is_cut=is_cut, is_degraded=is_degraded))
        if is_cut and not _stops_customers(topology, damage, one, other):
            crossable.add(link.ends)
    return tuple(links), frozenset(crossable)


def _stops_customers(topology: Topology, damage: Damage, one: str, other: str) -> bool:
    """Return whether the customers of neither region can reach a machine of the other."""
    crossings = chain(product([one], topology.regions[other]), product([other], topology.regions[one]))
    return not any(
        damage.reaches(client_endpoint(group), node) for group, node in crossings if group in topology.groups
    )


def _describe_scene(scene: FaultScene, topology: Topology, target: str, *, is_leaderless: bool) -> str:
    damage = find_damage(scene.faults, topology, target)
    notes = [] if scene.is_certain else [tr("placement.uncertain")]
    if not find_damage(scene.faults[:1], topology, target).is_complete:
        notes.append(tr("placement.target-unknown"))
    elif damage.is_complete and not (damage.marks or damage.cut or damage.degraded):
        notes.append(tr("placement.hits-no-machine"))
    elif scene.follows_leader:
        notes.append(tr("placement.hits-first-node" if is_leaderless else "placement.hits-leader", node=target))
    if len(scene.faults) > 1 and not scene.description:
        notes.append(tr("placement.with-others", faults=_list_faults(scene.faults[1:], topology, target)))
    return join_sentences(scene.description or scene.coming.sentence, *notes)


def _list_faults(faults: Sequence[Fault], topology: Topology, target: str) -> str:
    """Name the faults, and mark those whose machine is not known yet."""
    labels = timeline_labels([FaultStart(fault, fault.target, target) for fault in faults], topology)
    for index, fault in enumerate(faults):
        if not find_damage([fault], topology, target).is_complete:
            labels[index] = tr("placement.not-drawn", fault=labels[index])
    return join_names(labels, "")
