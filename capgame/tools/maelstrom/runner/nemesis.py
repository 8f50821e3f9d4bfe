"""Schedules faults. Each nemesis alternately starts and ends its fault, `--nemesis-interval` apart on average.

A fault that overlaps no write tests nothing, and a short Maelstrom test often has no fault at all. So here:

1. The first fault starts in the first quarter of the load, and is scheduled to end before the last quarter.
2. It hits the node with clearly the most traffic, if there is one; this is usually a leader or hub.
3. Every fault lasts until a few writes have been requested.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import count
from typing import Protocol

from capgame.sim.rng import RandomStreams, UniformSource, random_below
from capgame.tools.maelstrom.faults import REPAIR_KINDS, FaultEvent
from capgame.tools.maelstrom.plan import MaelstromPlan

MIN_WRITES_PER_FAULT = 3
LEADER_TRAFFIC_RATIO = 1.5  # a leader has this many times the messages of any other node


class InjectFault(Protocol):
    def __call__(self, kind: str, nodes: Sequence[str], *, aimed: bool) -> None: ...


RecentTraffic = Callable[[], Mapping[str, int]]  # returns each node's recent message count


async def run_nemesis(
    name: str, plan: MaelstromPlan, inject: InjectFault, writes: Callable[[], int], traffic: RecentTraffic
) -> None:
    """Inject faults until cancelled. `writes` returns the number of writes requested so far."""
    draw, interval = RandomStreams(plan.seed).draw(f"nemesis/{name}"), plan.nemesis_interval
    await asyncio.sleep(min(plan.time_limit, 4 * interval) * (0.15 + 0.1 * draw()))
    for cycle in count():
        kind, nodes = _choose_fault(name, sorted(plan.nodes, key=lambda _: draw()), draw, first=not cycle)
        leader = [] if cycle else _guess_leader(plan.nodes, traffic())
        writes_before, duration_s = writes(), interval * (0.5 + draw())
        inject(kind, leader or nodes, aimed=bool(leader))
        await asyncio.sleep(duration_s if cycle else min(duration_s, plan.time_limit / 2))
        while writes() < writes_before + MIN_WRITES_PER_FAULT and plan.rate:
            await asyncio.sleep(0.1)
        inject(REPAIR_KINDS[kind], [] if name == "partition" else leader or nodes, aimed=bool(leader))
        await asyncio.sleep(interval * (0.5 + draw()))


async def replay_faults(
    faults: Iterable[FaultEvent], plan: MaelstromPlan, inject: InjectFault, traffic: RecentTraffic
) -> None:
    """Inject recorded faults at their times. One that hit the leader hits this run's leader, as elections differ."""
    now = asyncio.get_running_loop().time
    started, retargeted = now(), dict[str, Sequence[str]]()
    for fault in faults:
        await asyncio.sleep(started + fault.at / 1e6 - now())
        nodes = fault.nodes
        if fault.aimed and fault.kind in REPAIR_KINDS:
            nodes = retargeted[REPAIR_KINDS[fault.kind]] = _guess_leader(plan.nodes, traffic()) or nodes
        elif fault.aimed and nodes:
            nodes = retargeted.get(fault.kind, nodes)
        inject(fault.kind, nodes, aimed=fault.aimed)


def _choose_fault(name: str, shuffled: list[str], draw: UniformSource, *, first: bool) -> tuple[str, list[str]]:
    """Return a (kind, nodes) for one node or a minority. A partition may also be halves or a ring of majorities."""
    size = len(shuffled)
    sizes = [1, max(1, (size - 1) // 3), size // 2] if name == "partition" else [1, max(1, (size - 1) // 2)]
    ring = name == "partition" and size > 3 and not first  # not first, because a ring isolates no node
    shape = random_below(draw, len(sizes) + ring)
    if shape == len(sizes):
        return "ring", shuffled
    return "cut" if name == "partition" else name, sorted(shuffled[: sizes[shape]], key=lambda node: (len(node), node))


def _guess_leader(nodes: Sequence[str], traffic: Mapping[str, int]) -> list[str]:
    """Return a list with the node that has clearly the most traffic, or an empty list."""
    *others, busiest = sorted(nodes, key=lambda node: traffic.get(node, 0))
    return [busiest] if others and traffic.get(busiest, 0) > LEADER_TRAFFIC_RATIO * traffic.get(others[-1], 0) else []
