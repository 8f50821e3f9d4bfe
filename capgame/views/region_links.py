"""The links between regions, as every map shows them: how long a round trip takes, and which faults hit them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import combinations, product
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from capgame.levels.sections.cluster import ClusterSpec
    from capgame.views.shift.view import CutView, RegionView, ShiftView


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


def calm_links(cluster: ClusterSpec) -> tuple[RegionLink, ...]:
    """Return the link between each two regions, without faults."""
    return tuple(
        RegionLink((first, second), cluster.rtt_us[one.name, other.name])
        for (first, one), (second, other) in combinations(enumerate(cluster.regions), 2)
    )


def links_with_faults(view: ShiftView) -> tuple[RegionLink, ...]:
    """Return the view's links, each with the oldest visible fault that hits all of it. A cut hides a degradation."""
    cuts = [cut for cut in view.cuts if not cut.open]
    return tuple(
        _with_fault(link, view.regions, cuts, is_cut=True)
        or _with_fault(link, view.regions, view.noise, is_cut=False)
        or link
        for link in view.region_links
    )


def separates(cut: CutView, one: str, other: str) -> bool:
    """Return whether a fault between whole regions has these two on different sides."""
    if cut.kind != "regions":
        return False
    sides = [side for side in cut.sides if one in side or other in side]
    return len(sides) == 2


def _with_fault(
    link: RegionLink, regions: Sequence[RegionView], faults: Sequence[CutView], *, is_cut: bool
) -> RegionLink | None:
    """Return the link with the first of the faults that hits it; None if none does."""
    first, second = link.ends
    for fault in faults:
        there = _hits_direction(fault, regions[first], regions[second])
        back = _hits_direction(fault, regions[second], regions[first])
        if there or back:
            one_way_to = None
            if there != back:
                one_way_to = second if there else first
            return RegionLink(link.ends, link.round_trip_us, is_cut, not is_cut, one_way_to, fault.text)
    return None


def _hits_direction(fault: CutView, source: RegionView, target: RegionView) -> bool:
    if separates(fault, source.name, target.name):
        return True
    pairs = set(product(source.nodes, target.nodes))
    return bool(pairs) and pairs.issubset(fault.links)
