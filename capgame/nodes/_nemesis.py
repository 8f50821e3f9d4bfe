"""Who breaks what, and when. Each nemesis starts and stops its fault in turn, `--nemesis-interval` apart on average.

A fault that meets no write proves nothing, and in Maelstrom a short test often has none at all. So here:
1. The first fault begins in the first quarter of the load, and is over while a quarter is left.
2. It hits the node that talks most with the others, if there clearly is one: a leader, a hub.
3. A fault lasts until some writes have been asked for.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping, Sequence
from itertools import count

from capgame.nodes._faults import ENDED_BY
from capgame.nodes._plan import Plan
from capgame.sim.streams import Draw, Streams, below

WRITES_LEAST = 3
CLEARLY = 1.5  # times the messages of any other node


async def nemesis(
    name: str, plan: Plan, inflict: Callable[[str, Sequence[str]], None], writes: Callable[[], int],
    busy: Callable[[], Mapping[str, int]],
) -> None:  # fmt: skip
    """Until it is cancelled. `writes` tells how many have been asked for, `busy` how many messages each node had."""
    draw, interval = Streams(plan.seed).draw(f"nemesis/{name}"), plan.nemesis_interval
    await asyncio.sleep(min(plan.time_limit, 4 * interval) * (0.15 + 0.1 * draw()))
    for turn in count():
        kind, nodes = _choose(name, sorted(plan.nodes, key=lambda _: draw()), draw, first=not turn)
        if not turn and (leader := _busiest(plan.nodes, busy())):
            nodes = [leader]
        before, lasts = writes(), interval * (0.5 + draw())
        inflict(kind, nodes)
        await asyncio.sleep(lasts if turn else min(lasts, plan.time_limit / 2))
        while writes() < before + WRITES_LEAST and plan.rate:
            await asyncio.sleep(0.1)
        inflict(ENDED_BY[kind], [] if name == "partition" else nodes)
        await asyncio.sleep(interval * (0.5 + draw()))


def _choose(name: str, shuffled: list[str], draw: Draw, *, first: bool) -> tuple[str, list[str]]:
    """One node, or a minority; a partition may also be of halves, or a ring of majorities."""
    size = len(shuffled)
    sizes = [1, max(1, (size - 1) // 3), size // 2] if name == "partition" else [1, max(1, (size - 1) // 2)]
    ring = name == "partition" and size > 3 and not first  # a ring parts nobody from everybody
    shape = below(draw, len(sizes) + ring)
    if shape == len(sizes):
        return "ring", shuffled
    return "cut" if name == "partition" else name, sorted(shuffled[: sizes[shape]], key=lambda node: (len(node), node))


def _busiest(nodes: Sequence[str], busy: Mapping[str, int]) -> str:
    *others, most = sorted(nodes, key=lambda node: busy.get(node, 0))

    return most if others and busy.get(most, 0) > CLEARLY * busy.get(others[-1], 0) else ""
