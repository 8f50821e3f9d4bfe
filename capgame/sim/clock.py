"""A machine's two clocks: `now` is monotonic and may drift, and `wall` can also jump.

Timers and leases use `now`; last-writer-wins uses `wall`. Changing a clock does not move timers that are already set.
`wall` can be wrong because of a jump, which the operator can correct, or because of skew, which comes from the time
server and survives a correction.
"""

from __future__ import annotations

from typing import Protocol

MILLION = 1_000_000
MIN_DRIFT_PPM = -800_000  # on a slower clock, timers set during the fault would long outlast it


class TimeSource(Protocol):
    """Anything that provides the current time in microseconds, usually the timeline."""

    @property
    def now(self) -> int: ...


class MachineClock:
    """The clocks of one machine, in microseconds. A drift of 50,000 ppm gains 50 ms per second."""

    def __init__(self, true: TimeSource) -> None:
        self._true_time = true
        self._drift_since = 0  # true time when the drift last changed
        self._ahead_us = 0  # how far `now` was ahead of true time at that moment
        self._drift_ppm = 0
        self._offset_us = 0  # how far jumps have put `wall` ahead of `now`
        self.skew_us = 0  # additional error in `wall` from the time server
        self.corrections = 0  # number of times `reset_wall_clock` changed the clock
        self.drift_changes: list[tuple[int, int]] = []  # (true time, ppm)
        self.time_source: TimeSource = true  # fast path for `now`: the timeline itself until this clock has drifted

    @property
    def now(self) -> int:
        """This machine's monotonic time."""
        true_now = self._true_time.now
        if not self._drift_ppm:
            return true_now + self._ahead_us
        return true_now + self._ahead_us + (true_now - self._drift_since) * self._drift_ppm // MILLION

    @property
    def wall(self) -> int:
        """This machine's wall-clock time."""
        return self.now + self._offset_us + self.skew_us

    def duration(self, us: int) -> int:
        """Convert a duration on this clock to true microseconds, rounding up.

        Rounding down would make the last microsecond of a fast clock take no time, and an alarm would wait for it
        forever.
        """
        return us if not self._drift_ppm else -(-us * MILLION // (MILLION + self._drift_ppm))

    def jump(self, us: int) -> None:
        """Move the wall clock by `us` microseconds."""
        self._offset_us += us

    def reset_wall_clock(self) -> bool:
        """Reset the wall clock to true time plus skew. Drift continues. Return False if it was already correct."""
        correct_offset_us = self._true_time.now - self.now
        if self._offset_us == correct_offset_us:
            return False
        self._offset_us = correct_offset_us
        self.corrections += 1
        return True

    def drift(self, ppm: int) -> None:
        """Make the clock gain `ppm` parts per million from now on; a negative rate loses time."""
        self._ahead_us, self._drift_since = self.now - self._true_time.now, self._true_time.now
        self._drift_ppm = ppm
        self.drift_changes.append((self._drift_since, ppm))
        self.time_source = self if ppm or self._ahead_us else self._true_time
