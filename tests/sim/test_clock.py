"""Clocks drift and jump, but their monotonic time never goes back."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st

from capgame.sim.clock import MachineClock


class Time:
    def __init__(self) -> None:
        self.now = 0
        self.clock = MachineClock(self)


def test_clock_jump_changes_only_wall_time() -> None:
    """Timers and leases don't notice it."""
    time = Time()
    time.now = 1_000_000
    time.clock.jump(-300_000)
    assert (time.clock.now, time.clock.wall) == (1_000_000, 700_000)


def test_drift_applies_from_the_moment_it_is_set() -> None:
    """A clock that is 5% fast gains 50 ms a second, and its timers fire early."""
    time = Time()
    time.now = 1_000_000
    time.clock.drift(50_000)
    time.now = 2_000_000
    assert time.clock.now == 2_050_000
    assert time.clock.duration(1_050_000) == 1_000_000
    time.clock.drift(0)
    time.now = 3_000_000
    assert time.clock.now == 3_050_000


@given(st.integers(-500_000, 500_000), st.integers(0, 3_000_000), st.integers(1, 3_000_000))
def test_timer_never_fires_early_on_a_drifting_clock(drift_ppm: int, us: int, wait_us: int) -> None:
    """Otherwise the waiter would sleep again, and the last microsecond of a fast clock would never end."""
    time = Time()
    time.clock.drift(drift_ppm)
    time.now = us
    due = time.clock.now + wait_us
    time.now += time.clock.duration(wait_us)
    assert time.clock.now >= due


@given(st.lists(st.tuples(st.integers(-500_000, 500_000), st.integers(0, 3_000_000)), max_size=20))
def test_monotonic_time_never_goes_back_when_drift_changes(changes: list[tuple[int, int]]) -> None:
    time, shown = Time(), 0
    for drift_ppm, us in changes:
        time.clock.drift(drift_ppm)
        assert time.clock.now == shown
        time.now += us
        assert time.clock.now >= shown
        shown = time.clock.now


def test_clock_correction_undoes_a_jump_but_not_a_skew() -> None:
    """A skew comes from the time server, so it returns at once."""
    time = Time()
    time.now = 1_000_000
    time.clock.jump(45_000_000)
    time.clock.skew_us = 200_000
    time.clock.drift(100_000)
    time.now = 2_000_000
    time.clock.reset_wall_clock()
    assert (time.clock.wall, time.clock.corrections) == (2_200_000, 1)
    time.clock.skew_us = 0
    time.now = 3_000_000
    assert time.clock.wall == 3_100_000  # it drifts on from there
