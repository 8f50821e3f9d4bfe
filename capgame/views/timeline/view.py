"""The timeline, as the screens and the report receive it. Times are microseconds from the start of the shift."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import chain, pairwise
from typing import NamedTuple

from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.levels.sections.forecast import CrowdStep
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.sim.nemesis.variation import TimeRange
from capgame.views.fault_place import FaultPlace


class OutcomeCounts(NamedTuple):
    """Numbers of requests. As on the meters, an answer can be both late and wrong."""

    served: int = 0
    late: int = 0
    refused: int = 0  # includes unanswered requests
    wrong: int = 0

    @property
    def failed(self) -> int:
        return self.late + self.refused


class TimelineFault(NamedTuple):
    """A fault in one row. One that hits several regions stands in the row of each."""

    kind: FaultStyle
    labels: tuple[str, str, str]  # on its own, beside its region's name, and only its kind
    description: str  # of the whole fault: "EU cut off from US"
    begins: TimeRange  # a single time, unless only a range is announced
    ends: TimeRange | None  # None if the end is not known
    has_begun: bool  # otherwise it is only announced
    never_ends: bool = False  # it lasts to the end of the shift
    is_certain: bool = True  # False if it may not come, or may hit another region instead
    position: int | None = None  # among the forecast's faults or in the script, if the player can select it
    is_selected: bool = False


class PlannedFault(NamedTuple):
    """A fault in the playground's script, whether or not it has started."""

    label: str
    begins: int
    ends: int | None  # None if it lasts to the end of the shift
    selected: bool  # the keys for moving and deleting apply to this fault
    tag: str = ""  # a short form of the label
    kind: FaultStyle = FaultStyle.CUT
    places: tuple[FaultPlace, ...] = ()


@dataclass(frozen=True, slots=True)
class TimelineRow:
    region: str
    faults: tuple[TimelineFault, ...] = ()  # earliest first; they may overlap
    outcomes: OutcomeTimes | None = None  # None if the region has no customers, and before the shift
    hidden_since: int | None = None  # the region has been out of sight since then, so its outcomes stop there
    crowd: tuple[CrowdStep, ...] = ()  # its announced request rates
    median_us: int | None = None  # its customers' median answer time; only after the shift
    title: str = ""  # in place of the region's name, if the row pools several

    @property
    def totals(self) -> OutcomeCounts:
        return OutcomeCounts(*map(len, self.outcomes or ()))


@dataclass(frozen=True, slots=True)
class TimelineView:
    duration: int
    now: int  # negative before the shift
    rows: tuple[TimelineRow, ...]  # in the map's order
    faults: tuple[TimelineFault, ...] = ()  # those that belong to no one region, such as that of a future leader


def count_outcomes(outcomes: OutcomeTimes, starts: Sequence[int]) -> list[OutcomeCounts]:
    """Count the requests from each of the ascending `starts` until the next. The last period has no end."""
    by_outcome = []
    for times in outcomes:
        if not times:
            by_outcome.append([0] * len(starts))
            continue
        positions = [bisect_left(times, start) for start in starts]
        by_outcome.append([stop - first for first, stop in pairwise((*positions, len(times)))])
    return list(map(OutcomeCounts._make, zip(*by_outcome, strict=True)))


def add_outcomes(parts: Sequence[OutcomeTimes]) -> OutcomeTimes:
    """Return the requests of several products or regions together."""
    return OutcomeTimes(*(tuple(sorted(chain(*times))) for times in zip(*parts, strict=True)))
