"""The links between regions, as every map shows them: how long a round trip takes, and which faults hit them."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache
from itertools import combinations
from typing import NamedTuple

from capgame.levels.sections.cluster import ClusterSpec


class RoundTrip(NamedTuple):
    one: str
    other: str  # the region that comes later in the level
    time_us: int


@dataclass(frozen=True, slots=True)
class RegionLink:
    ends: tuple[int, int]  # the indexes of its regions, in order
    round_trip_us: int  # without faults
    is_cut: bool = False
    is_degraded: bool = False
    one_way_to: int | None = None  # if the fault hits only one direction, the region that it leads to
    fault: str = ""  # the text of that fault, in a shift

    @property
    def is_faulty(self) -> bool:
        return self.is_cut or self.is_degraded

    @property
    def span(self) -> int:
        """1 for neighbours on the map, and one more for each region between them."""
        return self.ends[1] - self.ends[0]


def round_trips(cluster: ClusterSpec) -> tuple[RoundTrip, ...]:
    names = [region.name for region in cluster.regions]
    return tuple(RoundTrip(one, other, cluster.rtt_us[one, other]) for one, other in combinations(names, 2))


def calm_links(cluster: ClusterSpec) -> tuple[RegionLink, ...]:
    """Return the link between each two regions, without faults."""
    return links_between(tuple(region.name for region in cluster.regions), round_trips(cluster))


@lru_cache(16)
def links_between(regions: tuple[str, ...], trips: tuple[RoundTrip, ...]) -> tuple[RegionLink, ...]:
    return tuple(RegionLink((regions.index(trip.one), regions.index(trip.other)), trip.time_us) for trip in trips)
