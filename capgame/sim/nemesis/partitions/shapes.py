"""Classifies a cut for the map: a wall between regions, a ring around one node, broken links, or arrows.

Only nodes decide the shape. If n3 is alone in `eu`, `n3 | n1 n2` is a wall between the regions even though client
traffic still crosses it, and showing that traffic is part of the lesson. A region without nodes is on the side that
names it.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from capgame.sim.nemesis.partitions.resolution import expand_sides
from capgame.sim.nemesis.partitions.syntax import Cut, CutSide, OneWayCut, SymmetricCut
from capgame.sim.nemesis.partitions.topology import Topology

CutShapeKind = Literal["regions", "ring", "links", "one-way"]
Names = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class CutShape:
    """How to draw a cut.

    - `regions`: `sides` are groups of region names, with a wall between every two.
    - `ring`: the first side is the isolated node, and the second is the rest.
    - `one-way`: nothing gets from the first side to the second.
    - `links`: only the individual links are drawn; `sides` may be empty.
    """

    kind: CutShapeKind
    sides: tuple[Names, ...] = ()


def classify_cut(cut: Cut, topology: Topology) -> CutShape:
    match cut:
        case OneWayCut():
            return CutShape("one-way", expand_sides(cut, topology))
        case SymmetricCut():
            return _classify_sides(cut, topology)
        case _:
            return CutShape("links")


def _classify_sides(cut: SymmetricCut, topology: Topology) -> CutShape:
    sides = expand_sides(cut, topology)
    node_sides = [tuple(end for end in side if end in topology.nodes) for side in sides]
    regions = [_whole_regions(side, nodes, topology) for side, nodes in zip(cut.sides, node_sides, strict=True)]
    if all(regions):
        return CutShape("regions", tuple(regions))
    return _isolated_node_shape(node_sides, topology) or CutShape("links", sides)


def _whole_regions(side: CutSide, nodes: Names, topology: Topology) -> Names:
    """Return the regions of a side that has these nodes, or nothing if the nodes cover a region only partly."""
    named = [name.text for name in side]
    touched = [name for name, inside in topology.regions.items() if name in named or set(inside) & set(nodes)]
    complete = all(set(topology.regions[name]) <= set(nodes) for name in touched)
    return tuple(touched) if complete else ()


def _isolated_node_shape(sides: list[Names], topology: Topology) -> CutShape | None:
    """Return a ring if the cut separates one node from all others (at least two), else None."""
    if len(sides) != 2 or not 3 <= len(topology.nodes) == len(sides[0]) + len(sides[1]):
        return None
    smaller, rest = sorted(sides, key=len)
    return CutShape("ring", (smaller, rest)) if len(smaller) == 1 else None
