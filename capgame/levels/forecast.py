"""What a level has announced of its night, derived from its faults and client rates.

1. An announcement covers the faults whose earliest possible start is in its period. An `unseen` fault is never covered.
2. Announcements add up, and the most precise one counts.
3. A range spans every night that the exact announcements leave possible. It says nothing else about tonight.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from capgame.levels.level import Level
from capgame.levels.nights import as_written, draw_night, with_all_causes
from capgame.levels.paging import page_times
from capgame.levels.sections.cluster import RateStep
from capgame.levels.sections.forecast import Announcement, CrowdStep, Precision
from capgame.runtime.identity_cache import cached_by_identity
from capgame.sim.nemesis.faults import Fault, start_ranges
from capgame.sim.nemesis.targets import hits_nothing
from capgame.sim.nemesis.variation import FaultVariation, TimeRange
from capgame.values.units import PER_SECOND_MILLI, SECOND_US

BEFORE_SHIFT = -1  # the time of the choice page
_NEVER = 1 << 62


@dataclass(frozen=True, slots=True)
class AnnouncedFault:
    variants: tuple[Fault, ...]  # one for each possible target, without times or texts
    begins: TimeRange
    ends: TimeRange | None  # None if the end is not announced
    certain: bool = True  # False if some nights don't have it

    def may_be(self, fault: Fault) -> bool:
        is_in_time = self.begins.low <= fault.at <= self.begins.high
        return is_in_time and any((each.word, each.target) == (fault.word, fault.target) for each in self.variants)


@dataclass(frozen=True, slots=True)
class Forecast:
    faults: tuple[AnnouncedFault, ...]  # those that may still be ahead or under way, earliest first
    crowds: dict[str, tuple[CrowdStep, ...]]  # by region
    causes: tuple[str, ...]  # the root causes that it leaves possible
    requests: tuple[int, int] | None = None  # the least and most to expect, if the whole shift's crowds are announced


@dataclass(frozen=True, slots=True)
class FaultSchedule[T]:
    """Each announcement of a fault, earliest fault first, with the times at which the forecast shows it.

    Those times are tonight's, so nothing but `at` may reach the player.
    """

    entries: tuple[tuple[range, T], ...] = ()

    def at(self, now: int) -> tuple[T, ...]:
        return tuple([fault for times, fault in self.entries if now in times])

    def convert[U](self, function: Callable[[T], U]) -> FaultSchedule[U]:
        return FaultSchedule(tuple((times, function(fault)) for times, fault in self.entries))


@dataclass(frozen=True, slots=True)
class _CoveredFault:
    drawn: Fault
    precisions: frozenset[str]
    any_night: AnnouncedFault

    @property
    def is_tonights(self) -> bool:
        return self.precisions != {Precision.RANGE}

    def occurs_with(self, cause: str) -> bool:
        return not self.drawn.causes or cause in self.drawn.causes


def forecast_at(level: Level, now: int) -> Forecast:
    """Return what the player knows at `now` of the night that `level` is drawn for."""
    forecast, schedule = standing_forecast(level, pages_rung(level, now))
    return replace(forecast, faults=schedule.at(now))


def pages_rung(level: Level, now: int) -> int:
    """Return the number of the latest page that has added to the forecast, or 0."""
    rung = bisect_right(_page_times(level), now) if any(entry.page for entry in level.forecast) else 0
    return max((entry.page for entry in level.forecast if entry.page <= rung), default=0)


@cached_by_identity
def standing_forecast(level: Level, rung: int) -> tuple[Forecast, FaultSchedule[AnnouncedFault]]:
    """Return what holds from a page until the next announcement: the forecast without faults, and their schedule."""
    made = [announcement for announcement in level.forecast if announcement.page <= rung]
    causes = tuple(cause.name for cause in level.causes) or (level.cause,)
    if not made:
        return Forecast((), {}, causes), FaultSchedule()
    covered = list(_covered_faults(level, made))
    exact = [announcement for announcement in made if announcement.crowds == Precision.EXACT]
    tonight = _crowds(level, exact, [level.cause])
    causes = tuple(
        cause
        for cause in causes
        if _crowds(level, exact, [cause]) == tonight and _could_announce_the_same(level, covered, cause)
    )
    entries = _announced_faults(level, covered, causes)
    forecast = Forecast((), _crowds(level, made, causes), causes, _expected_requests(level, made, causes))
    return forecast, fault_schedule(level, entries)


def fault_schedule(level: Level, entries: Iterable[tuple[range, AnnouncedFault]]) -> FaultSchedule[AnnouncedFault]:
    """Return the entries in order, without those that are never shown or that are known to hit nothing."""
    topology = level.cluster.topology
    shown = []
    for times, fault in sorted(entries, key=lambda entry: entry[1].begins.low):
        is_harmless = all(variant.target and hits_nothing(variant, topology) for variant in fault.variants)
        if times and not is_harmless:
            shown.append((times, fault))
    return FaultSchedule(tuple(shown))


def is_foretold(level: Level, fault: Fault, now: int) -> bool:
    """Return whether the forecast at `now` gives a fault's kind, its target and its exact start."""
    return any(
        announced.may_be(fault)
        and announced.certain
        and announced.begins.low == announced.begins.high
        and len(announced.variants) == 1
        for announced in forecast_at(level, now).faults
    )


