"""One end of a stream: its window, its resend timer, and which incarnations it listens to."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from capgame.sim.stream import ReliableStream, StreamAck, StreamSegment
from tests.support.harness import MS


class Endpoint:
    """A node in its second boot, whose timers ring only when a test says so."""

    boot = 2

    def __init__(self) -> None:
        self.stream = ReliableStream(self, "peer")
        self.sent: list[Any] = []
        self.received: list[Any] = []
        self.timers: list[tuple[int, Callable[[None], object]]] = []

    def send(self, to: str, body: Any) -> None:
        self.sent.append(body)

    def receive(self, envelope: tuple[str, int, Any]) -> None:
        self.received.append(envelope)

    def after(self, us: int, function: Callable[[None], object]) -> None:
        self.timers.append((us, function))

    def ring(self) -> tuple[int, list[int]]:
        """Ring the only timer. Return its length in milliseconds, and the numbers of the segments that it resent."""
        ((us, function),) = self.timers
        self.timers, self.sent = [], []
        function(None)
        return us // MS, [segment.number for segment in self.sent]


def test_at_most_64_segments_are_unacknowledged() -> None:
    end = Endpoint()
    for number in range(1, 71):
        end.stream.send(number)
    assert end.sent == [StreamSegment(2, 1, number, number) for number in range(1, 65)]
    assert end.ring() == (200, list(range(1, 65)))
    end.stream.on_ack(StreamAck(1, 2, 3))
    assert [segment.number for segment in end.sent[64:]] == [65, 66, 67]
    assert end.stream.under_way(int) == 67


def test_resends_back_off_to_800_ms_and_start_over_after_an_acknowledgement() -> None:
    end = Endpoint()
    end.stream.send("first")
    end.stream.send("second")
    assert [end.ring() for _ in range(4)] == [(length_ms, [1, 2]) for length_ms in (200, 400, 800, 800)]
    end.stream.on_ack(StreamAck(1, 2, 1))
    assert [end.ring(), end.ring()] == [(800, []), (200, [2])]
    end.stream.on_ack(StreamAck(1, 2, 2))
    assert (end.ring(), end.timers) == ((400, []), [])


@pytest.mark.parametrize(("boot", "to", "remaining"), [(3, 2, 0), (2, 2, 1), (3, 1, 1), (3, 3, 1)])
def test_an_acknowledgement_counts_only_between_the_current_incarnations(boot: int, to: int, remaining: int) -> None:
    end = Endpoint()
    end.stream.on_ack(StreamAck(3, 2, 0))
    end.stream.send("message")
    end.stream.on_ack(StreamAck(boot, to, 1))
    assert end.stream.under_way(str) == remaining


@pytest.mark.parametrize(("to", "delivered"), [(1, 0), (2, 1), (3, 0)])
def test_a_segment_for_another_incarnation_is_answered_but_not_delivered(to: int, delivered: int) -> None:
    end = Endpoint()
    end.stream.take(StreamSegment(1, to, 1, "message"))
    assert end.received == [("peer", 0, "message")] * delivered
    assert end.sent == [StreamAck(2, 1, delivered)]
