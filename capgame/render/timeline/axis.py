"""The conversion between times and columns, and the row of times. Each time starts in the column that it names."""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple

from capgame.render.canvas import Canvas, ClickTarget
from capgame.values.units import SECOND_US, format_clock, format_instant

_INTERVALS_S = (1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 1800)
_INTERVAL_COLUMNS_MIN = 10


class TimeAxis(NamedTuple):
    """Time 0 is in column `left`, and `duration` microseconds are `columns` further."""

    left: int
    columns: int
    duration: int

    @classmethod
    def between(cls, left: int, right: int, duration: int) -> TimeAxis:
        return cls(left, max(1, right - left - 1), max(1, duration))

    @property
    def right(self) -> int:
        """The first column after the axis."""
        return self.left + self.columns + 1

    def column(self, at: int) -> int:
        return self.left + max(0, min(at, self.duration)) * self.columns // self.duration

    def time_at(self, x: int) -> int:
        """Return the time at which column `x` begins."""
        return (x - self.left) * self.duration // self.columns

    def start_of(self, x: int) -> int:
        """Return the first instant that `column` puts in column `x`, which is `time_at` rounded up."""
        return -(-(x - self.left) * self.duration // self.columns)

    def second_at(self, x: int) -> int:
        """Return the second at the middle of column `x`, which is what a click there selects."""
        return min((self.time_at(x) + self.time_at(x + 1)) // 2, self.duration - 1) // SECOND_US


def screen_axis(duration: int, width: int) -> TimeAxis:
    """Return the axis of a timeline that is as wide as its canvas, but for a margin."""
    return TimeAxis.between(1, width - 1, duration)


def marker_time(axis: TimeAxis, x: int) -> int:
    """Return the last whole second whose marker is in column `x` or before it, in microseconds."""
    return ((x - axis.left + 1) * axis.duration - 1) // axis.columns // SECOND_US * SECOND_US


def draw_axis(
    canvas: Canvas,
    y: int,
    axis: TimeAxis,
    times: Iterable[int] = (),
    avoid: Iterable[int] = (),
    *,
    clickable: bool = False,
) -> None:
    """Label as many of `times` as fit, and then round times. No label covers a column in `avoid`."""
    canvas.put(axis.left, y, "─" * (axis.columns + 1), canvas.palette.faint)
    if clickable:
        set_time_targets(canvas, axis, [y])
    for x, label, second in _place_times(axis, tuple(times), tuple(avoid)):
        canvas.put(x, y, label, canvas.palette.muted, meta=("second", str(second)) if clickable else None)


def draw_cursor(canvas: Canvas, x: int, rows: Iterable[int]) -> None:
    for y in rows:
        canvas.put(x, y, "┃", canvas.palette.text, bold=True)


def set_time_targets(canvas: Canvas, axis: TimeAxis, rows: Iterable[int]) -> None:
    """Let a click select its second. Call this first, so that what is on the lanes keeps its own targets."""
    for y in rows:
        canvas.set_click_targets(axis.left, y, _time_targets(axis))


@lru_cache(16)
def _time_targets(axis: TimeAxis) -> tuple[ClickTarget, ...]:
    return tuple(("second", str(axis.second_at(x))) for x in range(axis.left, axis.right))


@lru_cache(16)
def _place_times(axis: TimeAxis, times: tuple[int, ...], avoid: tuple[int, ...]) -> tuple[tuple[int, str, int], ...]:
    intervals = (seconds * SECOND_US for seconds in _INTERVALS_S)
    step = next((us for us in intervals if us * axis.columns >= _INTERVAL_COLUMNS_MIN * axis.duration), axis.duration)
    placed: list[tuple[int, str, int]] = []
    for at in dict.fromkeys((*times, axis.duration, *range(0, axis.duration, step))):
        label = format_instant(at) if at in times else format_clock(at, tenths=False)
        x = min(axis.column(at), axis.right - len(label))
        # For a time that matters, a column off is better than not at all.
        starts = (x, x - 1, x + 1) if at in times else (x,)
        gap = 1 if at in (*times, axis.duration) else 3
        for start in starts:
            end = start + len(label)
            is_clear = all(end + gap <= other or other + len(text) + gap <= start for other, text, _ in placed)
            if is_clear and axis.left <= start and end <= axis.right and not any(start <= a < end for a in avoid):
                placed.append((start, label, min(at, axis.duration - 1) // SECOND_US))
                break
    return tuple(placed)
