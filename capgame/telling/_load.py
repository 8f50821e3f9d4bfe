"""What keeps machines busy, in words: what customers send, who is resyncing, what a leader's load is made of."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from capgame.game.service import Service
from capgame.game.session import LOOK_US, Session
from capgame.sim.machine import Home, Queue
from capgame.sim.requests import Read, Write
from capgame.telling.shift_view import NodeView
from capgame.values.units import SECOND_US
from capgame.words import joined, listed, say

WINDOW_S = 2  # the door remembers longer, so that a retry is known by its first attempt
PARTS = ("trouble.load-new", "trouble.load-retries", "trouble.load-resyncs", "trouble.load-peers", "trouble.load-other")
NEW, RETRIES, RESYNCS, PEERS, OTHER = PARTS


def offered(session: Session, group: str) -> float:
    """Requests a second that a group sends now, to all products together."""
    steps = next(region.clients for region in session.level.cluster.regions if region.name == group)
    return [step.milli for step in steps if step.at <= session.now][-1] / 1000


def left_of(session: Session, group: str, percent: int) -> str:
    """What a group sends now, and what of that gets past a shed."""
    rate = offered(session, group)
    if not percent:
        return say("preview.shed-all-pass", rate=round(rate, 1))
    return say("preview.shed-leaves", group=group, rate=round(rate, 1), left=round(rate * (100 - percent) / 100, 1))


def resyncs(nodes: Sequence[NodeView]) -> str:
    """`n2 (43%) is resyncing. n3 and n4 are waiting for a resync slot.`; nothing, where none of them is."""
    behind = {node.name: node.resync for node in nodes if node.resync}
    going = [say("trouble.so-far", node=name, percent=one.percent) for name, one in behind.items() if not one.waits]
    waiting = [name for name, one in behind.items() if one.waits]
    return joined(
        say("trouble.resyncing", count=len(going), nodes=listed(going)) if going else "",
        say("trouble.resync-waiting", count=len(waiting), nodes=listed(waiting)) if waiting else "",
    )


def made_of(session: Session, service: Service, name: str) -> str:
    """`28 new requests, 61 retries and 40 for resyncs`, of all that comes to a leader's door in a second, let in or
    not. Nothing unless a probe has just looked at it and its machine has a limit."""
    machine, looked = service.cluster.machines[name], session.operator.effects.looks.get(name, -LOOK_US)
    limited = service.cluster.geography.capacity.service_us
    if session.now - looked >= LOOK_US or not limited or machine.queue is None or not machine.up:
        return ""
    if not service.snapshots()[name].leads:
        return ""
    work = _knocked(machine.queue, session.now - WINDOW_S * SECOND_US, service.setting.strategy.resync_work)
    rates = {part: round(weight / WINDOW_S) for part, weight in work.items()}
    # By the rate that the probe itself names, and only what began before it looked.
    jobs = (one for one in session.nemesis.active if one.fault.word == "load" and name in one.machines)
    rates[OTHER] = round(sum(int(one.fault.option("rate", 0)) for one in jobs if one.began <= looked) / 1000)
    return listed([say(part, count=rates[part]) for part in PARTS if rates.get(part)])


def _knocked(queue: Queue, since: int, resync_work: tuple[type, ...]) -> Counter[str]:
    """An attempt without an identity can't be told from a new request, here as at any server."""
    work: Counter[str] = Counter()
    asked: set[tuple[Home, int]] = set()  # only asked for membership
    for at, home, body, weight in queue.knocks:
        if isinstance(body, Read | Write):
            part = RETRIES if (home, body.identity) in asked else NEW
            asked.add((home, body.identity))
        else:
            part = RESYNCS if isinstance(body, resync_work) else PEERS
        work[part] += weight * (at > since)
    return work
