"""Any moment of a recording, as the screen shows it. Live is the last moment of a recording that still grows.

What a node holds is known from its clients alone, as of the last time that one of them read it: to ask it more often
would be a load that the plan does not have.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from capgame.nodes._faults import ENDED_BY, Damage, told
from capgame.nodes._network import storm_told
from capgame.nodes._recording import Message, Op, Recording
from capgame.nodes._services import SERVICES
from capgame.nodes._trail import shown
from capgame.nodes._workloads import WORKLOADS
from capgame.words import say

SECOND_US = 1_000_000
FLIGHT_US = 400_000  # a message is shown for so long, however fast it was
SAMPLE = 200  # messages of a tick that are looked at
EVENTS_MAX = 30


class Holding(NamedTuple):
    """What a node last told a client."""

    since: int = 0
    text: str = ""
    good: bool = True


class Event(NamedTuple):
    at: int
    kind: str  # "fault", "repair", "note" or "phase"
    sentence: str


class Moment(NamedTuple):
    at: int
    phase: str  # "start", "load", "rest", "final" or "over"
    damage: Damage
    holdings: dict[str, Holding]
    services: Sequence[str]  # that nodes have been seen to use
    flights: Sequence[Message]  # a sample of those that have just arrived
    events: Sequence[Event]  # the newest last
    storm: str
    asked: int  # operations
    ok: int
    failed: int  # or unknown
    messages: int  # between servers
    lost: int
    asked_rate: int  # in the last second
    message_rate: int


class Playback:
    def __init__(self, recording: Recording) -> None:
        self.recording = recording
        self._model = WORKLOADS[recording.plan.workload].model
        self._holdings: dict[str, list[Holding]] = {node: [Holding()] for node in recording.plan.nodes}
        self._answers = dict.fromkeys(recording.plan.nodes, 0)
        self._ok: list[int] = []  # when each such operation ended
        self._failed: list[int] = []
        self._added: list[tuple[int, int]] = [(0, 0)]  # when, and how much had been acknowledged by then
        self._taken = 0  # completed operations
        self._services: set[str] = set()
        self._sample = lru_cache(32)(self._read_sample)

    def moment(self, at: int) -> Moment:
        recording = self.recording
        for op in recording.completed[self._taken :]:
            if op.ask.f != "crash":  # a client's own, as planned
                self._take(op)
        self._taken = len(recording.completed)
        tick, before = recording.tick(at), recording.tick(at - SECOND_US)
        asked = bisect_right(recording.ops, at, key=lambda op: op.at)
        phases = [name for name, since in recording.phases.items() if since <= at]
        flights = self._flights(at)
        return Moment(
            at=at,
            phase="over" if recording.how and at >= recording.now else phases[-1] if phases else "start",
            damage=recording.damage(at),
            holdings={
                node: held[bisect_right(held, at, key=lambda it: it.since) - 1] for node, held in self._holdings.items()
            },
            services=[name for name in SERVICES if name in self._services],
            flights=flights,
            events=self._events(at),
            storm=storm_told(tick.storm) if tick.storm else "",
            asked=asked,
            ok=bisect_right(self._ok, at),
            failed=bisect_right(self._failed, at),
            messages=tick.servers,
            lost=tick.lost,
            asked_rate=asked - bisect_right(recording.ops, at - SECOND_US, key=lambda op: op.at),
            message_rate=(tick.servers - before.servers) * SECOND_US // max(1, tick.at - before.at),
        )

    def answers(self, since: int, until: int) -> tuple[int, int]:
        """How many operations succeeded in this time, and how many did not."""
        ok, failed = (bisect_left(ends, until) - bisect_left(ends, since) for ends in (self._ok, self._failed))
        return ok, failed

    def _take(self, op: Op) -> None:
        (self._ok if op.ok else self._failed).append(op.ended)
        self._answers[op.node] += op.ok
        if op.ok and op.ask.f in ("add", "broadcast"):
            self._added.append((op.ended, self._added[-1][1] + (op.ask.value if self._model == "pn-counter" else 1)))
        if (holding := self._holding(op)) is not None:
            self._holdings[op.node].append(holding)

    def _holding(self, op: Op) -> Holding | None:
        if not op.ok:
            return None if op.error == "precondition-failed" else Holding(op.ended, op.error, False)
        if self._model in ("set-full", "pn-counter"):
            if op.ask.f != "read":
                return None
            had = self._added[bisect_right(self._added, op.at, key=lambda added: added[0]) - 1][1]
            has = len(op.result) if self._model == "set-full" else op.result
            all_ = max(has, had) if self._model == "set-full" else had
            return Holding(op.ended, say("nodes.holds", has=has, all=all_), has == all_)
        if op.ask.key is not None:
            value = op.result[1] if op.ask.f == "cas" else op.result
            return Holding(op.ended, f"k{op.ask.key} = {shown(value, 10)}")
        return Holding(op.ended, say("nodes.answered", count=self._answers[op.node]))

    def _flights(self, at: int) -> list[Message]:
        ticks = self.recording.ticks
        first, last = (bisect_left(ticks, it, key=lambda tick: tick.at) for it in (at - FLIGHT_US, at))
        samples = (self._sample(place) for place in range(max(1, first), min(last + 1, len(ticks))))
        return [message for sample in samples for message in sample if at - FLIGHT_US < message.arrived <= at]

    def _read_sample(self, place: int) -> list[Message]:
        """Of one tick, a message for each link that had any; of very many messages, only some are looked at."""
        before, tick = self.recording.ticks[place - 1 : place + 1]
        recorded = sum(sign * (it.servers + it.clients - it.unrecorded) for sign, it in ((1, tick), (-1, before)))
        found = self.recording.messages(before.at + 1, tick.at, each=1 + max(0, recorded) // SAMPLE | 1)
        links = {(message.src, message.dest): message for message in found}
        self._services.update(dest for _, dest in links if dest in SERVICES)
        return list(links.values())

    def _events(self, at: int) -> list[Event]:
        recording = self.recording
        faults = [fault for fault in recording.faults if fault.at <= at][-EVENTS_MAX:]
        rests = say("nodes.event-rest") if WORKLOADS[recording.plan.workload].converges else say("nodes.event-drain")
        phases = {"load": say("nodes.event-load"), "rest": rests, "final": say("nodes.event-final")}
        events = [
            *(Event(since, "phase", phases[name]) for name, since in recording.phases.items()),
            *(
                Event(it.at, "fault" if it.kind in ENDED_BY else "repair", told(it, recording.plan.nodes))
                for it in faults
            ),
            *(Event(note.at, "note", note.sentence) for note in recording.notes),
        ]
        return sorted(event for event in events if event.at <= at)[-EVENTS_MAX:]