@cached_by_identity
def as_announced(level: Level, seed: str) -> Level:
    """Return the level as written, with only the causes that this night's first forecast leaves possible."""
    if not seed:  # the night has not been drawn yet
        return as_written(level)
    possible = forecast_at(draw_night(level, seed), BEFORE_SHIFT).causes
    return replace(as_written(level), causes=tuple(cause for cause in level.causes if cause.name in possible))


def leaves_cause_open(level: Level, seed: str) -> bool:
    """Return whether this night's first forecast leaves several causes possible. A drill hides nothing."""
    return bool(level.causes) and not level.drill and len(as_announced(level, seed).causes) > 1


def reveals_night(level: Level) -> bool:
    """Return whether the choice page's forecast may depend on the night, which must then be drawn before it."""
    made = [announcement for announcement in level.forecast if not announcement.page]
    if any(entry.crowds == Precision.EXACT for entry in made) and any(cause.clients for cause in level.causes):
        return True
    covered = _covered_faults(level, made) if made else ()
    return any(fault.is_tonights and (fault.drawn.chance or fault.drawn.causes) for fault in covered)


def covers_a_fault(level: Level, announcement: Announcement) -> bool:
    return any(_covered_faults(level, [announcement]))


_page_times = cached_by_identity(page_times)


def _covered_faults(level: Level, made: Sequence[Announcement]) -> Iterator[_CoveredFault]:
    faults = with_all_causes(level).faults
    for fault, begins in zip(faults, start_ranges(faults), strict=True):
        precisions = frozenset(entry.faults for entry in made if entry.faults and entry.covers(begins.low))
        if precisions and not fault.unseen_us:
            yield _CoveredFault(
                fault, precisions, outline_fault(level, fault, begins, fault.chance or FaultVariation())
            )


def outline_fault(level: Level, fault: Fault, begins: TimeRange, chance: FaultVariation) -> AnnouncedFault:
    length_us = level.duration_us if fault.is_permanent else fault.for_us or 0
    length = chance.for_us or TimeRange(length_us, length_us)
    ends = TimeRange(min(begins.low + length.low, level.duration_us), min(begins.high + length.high, level.duration_us))
    targets = chance.targets or (fault.target,)
    variants = tuple(Fault(0, fault.word, target, options=fault.options, flap=fault.flap) for target in targets)
    return AnnouncedFault(variants, begins, ends)


def _as_drawn(level: Level, covered: _CoveredFault) -> AnnouncedFault:
    """Return tonight's start and target, and as much of the end as is announced."""
    fault, is_exact = covered.drawn, Precision.EXACT in covered.precisions
    chance = FaultVariation(for_us=fault.chance.for_us if fault.chance and not is_exact else None)
    announced = outline_fault(level, fault, TimeRange(fault.at, fault.at), chance)
    return announced if is_exact or Precision.RANGE in covered.precisions else replace(announced, ends=None)


def _could_announce_the_same(level: Level, covered: Sequence[_CoveredFault], cause: str) -> bool:
    ours, theirs = (
        [fault for fault in covered if fault.is_tonights and fault.occurs_with(name)] for name in (level.cause, cause)
    )
    different = (one for one in ours if not one.occurs_with(cause))
    return len(ours) == len(theirs) and all(any(_could_be(level, one, other) for other in theirs) for one in different)


def _could_be(level: Level, tonights: _CoveredFault, other: _CoveredFault) -> bool:
    known, possible = _as_drawn(level, tonights), other.any_night
    if known.variants[0] not in possible.variants or not known.begins.overlaps(possible.begins):
        return False
    if Precision.EXACT not in tonights.precisions or known.ends is None or possible.ends is None:
        return True
    return known.ends.overlaps(possible.ends)


