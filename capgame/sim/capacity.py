"""A machine's processing capacity: one server with a bounded FIFO queue.

Rules:
1. A message's weight, in operations, is declared by its strategy (`Node.weights`). A client request weighs at least 1,
   and other messages weigh 0 by default. Weightless messages skip the queue, so an overloaded machine still exchanges
   heartbeats and looks healthy.
2. The queue holds a fixed duration of work (500 ms by default). Beyond that, client requests are refused (a definite
   failure) and messages from peers are dropped.
3. `slow` multiplies the service time. A machine without a declared capacity takes no time, or 1 ms times the factor
   while it is slowed.
4. A pause stretches the operation in progress, and messages that arrive meanwhile are queued on resume. A crash empties
   the queue without any replies.
5. A full disk refuses client writes and drops replicated ones. Terms and votes can still be stored, so a leader may be
   elected that cannot store any data.
6. A duplicated request counts once. The copy must not be refused while the original is in progress, nor be served after
   the original was refused.

Under Poisson arrivals this is an M/D/1 queue. At utilization r the mean wait is r / (2 (1 - r)) service times. Above r
= 1 the queue stays full, and goodput depends on when clients give up.
"""

from __future__ import annotations

from collections import deque
from dataclasses import dataclass
from typing import Any, Protocol

from capgame.i18n import Reason, ReasonCode
from capgame.sim.disk import Disk
from capgame.sim.incarnation import Incarnation
from capgame.sim.network import Envelope
from capgame.sim.requests import Read, Refused, Write
from capgame.sim.stream import StreamSegment
from capgame.sim.timeline import RANK_TIMER, Timeline
from capgame.values.wire import wire_name

BILLION = 1_000_000_000  # microseconds per 1,000 seconds; rates count events per 1,000 seconds
SLOW_SERVICE_US = 1_000  # the service time that `slow` multiplies if no capacity is declared
DEFAULT_QUEUE_US = 500_000
ARRIVAL_WINDOW_US = 4_000_000  # how long `ServiceQueue.recent_arrivals` keeps an arrival


class QueueRecipient(Protocol):
    """The machine, or another product's tenant on it, to which a queued message is addressed."""

    name: str
    timeline: Timeline
    disk: Disk
    node: Incarnation | None
    paused: bool


QueuedWork = tuple[int, QueueRecipient, Envelope | None]  # (weight, recipient, message or None for background work)


WorkArrival = tuple[int, QueueRecipient, Any, int]  # (arrival time, recipient, message, weight)


@dataclass(frozen=True, slots=True)
class Capacity:
    """The speed of a cluster's machines: time per operation (0 for unlimited), and queue length as a duration."""

    service_us: int = 0
    queue_us: int = DEFAULT_QUEUE_US


UNLIMITED_CAPACITY = Capacity()


