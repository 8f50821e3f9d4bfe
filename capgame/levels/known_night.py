"""The night as the player knows it, as a level that can be run.

1. The past is tonight's. The future has only what `player_knowledge` gives.
2. A present fault without a known end lasts. At the start of a coming one the night stops: what follows would depend
   more on that guess than on any move. A range counts as the middle of what is left of it.
3. Any other coming fault is left out if it may not happen, or only its kind is known. Of several targets, the first
   counts.
4. A crowd stays as it is until the forecast gives another.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from capgame.levels.forecast import AnnouncedFault
from capgame.levels.level import Level
from capgame.levels.nights import freeze_night
from capgame.levels.sections.cluster import RateStep
from capgame.levels.sections.forecast import CrowdStep
from capgame.levels.told import player_knowledge
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.targets import hits_nothing
from capgame.sim.nemesis.variation import TimeRange


@dataclass(frozen=True, slots=True)
class KnownNight:
    level: Level
    is_estimate: bool = False  # rule 2, 3 or 4 had to fill a gap
    has_open_end: bool = False  # a fault is under way, and nobody has said when it ends
    assumes_steady_crowds: bool = False  # nothing is forecast of any crowd, so all stay as they are
    stops_early: bool = False  # the level ends where a fault without a known end begins


def known_night(tonight: Level, now: int, seen_us: int = 0) -> KnownNight:
    """Return the night to expect at `now`. An earlier attempt has shown it up to `seen_us`."""
    knowledge = player_knowledge(tonight, now, seen_us)
    announced: Sequence[AnnouncedFault] = knowledge.faults.at(now)
    faults, has_open_end = _expected_faults(tonight, announced, now)
    until_us = min(_open_ended_starts(announced, now), default=tonight.duration_us)
    until_us = min(until_us, tonight.duration_us)
    stops_early = until_us < tonight.duration_us
    if stops_early:
        faults = tuple(fault for fault in faults if fault.at < until_us)
        announced = [entry for entry in announced if entry.begins.low < until_us]
    level = replace(with_known_crowds(tonight, now, seen_us), faults=faults, duration_us=until_us)
    knows_faults = all(map(_is_exact, announced)) and not has_open_end
    knows_crowds = all(
        _is_exact_throughout(knowledge.forecast.crowds.get(region.name, ()), now, until_us)
        for region in tonight.cluster.regions
        if region.clients
    )
    has_crowd_forecast = any(crowd.ends > now for crowds in knowledge.forecast.crowds.values() for crowd in crowds)
    return KnownNight(
        freeze_night(level),
        is_estimate=not (knows_faults and knows_crowds),
        has_open_end=has_open_end,
        assumes_steady_crowds=not (knows_crowds or has_crowd_forecast),
        stops_early=stops_early,
    )


def with_known_crowds(tonight: Level, now: int, seen_us: int = 0) -> Level:
    """Return the level with the rates to expect after `now`; the same object if those are tonight's."""
    crowds = player_knowledge(tonight, now, seen_us).forecast.crowds
    regions = tuple(
        replace(region, clients=_expected_rates(region.clients, crowds.get(region.name, ()), now))
        for region in tonight.cluster.regions
    )
    if regions == tonight.cluster.regions:
        return tonight
    return replace(tonight, cluster=replace(tonight.cluster, regions=regions))


def _expected_rates(real: Sequence[RateStep], announced: Sequence[CrowdStep], now: int) -> tuple[RateStep, ...]:
    """Return a region's real request rates up to `now`, followed by the middle of each announced range."""
    if not real:
        return ()
    steps = [step for step in real if step.at <= now] or [RateStep(0, 0)]
    for crowd in announced:
        middle = (crowd.least + crowd.most) // 2
        if crowd.begins > now and middle != steps[-1].milli:
            steps.append(RateStep(crowd.begins, middle))
    return tuple(steps)


