"""The faults that a test can inject, and the resulting state of the cluster.

    fault    effect                                               ended by
    cut      separates these nodes from all others                heal
    ring     each node reaches a different majority               heal
    kill     SIGKILL (`died`: the program exited by itself)       restart
    pause    SIGSTOP                                              resume
    slow     delays messages from and to these nodes              hasten

A new cut replaces the previous one. Clients and services are never cut off.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from capgame.i18n import tr

SLOW_DELAY_MS = 500
REPAIR_KINDS = {
    "cut": "heal", "ring": "heal", "kill": "restart", "died": "restart", "pause": "resume", "slow": "hasten",
}  # fmt: skip
EVENT_KINDS = (*REPAIR_KINDS, *dict.fromkeys(REPAIR_KINDS.values()))
MAX_LISTED_NODES = 5


class FaultEvent(NamedTuple):
    at: int
    kind: str
    nodes: Sequence[str]  # for a ring: all nodes, in ring order
    by_hand: bool = False
    aimed: bool = False  # it targeted the current leader


class FaultInterval(NamedTuple):
    """A fault and the time at which it ended."""

    fault: FaultEvent
    until: int

    def contains(self, at: int) -> bool:
        return self.fault.at <= at < self.until


@dataclass(slots=True)
class FaultState:
    """The faults that are in effect at one moment."""

    nodes: Sequence[str]
    cut: FaultEvent | None = None
    unreachable: dict[str, frozenset[str]] = field(default_factory=dict)
    down: set[str] = field(default_factory=set)
    paused: set[str] = field(default_factory=set)
    slow: set[str] = field(default_factory=set)

    def apply(self, fault: FaultEvent) -> None:
        targets = set(fault.nodes)
        match fault.kind:
            case "cut" | "ring":
                self.cut, self.unreachable = fault, unreachable_nodes(fault, self.nodes)
            case "heal":
                self.cut, self.unreachable = None, {}
            case "kill" | "died":
                self.down |= targets
                self.paused -= targets
            case "restart":
                self.down -= targets
            case "pause":
                self.paused |= targets - self.down
            case "resume":
                self.paused -= targets
            case "slow":
                self.slow |= targets
            case "hasten":
                self.slow -= targets

    def repairs(self) -> list[tuple[str, list[str]]]:
        """Return the (kind, nodes) events that would end every fault."""
        affected = (("resume", self.paused), ("hasten", self.slow), ("restart", self.down))
        events = [(kind, [node for node in self.nodes if node in nodes]) for kind, nodes in affected if nodes]
        return [("heal", []), *events] if self.cut else events


def unreachable_nodes(cut: FaultEvent, nodes: Sequence[str]) -> dict[str, frozenset[str]]:
    """Return, for each node, the nodes that a cut or ring separates it from."""
    if cut.kind == "cut":
        side = frozenset(cut.nodes)
        others = frozenset(nodes) - side
        return {node: others if node in side else side for node in nodes}
    ring, reach = cut.nodes, (len(cut.nodes) // 2 + 1) // 2
    return {
        node: frozenset(nodes) - {ring[(index + step) % len(ring)] for step in range(-reach, reach + 1)}
        for index, node in enumerate(ring)
    }


def fault_intervals(faults: Sequence[FaultEvent], end: int) -> list[FaultInterval]:
    """Pair each fault with its end time, which is `end` if it never ended.

    A cut ends at the next cut or heal. Any other fault ends once all of its nodes have been repaired.
    """
    intervals = []
    for index, fault in enumerate(faults):
        if fault.kind in REPAIR_KINDS:
            intervals.append(FaultInterval(fault, _end_time(fault, faults[index + 1 :], end)))
    return intervals


def _end_time(fault: FaultEvent, later: Iterable[FaultEvent], end: int) -> int:
    repair, remaining = REPAIR_KINDS[fault.kind], set(fault.nodes)
    for other in later:
        if repair == "heal" and other.kind in ("heal", "cut", "ring"):
            return other.at
        if other.kind == repair and not (remaining := remaining - set(other.nodes)):
            return other.at
    return end


def describe_fault_event(fault: FaultEvent, nodes: Sequence[str]) -> str:
    """Return a clause such as "n1 is cut off from n0 and n2"."""
    named, count = list_nodes(fault.nodes), len(fault.nodes)
    return {
        "cut": tr(
            "nodes.fault-cut", nodes=named, count=count, others=list_nodes([n for n in nodes if n not in fault.nodes])
        ),
        "ring": tr("nodes.fault-ring"),
        "heal": tr("nodes.fault-heal"),
        "kill": tr("nodes.fault-kill", nodes=named, count=count),
        "died": tr("nodes.fault-died", nodes=named),
        "restart": tr("nodes.fault-restart", nodes=named, count=count),
        "pause": tr("nodes.fault-pause", nodes=named, count=count),
        "resume": tr("nodes.fault-resume", nodes=named, count=count),
        "slow": tr("nodes.fault-slow", nodes=named, ms=SLOW_DELAY_MS),
        "hasten": tr("nodes.fault-hasten", nodes=named),
    }[fault.kind]


def list_nodes(nodes: Sequence[str]) -> str:
    """Return "n0, n1 and n4", or for a long list its first three names and a count of the rest."""
    if len(nodes) > MAX_LISTED_NODES:
        return tr("nodes.and-others", first=", ".join(nodes[:3]), count=len(nodes) - 3)
    return tr("nodes.and", first=", ".join(nodes[:-1]), last=nodes[-1]) if len(nodes) > 1 else "".join(nodes)
