"""What a level has announced, in seconds and requests a second. Each figure is a (lowest, highest) pair."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from capgame.levels.forecast import AnnouncedFault, FaultSchedule, pages_rung, standing_forecast
from capgame.levels.level import Level
from capgame.levels.sections.forecast import CrowdStep
from capgame.runtime.identity_cache import cached_by_identity
from capgame.sim.nemesis.variation import TimeRange
from capgame.values.units import PER_SECOND_MILLI, SECOND_US


@dataclass(frozen=True, slots=True)
class ExpectedFault:
    kind: str  # "cut"
    targets: tuple[str, ...]  # one of these: ("n1 | n2 n3",)
    start: tuple[float, float]
    end: tuple[float, float] | None  # None if it is not announced
    certain: bool


@dataclass(frozen=True, slots=True)
class ExpectedCrowd:
    start: float
    end: float
    per_second: tuple[float, float]


@dataclass(frozen=True, slots=True)
class ObservedForecast:
    faults: tuple[ExpectedFault, ...] = ()  # those that are not over, earliest first
    crowds: Mapping[str, tuple[ExpectedCrowd, ...]] = field(default_factory=dict)  # by region


def observe_forecast(level: Level, now_us: int) -> ObservedForecast:
    crowds, schedule = _standing_observation(level, pages_rung(level, now_us))
    return ObservedForecast(schedule.at(now_us), dict(crowds))


@cached_by_identity
def _standing_observation(
    level: Level, rung: int
) -> tuple[Mapping[str, tuple[ExpectedCrowd, ...]], FaultSchedule[ExpectedFault]]:
    forecast, schedule = standing_forecast(level, rung)
    crowds = {region: tuple(map(_expected_crowd, steps)) for region, steps in forecast.crowds.items()}
    return crowds, schedule.convert(_expected_fault)


def _expected_fault(fault: AnnouncedFault) -> ExpectedFault:
    targets, end = tuple(variant.target for variant in fault.variants), _in_seconds(fault.ends) if fault.ends else None
    return ExpectedFault(str(fault.variants[0].word), targets, _in_seconds(fault.begins), end, fault.certain)


def _expected_crowd(step: CrowdStep) -> ExpectedCrowd:
    rates = step.least / PER_SECOND_MILLI, step.most / PER_SECOND_MILLI
    return ExpectedCrowd(step.begins / SECOND_US, step.ends / SECOND_US, rates)


def _in_seconds(times: TimeRange) -> tuple[float, float]:
    return times.low / SECOND_US, times.high / SECOND_US
