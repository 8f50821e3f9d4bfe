"""Helpers for all charts with a time axis: time-to-column conversion, fault labels and outcome bars."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from capgame.i18n import tr
from capgame.nemesis.kinds import FaultStyle
from capgame.render.canvas import Canvas
from capgame.render.text import text_width
from capgame.values.units import SECOND_US
from capgame.views.shift.view import FaultSpan, SecondView

MOVE_SEPARATOR = " · "  # between moves that share a label
BAR_BLOCKS = "▁▂▃▄▅▆▇█"
_BLIP_RATIO = 4  # a fault this many times shorter than a simultaneous one is left out of their label
# The glyph at the start of a fault, by `drawn_as`. A cut needs none: the jagged pattern looks like a wall.
FAULT_GLYPHS = {
    FaultStyle.CUT: "",
    FaultStyle.CRASH: "✕",
    FaultStyle.PAUSE: "‖",
    FaultStyle.SLOW: "≈",
    FaultStyle.LOAD: "≈",
    FaultStyle.LINK: "╳",
    FaultStyle.CLOCK: "▏",
    FaultStyle.DISK: "▏",
    FaultStyle.ORDER: "▸",
}


class TimeAxis(NamedTuple):
    """Maps `duration` microseconds onto `columns` columns, starting at column `left`."""

    left: int
    columns: int
    duration: int

    def column(self, at: int) -> int:
        return self.left + max(0, at) * self.columns // max(1, self.duration)

    def time_at(self, x: int) -> int:
        """Return the time at which column `x` begins."""
        return (x - self.left) * self.duration // max(1, self.columns)


def fault_pattern(length: int) -> str:
    """Return the jagged line that represents a fault, `length` cells long."""
    return ("╱╲" * length)[:length]


def label_that_fits(max_width: int, *names: str) -> str:
    """Return the first name that fits, with a space on each side, or "" if none does."""
    return next((f" {name} " for name in names if name and text_width(name) <= max_width), "")


def simultaneous_faults(fault: FaultSpan, faults: Sequence[FaultSpan], duration: int) -> list[FaultSpan]:
    """Return the faults that start with `fault`, itself included, in script order. Much shorter ones are left out."""

    def length(other: FaultSpan) -> int:
        return (other.ends or duration) - other.begins

    return [other for other in faults if other.begins == fault.begins and _BLIP_RATIO * length(other) >= length(fault)]


def fault_labels(faults: Sequence[FaultSpan]) -> tuple[str, ...]:
    """Return labels for simultaneous faults, longest first: all names, then the first (main) fault's name and tag."""
    combined = tr("words.semicolon").join(dict.fromkeys(fault.label for fault in faults))
    return (combined, faults[0].label, faults[0].tag) if faults else ()


def timeline_column(duration: int, width: int, at: int) -> int:
    """Return the column of time `at` on a timeline of this width."""
    return TimeAxis(1, width - 3, duration).column(at)


def second_at(duration: int, width: int, x: int) -> int:
    """Return the second at the middle of column `x`, which is what a click there selects."""
    at = max(0, 2 * x - 1) * duration // (2 * max(1, width - 3))
    return min(at, duration) // SECOND_US


def marker_time(duration: int, width: int, x: int) -> int:
    """Return the last whole second whose marker is in column `x` or before it, in microseconds."""
    return (x * duration - 1) // max(1, width - 3) // SECOND_US * SECOND_US


def sum_outcomes(seconds: tuple[SecondView, ...]) -> tuple[int, int, int]:
    """Return the totals (ok, late or refused, wrong)."""
    return (
        sum(second.ok for second in seconds),
        sum(second.late + second.refused for second in seconds),
        sum(second.wrong for second in seconds),
    )


def draw_outcome_column(
    canvas: Canvas, x: int, bottom: int, rows: int, counts: tuple[int, int, int], width: int = 1
) -> None:
    """Draw a stacked bar: served requests below, failures above.

    Any failure gets at least an eighth of a cell, or a whole cell in the monochrome modes.
    """
    palette = canvas.palette
    ok, missed, wrong = counts
    failure_colour, failure_glyph = (palette.wrong, "╳") if wrong >= missed else (palette.unanswered, "╱")
    ok_eighths = ok * rows * 8 // sum(counts)
    for row in range(rows):
        eighths = ok_eighths - 8 * row
        y = bottom - row
        if eighths >= 8:
            canvas.put(x, y, "█" * width, palette.ok_fill)
        elif not canvas.mode.coloured:
            canvas.put(x, y, failure_glyph * width)
        elif eighths <= 0:
            canvas.put(x, y, "█" * width, failure_colour)
        else:
            canvas.put(x, y, BAR_BLOCKS[eighths - 1] * width, palette.ok_fill, failure_colour)
