"""Plays as lanes on one timeline, under the night's faults.

         ···╱╲ cut west | east ╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲╱╲··············
    you  ────▲promote n2────▲freeze n1━━━━━━━━━━━━━━━━━━━━━━━━━━━
    844  ────▲promote n2──────────▲freeze n2━━━━━━━┫─────────────
                               reconcile all replay▲
         0:00      0:10      0:20      0:30      0:40      0:50

A lane takes another row where its labels would overlap.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import count
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect
from capgame.render.charts.overview import draw_fault_row, overview_column
from capgame.render.text import clip, text_width
from capgame.values.units import SECOND_US, format_clock
from capgame.views.debrief.lanes import Lane, LaneMark
from capgame.views.debrief.view import DebriefView

NAME_WIDTH = 7
WIDTH_MIN = 40
TICK_SECONDS = (5, 10, 30, 60, 300, 1800, 3600)
TICK_CELLS_MIN = 8


class _Placed(NamedTuple):
    row: int
    x: int
    text: str
    is_automatic: bool

    @property
    def end(self) -> int:
        """The first column in which another mark may start. It may cover the end of a switch."""
        return self.x + text_width(self.text) + (-1 if self.text.endswith("┫") else 1)

    def touches(self, other: _Placed) -> bool:
        return self.row == other.row and self.x < other.end and other.x < self.end


def draw_lanes(canvas: Canvas, report: DebriefView, lanes: Sequence[Lane]) -> int:
    """Draw the faults, the lanes and the time axis, and return the number of rows that they need."""
    if canvas.width < WIDTH_MIN:
        return 0
    palette, plot = canvas.palette, Rect(NAME_WIDTH, 0, canvas.width - NAME_WIDTH, canvas.height)
    draw_fault_row(canvas, plot, 0, report)
    y = 1
    for lane in lanes:
        colour = palette.you if lane.is_own else palette.text
        canvas.put(0, y, clip(lane.name, NAME_WIDTH - 1), colour, bold=True)
        canvas.put(plot.x, y, "─" * plot.width, palette.faint)
        if not lane.marks:
            canvas.put(plot.x + 2, y, f" {tr('screens.no-moves')} ", palette.muted)
        placed = _place(lane.marks, report, plot.width)
        for mark in sorted(placed):
            canvas.put(plot.x + mark.x, y + mark.row, mark.text, palette.data if mark.is_automatic else colour)
        y += 1 + max((mark.row for mark in placed), default=0)
    steps = (seconds * SECOND_US for seconds in TICK_SECONDS)
    step = next((step for step in steps if step * plot.width >= TICK_CELLS_MIN * report.duration), report.duration)
    for at in range(0, report.duration, step):
        label, x = format_clock(at, tenths=False), overview_column(report, plot.width, at)
        if x + text_width(label) <= plot.width:
            canvas.put(plot.x + x, y, label, palette.muted)
    return y + 1


def _place(marks: Sequence[LaneMark], report: DebriefView, width: int) -> list[_Placed]:
    """Put each mark in the first row that has room for it, with its label on the right or else on the left."""
    placed: list[_Placed] = []
    for mark in marks:
        shapes = _shapes(mark, report, width)
        if not mark.label and any(other.is_automatic and abs(other.x - shapes[0][0]) < 2 for other in placed):
            continue  # the cell already shows a failover
        options = (_Placed(row, x, text, mark.is_automatic) for row in count() for x, text in shapes)
        placed.append(next(option for option in options if not any(map(option.touches, placed))))
    return placed


def _shapes(mark: LaneMark, report: DebriefView, width: int) -> list[tuple[int, str]]:
    """Return the column and text of each way to draw a mark within the width. There is at least one."""
    x = overview_column(report, width, mark.at_us)
    glyphs = "◇" if mark.is_automatic else "▲"
    if mark.until_us is not None and (length := overview_column(report, width, mark.until_us) - x):
        glyphs += "━" * (length - 1) + ("┫" if mark.until_us < report.duration else "━")
    label = clip(mark.label, max(x, width - x - len(glyphs), len(glyphs) - 2))
    if (size := text_width(label)) <= len(glyphs) - 2:
        return [(x, glyphs[0] + label + glyphs[1 + size :])]
    shapes = (x, glyphs + label), (x - size, label + glyphs)
    return [(left, text) for left, text in shapes if 0 <= left <= width - text_width(text)]
