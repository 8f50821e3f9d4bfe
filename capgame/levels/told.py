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
    fault_schedule,
    outline_fault,
    pages_rung,
    standing_forecast,
)
from capgame.levels.level import Level
from capgame.levels.paging import fault_page_time, page_times
from capgame.levels.sections.forecast import Announcement, Precision
from capgame.runtime.identity_cache import cached_by_identity
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.variation import FaultVariation, TimeRange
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
    """Return what the player knows once `rung` pages have rung, having seen the night up to `seen_us` before."""
    if level.drill and level.forced is not None:  # the player has picked this scenario
        level = replace(level, forecast=(Announcement(faults=Precision.EXACT, crowds=Precision.EXACT),))
    forecast, _ = standing_forecast(level, rung)
    return Knowledge(level, forecast, _known_faults(level, rung, seen_us))


def _known_faults(level: Level, rung: int, seen_us: int) -> FaultSchedule[AnnouncedFault]:
    """Add the told and seen faults to the forecast after page `rung`."""
    _, announced = standing_forecast(level, rung)
    entries = list(announced.entries)
    pages = (BEFORE_SHIFT, *page_times(level))
    for fault in level.faults:
        for times, told in _tellings(level, fault, pages, seen_us):
            if told.ends and told.variants[0].target:  # it replaces what was less precise
                _stop_showing(entries, fault, times.start)
            shown_then = (other for shown, other in entries if times.start in shown)
            if not any(other == told or other.may_be(fault) for other in shown_then):
                entries.append((times, told))
    return fault_schedule(level, entries)


def _stop_showing(entries: list[tuple[range, AnnouncedFault]], fault: Fault, at: int) -> None:
    """Shorten the entries that may stand for the fault, in place, so that none is shown from `at` on."""
    for index, (shown, announced) in enumerate(entries):
        if announced.may_be(fault):
            entries[index] = range(shown.start, min(shown.stop, at)), announced


def _tellings(
    level: Level, fault: Fault, pages: tuple[int, ...], seen_us: int
) -> Iterator[tuple[range, AnnouncedFault]]:
    """Yield (when it is shown, the fault as known): first while only its start is known, and then with its end."""
    whole = outline_fault(level, fault, TimeRange(fault.at, fault.at), FaultVariation())
    assert whole.ends is not None
    ends_at = whole.ends.high
    never = level.duration_us + 1
    start_from = _time_of_page(fault.told_start, pages, never)
    end_from = _time_of_page(fault.told, pages, never)
    is_visible = not (fault.unseen_us or level.cluster.fog)
    if is_visible and _page_mentions(fault, ends_at):  # levels from before `told` say it only in words
        end_from = min(end_from, fault_page_time(fault) or never)
    if seen_us:
        if is_visible:
            start_from = min(start_from, fault.at)
            end_from = min(end_from, ends_at)
        if start_from <= seen_us:
            start_from = BEFORE_SHIFT
        if end_from <= seen_us:
            end_from = BEFORE_SHIFT

    varies = fault.causes or (fault.chance and fault.chance.targets)
    was_on_map = is_visible and fault.at <= max(seen_us, min(start_from, end_from))
    if (varies or fault.unseen_us) and not was_on_map:  # the target would give the cause away
        whole = replace(whole, variants=(replace(whole.variants[0], target=""),))
    if times := range(start_from, min(end_from, fault.at)):
        yield times, replace(whole, ends=None)
    if times := range(end_from, ends_at):
        yield times, whole


def _time_of_page(page: int | None, pages: tuple[int, ...], default: int) -> int:
    if page is None or page >= len(pages):
        return default
    return pages[page]


def _page_mentions(fault: Fault, at: int) -> bool:
    """Return whether the fault has no advance warning, and its page's text has the clock time `at`."""
    return fault.warn_us is None and format_clock(at, tenths=False) in _CLOCK_TIME.findall(fault.say)
