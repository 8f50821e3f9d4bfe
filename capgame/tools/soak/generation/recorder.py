"""A run that is scripted while it plays, so that faults can be timed by its messages. The script is a case."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import NamedTuple

from capgame.checkers.history.operation import Operation
from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.level import Level
from capgame.levels.sections.requests import ManualRequest
from capgame.sim.nemesis.faults import Fault
from capgame.sim.network import MessageInFlight
from capgame.sim.stepped import run_stepped
from capgame.sim.stream import StreamSegment
from capgame.values.units import MILLISECOND_US


class Broadcast(NamedTuple):
    """The copies of one message from a node to others."""

    kind: type
    source: str
    arrivals_us: dict[str, int]  # by target


class CaseRecorder:
    """Plays a level without traffic or faults, and collects the requests and faults that are added on the way."""

    def __init__(self, setup: Level) -> None:
        self.sent: Counter[type] = Counter()  # the messages between nodes so far, except replies
        self._setup = setup
        self._requests: list[ManualRequest] = []
        self._faults: list[Fault] = []
        self._flights: deque[MessageInFlight] = deque()  # sent at the current instant
        self.session = self._start_session()

    def _start_session(self) -> Session:
        session = Session(configure_run(self._setup), traced=False)
        session.service.requests.traces_paths = False
        machines = session.cluster.machines
        for (source, target), link in session.cluster.network.links.items():
            if source in machines and target in machines:
                link.watcher = self._on_flight
        for index, request in enumerate(self._requests):
            session.service.requests.schedule(index, request)
        for fault in self._faults:
            session.nemesis.add(fault)
        return session

    def rewind(self, to_us: int) -> None:
        """Replace `session` with a new one that has played the script until `to_us`."""
        self.close()
        self.sent.clear()
        self.session = self._start_session()
        self.wait(to_us)

    def close(self) -> None:
        self.session.close()

    @property
    def soon(self) -> int:
        """The next whole millisecond, which is the earliest time for a request or fault."""
        return next_millisecond(self.session.now)

    def case(self, tail_us: int) -> Level:
        """Return what was added as a level that ends `tail_us` after the last of it."""
        faults = tuple(sorted(self._faults, key=lambda fault: fault.at))
        requests = tuple(sorted(self._requests, key=lambda request: request.at))
        ends = (*(fault.at + (fault.for_us or 0) for fault in faults), *(request.at for request in requests))
        return replace(self._setup, faults=faults, requests=requests, duration_us=max((self.soon, *ends)) + tail_us)

    def add_request(self, request: ManualRequest) -> None:
        self.session.service.requests.schedule(len(self._requests), request)
        self._requests.append(request)

    def add_fault(self, fault: Fault) -> None:
        self.session.nemesis.add(fault)
        self._faults.append(fault)

    def end_faults(self) -> None:
        """End the faults that were added without a duration."""
        self.wait(max((0, *(fault.at - self.session.now for fault in self._faults))))
        for active in self.session.nemesis.active:
            if active.fault.is_permanent:
                self.session.nemesis.end_early(active, self.soon)
        self._faults = [
            replace(fault, for_us=self.soon - fault.at) if fault.is_permanent else fault for fault in self._faults
        ]

    def wait(self, duration_us: int) -> None:
        run_stepped(self.session.timeline.advance(self.session.now + duration_us))

    def wait_for_answer(self, limit_us: int) -> Operation:
        """Return the last request's operation once it has completed, or as it is after `limit_us`."""
        operations = self.session.judge.history.operations
        self.wait(max(0, self._requests[-1].at - self.session.now))
        operation = next(op for op in reversed(operations) if not op.part_of)
        self._wait_until(lambda: operation.completion is not None, limit_us)
        return operation

    def wait_for_broadcast(self, is_wanted: Callable[[type], bool], limit_us: int) -> Broadcast | None:
        """Stop at the instant when a node sends a message of a wanted type. Return None after `limit_us`."""
        wanted: list[Broadcast] = []

        def is_sent() -> bool:
            wanted.extend(broadcast for broadcast in _broadcasts(self._flights) if is_wanted(broadcast.kind))
            return bool(wanted)

        self._wait_until(is_sent, limit_us)
        return wanted[0] if wanted else None

    def _wait_until(self, condition: Callable[[], bool], limit_us: int) -> None:
        timeline = self.session.timeline
        until = timeline.now + limit_us
        self._flights.clear()
        while not condition() and timeline.now < until:
            self._flights.clear()
            run_stepped(timeline.advance(min(until, timeline.heap[0][0])))

    def _on_flight(self, flight: MessageInFlight) -> None:
        _, _, _, _, lost, call_id, body = flight
        if call_id >= 0 and not lost:
            self.sent[_kind(body)] += 1
            self._flights.append(flight)


def next_millisecond(at_us: int) -> int:
    return (at_us // MILLISECOND_US + 1) * MILLISECOND_US


def _broadcasts(flights: Sequence[MessageInFlight]) -> list[Broadcast]:
    arrivals: dict[tuple[type, str], dict[str, int]] = {}
    for source, target, _, arrives_us, _, _, body in flights:
        arrivals.setdefault((_kind(body), source), {})[target] = arrives_us
    return [Broadcast(kind, source, arrivals_us) for (kind, source), arrivals_us in arrivals.items()]


def _kind(body: object) -> type:
    return type(body.body if isinstance(body, StreamSegment) else body)
