"""What happens in a run that the operator may be notified of. `views/shift/pager.py` puts the events into words.

An event records the facts as they were at its time `at`. Events are compared by identity.
"""

from __future__ import annotations

from bisect import insort
from dataclasses import dataclass, field, replace

from capgame.checkers.anomaly import Anomaly
from capgame.sim.moves import Move
from capgame.sim.nemesis.runner import ActiveFault

MAX_EVENTS = 200


@dataclass(frozen=True, slots=True, eq=False)
class Event:
    at: int
    product: str = field(default="", kw_only=True)  # set if it concerns one of several products


@dataclass(frozen=True, slots=True, eq=False)
class PageRang(Event):
    """One line of a page: the text in the level file, or the fault that it reports if the author wrote none."""

    line: str | ActiveFault


@dataclass(frozen=True, slots=True, eq=False)
class FaultsDiscovered(Event):
    """Monitoring has found faults that were hidden."""

    faults: tuple[ActiveFault, ...]


@dataclass(frozen=True, slots=True, eq=False)
class FaultRejected(Event):
    fault: ActiveFault


@dataclass(frozen=True, slots=True, eq=False)
class FaultEnded(Event):
    """A known fault is over. Its `machines` are only those that have really recovered."""

    fault: ActiveFault
    still_cut: bool  # another known cut still blocks its links


@dataclass(frozen=True, slots=True, eq=False)
class NodeBooted(Event):
    """A restarted node has finished replaying its log."""

    node: str


@dataclass(frozen=True, slots=True, eq=False)
class LeaderChanged(Event):
    node: str
    epoch: int
    epoch_word: str  # the strategy's term for it
    by_script: bool  # a scripted `transfer` caused it


@dataclass(frozen=True, slots=True, eq=False)
class MoveCompleted(Event):
    move: Move
    report: str  # from the move's handler or the strategy
    unreachable: tuple[str, ...] = ()  # for a repair: the peers that it is known not to reach
    is_isolated: bool = False  # that is all of them


@dataclass(frozen=True, slots=True, eq=False)
class MoveFailed(Event):
    text: str
    why: str


@dataclass(frozen=True, slots=True, eq=False)
class ConsoleReport(Event):
    """A late result of a move, as a node, a probe or the move's tracker reported it."""

    text: str


@dataclass(frozen=True, slots=True, eq=False)
class RequestFailed(Event):
    """A group received an error for the first time."""

    group: str
    error: str


@dataclass(frozen=True, slots=True, eq=False)
class AnomalyCharged(Event):
    """A group got its first wrong answer of a kind."""

    anomaly: Anomaly


@dataclass(frozen=True, slots=True, eq=False)
class Notice(Event):
    """A finished line from outside the engine. `PagerLine` describes the fields."""

    kind: str
    text: str
    anomaly: Anomaly | None = None
    why: str = ""


class EventLog:
    """The latest `MAX_EVENTS` events, sorted by time."""

    def __init__(self) -> None:
        self.events: list[Event] = []
        self._product = ""
        self._keys: set[str] = set()

    def emit(self, event: Event) -> None:
        insort(self.events, replace(event, product=self._product) if self._product else event, key=lambda e: e.at)
        del self.events[:-MAX_EVENTS]

    def is_first(self, key: str) -> bool:
        """Return whether this is the first call with `key`. Repeated events show up in the counters instead."""
        is_new = key not in self._keys
        self._keys.add(key)
        return is_new

    def of(self, product: str) -> EventLog:
        """Return a log that shares these events, and marks those that it emits as a product's."""
        log = EventLog()
        log.events, log._product = self.events, product
        return log

    def say(self, at: int, kind: str, text: str) -> None:
        """Add a `Notice` with this text."""
        self.emit(Notice(at, kind, text))
