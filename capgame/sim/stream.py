"""Reliable, ordered delivery between two nodes over links that lose, reorder and duplicate messages.

This is a go-back-N sliding window (Cerf & Kahn 1974; RFC 793). Boot numbers, which are never reused, replace the
handshake, as a simple form of Watson's delta-t (1981).

Rules:
1. A session is between two incarnations, and each segment names both. A segment that reaches another incarnation is not
   delivered, and the acknowledgement names the current one. Old segments are therefore never taken for new ones.
2. Within a session, segments are numbered from 1, delivered in order and acknowledged cumulatively. Early segments are
   buffered, and duplicates are only acknowledged again.
3. An acknowledgement means that the handler has run and its synced writes are durable. Handlers of streamed messages
   should therefore be plain functions: an async handler has only been started when its message is acknowledged.
4. All unacknowledged segments are resent after a timeout that doubles from `MIN_RESEND_US` to `MAX_RESEND_US`.
5. When the peer restarts, its unacknowledged messages open the new session, in order. It may see a message twice but
   misses none. When the sender restarts, its undelivered messages are lost, as with a broken TCP connection.

Known limitation: every segment is acknowledged separately, and there is no fast retransmit.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from itertools import islice
from typing import Any, NamedTuple, Protocol

from capgame.values.wire import wire

MIN_RESEND_US = 200_000
MAX_RESEND_US = 800_000
WINDOW_SEGMENTS = 64  # maximum in flight; further messages wait


@wire("Segment", "boot to number body")
class StreamSegment(NamedTuple):
    """Message `number` of the session from incarnation `boot` to incarnation `to`."""

    boot: int
    to: int
    number: int
    body: Any


@wire("Taken", "boot to number")
class StreamAck(NamedTuple):
    """Incarnation `boot` tells incarnation `to` that it has handled all segments up to `number`."""

    boot: int
    to: int
    number: int


class StreamEndpoint(Protocol):
    """The part of `Node` that a stream uses."""

    boot: int

    def send(self, to: str, body: Any) -> None: ...

    def receive(self, envelope: tuple[str, int, Any]) -> None: ...

    def after(self, us: int, function: Callable[[None], object]) -> None: ...


class ReliableStream:
    """One node's end of a bidirectional stream."""

    def __init__(self, node: StreamEndpoint, peer: str) -> None:
        self._node = node
        self._peer = peer
        self._peer_boot = 1  # the peer's newest known incarnation; an ack corrects a wrong guess
        self._unacknowledged: deque[Any] = deque()
        self._first = 1  # number of the oldest unacknowledged segment
        self._sent = 0  # highest segment number sent in this session
        self._resend_us = MIN_RESEND_US
        self._timer_armed = self._acked_since_timer = False
        self._next = 1  # number of the next segment to deliver
        self._out_of_order: dict[int, Any] = {}

    def send(self, message: Any) -> None:
        self._unacknowledged.append(message)
        self._fill_window()

    def under_way(self, kind: type) -> int:
        """Return the number of unacknowledged messages of type `kind`."""
        return sum(type(message) is kind for message in self._unacknowledged)

    def _fill_window(self) -> None:
        """Send as many new segments as the window allows."""
        last = self._first + min(len(self._unacknowledged), WINDOW_SEGMENTS) - 1
        unsent = range(self._sent + 1, last + 1)
        for number, body in zip(unsent, islice(self._unacknowledged, unsent.start - self._first, None), strict=False):
            self._transmit(number, body)
        self._sent = max(self._sent, last)
        self._arm_resend_timer()

    def _transmit(self, number: int, body: Any) -> None:
        self._node.send(self._peer, StreamSegment(self._node.boot, self._peer_boot, number, body))

    def _arm_resend_timer(self) -> None:
        if self._unacknowledged and not self._timer_armed:
            self._timer_armed, self._acked_since_timer = True, False
            self._node.after(self._resend_us, self._on_resend_timer)

    def _on_resend_timer(self, _: None) -> None:
        """Resend the window if nothing was acknowledged since the timer was set."""
        self._timer_armed = False
        if self._unacknowledged and not self._acked_since_timer:
            self._resend_us = min(2 * self._resend_us, MAX_RESEND_US)
            for number, body in enumerate(islice(self._unacknowledged, WINDOW_SEGMENTS), self._first):
                self._transmit(number, body)
        self._arm_resend_timer()

    def on_ack(self, answer: StreamAck) -> None:
        """Handle an acknowledgement: discard the acknowledged messages and send more."""
        if answer.to != self._node.boot or answer.boot < self._peer_boot:
            return  # addressed to, or sent by, an earlier incarnation
        self._observe_peer_boot(answer.boot)
        while self._first <= answer.number:
            self._unacknowledged.popleft()
            self._first += 1
            self._resend_us, self._acked_since_timer = MIN_RESEND_US, True
        self._fill_window()

    def take(self, segment: StreamSegment) -> None:
        """Handle a segment: deliver everything that is now in order, and acknowledge it."""
        if segment.boot < self._peer_boot:
            return  # sent by an earlier incarnation
        self._observe_peer_boot(segment.boot)
        if segment.to == self._node.boot:
            if segment.number >= self._next:
                self._out_of_order[segment.number] = segment.body
            while self._next in self._out_of_order:
                body = self._out_of_order.pop(self._next)
                self._next += 1
                self._node.receive((self._peer, 0, body))
        self._node.send(self._peer, StreamAck(self._node.boot, segment.boot, self._next - 1))

    def _observe_peer_boot(self, boot: int) -> None:
        """Start a new session in both directions if the peer has restarted."""
        if boot > self._peer_boot:
            self._peer_boot = boot
            self._first, self._sent = 1, 0
            self._next = 1
            self._out_of_order.clear()
            self._fill_window()
