"""Labels a forecast's faults, and compares its crowds with the stock."""

from __future__ import annotations

from dataclasses import replace

from capgame.game.config import build_topology
from capgame.i18n import Wording, current_wording, join_names, punctuate, tr
from capgame.levels.forecast import AnnouncedFault, FaultSchedule, Forecast
from capgame.levels.level import Level
from capgame.levels.told import Knowledge, player_knowledge
from capgame.runtime.identity_cache import cached_by_identity
from capgame.sim.nemesis.descriptions import fault_tag
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.partitions.parser import parse_cut
from capgame.sim.nemesis.partitions.resolution import expand_sides, has_placeholders
from capgame.sim.nemesis.partitions.shapes import classify_cut
from capgame.sim.nemesis.partitions.syntax import SymmetricCut
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.requests import CLIENT_PREFIX
from capgame.values.units import WHOLE_PPM
from capgame.views.fault_place import FaultPlace
from capgame.views.forecast.view import ComingFault, ForecastView
from capgame.views.wording.cuts import FaultStart, timeline_labels
from capgame.views.wording.fault_places import fault_places, possible_places


def forecast_view(level: Level, now: int, seen_us: int = 0) -> ForecastView | None:
    """Return what the player knows at `now`, after seeing the night up to `seen_us` in an earlier attempt.

    None if that is nothing, and the level has no forecast.
    """
    view, schedule = _standing_view(player_knowledge(level, now, seen_us), current_wording())
    faults = schedule.at(now)
    if not (faults or level.forecast):
        return None
    legend = tr("forecast.replicas-legend") if any(fault.is_between_replicas for fault in faults) else ""
    return replace(view, faults=faults, legend=legend)


@cached_by_identity
def _standing_view(knowledge: Knowledge, _wording: Wording) -> tuple[ForecastView, FaultSchedule[ComingFault]]:
    """Return the part of the forecast that doesn't change with time, and the schedule of its faults."""
    level, forecast = knowledge.level, knowledge.forecast
    topology = build_topology(level)
    crowds, demand = tuple(forecast.crowds.items()), _describe_demand(level, forecast)
    view = ForecastView(
        level.duration_us, (), crowds, demand, is_only_told=not level.forecast, regions=(*topology.regions,)
    )
    return view, knowledge.faults.convert(lambda fault: coming_fault(fault, topology))


def coming_fault(fault: AnnouncedFault, topology: Topology) -> ComingFault:
    first = fault.variants[0]
    if not first.target:
        tag = fault_tag(first)
        return ComingFault(tag, tag, fault.begins, fault.ends, fault.certain, word=first.word, kind=first.spec.drawn_as)
    name = join_names(list(dict.fromkeys(_label(variant, topology) for variant in fault.variants)), "or")
    label, tag = (text if fault.certain else punctuate("{}?", text) for text in (name, fault_tag(first)))
    is_between_replicas = any(_is_between_replicas(variant, topology) for variant in fault.variants)
    return ComingFault(
        label,
        tag,
        fault.begins,
        fault.ends,
        fault.certain,
        is_between_replicas,
        word=first.word,
        name=name,
        flaps=all(variant.flap for variant in fault.variants),
        kind=first.spec.drawn_as,
        places=possible_places([_places(variant, topology) for variant in fault.variants]),
    )


def _places(fault: Fault, topology: Topology) -> tuple[FaultPlace, ...]:
    start = FaultStart(fault, fault.target, "")
    return fault_places(start, topology, timeline_labels([start], topology)[0])


def _is_between_replicas(fault: Fault, topology: Topology) -> bool:
    """Return whether it parts the replicas of every region from the others, and no customers."""
    cut = parse_cut(fault.target) if fault.cuts_links else None
    if not isinstance(cut, SymmetricCut) or has_placeholders(cut):
        return False
    return _splits_all(cut, topology) and _spares_customers(cut, topology)


def _splits_all(cut: SymmetricCut, topology: Topology) -> bool:
    shape = classify_cut(cut, topology)
    return shape.kind == "regions" and len(shape.sides) == len(topology.regions)


def _spares_customers(cut: SymmetricCut, topology: Topology) -> bool:
    return not any(end.startswith(CLIENT_PREFIX) for side in expand_sides(cut, topology) for end in side)


def _label(fault: Fault, topology: Topology) -> str:
    """The label of a cut says whether customers can cross it, because the response depends on that."""
    label = timeline_labels([FaultStart(fault, fault.target, "")], topology)[0]
    cut = parse_cut(fault.target) if fault.cuts_links else None
    if isinstance(cut, SymmetricCut) and not has_placeholders(cut) and _spares_customers(cut, topology):
        return tr("forecast.customers-cross", cut=label)
    return label


def _describe_demand(level: Level, forecast: Forecast) -> str:
    if not (requests := forecast.requests):
        return ""
    workload, shares = level.workload, {} if level.products else dict(level.workload.shares)
    if share_ppm := shares.get("reserve"):
        seats = workload.parameters["seats"] * (workload.parameters.get("events") or 1)
        return tr("forecast.for-seats", customers=_format_counts(requests, share_ppm), seats=seats)
    return ""


def _format_counts(counts: tuple[int, int], share_ppm: int) -> str:
    rounded = (int(float(f"{count * share_ppm / WHOLE_PPM:.2g}")) for count in counts)
    return "–".join(f"{count:,}" for count in dict.fromkeys(rounded))
