"""Resolves a cut to the directed links that it blocks.

1. `bind_placeholders` is called once, when a fault starts. Its result is what gets logged.
2. The number of random draws depends only on the number of nodes, never on earlier draws.
3. `resolve_links` is pure, and returns only links that exist.
4. An endpoint is never cut off from itself: while n1 leads, `leader | n1 n2` separates n1 from n2.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from itertools import combinations, product

from capgame.sim.nemesis.partitions.syntax import (
    WILDCARD,
    BridgeCut,
    Cut,
    CutName,
    CutSide,
    OneWayCut,
    RandomHalvesCut,
    RandomMajorityCut,
    RingCut,
    SymmetricCut,
    cut_sides,
)
from capgame.sim.nemesis.partitions.topology import HOLDER, ROLE_NAMES, Topology


def has_placeholders(cut: Cut) -> bool:
    """Return whether the cut depends on who leads, or on a random draw."""
    if isinstance(cut, RandomHalvesCut | RandomMajorityCut):
        return True
    return any(name.text in ROLE_NAMES for side in cut_sides(cut) for name in side)


DirectedLink = tuple[str, str]  # source, target
# Maps "leader" or "primary" to the current or last known leader, and "holder" to the worker that holds a lock (empty if
# none does).
ResolveRole = Callable[[str], str]
Draw = Callable[[], float]  # returns a random number in [0, 1)


def bind_placeholders(cut: Cut, topology: Topology, resolve_role: ResolveRole, draw: Draw) -> Cut:
    """Return the cut with `leader`, `primary`, `halves` and `majority` replaced by actual nodes."""
    match cut:
        case RandomHalvesCut():
            return _random_split(topology.nodes, len(topology.nodes) // 2, draw)
        case RandomMajorityCut():
            return _random_split(topology.nodes, (len(topology.nodes) - 1) // 2, draw)
        case SymmetricCut(sides):
            return SymmetricCut(tuple(_bind_roles(side, resolve_role) for side in sides))
        case OneWayCut(source, target):
            return OneWayCut(_bind_roles(source, resolve_role), _bind_roles(target, resolve_role))
        case BridgeCut(left, middle, right):
            return BridgeCut(
                _bind_roles(left, resolve_role), _bind_roles(middle, resolve_role), _bind_roles(right, resolve_role)
            )
        case RingCut(nodes):
            return RingCut(_bind_roles(nodes, resolve_role))


def resolve_machines(side: CutSide, topology: Topology, resolve_role: ResolveRole) -> tuple[str, ...]:
    """Return the nodes that `side` names, in the topology's order, followed by the lock holder if it is named."""
    nodes = [name for name in side if name.text != HOLDER]
    named = {end for name in _bind_roles(tuple(nodes), resolve_role) for end in topology.endpoints(name.text)}
    holder = resolve_role(HOLDER) if len(nodes) < len(side) else ""
    return (*(node for node in topology.nodes if node in named), *((holder,) if holder else ()))


def name_machines(machines: Sequence[str], scripted: CutSide, topology: Topology) -> tuple[str, ...]:
    """Return the `machines` that a fault hit as the player is told them: `city` in place of `n3 n4 n5`.

    A region stands for a single machine, or for none, only if the fault's `scripted` target names that region.
    """
    names = list(machines)
    for region, nodes in topology.regions.items():
        is_all_hit = len(nodes) > 1 and all(node in machines for node in nodes)
        if is_all_hit or any(name.text == region for name in scripted):
            names = [region if name in nodes else name for name in names]
            names.append(region)
    return tuple(dict.fromkeys(names))


def resolve_links(cut: Cut, topology: Topology) -> tuple[DirectedLink, ...]:
    """Return the sorted directed links that a cut blocks, or that a link fault degrades."""
    pairs = {pair for pair in _crossing_links(cut, topology) if topology.linked(*pair)}
    return tuple(sorted(pairs))


def expand_sides(cut: Cut, topology: Topology) -> tuple[tuple[str, ...], ...]:
    """Return the sorted endpoints of each side. `*` is every node that is on no other side."""
    sides = cut_sides(cut)
    named = [{end for name in side if name.text != WILDCARD for end in topology.endpoints(name.text)} for side in sides]
    full = []
    for index, side in enumerate(sides):
        others = set().union(*named[:index], *named[index + 1 :])
        rest = set(topology.nodes) - others if CutName(WILDCARD) in side else set()
        full.append(tuple(sorted(named[index] | rest)))
    return tuple(full)


def _random_split(nodes: tuple[str, ...], size: int, draw: Draw) -> SymmetricCut:
    """Separate `size` nodes, drawn without replacement, from the rest."""
    rest = list(nodes)
    drawn = [rest.pop(int(draw() * len(rest))) for _ in range(size)]
    return SymmetricCut((_side_from_nodes(drawn), _side_from_nodes(rest)))


def _side_from_nodes(nodes: Iterable[str]) -> CutSide:
    return tuple(CutName(node) for node in sorted(nodes))


def _bind_roles(side: CutSide, resolve_role: ResolveRole) -> CutSide:
    return tuple(CutName(resolve_role(name.text), name.column) if name.text in ROLE_NAMES else name for name in side)


def _crossing_links(cut: Cut, topology: Topology) -> Iterable[DirectedLink]:
    sides = expand_sides(cut, topology)
    match cut:
        case SymmetricCut():
            return _both_directions(combinations(sides, 2))
        case OneWayCut():
            return product(sides[0], sides[1])
        case BridgeCut():
            return _both_directions([(sides[0], sides[2])])
        case RingCut():
            return _both_directions(_non_neighbours(sides))
        case RandomHalvesCut() | RandomMajorityCut():
            raise AssertionError("call bind_placeholders first: a random cut has no links yet")


def _both_directions(side_pairs: Iterable[tuple[tuple[str, ...], ...]]) -> Iterable[DirectedLink]:
    for first, second in side_pairs:
        yield from product(first, second)
        yield from product(second, first)


def _non_neighbours(ring: tuple[tuple[str, ...], ...]) -> Iterable[tuple[tuple[str, ...], tuple[str, ...]]]:
    """Yield every pair of ring members that are not adjacent. The last is adjacent to the first."""
    last = len(ring) - 1
    for first, second in combinations(range(len(ring)), 2):
        if second - first not in (1, last):
            yield ring[first], ring[second]
