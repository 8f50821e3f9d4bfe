"""Shortest paths between nodes and clients while the network does not change.

Paths are directed and pass only through live nodes. Clients never relay; group "us" is the endpoint "c:us". Lengths are
one-way virtual microseconds with the most favourable jitter, so they are lower bounds.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class NetworkSegment:
    """A period [`begins`, `ends`) in which no node or link changes. The disks of `wiped` are lost at its start."""

    begins: int
    ends: int
    live: tuple[str, ...]
    one_way_us: Mapping[tuple[str, str], int]  # the links that are up, client links included
    wiped: tuple[str, ...] = ()


class Reachability:
    """The shortest directed paths and strongly connected components of one segment."""

    def __init__(self, segment: NetworkSegment) -> None:
        self.live = segment.live
        self._links = segment.one_way_us
        self._paths = self._shortest_paths()
        self._trips: dict[tuple[str, str], int | None] = {}
        self.components = self._strong_components()

    def round_trip_us(self, a: str, b: str) -> int | None:
        """Return the round-trip time between two nodes, or None if either direction is blocked."""
        there, back = self._paths.get((a, b)), self._paths.get((b, a))
        return None if there is None or back is None else there + back

    def client_trip_us(self, group: str, node: str) -> int | None:
        """Return the round-trip time from a client group to a node, possibly via other nodes, or None."""
        if (group, node) not in self._trips:
            self._trips[group, node] = self._client_trip(f"c:{group}", node)
        return self._trips[group, node]

    def direct_rtt_us(self, group: str, name: str) -> int | None:
        """Return the direct round-trip time from a client group to a machine that is not a replica, or None."""
        there, back = self._links.get((f"c:{group}", name)), self._links.get((name, f"c:{group}"))
        return None if there is None or back is None else there + back

    def spread(self, holders: Iterable[str]) -> frozenset[str]:
        """Return the nodes that data on `holders` can reach, including the holders.

        One direction is enough: a node that receives every write has the data even if it cannot acknowledge it.
        """
        held = sorted(holders)
        return frozenset(held) | {b for a in held for b in self.live if (a, b) in self._paths}

    def _shortest_paths(self) -> dict[tuple[str, str], int]:
        """Run Floyd-Warshall over the live nodes, of which there are only a few."""
        paths = {(node, node): 0 for node in self.live}
        nodes = frozenset(self.live)
        paths |= {(a, b): us for (a, b), us in self._links.items() if a != b and a in nodes and b in nodes}
        for middle in self.live:
            for a in self.live:
                for b in self.live:
                    _relax_path(paths, a, middle, b)
        return paths

    def _client_trip(self, client: str, node: str) -> int | None:
        outbound = _min_or_none([self._link_plus_path((client, entry), (entry, node)) for entry in self.live])
        inbound = _min_or_none([self._link_plus_path((entry, client), (node, entry)) for entry in self.live])
        return None if outbound is None or inbound is None else outbound + inbound

    def _link_plus_path(self, link: tuple[str, str], path: tuple[str, str]) -> int | None:
        first, rest = self._links.get(link), self._paths.get(path)
        return None if first is None or rest is None else first + rest

    def _strong_components(self) -> tuple[frozenset[str], ...]:
        """Return the strongly connected components, ordered by their first node."""
        components: list[frozenset[str]] = []
        for node in self.live:
            if not any(node in component for component in components):
                components.append(frozenset(peer for peer in self.live if self.round_trip_us(node, peer) is not None))
        return tuple(components)


def compute_reachability(segments: Sequence[NetworkSegment]) -> list[Reachability]:
    """Return the reachability of each segment. Segments with the same nodes and links share one object."""
    cache: dict[tuple[tuple[str, ...], frozenset[tuple[tuple[str, str], int]]], Reachability] = {}
    results = []
    for segment in segments:
        key = segment.live, frozenset(segment.one_way_us.items())
        if key not in cache:
            cache[key] = Reachability(segment)
        results.append(cache[key])
    return results


def _relax_path(paths: dict[tuple[str, str], int], a: str, middle: str, b: str) -> None:
    first, second = paths.get((a, middle)), paths.get((middle, b))
    if first is None or second is None:
        return
    known = paths.get((a, b))
    if known is None or first + second < known:
        paths[a, b] = first + second


def _min_or_none(lengths: list[int | None]) -> int | None:
    return min((length for length in lengths if length is not None), default=None)
