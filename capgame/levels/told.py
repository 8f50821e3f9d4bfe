"""The faults that the player knows of: from the forecast, from a story or page, or from an earlier attempt.

The timeline, the planner and the outlook read this. The clock's stops and the search follow the forecast alone.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from capgame.levels.forecast import (
    BEFORE_SHIFT,
    AnnouncedFault,
    FaultSchedule,
    Forecast,
    outline_fault,
    pages_rung,
    standing_forecast,
)
from capgame.levels.level import Level
from capgame.levels.paging import fault_page_time, page_times
from capgame.nemesis.faults import Fault
from capgame.nemesis.variation import FaultVariation, TimeRange
from capgame.runtime.identity_cache import cached_by_identity
from capgame.values.units import format_clock

_CLOCK_TIME = re.compile(r"(?<![\d:])\d+:\d\d(?!:?\d)")


@dataclass(frozen=True, slots=True)
class Knowledge:
    """What the player knows of a night, from one announcement until the next."""

    level: Level
    forecast: Forecast  # without its faults
    faults: FaultSchedule[AnnouncedFault]  # a target is empty if the player knows only the fault's kind


def player_knowledge(level: Level, now: int, seen_us: int = 0) -> Knowledge:
    """Return what the player knows at `now`. An earlier attempt has shown the night up to `seen_us`."""
    latest = max(now, seen_us) if seen_us else now  # `now` is negative before the shift
    return _knowledge_after(level, pages_rung(level, latest), seen_us)


@cached_by_identity
def _knowledge_after(level: Level, rung: int, seen_us: int) -> Knowledge:
    forecast, _ = standing_forecast(level, rung)
    return Knowledge(level, forecast, _known_faults(level, rung, seen_us))


def _known_faults(level: Level, rung: int, seen_us: int) -> FaultSchedule[AnnouncedFault]:
    """Add the told and seen faults to the forecast after page `rung`."""
    entries, pages = list(standing_forecast(level, rung)[1].entries), (BEFORE_SHIFT, *page_times(level))
    for fault in level.faults:
        for times, told in _tellings(level, fault, pages, seen_us):
            if told.ends and told.variants[0].target:  # it replaces what was less precise
                entries = [
                    (range(shown.start, min(shown.stop, times.start)) if other.may_be(fault) else shown, other)
                    for shown, other in entries
                ]
            if not any(times.start in shown and (other == told or other.may_be(fault)) for shown, other in entries):
                entries.append((times, told))
    return FaultSchedule(tuple(sorted((entry for entry in entries if entry[0]), key=lambda entry: entry[1].begins.low)))


def _tellings(
    level: Level, fault: Fault, pages: tuple[int, ...], seen_us: int
) -> Iterator[tuple[range, AnnouncedFault]]:
    """Yield the fault while only its start is known, and then with its end."""
    whole = outline_fault(level, fault, TimeRange(fault.at, fault.at), FaultVariation())
    assert whole.ends is not None
    ends_at, never = whole.ends.high, level.duration_us + 1
    start_from, end_from = (
        never if page is None or page >= len(pages) else pages[page] for page in (fault.told_start, fault.told)
    )
    is_visible = not (fault.unseen_us or level.cluster.fog)
    if is_visible and fault.warn_us is None and format_clock(ends_at, tenths=False) in _CLOCK_TIME.findall(fault.say):
        end_from = min(end_from, fault_page_time(fault) or never)  # levels from before `told` say it only in words
    if is_visible and seen_us:
        start_from, end_from = min(start_from, fault.at), min(end_from, ends_at)
    start_from, end_from = (BEFORE_SHIFT if at <= seen_us and seen_us else at for at in (start_from, end_from))

    varies = fault.causes or (fault.chance and fault.chance.targets)
    was_on_map = is_visible and fault.at <= max(seen_us, min(start_from, end_from))
    if (varies or fault.unseen_us) and not was_on_map:  # the target would give the cause away
        whole = replace(whole, variants=(replace(whole.variants[0], target=""),))
    if times := range(start_from, min(end_from, fault.at)):
        yield times, replace(whole, ends=None)
    if times := range(end_from, ends_at):
        yield times, whole
