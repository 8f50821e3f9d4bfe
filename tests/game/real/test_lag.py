"""The wall-clock timeline and its measure of lag, on a mock clock."""

from __future__ import annotations

import pytest
import trio
from trio.testing import MockClock

from capgame.game.real.lag import LagReport
from capgame.game.real.timeline import WallTimeline
from tests.support.harness import MS, S


def play(deadline_us, stalls_s):
    """Advance for 10 s. The process stalls at each whole second, for the next of `stalls_s`."""
    clock = MockClock(autojump_threshold=0)
    timeline = WallTimeline("A", deadline_us, lambda: None)

    async def main():
        for second, stall_s in enumerate(stalls_s, 1):
            await timeline.advance(second * S)
            clock.jump(stall_s)
        await timeline.advance(10 * S)

    trio.run(main, clock=clock)
    timeline.close()
    return timeline.lag


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("deadline_us", "stalls_s", "starved"),
    [
        pytest.param(400 * MS, [], False, id="no stall"),
        pytest.param(400 * MS, [0.2], False, id="one short stall"),
        pytest.param(400 * MS, [0.2] * 8, True, id="many short stalls"),
        pytest.param(400 * MS, [0.5], True, id="a stall beyond the deadline"),
        pytest.param(2 * S, [0.5], False, id="the same stall with patient clients"),
        pytest.param(10 * MS, [0.02] * 8, False, id="rare short stalls with a tiny deadline"),
    ],
)
def test_a_run_is_starved_by_one_long_stall_or_by_many_short_ones(deadline_us, stalls_s, starved):
    lag = play(deadline_us, stalls_s)
    assert lag.starved is starved
    assert lag.worst_us == pytest.approx(max(stalls_s, default=0) * S, abs=21 * MS)


@pytest.mark.parametrize(
    ("deadline_us", "lag_us", "starved"),
    [(400 * MS, 15 * MS, False), (50 * MS, 15 * MS, True), (10 * MS, 3 * MS, False)],
)
def test_a_constant_lag_is_judged_against_the_deadline(deadline_us, lag_us, starved):
    assert LagReport(deadline_us).with_tick(lag_us).starved is starved


def test_a_reply_is_recorded_when_it_arrived_even_if_the_timeline_is_behind():
    clock = MockClock(autojump_threshold=0)
    timeline = WallTimeline("A", S, lambda: None)
    recorded = []

    async def main():
        await timeline.advance(S)
        clock.jump(0.5)
        timeline.post(timeline.world, lambda: recorded.append(timeline.now))
        await timeline.advance(2 * S)

    trio.run(main, clock=clock)
    timeline.close()
    assert recorded == [pytest.approx(1_500 * MS, abs=MS)]
