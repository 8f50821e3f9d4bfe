"""Who breaks what, and when. Each nemesis starts and stops its fault in turn, `--nemesis-interval` apart on average.

A fault that meets no write proves nothing, and in Maelstrom a short test often has none at all. So here:
1. The first fault begins in the first quarter of the load, and is over while a quarter is left.
2. It hits the node that talks most with the others, if there clearly is one: a leader, a hub.
3. A fault lasts until some writes have been asked for.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import count
from typing import Protocol

from capgame.nodes._faults import ENDED_BY, Fault
from capgame.nodes._plan import Plan
from capgame.sim.streams import Draw, Streams, below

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
