"""The syntax tree of the cut language, and its formatting.

    us | eu ap                 no traffic between any two sides
    n4 -/- [n1 n3]             the same, for two sides
    n1 | *                     n1 cut off from all other nodes
    n1 -/> n2                  one direction only; `* -/> n1` blocks everything to n1
    [n1 n2] ~n3~ [n4 n5]       a bridge: n3 still reaches both sides
    ring(n1 n2 n3 n4 n5)       each node reaches only its two neighbours
    halves, majority           a random split
    n1 <-> n2, us -> eu        links, for faults that degrade them instead of cutting them

`halves`, `majority`, `leader` and `primary` are placeholders, which `resolution.bind_placeholders` replaces when the
fault starts. Brackets only group names and `-/-` is `|` with two sides, so neither appears in the tree.
"""

from __future__ import annotations

from dataclasses import dataclass, field

WILDCARD = "*"


@dataclass(frozen=True, slots=True)
class CutName:
    """A node, a region, `c:group`, `ops`, `leader`, `primary` or `*`, with its 1-based column in the text."""

    text: str
    column: int = field(default=0, compare=False)


CutSide = tuple[CutName, ...]


@dataclass(frozen=True, slots=True)
class SymmetricCut:
    """Blocks all traffic between any two sides. In a link fault, it means both directions."""

    sides: tuple[CutSide, ...]


@dataclass(frozen=True, slots=True)
class OneWayCut:
    """Blocks traffic from `source` to `target` only."""

    source: CutSide
    target: CutSide


@dataclass(frozen=True, slots=True)
class BridgeCut:
    """Blocks traffic between `left` and `right`; `middle` still reaches both."""

    left: CutSide
    middle: CutSide
    right: CutSide


@dataclass(frozen=True, slots=True)
class RingCut:
    """Leaves each node connected only to its two neighbours in the ring."""

    nodes: CutSide


@dataclass(frozen=True, slots=True)
class RandomHalvesCut:
    """Separates a random half of the nodes, rounded down, from the rest."""


@dataclass(frozen=True, slots=True)
class RandomMajorityCut:
    """Separates a random minority of (n - 1) // 2 nodes from the rest."""


Cut = SymmetricCut | OneWayCut | BridgeCut | RingCut | RandomHalvesCut | RandomMajorityCut

MIN_RING_NODES = 4  # in a ring of three, all nodes are neighbours and nothing is cut


def format_cut(cut: Cut) -> str:
    match cut:
        case SymmetricCut(sides):
            return " | ".join(_format_side(side) for side in sides)
        case OneWayCut(source, target):
            return f"{_format_side(source)} -/> {_format_side(target)}"
        case BridgeCut(left, middle, right):
            return f"{_format_side(left)} ~{_format_side(middle)}~ {_format_side(right)}"
        case RingCut(nodes):
            return f"ring({_format_side(nodes)})"
        case RandomHalvesCut():
            return "halves"
        case RandomMajorityCut():
            return "majority"


def format_link(link: SymmetricCut | OneWayCut) -> str:
    if isinstance(link, OneWayCut):
        return f"{_format_side(link.source)} -> {_format_side(link.target)}"
    return " <-> ".join(_format_side(side) for side in link.sides)


def cut_sides(cut: Cut) -> tuple[CutSide, ...]:
    """Return a cut's sides in the order of its text. A bridge's middle is a side, and so is each node of a ring."""
    match cut:
        case SymmetricCut(sides):
            return sides
        case OneWayCut(source, target):
            return (source, target)
        case BridgeCut(left, middle, right):
            return (left, middle, right)
        case RingCut(nodes):
            return tuple((node,) for node in nodes)
        case RandomHalvesCut() | RandomMajorityCut():
            return ()


def _format_side(side: CutSide) -> str:
    return " ".join(name.text for name in side)
