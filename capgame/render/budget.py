"""The bar of an error budget, as every screen and mode shows it.

    ████╱╱·····┃      ███████████┃██

Harm fills the bar towards its limit, and spills beyond it. What is only at risk is hatched.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.render.canvas import Canvas
from capgame.values.units import WHOLE_PPM

BUDGET_COLOURS = "unanswered", "wrong"  # of uptime and of correctness
_CELLS_PER_SPILL_CELL = 7  # of the bar's cells, one in so many is beyond the limit


class Gauge(NamedTuple):
    left_ppm: int  # negative if overspent
    at_risk_ppm: int = 0  # already subtracted from `left_ppm`
    rival_ppm: int | None = None  # what another run had left
    flashes: bool = False
    hatch: str = "╱"  # the glyph of `at_risk_ppm`


def limit_offset(width: int) -> int:
    """Return the number of cells before the limit, in a bar of this width."""
    return width - 1 - width // _CELLS_PER_SPILL_CELL


def draw_bar(canvas: Canvas, x: int, y: int, width: int, gauge: Gauge, colour: str) -> None:
    """Draw a budget's bar: what is spent, what is at risk, the limit, any overspend, and a rival's mark."""
    palette = canvas.palette
    size = limit_offset(width)
    spill = width - 1 - size

    def cells(left_ppm: int) -> int:
        """Return how many cells are filled when `left_ppm` of the budget is left.

        A budget that is partly used looks neither empty nor full, and one that is overspent always spills.
        """
        count = ((WHOLE_PPM - left_ppm) * size + WHOLE_PPM // 2) // WHOLE_PPM
        if left_ppm < 0:
            return min(size + spill, max(size + 1, count))
        return max(1, min(size - 1, count)) if 0 < left_ppm < WHOLE_PPM else count

    used = cells(gauge.left_ppm + gauge.at_risk_ppm)
    at_risk = cells(gauge.left_ppm) - used
    bar = "█" * used + gauge.hatch * at_risk
    canvas.put(x, y, "·" * size, palette.dim)
    canvas.put(x, y, bar[:size], palette.text if gauge.flashes else colour)
    canvas.put(x + size, y, "┃", palette.text, bold=True)
    canvas.put(x + size + 1, y, bar[size:], colour)
    if gauge.rival_ppm is not None and (offset := cells(gauge.rival_ppm)) != used and offset < size:
        canvas.put(x + offset, y, "│", palette.text, colour if offset < used else None, bold=True)
