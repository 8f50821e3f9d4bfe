"""Listing, moving and removing the faults of the playground's level."""

from __future__ import annotations

from dataclasses import replace

from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.playground import fault_list
from capgame.playground.fault_list import raw_faults, replace_fault
from capgame.playground.message_edits import is_ambiguous
from capgame.sim.nemesis.descriptions import fault_label, fault_tag
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FAULTS
from capgame.tui.shift.markers import MARKER_SUGGESTIONS
from capgame.values.units import SECOND_US, format_clock, format_duration
from capgame.views.shift.view import Headline
from capgame.views.timeline.view import PlannedFault
from capgame.views.wording.cuts import FaultStart
from capgame.views.wording.fault_places import fault_places


def timeline_faults(level: Level, selected: int | None) -> tuple[PlannedFault, ...]:
    """Return the level's faults for the timeline, in file order."""
    topology = level.cluster.topology
    planned = []
    for index, fault in enumerate(level.faults):
        label = fault_label(fault)
        places = fault_places(FaultStart(fault, fault.target, topology.nodes[0]), topology, label)
        ends = _end_time_us(fault)
        is_selected = index == selected
        planned.append(PlannedFault(label, fault.at, ends, is_selected, fault_tag(fault), fault.spec.drawn_as, places))
    return tuple(planned)


def _end_time_us(fault: Fault) -> int | None:
    if fault.for_us is None and FAULTS[fault.word].lasts:
        return None
    return fault.at + (fault.for_us or 0)


def selected_fault_banner(fault: PlannedFault) -> Headline:
    """Describe the selected fault and the keys that edit it."""
    return Headline(fault.label.upper(), "you", _describe_period(fault), MARKER_SUGGESTIONS)


def _describe_period(fault: PlannedFault) -> str:
    begins = format_clock(fault.begins)
    if fault.ends is None:
        return tr("sandbox.from-on", begins=begins)
    if fault.ends == fault.begins:
        return tr("sandbox.instant", begins=begins)
    ends = format_clock(fault.ends)
    if ends == begins:  # the clock shows only tenths
        return tr("sandbox.briefly", begins=begins, duration=format_duration(fault.ends - fault.begins))
    return tr("sandbox.from-to", begins=begins, ends=ends)


def adjacent_fault(level: Level, selected: int | None, delta: int) -> int | None:
    """Return the index of the next or previous fault in time; None after the last one."""
    order: list[int | None] = [None, *sorted(range(len(level.faults)), key=lambda index: level.faults[index].at)]
    return order[(order.index(selected if selected in order else None) + delta) % len(order)]


def with_moved_fault(level: Level, index: int, by_us: int) -> Level:
    faults = list(level.faults)
    faults[index] = replace(faults[index], at=max(0, min(level.duration_us - SECOND_US, faults[index].at + by_us)))
    return replace(level, faults=tuple(faults))


def move_fault(text: str, level: Level, index: int, by_us: int) -> tuple[str, int]:
    """Return the level's text with a fault moved, and the earliest time that this affects."""
    old_us = level.faults[index].at
    at = with_moved_fault(level, index, by_us).faults[index].at
    while at != old_us and is_ambiguous(level, index, at):
        at += SECOND_US // 2
    return replace_fault(text, index, {**raw_faults(text)[index], "at": format_duration(at)}), min(old_us, at)


def remove_fault(text: str, level: Level, index: int) -> tuple[str, int]:
    """Return the level's text without a fault, and the earliest time that this affects."""
    return fault_list.remove_fault(text, index, [fault.at for fault in level.faults]), level.faults[index].at
