"""Decides in which regions' rows of the timeline a fault stands, and what it is called there.

1. A fault on machines stands in the row of each region that has one of them.
2. A cut in two stands in the rows of the side that the map marks as cut off, and a cut in more in those of every side.
3. Any other fault on links stands in the rows of the shorter side of its target, or of both if they are
   equally long.
4. A fault has no place if its target is not known yet, as `leader` is before it begins, or if it is in no region.
"""

from __future__ import annotations

import math
from collections.abc import Sequence

from capgame.i18n import join_names, region_name, tr
from capgame.sim.nemesis.descriptions import fault_label, fault_tag, list_endpoints
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.partitions.resolution import has_placeholders
from capgame.sim.nemesis.partitions.syntax import WILDCARD, Cut, OneWayCut, SymmetricCut, cut_sides
from capgame.sim.nemesis.partitions.topology import CLIENT_PREFIX, Topology
from capgame.sim.nemesis.targets import link_target, target_names
from capgame.views.fault_place import FaultPlace
from capgame.views.wording.cuts import FaultStart, name_sides, split_sides
from capgame.views.wording.regions import capitalize_regions


def fault_places(start: FaultStart, topology: Topology, label: str) -> tuple[FaultPlace, ...]:
    """Return the fault's places in the map's order. `label` is that of the whole fault."""
    if not start.target:
        return ()
    fault = Fault(0, start.fault.word, start.target, options=start.fault.options)
    cut = link_target(fault)
    if cut is None:
        names = _by_region(target_names(fault), topology)
        return tuple(_machine_place(fault, region, inside, topology) for region, inside in names.items())
    if has_placeholders(cut):
        return ()
    if fault.cuts_links and isinstance(cut, SymmetricCut):
        return _cut_places(start, cut, topology)
    return tuple(FaultPlace(region, label, label) for region in _by_region(_link_end(cut), topology))


def possible_places(alternatives: Sequence[Sequence[FaultPlace]]) -> tuple[FaultPlace, ...]:
    """Return the places of a fault that will have one of several targets, given the places of each."""
    by_region: dict[str, list[FaultPlace]] = {}
    for places in alternatives:
        for place in places:
            by_region.setdefault(place.region, []).append(place)
    merged = []
    for region, places in by_region.items():
        label = join_names(list(dict.fromkeys(place.label for place in places)), "or")
        brief = join_names(list(dict.fromkeys(place.brief for place in places)), "or")
        merged.append(FaultPlace(region, label, brief, is_certain=len(places) == len(alternatives)))
    return tuple(merged)


def _by_region(names: Sequence[str], topology: Topology) -> dict[str, list[str]]:
    """Group the names of regions, nodes and customers by their region, and leave out any others."""
    groups = {}
    for region, nodes in topology.regions.items():
        if inside := [name for name in names if name in (region, CLIENT_PREFIX + region, *nodes)]:
            groups[region] = inside
    return groups


def _machine_place(fault: Fault, region: str, names: Sequence[str], topology: Topology) -> FaultPlace:
    nodes = topology.regions[region]
    is_whole = region in names or (len(nodes) > 1 and {*names} == {*nodes})
    if not is_whole:
        label = fault_label(fault, " ".join(names))
        return FaultPlace(region, label, label)
    label = capitalize_regions(fault_label(fault, region), region, topology.regions)
    is_outage = fault.spec.crashes and not fault.wipes_disk
    return FaultPlace(region, label, tr("timeline.down") if is_outage else fault_tag(fault))


def _cut_places(start: FaultStart, cut: SymmetricCut, topology: Topology) -> tuple[FaultPlace, ...]:
    others = ""
    if two_sides := split_sides(start, topology):
        apart, rest = two_sides
        named = name_sides(start, topology)
        if named is not None and not _covers_all_nodes([*apart, *rest], topology):
            others = named.others
    else:
        apart = [name.text for side in cut.sides for name in side]
    names = _by_region(apart, topology)
    return tuple(_cut_place(region, inside, others, topology) for region, inside in names.items())


def _covers_all_nodes(names: Sequence[str], topology: Topology) -> bool:
    if WILDCARD in names:
        return True
    return all(region in names or {*nodes} <= {*names} for region, nodes in topology.regions.items())


def _cut_place(region: str, names: Sequence[str], others: str, topology: Topology) -> FaultPlace:
    """`others` names the other side if some node is on neither, so that the cut is only from that side."""
    if region in names:
        side = region_name(region)
    else:
        side = capitalize_regions(list_endpoints(names), " ".join(names), topology.regions)
    if others:
        label = tr("faults.cut-label", side=side, other=others)
        brief = tr("timeline.cut-from", other=others)
    else:
        label = tr("faults.alone-label", side=side)
        brief = tr("timeline.cut-off")
    return FaultPlace(region, label, brief if region in names else label)


def _link_end(cut: Cut) -> list[str]:
    """Return the names at the shortest ends of a bad link or a one-way cut, and all those of a ring."""
    sides = [[name.text for name in side] for side in cut_sides(cut)]
    if isinstance(cut, SymmetricCut | OneWayCut):
        shortest = min(map(_side_length, sides))
        sides = [side for side in sides if _side_length(side) == shortest]
    return [name for side in sides for name in side]


def _side_length(names: Sequence[str]) -> float:
    return math.inf if WILDCARD in names else len(names)
