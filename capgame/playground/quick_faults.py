"""Faults that one click or key starts now and another ends: what a place on the map offers, and the edit for it."""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import dataclass

from capgame.i18n import join_names, tr
from capgame.playground.fault_list import add_fault, raw_faults, replace_fault
from capgame.playground.state import PlaygroundState
from capgame.sim.nemesis.descriptions import fault_label
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.runner import ActiveFault
from capgame.values.units import format_duration


@dataclass(frozen=True, slots=True)
class StartFault:
    """Starts a fault that lasts until it is ended."""

    kind: str
    target: str


@dataclass(frozen=True, slots=True)
class EndFaults:
    faults: tuple[ActiveFault, ...]


FaultChange = StartFault | EndFaults


def apply_change(text: str, change: FaultChange, at: int) -> str:
    """Return the level's text with a fault that starts at `at`, or with faults that end then.

    The text is unchanged if the level already starts that fault then, as after a double click.
    """
    faults = PlaygroundState(text).config.level.faults
    if isinstance(change, StartFault):
        if Fault(at, change.kind, change.target) in faults:
            return text
        return add_fault(text, {"at": format_duration(at), change.kind: change.target})
    ending = [active.fault for active in change.faults]
    for index, fault in enumerate(faults):
        if fault in ending and (fault.for_us is None or fault.at + fault.for_us > at):
            keys = {name: value for name, value in raw_faults(text)[index].items() if name != "for"}
            text = replace_fault(text, index, {"at": keys["at"], "for": format_duration(at - fault.at), **keys})
    return text


def describe_change(change: FaultChange) -> str:
    """Return what the change would do: `cut us | eu`, `end: n3 down`."""
    if isinstance(change, StartFault):
        first, _, second = change.target.partition(" | ")
        return tr("playground.would-cut", first=first, second=second)
    return tr(
        "playground.would-end",
        faults=join_names([fault_label(active.fault, active.target) for active in change.faults]),
    )


def toggle_partition(topology: Topology, active: Sequence[ActiveFault]) -> FaultChange | None:
    """Heal all cuts; without any, cut off the last region, or a minority of the only one. None for a single node."""
    if cuts := tuple(fault for fault in active if fault.fault.cuts_links):
        return EndFaults(cuts)
    *others, last = topology.regions
    if others:
        return StartFault(FaultKind.CUT.value, f"{last} | {' '.join(others)}")
    minority = topology.nodes[-max(1, (len(topology.nodes) - 1) // 2) :]
    return StartFault(FaultKind.CUT.value, f"{' '.join(minority)} | *") if len(topology.nodes) > 1 else None


def change_for_click(kind: str, name: str, active: Sequence[ActiveFault]) -> FaultChange | None:
    """Return what a click on a `link`, a `border` between regions or a `cut` does; None for any other target."""
    if kind == "cut":
        ending = tuple(fault for fault in active if fault.pairs and fault.target == name)
        return EndFaults(ending) if ending else None
    if kind not in ("link", "border"):
        return None
    first, _, second = name.partition(" | ")
    ending = tuple(fault for fault in active if _separates(fault, first, second))
    return EndFaults(ending) if ending else StartFault(FaultKind.CUT.value, name)


def faults_on_node(node: str, active: Sequence[ActiveFault]) -> list[ActiveFault]:
    """Return the faults of the node's machine, and those of any of its links."""
    return [fault for fault in active if node in fault.machines or any(node in pair for pair in fault.pairs)]


def faults_to_start(node: str, active: Sequence[ActiveFault], kinds: Container[str]) -> list[StartFault]:
    """Return the faults without options that would change something for this node."""
    offers = [StartFault(FaultKind.CUT.value, f"{node} | *")]
    if not any(node in fault.crashed_nodes for fault in active):
        offers.append(StartFault(FaultKind.CRASH.value, node))
    if not any(node in fault.stopped_nodes for fault in active):
        offers.append(StartFault(FaultKind.PAUSE.value, node))
        offers.append(StartFault(FaultKind.TIME_OUT.value, node))
    begun = [StartFault(fault.fault.word, fault.target) for fault in active]
    return [offer for offer in offers if offer.kind in kinds and offer not in begun]


def _separates(fault: ActiveFault, first: str, second: str) -> bool:
    """Return whether a cut runs between two nodes, or between two whole regions."""
    if (first, second) in fault.cut_links or (second, first) in fault.cut_links:
        return True
    if not fault.cut_links or fault.shape is None:
        return False
    sides = [[name in side for side in fault.shape.sides] for name in (first, second)]
    return fault.shape.kind == "regions" and all(map(any, sides)) and sides[0] != sides[1]