def _is_exact_throughout(crowds: Sequence[CrowdStep], since: int, until: int) -> bool:
    """Return whether the forecast gives an exact rate for the whole time from `since` to `until`."""
    known_until = since
    for crowd in crowds:
        if crowd.begins <= known_until < crowd.ends and crowd.least == crowd.most:
            known_until = crowd.ends
    return known_until >= until


def _expected_faults(tonight: Level, announced: Sequence[AnnouncedFault], now: int) -> tuple[tuple[Fault, ...], bool]:
    """Return the script to expect, and whether a fault is under way of which nothing is announced."""
    unmatched = list(announced)
    faults = []
    has_open_end = False
    for fault in tonight.faults:  # in this order, because it decides between faults that start at the same instant
        if _is_over(fault, now) or (fault.at <= now and hits_nothing(fault, tonight.cluster.topology)):
            faults.append(fault)
        elif entry := _find_announcement(fault, unmatched, now):
            unmatched.remove(entry)
            faults.append(_with_known_end(fault, entry.ends, now, tonight.duration_us))
        elif fault.at <= now:
            has_open_end = True
            faults.append(replace(fault, for_us=None))
    coming = (entry for entry in unmatched if _is_sure_to_come(entry, now) and entry.variants[0].target)
    faults += [_expected_fault(entry, now, tonight.duration_us) for entry in coming]
    return tuple(faults), has_open_end


def _is_sure_to_come(entry: AnnouncedFault, now: int) -> bool:
    return entry.certain and entry.begins.high > now


def _open_ended_starts(announced: Sequence[AnnouncedFault], now: int) -> Iterator[int]:
    """Yield the expected start of each coming fault that will last for an unknown time."""
    for entry in announced:
        if _is_sure_to_come(entry, now) and entry.ends is None and entry.variants[0].spec.lasts:
            yield _middle(entry.begins, after=now)


def _expected_fault(entry: AnnouncedFault, now: int, duration_us: int) -> Fault:
    """Return a coming fault with the middle of its starts and of its lengths."""
    fault = replace(entry.variants[0], at=_middle(entry.begins, after=now))
    if entry.ends is None or not fault.spec.lasts or entry.ends.low >= duration_us:
        return fault
    shortest = entry.ends.low - entry.begins.low
    longest = max(shortest, entry.ends.high - entry.begins.high)  # the end of the shift may have cut the range
    return replace(fault, for_us=(shortest + longest) // 2)


def _is_over(fault: Fault, now: int) -> bool:
    return not fault.is_permanent and fault.at + (fault.for_us or 0) <= now


def _find_announcement(fault: Fault, announced: Sequence[AnnouncedFault], now: int) -> AnnouncedFault | None:
    """Return the entry that gives the fault's exact start and, unless the map shows that, its target."""
    for entry in announced:
        if not entry.certain or entry.begins != TimeRange(fault.at, fault.at) or len(entry.variants) > 1:
            continue
        told = entry.variants[0]
        if (told.word, told.options, told.flap) != (fault.word, fault.options, fault.flap):
            continue
        if told.target == fault.target or (not told.target and fault.at <= now):
            return entry
    return None


def _with_known_end(fault: Fault, ends: TimeRange | None, now: int, duration_us: int) -> Fault:
    """Return the fault ending in the middle of what is left of `ends`, or never if no end in the shift is known."""
    if ends is None or not fault.spec.lasts or ends.low >= duration_us:
        return replace(fault, for_us=None)
    ends_at = _middle(ends, after=max(now, fault.at))
    return replace(fault, for_us=ends_at - fault.at)


def _middle(times: TimeRange, *, after: int) -> int:
    """Return the middle of the part of `times` that is later than `after`, or the next instant if none is."""
    low = max(times.low, after + 1)
    high = max(times.high, low)
    return (low + high) // 2


def _is_exact(entry: AnnouncedFault) -> bool:
    """Return whether an announcement leaves no doubt about the fault, its target, its start or its end."""
    if not entry.certain or entry.ends is None or len(entry.variants) > 1 or not entry.variants[0].target:
        return False
    return entry.begins.low == entry.begins.high and entry.ends.low == entry.ends.high