def _announced_faults(
    level: Level, covered: Sequence[_CoveredFault], causes: Sequence[str]
) -> Iterator[tuple[range, AnnouncedFault]]:
    """Yield each fault as a range until its start is known, and as it is drawn from then until it is over."""
    possible = [fault for fault in covered if any(map(fault.occurs_with, causes))]
    for group in _group_alternatives(possible):
        actual = next((fault for fault in group if fault.occurs_with(level.cause)), None)
        ends = _hull([fault.any_night.ends for fault in group if fault.any_night.ends])
        known_from = _NEVER
        if actual is not None:
            announced = _as_drawn(level, actual)
            if len(group) > 1 and announced.ends and Precision.EXACT not in actual.precisions:
                announced = replace(announced, ends=ends)
            times = _times_shown_as_drawn(level, actual, announced.ends)
            known_from = times.start
            yield times, announced
        if not group[0].is_tonights:
            begins = _hull([fault.any_night.begins for fault in group])
            certain = all(any(fault.occurs_with(cause) for fault in group) for cause in causes)
            times = range(BEFORE_SHIFT, min(known_from, _noticed_at(level, begins.high), ends.high))
            yield times, AnnouncedFault(group[0].any_night.variants, begins, ends, certain)


def _times_shown_as_drawn(level: Level, fault: _CoveredFault, announced_ends: TimeRange | None) -> range:
    """Return the times from when the player knows the fault's start until they know that it is over."""
    drawn = fault.drawn
    known_from = BEFORE_SHIFT if fault.is_tonights else _noticed_at(level, drawn.at)
    seen_to_end = _NEVER if drawn.is_permanent else _noticed_at(level, drawn.at + (drawn.for_us or 0))
    latest_end = announced_ends.high if announced_ends else _NEVER
    return range(known_from, min(seen_to_end, latest_end))


def _noticed_at(level: Level, at: int) -> int:
    """Return when the player notices that a fault starts or ends at `at`: at once, or in fog never."""
    return _NEVER if level.cluster.fog else at


def _group_alternatives(covered: Sequence[_CoveredFault]) -> list[list[_CoveredFault]]:
    """Group the entries that are one fault with different times under different causes."""
    groups: list[list[_CoveredFault]] = []
    for fault in covered:
        group = next((group for group in groups if all(_are_alternatives(fault, other) for other in group)), None)
        if group is None:
            groups.append([fault])
        else:
            group.append(fault)
    return groups


def _are_alternatives(one: _CoveredFault, other: _CoveredFault) -> bool:
    if not one.drawn.causes or any(map(other.occurs_with, one.drawn.causes)) or one.precisions != other.precisions:
        return False
    first, second = (_hull([fault.begins, fault.ends or fault.begins]) for fault in (one.any_night, other.any_night))
    return one.any_night.variants == other.any_night.variants and first.overlaps(second)


def _hull(ranges: Sequence[TimeRange]) -> TimeRange:
    return TimeRange(min(span.low for span in ranges), max(span.high for span in ranges))


def _crowds(level: Level, made: Sequence[Announcement], causes: Sequence[str]) -> dict[str, tuple[CrowdStep, ...]]:
    """Return the rates under these causes. Where the announcement is exact, all possible causes agree."""
    made = [announcement for announcement in made if announcement.crowds]
    regions = level.written.regions if level.written else level.cluster.regions
    overrides = [dict(cause.clients) for cause in level.causes if cause.name in causes] or [{}]
    crowds = {
        region.name: _crowd_steps([rates.get(region.name, region.clients) for rates in overrides], made, level)
        for region in regions
        if region.clients and made
    }
    return {name: steps for name, steps in crowds.items() if steps}


def _expected_requests(level: Level, made: Sequence[Announcement], causes: Sequence[str]) -> tuple[int, int] | None:
    totals = []
    for crowds in (_crowds(level, made, [cause]) for cause in causes):
        steps = [step for region in crowds.values() for step in region]
        if not steps or sum(step.ends - step.begins for step in steps) < len(crowds) * level.duration_us:
            return None
        totals.append(sum(step.most * (step.ends - step.begins) for step in steps) // (PER_SECOND_MILLI * SECOND_US))
    return min(totals), max(totals)


def _crowd_steps(
    by_cause: Sequence[Sequence[RateStep]], made: Sequence[Announcement], level: Level
) -> tuple[CrowdStep, ...]:
    times = [step.at for rates in by_cause for step in rates]
    times += [at for announcement in made for at in (announcement.since_us, announcement.until_us)]
    steps: list[CrowdStep] = []
    for begins, ends in pairwise(sorted({min(at, level.duration_us) for at in times})):
        if not any(announcement.covers(begins) for announcement in made):
            continue
        millis = [next((step.milli for step in reversed(rates) if step.at <= begins), 0) for rates in by_cause]
        step = CrowdStep(begins, ends, min(millis), max(millis))
        if steps and (steps[-1].ends, steps[-1].least, steps[-1].most) == (begins, step.least, step.most):
            step = step._replace(begins=steps.pop().begins)
        steps.append(step)
    return tuple(steps)
