"""When the faults of a night's script were active, and whom they kept apart."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from capgame.game.config import build_topology
from capgame.levels.level import Level
from capgame.nemesis.faults import Fault
from capgame.nemesis.partitions.parser import parse_cut
from capgame.nemesis.partitions.resolution import expand_sides, has_placeholders
from capgame.nemesis.partitions.syntax import SymmetricCut
from capgame.values.units import SECOND_US, WHOLE_PPM


def heal_after(night: Level, at_us: int, between: Collection[str] = ()) -> int | None:
    """Return the first later time at which a fault ended and no other was left.

    Beside a cut, a stopped node or an unusable link, lesser faults don't count. Nor do those that leave the nodes
    `between` in touch.
    """
    severe = _spans(night, (fault for fault in night.faults if _may_part(night, fault, between)))
    spans = _spans(night, night.faults)
    end = _first_gap(spans, at_us)
    relevant = [span for span in severe if end is None or span.start < end]
    return _first_gap(relevant, at_us) or end


def phase_of(night: Level, second: int) -> tuple[int, bool]:
    """Return how many faults had begun by a second, and whether any was active in it.

    A fault gets a second more on both sides, for the requests that were on their way and for the recovery.
    """
    begun = [span for span in _spans(night, night.faults) if span.start < (second + 2) * SECOND_US]
    return len(begun), any(span.stop > (second - 1) * SECOND_US for span in begun)


def leaves_no_majority(night: Level, at_us: int) -> bool:
    """Return whether the steady cuts at this time, with the stopped nodes, leave only minorities."""
    nodes = set(build_topology(night).nodes) - set(night.cluster.resource)
    active = [fault for fault in night.faults if any(at_us in span for span in _spans(night, [fault]))]
    parts = [nodes - {name for fault in active if fault.spec.stops for name in fault.target.split()}]
    for sides in (_sides(night, fault) for fault in active if not fault.flap):
        if sum(len(nodes & side) for side in sides) == len(nodes):  # otherwise some node may be a bridge
            parts = [part & side for part in parts for side in sides if part & side]
    return len(parts) > 1 and all(2 * len(part) <= len(nodes) for part in parts)


def _first_gap(spans: Collection[range], at_us: int) -> int | None:
    ends = (span.stop for span in spans if span.stop > at_us)
    return min((end for end in ends if not any(end in span for span in spans)), default=None)


def _spans(night: Level, faults: Iterable[Fault]) -> list[range]:
    return [range(fault.at, fault.at + (fault.for_us or night.duration_us)) for fault in faults if fault.spec.lasts]


def _may_part(night: Level, fault: Fault, nodes: Collection[str]) -> bool:
    """A result doesn't record whom a target such as `leader` meant, so it may have been any of the nodes."""
    if nodes and (sides := _sides(night, fault)):
        return sum(not side.isdisjoint(nodes) for side in sides) > 1
    if nodes and fault.spec.stops:
        return not set(fault.target.split()) <= set(build_topology(night).nodes) - set(nodes)
    if fault.degrades_links:
        return 2 * fault.amount("loss") >= WHOLE_PPM or fault.amount("delay") >= SECOND_US
    return fault.cuts_links or fault.spec.stops


def _sides(night: Level, fault: Fault) -> list[set[str]]:
    cut = parse_cut(fault.target) if fault.cuts_links else None
    if not isinstance(cut, SymmetricCut) or has_placeholders(cut):
        return []
    return [set(side) for side in expand_sides(cut, build_topology(night))]
