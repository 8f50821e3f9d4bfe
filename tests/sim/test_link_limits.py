"""The shortest and longest times that a link can take, at the extremes of its random draws."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from capgame.sim.network import Link, LinkImpairment
from capgame.sim.stepped import SteppedTimeline, run_stepped
from capgame.sim.trace import Trace
from tests.support.harness import MS, S

ALMOST_ONE = 1 - 1e-9
ALWAYS = 1_000_000


def arrivals(draw: float, impairment: LinkImpairment, messages: int = 1) -> list[int]:
    """Send messages at once over a link of 10 ms with 10% jitter, whose every random draw is `draw`."""
    timeline, arrived_at = SteppedTimeline("KIWI", Trace(keep=False)), []
    timeline.streams.draw = lambda _: lambda: draw
    link = Link(timeline, "n1", "n2", 10 * MS, 100_000)
    link.endpoint = SimpleNamespace(arrive=lambda _: arrived_at.append(timeline.now))
    link.impair(impairment)
    for _ in range(messages):
        link.carry(0, (), "")
    run_stepped(timeline.advance(9 * S))
    return arrived_at


@pytest.mark.parametrize(
    ("impairment", "earliest_ms", "latest_ms"),
    [
        (LinkImpairment(), [9], [11]),
        (LinkImpairment(delay_us=5 * MS), [14], [16]),
        (LinkImpairment(reorder_ppm=ALWAYS), [9], [11 + 4 * 10]),
        (LinkImpairment(duplicate_ppm=ALWAYS), [9, 9], [11, 13]),
        (LinkImpairment(loss_ppm=1), [], [11]),
        (LinkImpairment(loss_ppm=ALWAYS), [], []),
    ],
)
def test_the_range_of_arrival_times(impairment: LinkImpairment, earliest_ms: list[int], latest_ms: list[int]) -> None:
    assert arrivals(0.0, impairment) == [ms * MS for ms in earliest_ms]
    assert arrivals(ALMOST_ONE, impairment) == [ms * MS for ms in latest_ms]


def test_a_message_that_would_queue_for_exactly_half_a_second_is_the_last_to_be_kept() -> None:
    four_per_second = LinkImpairment(bandwidth_milli=4_000)
    assert arrivals(0.0, four_per_second, messages=5) == [9 * MS, 259 * MS, 509 * MS]
