"""The parts of a fault that the seed decides: its start, duration and target.

    at: 10s..16s          a time in this range              for: 20s..30s      a duration in this range
    at: fault 1 + 20s     20 s after fault 1 starts         crash: n1 or n2    one of these targets

These are stored next to the fault in a `FaultVariation`, and the fault itself always has concrete values. Code that
reads a script therefore sees only ordinary faults; `faults.draw_faults` fills in the values for a night.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.sim.rng import RandomStreams, random_below
from capgame.values.units import SECOND_US, format_duration, parse_instant
from capgame.values.wire import wire

# Times are drawn in round steps, such as 12.5 s. Finer steps are used only for short ranges.
DRAW_STEPS_US = (SECOND_US // 2, SECOND_US // 10, SECOND_US // 100, SECOND_US // 1_000, 1)
MIN_STEPS_PER_RANGE = 10

ALTERNATIVE_SEPARATOR = re.compile(r"\s+or\s+")
_RELATIVE_TIME = re.compile(r"fault\b\s*(?P<number>[^\s+]*)\s*(?P<plus>\+?)\s*(?P<rest>.*)")
_MISTYPED_RANGE = re.compile(r"(?P<low>[^\s.-][^\s-]*?)\s*(?:\b(?:to|or)\b|\.\.\.|[-–…])\s*(?P<high>[^\s.-]\S*)")

ParseTime = Callable[[str, str], int]


@wire("Span", "low high")
@dataclass(frozen=True, slots=True)
class TimeRange:
    """An inclusive range of microseconds; `low == high` for a fixed time."""

    low: int
    high: int

    def draw(self, streams: RandomStreams, name: str) -> int:
        width = self.high - self.low
        step = next(step for step in DRAW_STEPS_US if width >= step * MIN_STEPS_PER_RANGE or step == DRAW_STEPS_US[-1])
        return self.low + step * random_below(streams.draw(name), width // step + 1) if width else self.low

    def overlaps(self, other: TimeRange) -> bool:
        return self.low <= other.high and other.low <= self.high

    def __str__(self) -> str:
        return format_duration(self.low) + ("" if self.low == self.high else f"..{format_duration(self.high)}")


@wire("When", "span after")
@dataclass(frozen=True, slots=True)
class StartTime:
    """A start time, relative to the start of the shift or, if `after` is positive, to that fault (counted from 1)."""

    span: TimeRange
    after: int = 0

    @property
    def is_open(self) -> bool:
        """Whether the time can differ between nights."""
        return self.after > 0 or self.span.low < self.span.high

    def resolve(self, fault_starts: Sequence[TimeRange]) -> TimeRange:
        """Return its range from the start of the shift, given that of each fault."""
        base = fault_starts[self.after - 1] if self.after else TimeRange(0, 0)
        return TimeRange(base.low + self.span.low, base.high + self.span.high)


@wire("Chance", "at for_us targets")
@dataclass(frozen=True, slots=True)
class FaultVariation:
    """The parts of a fault that vary between nights. A field that is None or empty does not vary."""

    at: StartTime | None = None
    for_us: TimeRange | None = None
    targets: tuple[str, ...] = ()


def parse_start_time(text: str, thing: str = "at") -> StartTime:
    """Parse the value of `at`: `12s`, `10s..16s` or `fault 1 + 20s`. Raises BadInput."""
    match = _RELATIVE_TIME.fullmatch(text.strip())
    if match is None:
        return StartTime(parse_time_range(text, thing))
    number, rest = match["number"], match["rest"]
    if not number.isascii() or not number.isdigit() or not int(number[:9]):
        raise BadInput(Problem(thing, text, tr("faults.after-fault"), tr("moves.for-example", example="fault 1 + 20s")))
    if not match["plus"] or not rest:
        advice = tr("moves.for-example", example=f"fault {number} + {rest or '20s'}")
        raise BadInput(Problem(thing, text, tr("faults.after-that-fault"), advice))
    return StartTime(parse_time_range(rest, thing), int(number[:9]))


def parse_time_range(text: str, thing: str, parse: ParseTime = parse_instant) -> TimeRange:
    """Parse a time or a range of times, using `parse` for each end. Raises BadInput."""
    low, dots, high = text.partition("..")
    if high.startswith(".") or not dots:
        time = _parse_single_time(text, thing, parse)
        return TimeRange(time, time)
    if not low.strip() or not high.strip():
        raise BadInput(Problem(thing, text, tr("faults.both-ends"), tr("moves.for-example", example="10s..16s")))
    start, end = parse(low, thing), parse(high, thing)
    if start >= end:
        swapped = TimeRange(end, start)
        raise BadInput(Problem(thing, text, tr("faults.ascending"), tr("moves.write-usage", usage=swapped)))
    return TimeRange(start, end)


def _parse_single_time(text: str, subject: str, parse: ParseTime) -> int:
    """Parse one time. If the text looks like a mistyped range, the error shows the right syntax."""
    try:
        return parse(text, subject)
    except BadInput:
        if match := _MISTYPED_RANGE.fullmatch(text.strip()):
            advice = tr("moves.write-usage", usage=f"{match['low']}..{match['high']}")
            raise BadInput(Problem(subject, text, tr("faults.time-or-range"), advice)) from None
        raise
