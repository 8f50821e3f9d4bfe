"""Chooses which side of a cut counts as cut off, so that the map, the timelines and the debrief agree."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from capgame.i18n import tr
from capgame.sim.nemesis.descriptions import fault_labels, list_endpoints
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import TargetKind
from capgame.sim.nemesis.partitions.parser import parse_cut, parse_machines
from capgame.sim.nemesis.partitions.resolution import has_placeholders, name_machines
from capgame.sim.nemesis.partitions.shapes import classify_cut
from capgame.sim.nemesis.partitions.syntax import WILDCARD, SymmetricCut
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.runner import NOBODY
from capgame.sim.requests import CLIENT_PREFIX
from capgame.views.wording.regions import capitalize_regions


class FaultStart(NamedTuple):
    fault: Fault
    target: str  # resolved, or as scripted if the run is not at hand
    leader: str  # when the fault began; its side wins a tie


class CutSides(NamedTuple):
    """The two sides of a cut, as lists of names for display."""

    apart: str  # the side that counts as cut off
    others: str  # empty for "everybody else"
    size: int  # chooses the plural form for `apart`


def name_sides(start: FaultStart, topology: Topology) -> CutSides | None:
    """Return the sides of a symmetric cut in two for display, or None if `split_sides` finds none."""
    sides = split_sides(start, topology)
    if sides is None:
        return None
    apart, others = sides
    first, second = (capitalize_regions(list_endpoints(side), " ".join(side), topology.regions) for side in sides)
    return CutSides(first, "" if others == [WILDCARD] else second, len(apart) + apart[0].startswith(CLIENT_PREFIX))


def split_sides(start: FaultStart, topology: Topology) -> tuple[list[str], list[str]] | None:
    """Return the names that a symmetric cut in two cuts off, and those on its other side.

    Of a cut between regions, the side that is cut off is the one that the map marks. Otherwise it is the shorter one.
    Return None for any other fault, and for an unresolved target.
    """
    cut = parse_cut(start.target) if start.fault.cuts_links else None
    if not isinstance(cut, SymmetricCut) or len(cut.sides) != 2 or has_placeholders(cut):
        return None
    if topology.has_placement:
        topology = topology.without_empty_regions()  # so that `*` stands for the same regions under every design
    names = [[name.text for name in side] for side in cut.sides]
    shape = classify_cut(cut, topology)
    if shape.kind != "regions":
        apart, others = sorted(names, key=lambda side: (side == [WILDCARD], len(side)))
        return apart, others
    index = 1 - shape.sides.index(main_side(shape.sides, topology, start.leader))
    apart = [*shape.sides[index]] if WILDCARD in names[index] else names[index]
    return apart, names[1 - index]


def main_side(sides: Sequence[tuple[str, ...]], topology: Topology, leader: str) -> tuple[str, ...]:
    """Return the group of regions with the most nodes. Ties go to the leader's.

    With placement, return the last one with the most regions, so that a cut has the same name under every design.
    """
    if topology.has_placement:
        return max(reversed(sides), key=len)

    def rank(side: tuple[str, ...]) -> tuple[int, bool]:
        nodes = [node for region in side for node in topology.regions[region]]
        return len(nodes), leader in nodes

    return max(sides, key=rank)


def timeline_labels(starts: Sequence[FaultStart], topology: Topology) -> list[str]:
    """Return each fault's label. That of a cut starts with the side that the map marks as cut off."""
    starts = [start._replace(target=_named_target(start, topology)) for start in starts]
    labels = fault_labels([(start.fault, start.target) for start in starts], topology)
    for index, start in enumerate(starts):
        if (sides := name_sides(start, topology)) is None:
            labels[index] = capitalize_regions(labels[index], start.target, topology.regions)
        elif sides.others:
            labels[index] = tr("faults.cut-label", side=sides.apart, other=sides.others)
        else:
            labels[index] = tr("faults.alone-label", side=sides.apart)
    return labels


def _named_target(start: FaultStart, topology: Topology) -> str:
    """Return a fault's target, with regions in place of their machines."""
    fault = start.fault
    if fault.spec.target is not TargetKind.MACHINES:
        return start.target
    hit = [name.text for name in parse_machines(start.target, fault.word) if name.text != NOBODY]
    return " ".join(name_machines(hit, parse_machines(fault.target, fault.word), topology)) or start.target
