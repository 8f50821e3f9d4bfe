"""The lane of request outcomes: a stacked bar for each column, in which failures are bright."""

from __future__ import annotations

from collections.abc import Sequence
from functools import lru_cache
from itertools import groupby

from capgame.render.canvas import Canvas
from capgame.render.timeline.axis import TimeAxis
from capgame.values.units import SECOND_US
from capgame.views.shift.view import SecondView

_EIGHTHS = "▁▂▃▄▅▆▇"


def draw_outcome_lane(canvas: Canvas, rows: range, axis: TimeAxis, seconds: Sequence[SecondView], until: int) -> None:
    canvas.put(axis.left, rows[-1], "·" * (axis.columns + 1), canvas.palette.faint)
    outcomes = [sum_outcomes(seconds[part]) for part in _column_seconds(axis)[: axis.column(until) - axis.left]]
    x = axis.left
    # Columns without failures look alike, whatever their count, and are drawn together.
    for counts, run in groupby(outcomes, lambda own: own if own[1] or own[2] else (own[0] and 1, 0, 0)):
        width = len(list(run))
        if any(counts):
            draw_outcome_column(canvas, x, rows[-1], len(rows), counts, width)
        x += width


def sum_outcomes(seconds: Sequence[SecondView]) -> tuple[int, int, int]:
    """Return the totals (ok, late or refused, wrong)."""
    ok = missed = wrong = 0
    for second in seconds:
        ok += second.ok
        missed += second.late + second.refused
        wrong += second.wrong
    return ok, missed, wrong


def draw_outcome_column(
    canvas: Canvas, x: int, bottom: int, rows: int, counts: tuple[int, int, int], width: int = 1
) -> None:
    """Draw a stacked bar: served requests below, failures above.

    Any failure gets at least an eighth of a cell, or a whole cell in the monochrome modes. Failures look like the
    commoner of their two kinds, but the top cell shows any wrong answer.
    """
    palette = canvas.palette
    ok, missed, wrong = counts
    ok_eighths = ok * rows * 8 // sum(counts)
    for row in range(rows):
        eighths = ok_eighths - 8 * row
        y = bottom - row
        shows_wrong = wrong >= missed or (wrong > 0 and row == rows - 1)
        failure_colour, failure_glyph = (palette.wrong, "╳") if shows_wrong else (palette.unanswered, "╱")
        if eighths >= 8:
            canvas.put(x, y, "█" * width, palette.ok_fill)
        elif not canvas.mode.coloured:
            canvas.put(x, y, failure_glyph * width)
        elif eighths <= 0:
            canvas.put(x, y, "█" * width, failure_colour)
        else:
            canvas.put(x, y, _EIGHTHS[eighths - 1] * width, palette.ok_fill, failure_colour)


@lru_cache(16)
def _column_seconds(axis: TimeAxis) -> tuple[slice, ...]:
    """Return the seconds that each column adds up. If a second spans several, each uses the one at its middle."""
    if axis.duration <= axis.columns * SECOND_US:
        return tuple(slice(second, second + 1) for second in map(axis.second_at, range(axis.left, axis.right)))
    columns = range(axis.left, axis.right)
    return tuple(slice(axis.time_at(x) // SECOND_US, axis.time_at(x + 1) // SECOND_US) for x in columns)
