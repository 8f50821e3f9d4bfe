"""Which of a shift's visible faults hit the whole link between two regions."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product

from capgame.views.region_links import RegionLink
from capgame.views.shift.view import CutView, RegionView, ShiftView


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
