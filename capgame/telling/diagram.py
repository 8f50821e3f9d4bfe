"""What became of one operation, step by step: who asked whom, which copies had the write, and what doomed it.

A run that is over is played twice more: once for its history, which says what to look for, and once with somebody who
looks: at the messages between nodes that speak of the keys in question, and at what every copy has of them.

Rules:
1. Who looks changes nothing: watchers only hear, and copies are read without a message.
2. A copy is looked at every `LOOK_US`, so an instant at which it lost something is right to that. It is looked at too
   whenever one of the operations is asked or answered: their order is what is told.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from capgame.checkers.durability import stored
from capgame.game.headless import Hook
from capgame.game.service import Service
from capgame.game.session import Session
from capgame.history.operation import Operation
from capgame.sim.network import Flight
from capgame.strategies.strategy import Strategy
from capgame.values.units import SECOND_US

LOOK_US = SECOND_US // 10
UNTIL_HEARD_US = SECOND_US // 2  # after an answer, other copies may still be told
TAKES = ("remove", "cancel")  # what these write is that something is not there any more
TELLS = (
    "write",
    "cas",
    "post",
    "set-acl",
    "add",
    "remove",
    "reserve",
    "cancel",
)  # updates that a copy can be asked for


@dataclass(slots=True)
class Trail:
    """What was seen of one operation: messages between nodes that spoke of its key, and who had what it wrote."""

    operation: Operation
    flights: list[Flight] = field(default_factory=list)
    had: list[tuple[int, tuple[str, ...]]] = field(default_factory=list)  # from when on, which copies; as they changed

    def holders(self, at: int) -> tuple[str, ...]:
        place = bisect_right(self.had, at, key=lambda change: change[0])
        return self.had[place - 1][1] if place else ()

    @property
    def lost_at(self) -> int | None:
        """When the last copy that had it did so no more; None while one has."""
        if not self.had or self.had[-1][1]:
            return None
        return self.had[-1][0]


class Watch:
    """Looks for the trails of some operations, in a run that is the same as the one they are from."""

    def __init__(self, operations: Iterable[Operation], product: int, duration_us: int) -> None:
        self.trails = {op.id: Trail(op) for op in operations}
        self._product, self._until = product, duration_us
        self._updates = [trail for trail in self.trails.values() if trail.operation.f in TELLS]

    def hooks(self) -> list[tuple[int, Hook]]:
        """When it has to be called with the session."""
        if not self.trails:
            return []
        first = min((trail.operation.at for trail in self._updates), default=self._until)
        looks = range(first - first % LOOK_US, self._until + 1, LOOK_US)
        asked = {at for op in (trail.operation for trail in self.trails.values()) for at in (op.at, op.ended) if at}
        return [(0, self._listen), *((at, self.look) for at in sorted({*looks, *asked}) if 0 < at <= self._until)]

    def _listen(self, session: Session) -> None:
        service = session.services[self._product]
        machines = service.cluster.machines
        for (source, target), link in service.cluster.network.links.items():
            if source in machines and target in machines:
                link.watcher = partial(self._hear, link.watcher)

    def _hear(self, others: Any, flight: Flight) -> None:
        if others is not None:
            others(flight)
        for trail in self.trails.values():
            op = trail.operation
            ends = op.at + SECOND_US if op.ended is None else op.ended + UNTIL_HEARD_US
            if op.at <= flight[2] <= ends and speaks_of(flight[6], op.key):
                trail.flights.append(flight)

    def look(self, session: Session) -> None:
        service = session.services[self._product]
        for trail in self._updates:
            if trail.operation.at <= session.now:
                holders = _holders(service, trail.operation)
                if holders != (trail.had[-1][1] if trail.had else ()):
                    trail.had.append((session.now, holders))


def _holders(service: Service, op: Operation) -> tuple[str, ...]:
    found = []
    for name in service.cluster.copies:
        node = service.cluster.machines[name].node
        if isinstance(node, Strategy) and _has(node, op):
            found.append(name)
    return tuple(found)


def _has(node: Strategy, op: Operation) -> bool:
    keys: Sequence[str] = node.sequential.keys(op.f, op.key, op.value)
    state, value = node.copy_of(keys[0]), stored(op)
    if state is None:
        return False
    if isinstance(state, tuple):
        return (value in state) is (op.f not in TAKES)
    return bool(state == value)


def speaks_of(body: Any, key: str) -> bool:
    """Whether a message names a key, however deep."""
    if isinstance(body, str):
        return body == key or body.endswith(f".{key}")
    return isinstance(body, tuple) and any(speaks_of(part, key) for part in body)


# ── A cause's story as a sequence diagram: steps, lifelines, and the messages between them (`story.py` tells it).


@dataclass(frozen=True, slots=True)
class Step:
    """Something that happened. `touched`: whom it went through, in order, by their lines."""

    at_us: int
    kind: str  # "fault", "move", "takes over", "ok", "missed", "wrong", "lost"
    sentence: str
    touched: tuple[str, ...] = ()
    label: str = ""  # a few cells: "w v163"
    move: str = ""  # of the player's, that it tells of


@dataclass(frozen=True, slots=True)
class Hop:
    """A message between nodes that belongs to a step."""

    step: int
    source: str
    target: str
    lost: bool


@dataclass(frozen=True, slots=True)
class Line:
    """A node or a customer. `has`: whether the node has what was written, after each step."""

    name: str
    node: bool
    has: tuple[bool, ...] = ()


@dataclass(frozen=True, slots=True)
class SequenceView:
    charged: bool
    key: str
    steps: tuple[Step, ...]
    lines: tuple[Line, ...]
    hops: tuple[Hop, ...]
    wall: tuple[int, int | None] | None = None  # the steps from which and up to which a fault of theirs held


def instants(steps: Sequence[Step]) -> list[str]:
    """When each step was, in seconds, with as many decimals as tell one from another: `12.41`, `12.43`."""
    exact = [f"{step.at_us // SECOND_US}.{step.at_us % SECOND_US:06d}" for step in steps]
    for cut in range(5, 0, -1):
        if len({said[:-cut] for said in exact}) == len(set(exact)):
            return [said[:-cut] for said in exact]
    return exact


@dataclass(frozen=True, slots=True)
class SequencesView:
    """For the wrong answers by kind, for the others in the order of the result's causes."""

    wrong: Mapping[str, SequenceView]
    unserved: tuple[SequenceView | None, ...]
