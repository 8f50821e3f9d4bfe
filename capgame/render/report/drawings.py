"""The game's drawings as data for a page's script.

Consecutive frames have most rows in common, and rows have most runs in common, so each is stored once. A drawing is a
list of row numbers, a row is a list of run numbers, and a run is its width in cells with the SVG elements that draw it.
"""

from __future__ import annotations

from typing import Any

from capgame.render.canvas import Canvas, StyledRun
from capgame.render.palette import Palette
from capgame.render.report.svg import run_elements

# The page has a variable for each colour, so that a drawing follows the reader's light or dark preference.
PAGE_PALETTE = Palette(**{name: f"var(--{name})" for name in Palette.__slots__})


class DrawingStore:
    """The distinct rows and runs of a page's drawings, which must be in `PAGE_PALETTE`."""

    def __init__(self) -> None:
        self._runs: dict[StyledRun, int] = {}
        self._rows: dict[tuple[int, ...], int] = {}
        self._latest: dict[tuple[int, int], tuple[Canvas, list[int]]] = {}  # by size

    def add(self, canvas: Canvas) -> list[int]:
        """Store a drawing, which must not change afterwards, and return the numbers of its rows."""
        size = canvas.width, canvas.height
        previous, previous_rows = self._latest.get(size, (None, []))
        rows = []
        for y in range(canvas.height):
            if previous is not None and canvas.same_line(y, previous):
                rows.append(previous_rows[y])
            else:
                rows.append(self._add_row(canvas.line_runs(y)))
        self._latest[size] = canvas, rows
        return rows

    def data(self) -> dict[str, Any]:
        colours = PAGE_PALETTE.text, PAGE_PALETTE.background
        return {
            "runs": [(run.width, list(run_elements(run, 0, 0, *colours))) for run in self._runs],
            "rows": list(self._rows),
        }

    def _add_row(self, runs: list[StyledRun]) -> int:
        row = tuple(self._runs.setdefault(run, len(self._runs)) for run in runs)
        return self._rows.setdefault(row, len(self._rows))
