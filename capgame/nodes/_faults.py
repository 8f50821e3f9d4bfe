"""What can be done to a cluster, and how it stands after that. The runner, the verdict and the screen all go by this.

    cut      these nodes on one side, all others on the other     heal
    ring     each node reaches a majority, and no two the same    heal
    kill     SIGKILL; died: the program ended by itself           restart
    pause    SIGSTOP                                              resume
    slow     messages from and to these nodes take longer         hasten

A new cut replaces the one before it. Clients and services are never cut off.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import count
from typing import NamedTuple, Protocol

from capgame.nodes._plan import Plan
from capgame.sim.timeline import Draw, Streams, below
from capgame.words import say

SLOW_MS = 500
ENDED_BY = {
    "cut": "heal", "ring": "heal", "kill": "restart", "died": "restart", "pause": "resume", "slow": "hasten",
}  # fmt: skip
KINDS = (*ENDED_BY, *dict.fromkeys(ENDED_BY.values()))
NAMED_MAX = 5


class Fault(NamedTuple):
    at: int
    kind: str
    nodes: Sequence[str]  # of a ring, all of them in its order
    by_hand: bool = False
    aimed: bool = False  # at whichever node led just then


class Span(NamedTuple):
    """A fault, and when it was over."""

    fault: Fault
    until: int

    def holds(self, at: int) -> bool:
        return self.fault.at <= at < self.until


@dataclass(slots=True)
class Damage:
    """What is broken at one moment."""

    nodes: Sequence[str]
    cut: Fault | None = None
    unreachable: dict[str, frozenset[str]] = field(default_factory=dict)
    down: set[str] = field(default_factory=set)
    paused: set[str] = field(default_factory=set)
    slow: set[str] = field(default_factory=set)

    def apply(self, fault: Fault) -> None:
        named = set(fault.nodes)
        match fault.kind:
            case "cut" | "ring":
                self.cut, self.unreachable = fault, unreachable(fault, self.nodes)
            case "heal":
                self.cut, self.unreachable = None, {}
            case "kill" | "died":
                self.down |= named
                self.paused -= named
            case "restart":
                self.down -= named
            case "pause":
                self.paused |= named - self.down
            case "resume":
                self.paused -= named
            case "slow":
                self.slow |= named
            case "hasten":
                self.slow -= named

    def repairs(self) -> list[tuple[str, list[str]]]:
        """What would mend all of it."""
        hurt = (("resume", self.paused), ("hasten", self.slow), ("restart", self.down))
        mends = [(kind, [node for node in self.nodes if node in nodes]) for kind, nodes in hurt if nodes]
        return [("heal", []), *mends] if self.cut else mends


def unreachable(cut: Fault, nodes: Sequence[str]) -> dict[str, frozenset[str]]:
    """Whom each node does not hear."""
    if cut.kind == "cut":
        side = frozenset(cut.nodes)
        others = frozenset(nodes) - side
        return {node: others if node in side else side for node in nodes}
    ring, reach = cut.nodes, (len(cut.nodes) // 2 + 1) // 2
    return {
        node: frozenset(nodes) - {ring[(place + step) % len(ring)] for step in range(-reach, reach + 1)}
        for place, node in enumerate(ring)
    }


def spans(faults: Sequence[Fault], end: int) -> list[Span]:
    """Each fault with its end: the next cut ends a cut, and a repair ends a fault once it has reached all its nodes."""
    found = []
    for place, fault in enumerate(faults):
        if fault.kind in ENDED_BY:
            found.append(Span(fault, _until(fault, faults[place + 1 :], end)))
    return found


def _until(fault: Fault, later: Iterable[Fault], end: int) -> int:
    repair, left = ENDED_BY[fault.kind], set(fault.nodes)
    for other in later:
        if repair == "heal" and other.kind in ("heal", "cut", "ring"):
            return other.at
        if other.kind == repair and not (left := left - set(other.nodes)):
            return other.at
    return end


def told(fault: Fault, nodes: Sequence[str]) -> str:
    """A fault as a clause: "n1 is cut off from n0 and n2"."""
    named, count = names(fault.nodes), len(fault.nodes)
    return {
        "cut": say(
            "nodes.fault-cut", nodes=named, count=count, others=names([n for n in nodes if n not in fault.nodes])
        ),
        "ring": say("nodes.fault-ring"),
        "heal": say("nodes.fault-heal"),
        "kill": say("nodes.fault-kill", nodes=named, count=count),
        "died": say("nodes.fault-died", nodes=named),
        "restart": say("nodes.fault-restart", nodes=named, count=count),
        "pause": say("nodes.fault-pause", nodes=named, count=count),
        "resume": say("nodes.fault-resume", nodes=named, count=count),
        "slow": say("nodes.fault-slow", nodes=named, ms=SLOW_MS),
        "hasten": say("nodes.fault-hasten", nodes=named),
    }[fault.kind]


def names(nodes: Sequence[str]) -> str:
    """ "n0, n1 and n4"; of many, the first few and their number."""
    if len(nodes) > NAMED_MAX:
        return say("nodes.and-others", first=", ".join(nodes[:3]), count=len(nodes) - 3)
    return say("nodes.and", first=", ".join(nodes[:-1]), last=nodes[-1]) if len(nodes) > 1 else "".join(nodes)


# ── Who breaks what, and when. Each nemesis starts and stops its fault in turn, `--nemesis-interval` apart on average.
#
# A fault that meets no write proves nothing, and in Maelstrom a short test often has none at all. So here:
# 1. The first fault begins in the first quarter of the load, and is over while a quarter is left.
# 2. It hits the node that talks most with the others, if there clearly is one: a leader, a hub.
# 3. A fault lasts until some writes have been asked for.

WRITES_LEAST = 3
CLEARLY = 1.5  # times the messages of any other node


class Inflict(Protocol):
    def __call__(self, kind: str, nodes: Sequence[str], *, aimed: bool) -> None: ...


Busy = Callable[[], Mapping[str, int]]  # how many messages each node has had lately


async def nemesis(name: str, plan: Plan, inflict: Inflict, writes: Callable[[], int], busy: Busy) -> None:
    """Until it is cancelled. `writes` tells how many have been asked for."""
    draw, interval = Streams(plan.seed).draw(f"nemesis/{name}"), plan.nemesis_interval
    await asyncio.sleep(min(plan.time_limit, 4 * interval) * (0.15 + 0.1 * draw()))
    for turn in count():
        kind, nodes = _choose(name, sorted(plan.nodes, key=lambda _: draw()), draw, first=not turn)
        leader = [] if turn else _leader(plan.nodes, busy())
        before, lasts = writes(), interval * (0.5 + draw())
        inflict(kind, leader or nodes, aimed=bool(leader))
        await asyncio.sleep(lasts if turn else min(lasts, plan.time_limit / 2))
        while writes() < before + WRITES_LEAST and plan.rate:
            await asyncio.sleep(0.1)
        inflict(ENDED_BY[kind], [] if name == "partition" else leader or nodes, aimed=bool(leader))
        await asyncio.sleep(interval * (0.5 + draw()))


async def repeat(faults: Iterable[Fault], plan: Plan, inflict: Inflict, busy: Busy) -> None:
    """Recorded faults at their times. One that was aimed at the leader is again: elections go otherwise in each run."""
    now = asyncio.get_running_loop().time
    begun, hit = now(), dict[str, Sequence[str]]()
    for fault in faults:
        await asyncio.sleep(begun + fault.at / 1e6 - now())
        nodes = fault.nodes
        if fault.aimed and fault.kind in ENDED_BY:
            nodes = hit[ENDED_BY[fault.kind]] = _leader(plan.nodes, busy()) or nodes
        elif fault.aimed and nodes:
            nodes = hit.get(fault.kind, nodes)
        inflict(fault.kind, nodes, aimed=fault.aimed)


def _choose(name: str, shuffled: list[str], draw: Draw, *, first: bool) -> tuple[str, list[str]]:
    """One node, or a minority; a partition may also be of halves, or a ring of majorities."""
    size = len(shuffled)
    sizes = [1, max(1, (size - 1) // 3), size // 2] if name == "partition" else [1, max(1, (size - 1) // 2)]
    ring = name == "partition" and size > 3 and not first  # a ring parts nobody from everybody
    shape = below(draw, len(sizes) + ring)
    if shape == len(sizes):
        return "ring", shuffled
    return "cut" if name == "partition" else name, sorted(shuffled[: sizes[shape]], key=lambda node: (len(node), node))


def _leader(nodes: Sequence[str], busy: Mapping[str, int]) -> list[str]:
    """The one node, or none."""
    *others, most = sorted(nodes, key=lambda node: busy.get(node, 0))
    return [most] if others and busy.get(most, 0) > CLEARLY * busy.get(others[-1], 0) else []
