"""Faults that are aimed at one message in flight. Three choices decide its fate: `Reach`, `Reboot` and `Sequel`.

A fault without a duration lasts until the caller ends it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from enum import Enum, auto

from capgame.sim.machine import DISK_SYNC_US
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.tools.soak.generation.recorder import Broadcast, next_millisecond
from capgame.tools.soak.generation.rng import CaseRng
from capgame.values.units import MILLISECOND_US

REBOOT_US = MILLISECOND_US  # so short that the node misses hardly any message
HANDLING_US = 3 * DISK_SYNC_US  # a handler may sync several times before its reply leaves
DELAYS_US = (20_000, 100_000, 250_000, 600_000)
# Two majorities may share a single node, so what a bare majority promised must survive a reboot. Independent choices
# would rarely test that.
BARE_MAJORITY_REBOOTS_PERCENT = 25


class Reach(Enum):
    """Who gets the message."""

    EVERYBODY = auto()
    NOBODY = auto()
    BARE_MAJORITY = auto()
    SOME = auto()


class Reboot(Enum):
    """Who loses power once the message has been answered."""

    NOBODY = auto()
    RECEIVERS = auto()
    SENDER = auto()
    EVERYBODY = auto()


class Sequel(Enum):
    """What happens to the sender next."""

    NOTHING = auto()
    CUT_OFF = auto()
    DELAYED = auto()
    PAUSED = auto()
    PARTITION = auto()


def aim_faults(rng: CaseRng, nodes: Sequence[str], message: Broadcast, now_us: int) -> list[Fault]:
    """Return the faults for a message that was sent at `now_us`."""
    if rng.chance(BARE_MAJORITY_REBOOTS_PERCENT):
        reach, reboot = Reach.BARE_MAJORITY, Reboot.RECEIVERS
    else:
        reach, reboot = rng.choice(list(Reach)), rng.choice((*Reboot, Reboot.NOBODY, Reboot.NOBODY))
    sequel = rng.choice((*Sequel, Sequel.NOTHING, Sequel.CUT_OFF))
    receivers = _draw_receivers(rng, reach, nodes, message)
    transit_us = max((message.arrivals_us[node] - now_us for node in receivers), default=0)
    answered_us = next_millisecond(now_us + 2 * transit_us + HANDLING_US)
    return [
        *_losses(message, receivers, now_us, lasting=rng.chance(40)),
        *_reboots(reboot, nodes, message, receivers, answered_us),
        *_sequel_faults(rng, sequel, nodes, message.source, next_millisecond(now_us), answered_us),
    ]


def reach_bare_majority(rng: CaseRng, nodes: Sequence[str], message: Broadcast, now_us: int) -> Iterator[Fault]:
    """Yield the cuts that keep a message from all but a random majority."""
    return _losses(message, _draw_receivers(rng, Reach.BARE_MAJORITY, nodes, message), now_us, lasting=False)


def isolation(node: str, nodes: Sequence[str], at: int) -> Fault:
    return Fault(at, FaultKind.CUT, f"{node} | {' '.join(_others(nodes, [node]))}")


def power_failure(nodes: Sequence[str], at: int) -> Fault:
    return Fault(at, FaultKind.CRASH, " ".join(nodes), REBOOT_US, (("disk", "lose"),))


def reboots_after_reply(message: Broadcast, nodes: Sequence[str]) -> Iterator[Fault]:
    """Yield a power failure for each of the nodes that gets the message, just after its reply has left."""
    for node, arrives_us in message.arrivals_us.items():
        if node in nodes:
            yield power_failure([node], next_millisecond(arrives_us + HANDLING_US))


def partition(rng: CaseRng, nodes: Sequence[str], at: int) -> Fault:
    """Return a cut between two sides. Sometimes a node is on neither, and still reaches both."""
    sided = rng.sample(nodes, len(nodes) - rng.chance(30))
    first = rng.sample(sided, rng.between(1, max(1, len(sided) // 2)))
    return Fault(at, FaultKind.CUT, f"{' '.join(first)} | {' '.join(_others(sided, first))}")


def _draw_receivers(rng: CaseRng, reach: Reach, nodes: Sequence[str], message: Broadcast) -> list[str]:
    targets = list(message.arrivals_us)
    counts = {
        Reach.EVERYBODY: len(targets),
        Reach.NOBODY: 0,
        Reach.BARE_MAJORITY: len(nodes) // 2,  # the sender counts itself
        Reach.SOME: rng.between(1, max(1, len(targets) - 1)),
    }
    return rng.sample(targets, counts[reach])


def _losses(message: Broadcast, receivers: Sequence[str], now_us: int, *, lasting: bool) -> Iterator[Fault]:
    missed = _others(list(message.arrivals_us), receivers)
    if missed and lasting:
        yield Fault(next_millisecond(now_us), FaultKind.CUT, f"{message.source} -/> {' '.join(missed)}")
        return
    by_arrival: dict[int, list[str]] = {}
    for node in missed:
        by_arrival.setdefault(next_millisecond(message.arrivals_us[node]) - MILLISECOND_US, []).append(node)
    for at, targets in by_arrival.items():
        yield Fault(at, FaultKind.CUT, f"{message.source} -/> {' '.join(targets)}", MILLISECOND_US)


def _reboots(
    reboot: Reboot, nodes: Sequence[str], message: Broadcast, receivers: Sequence[str], answered_us: int
) -> Iterator[Fault]:
    match reboot:
        case Reboot.RECEIVERS:
            yield from reboots_after_reply(message, receivers)
        case Reboot.SENDER:
            yield power_failure([message.source], answered_us)
        case Reboot.EVERYBODY:
            yield power_failure(nodes, answered_us)


def _sequel_faults(
    rng: CaseRng, sequel: Sequel, nodes: Sequence[str], sender: str, soon_us: int, answered_us: int
) -> Iterator[Fault]:
    others = " ".join(_others(nodes, [sender]))
    match sequel:
        case Sequel.CUT_OFF:
            yield isolation(sender, nodes, answered_us)
        case Sequel.DELAYED:
            options = (("delay", rng.choice(DELAYS_US)),)
            yield Fault(soon_us, FaultKind.LINK, f"{sender} -> {others}", answered_us + HANDLING_US - soon_us, options)
        case Sequel.PAUSED:
            yield Fault(soon_us, FaultKind.PAUSE, sender)
        case Sequel.PARTITION:
            yield partition(rng, nodes, rng.choice((soon_us, answered_us)))


def _others(nodes: Sequence[str], excluded: Sequence[str]) -> list[str]:
    return [node for node in nodes if node not in excluded]
