"""Carries out the faults that lose, hold or repeat one message.

Such a fault leaves no mark on the run until its message arrives. It can therefore be added while the message is in
flight, and the run is the same as if the level had always had it. Only the links of chosen messages are intercepted.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import partial

from capgame.game.message_selection import MessageSelector
from capgame.game.service import Service
from capgame.sim.causality import MessageTracer, SentMessage, trace_messages
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.sim.nemesis.message_target import parse_message_target
from capgame.sim.nemesis.runner import ActiveFault, Nemesis
from capgame.sim.network import Endpoint, Envelope, Link, MessageSink


@dataclass(slots=True, eq=False)
class TakenMessage:
    fault: Fault
    service: Service
    message: SentMessage
    active: ActiveFault | None = None  # None until the message arrives
    second_flight: SentMessage | None = None  # of the duplicate, or after its release; for display


@dataclass(frozen=True, slots=True)
class _Gate:
    """Stands in for a link's endpoint."""

    arrive: MessageSink


class MessageFaults:
    def __init__(self, services: Sequence[Service], nemesis: Nemesis) -> None:
        self.taken: dict[SentMessage, TakenMessage] = {}
        self._services, self._nemesis, self._timeline = services, nemesis, services[0].timeline
        self._searches: list[_Search] = []
        self._expected: dict[Link, list[TakenMessage]] = {}

    @property
    def unmet(self) -> list[Fault]:
        """The faults whose time has come, and that have met no message so far."""
        return [own.fault for own in self._searches if not own.has_met and own.fault.at <= self._timeline.now]

    @property
    def waiting_holds(self) -> list[Fault]:
        """The holds that are in force, but have nothing to hold yet."""
        on_the_way = [own.fault for own in self.taken.values() if own.active is None]
        holds = (fault for fault in (*self.unmet, *on_the_way) if fault.word == FaultKind.HOLD)
        return [fault for fault in holds if fault.for_us is None or fault.at + fault.for_us > self._timeline.now]

    def add(self, fault: Fault) -> None:
        """Its time may be past if its message is still in flight."""
        self._searches.append(_Search(fault, self._services, self._take))

    def _take(self, taken: TakenMessage) -> bool:
        """Return False if another fault has the message, or if this one is over before it arrives."""
        fault, message = taken.fault, taken.message
        is_over = self._nemesis.has_stopped or (fault.for_us and fault.at + fault.for_us <= message.arrives_us)
        if is_over or message in self.taken:
            return False
        self.taken[message] = taken
        link = taken.service.cluster.network.links[message.source, message.target]
        if link not in self._expected:
            assert link.endpoint is not None, "nodes and clients are attached before they get messages"
            link.endpoint = _Gate(partial(self._arrive, link, link.endpoint))
        self._expected.setdefault(link, []).append(taken)
        return True

    def _arrive(self, link: Link, endpoint: Endpoint, envelope: Envelope) -> None:
        """Deliver an arriving message or, if a fault has picked it, start that fault: lose, hold or duplicate it."""
        due = (entry for entry in self._expected[link] if entry.message.arrives_us == self._timeline.now)
        taken = next((entry for entry in due if entry.message.body is envelope[2]), None)
        if taken is None or self._nemesis.has_stopped:
            endpoint.arrive(envelope)
            return
        self._expected[link].remove(taken)
        if self._nemesis.skip_if_left_out(taken.fault):
            endpoint.arrive(envelope)
            return
        resend = partial(self._resend, taken, link, envelope)
        taken.active = self._nemesis.begin_on_message(taken.fault, resend)
        if taken.fault.word == FaultKind.LOSE:
            taken.message.is_discarded = True
        elif taken.fault.word == FaultKind.HOLD:
            taken.message.is_held = True
        else:
            endpoint.arrive(envelope)
            resend()

    def _resend(self, taken: TakenMessage, link: Link, envelope: Envelope) -> None:
        """The message goes on from the middle of its link."""
        now, half_us = self._timeline.now, max(1, link.one_way_us // 2)
        taken.second_flight = replace(taken.message, sent_us=now - half_us, arrives_us=now + half_us, is_held=False)
        if taken.message.is_held:
            taken.message.is_held, taken.message.arrives_us = False, now + half_us
        link.deliver_at(now + half_us, envelope)


class _Search:
    """Watches the messages of every product until one fault's is sent."""

    def __init__(self, fault: Fault, services: Sequence[Service], take: Callable[[TakenMessage], bool]) -> None:
        self.fault, self.has_met = fault, False
        self._target, self._take = parse_message_target(fault.target), take
        self._listeners: list[tuple[MessageTracer, Callable[[SentMessage], None]]] = []
        for service in services:
            listener = partial(self._observe, service, MessageSelector(service, fault.at, self._target))
            self._listeners.append((trace_messages(service.cluster, listener), listener))
        for service, (_, observe) in zip(services, self._listeners, strict=True):
            for message in service.requests.messages_since(fault.at):
                observe(message)

    def _observe(self, service: Service, selector: MessageSelector, message: SentMessage) -> None:
        if message.sent_us < self.fault.at or not self._listeners:
            return
        selector.observe(message)
        if len(selector.matches) == self._target.number:
            self.has_met = self._take(TakenMessage(self.fault, service, message))
            for tracer, listener in self._listeners:
                tracer.remove_listener(listener)
            self._listeners = []
