"""What a fault's target names, as far as that is known before the run."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import TargetKind
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_link, parse_machines
from capgame.sim.nemesis.partitions.resolution import DirectedLink, bind_placeholders, resolve_links, resolve_machines
from capgame.sim.nemesis.partitions.syntax import Cut, cut_sides
from capgame.sim.nemesis.partitions.topology import Topology


@dataclass(frozen=True, slots=True)
class FaultReach:
    """The machines that a fault affects, and the links that it cuts or degrades."""

    machines: tuple[str, ...] = ()
    links: tuple[DirectedLink, ...] = ()

    def comes_between(self, one: str, other: str) -> bool:
        """Return whether the fault affects either of two endpoints, or the link between them."""
        if one in self.machines or other in self.machines:
            return True
        return (one, other) in self.links or (other, one) in self.links


def fault_reach(fault: Fault, topology: Topology, leader: str) -> FaultReach:
    """Return what a fault would affect if it began while `leader` leads. A random cut counts with one of its draws."""
    if (cut := link_target(fault)) is not None:
        return FaultReach(links=_links_if_leading(leader, cut, topology))
    if fault.spec.target in (TargetKind.MACHINES, TargetKind.NODE):
        return FaultReach(resolve_machines(parse_machines(fault.target, fault.word), topology, lambda _role: leader))
    return FaultReach()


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
