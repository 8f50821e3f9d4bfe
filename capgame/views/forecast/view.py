"""A forecast, as the screens receive it."""

from __future__ import annotations

from dataclasses import dataclass, replace

from capgame.i18n import tr
from capgame.levels.sections.forecast import CrowdStep
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.sim.nemesis.variation import TimeRange
from capgame.values.units import format_instant
from capgame.views.fault_place import FaultPlace


@dataclass(frozen=True, slots=True)
class ComingFault:
    label: str
    tag: str  # only its kind
    begins: TimeRange
    ends: TimeRange | None  # None if the end is not announced
    certain: bool
    is_between_replicas: bool = False
    word: str = ""  # its kind
    name: str = ""  # the label, without the mark of a fault that may not come
    flaps: bool = False
    kind: FaultStyle = FaultStyle.WARNING
    places: tuple[FaultPlace, ...] = ()  # the regions that it may hit

    @property
    def sentence(self) -> str:
        name = self.name or self.label
        fault = tr("forecast.on-and-off", fault=name) if self.flaps else name
        if not self.certain:
            fault = tr("forecast.maybe", fault=fault)
        if self.ends is None or self.ends == self.begins:
            return tr("forecast.fault-at", fault=fault, start=format_times(self.begins))
        times = {"start": format_times(self.begins), "end": format_times(self.ends)}
        return tr("forecast.fault-between", fault=fault, **times)


@dataclass(frozen=True, slots=True)
class ForecastView:
    duration: int
    faults: tuple[ComingFault, ...]
    crowds: tuple[tuple[str, tuple[CrowdStep, ...]], ...]  # by region
    demand: str  # "about 640 customers for 450 seats"; empty unless there are seats and all crowds are announced
    legend: str = ""  # explains the cuts that spare customers
    is_only_told: bool = False  # the level has no `forecast`, so the screen makes no room for one
    is_selectable: bool = False  # a click on a fault draws it on the map
    selected: int | None = None  # the index of that fault
    regions: tuple[str, ...] = ()  # all of them, in the map's order

    def without_steady_crowds(self) -> ForecastView:
        """Return the forecast for a page whose map shows the rates that never change."""
        return replace(self, crowds=tuple((region, steps) for region, steps in self.crowds if len(steps) > 1))


def format_times(times: TimeRange) -> str:
    return "–".join(format_instant(at) for at in dict.fromkeys((times.low, times.high)))
