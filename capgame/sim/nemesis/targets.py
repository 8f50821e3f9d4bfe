"""What a fault's target names, as far as that is known before the run."""

from __future__ import annotations

from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import TargetKind
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.nemesis.partitions.resolution import DirectedLink, bind_placeholders, resolve_links
from capgame.sim.nemesis.partitions.syntax import Cut, cut_sides
from capgame.sim.nemesis.partitions.topology import Topology


def link_target(fault: Fault) -> Cut | None:
    """Return the parsed target of a fault that cuts or degrades links, or None for any other fault."""
    if fault.spec.target is TargetKind.CUT:
        return parse_cut(fault.target)
    if fault.spec.target is TargetKind.LINK:
        return parse_link(fault.target)
    return None


def target_names(fault: Fault) -> list[str]:
    """Return the nodes, regions, roles and other names in the target of a fault on links or machines."""
    if (cut := link_target(fault)) is not None:
        return [name.text for side in cut_sides(cut) for name in side]
    if fault.spec.target in (TargetKind.MACHINES, TargetKind.NODE):
        return [name.text for name in parse_machines(fault.target, fault.word)]
    return []


def hits_nothing(fault: Fault, topology: Topology) -> bool:
    """Return whether a fault affects no machine and no link, because regions are empty."""
    if not topology.empty_regions:
        return False
    if fault.spec.target is TargetKind.MACHINES:
        return all(name in topology.empty_regions for name in target_names(fault))
    cut = link_target(fault)
    if cut is None:
        return False
    return not any(_links_if_leading(node, cut, topology) for node in topology.nodes)


def _links_if_leading(leader: str, cut: Cut, topology: Topology) -> tuple[DirectedLink, ...]:
    bound = bind_placeholders(cut, topology, lambda _role: leader, lambda: 0)
    return resolve_links(bound, topology)