def service_time_us(milli: int) -> int:
    """Convert a rate in operations per 1,000 seconds to the time per operation, rounded to a microsecond."""
    return (BILLION + milli // 2) // milli


class ServiceQueue:
    """The work queue of one machine, shared with its tenants."""

    def __init__(self, machine: QueueRecipient, capacity: Capacity) -> None:
        self._machine = machine
        self._capacity = capacity
        self._service_us = capacity.service_us  # current time per operation
        self._waiting: deque[QueuedWork] = deque()
        self._waiting_weight = 0  # total weight of the waiting work
        self._in_service: QueuedWork | None = None  # the work in progress
        self._finish_at = 0  # when that work finishes; while paused, its remaining duration
        self._timer_id = 0  # identifies the valid completion timer; older ones are ignored
        self._seen_requests: set[tuple[str, int]] = set()  # (sender, call id) of the requests seen; never iterated
        self.recent_arrivals: deque[WorkArrival] = deque()  # recent arrivals, admitted or not; for display only

    @property
    def length(self) -> int:
        return len(self._waiting) + (self._in_service is not None)

    @property
    def service_us(self) -> int:
        return self._service_us

    @property
    def overloaded(self) -> bool:
        """Whether the backlog exceeds the queue's limit, so that new work is rejected."""
        if self._in_service is None:
            return False
        now = 0 if self._machine.paused else self._machine.timeline.now
        return self._finish_at - now + self._waiting_weight * self._service_us > self._capacity.queue_us

    @property
    def is_over_half_full(self) -> bool:
        """Whether the queue is more than half full.

        Screens use this because `overloaded` flickers under overload: it clears as soon as there is room for one more
        item.
        """
        in_service = self._in_service[0] if self._in_service else 0
        return 2 * (self._waiting_weight + in_service) * self._service_us > self._capacity.queue_us

    def holds(self, kind: type) -> bool:
        """Return whether a message of type `kind`, possibly inside a stream segment, is queued or in service."""
        bodies = (item[2][2] for item in (self._in_service, *self._waiting) if item is not None and item[2] is not None)
        return any(type(body.body if type(body) is StreamSegment else body) is kind for body in bodies)

    def take(self, home: QueueRecipient, envelope: Envelope) -> None:
        """Deliver, queue, refuse or drop a message that has arrived for `home`."""
        node = home.node
        source, call_id, body = envelope
        assert node is not None, "the machine must be up to take a message"
        kind = type(body)
        if kind is Read or kind is Write:
            request = source, call_id
            if request in self._seen_requests or node.has_received_call(request):
                return
            self._seen_requests.add(request)
            weight = max(1, node.handling_cost(body))
            self._record_arrival(home, body, weight)
            if refusal := node.turned_away(kind) or self._refusal(home, kind):
                node.answer(source, call_id, refusal)
            else:
                self._admit((weight, home, envelope))
            return
        weight = node.handling_cost(body) if call_id >= 0 else 0
        if not weight:
            node.receive(envelope)
            return
        self._record_arrival(home, body, weight)
        if home.disk.full or self.overloaded:
            home.timeline.record(f"{home.name} drops {wire_name(kind)} of {source}")
        else:
            self._admit((weight, home, envelope))

    def load(self) -> None:
        """Queue one operation of background work, unless the queue is full."""
        if self._service_us and not self.overloaded:
            self._admit((1, self._machine, None))

    def _record_arrival(self, recipient: QueueRecipient, body: Any, weight: int) -> None:
        now, arrivals = recipient.timeline.now, self.recent_arrivals
        arrivals.append((now, recipient, body, weight))
        while arrivals[0][0] < now - ARRIVAL_WINDOW_US:
            arrivals.popleft()

    def _refusal(self, recipient: QueueRecipient, kind: type) -> Refused | None:
        if recipient.disk.full and kind is Write:
            return Refused(Reason(ReasonCode.DISK_FULL, node=recipient.name))
        return Refused(Reason(ReasonCode.OVERLOADED, node=recipient.name)) if self.overloaded else None

    def _admit(self, item: QueuedWork) -> None:
        if self._in_service is not None:
            self._waiting.append(item)
            self._waiting_weight += item[0]
        elif self._service_us:
            self._start_service(item)
        else:
            _deliver(item)

    def _start_service(self, item: QueuedWork) -> None:
        weight, recipient, envelope = item
        if envelope is not None and recipient.node is not None and type(envelope[2]) not in (Read, Write):
            # The node may have learned some of it while it was queued.
            weight = min(weight, recipient.node.handling_cost(envelope[2]))
        self._in_service = item
        self._finish_in(weight * self._service_us)

    def _finish_in(self, us: int) -> None:
        """Schedule the current work to finish in `us` microseconds, replacing any earlier schedule."""
        node, timeline = self._machine.node, self._machine.timeline
        assert node is not None, "a machine that is down serves nothing"
        self._timer_id += 1
        self._finish_at = timeline.now + us
        timeline.at(self._finish_at, RANK_TIMER, node.owner, self._finish_service, self._timer_id)

    def _finish_service(self, timer_id: int) -> None:
        if timer_id != self._timer_id or self._in_service is None:
            return
        done, self._in_service = self._in_service, None
        if self._waiting:
            following = self._waiting.popleft()
            self._waiting_weight -= following[0]
            self._start_service(following)
        _deliver(done)

    def remove_limit(self) -> None:
        """Remove the capacity limit, so that the final reads after a shift are not delayed."""
        self._capacity = UNLIMITED_CAPACITY
        self.slow(1)

    def slow(self, factor: int) -> None:
        """Multiply the base service time by `factor`, including for the work in progress."""
        old_us, base_us = self._service_us, self._capacity.service_us
        if factor > 1:
            base_us = base_us or SLOW_SERVICE_US
        self._service_us = base_us * factor
        if self._in_service is None:
            return
        remaining_us = self._finish_at if self._machine.paused else self._finish_at - self._machine.timeline.now
        remaining_us = -(-remaining_us * self._service_us // old_us) if old_us else 0
        if self._machine.paused:
            self._finish_at = remaining_us
        else:
            self._finish_in(remaining_us)

    def pause(self) -> None:
        """Freeze the work in progress."""
        if self._in_service is not None:
            self._timer_id += 1
            self._finish_at -= self._machine.timeline.now

    def resume(self) -> None:
        if self._in_service is not None:
            self._finish_in(self._finish_at)

    def crash(self) -> None:
        """Discard all queued work without replying."""
        self._waiting.clear()
        self._seen_requests.clear()
        self._in_service = None
        self._waiting_weight = 0
        self._timer_id += 1


def _deliver(item: QueuedWork) -> None:
    _, recipient, envelope = item
    if envelope is not None and recipient.node is not None:
        recipient.node.receive(envelope)
