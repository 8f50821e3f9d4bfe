"""The meter of an error budget, as every screen and mode shows it.

    UPTIME ████╱╱·····┃   26/60 failed        CORRECTNESS ███████████┃██ 70/58 oversold seats

Harm fills the bar towards its limit, and spills beyond it. What is only at risk is hatched.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.text import clip, first_that_fits, text_width
from capgame.values.units import WHOLE_PPM

BUDGET_COLOURS = "unanswered", "wrong"  # of uptime and of correctness
COUNTS_WIDTH = 50  # fits the longest wording of the counts, and a countdown
_BAR_WIDTH_MIN = 10
_BORROWED_CELLS = 5  # from the bar, before "140/398  gone in 12s" loses its count
_NOUN_WIDTH = 5  # correctness needs more room for its words: "oversold seats" against "failed"
_CELLS_PER_SPILL_CELL = 7  # of the bar's cells, one in so many is beyond the limit


class Gauge(NamedTuple):
    name: str
    left_ppm: int  # negative if overspent
    texts: tuple[str, ...]  # wordings of what is used, longest first
    at_risk_ppm: int = 0  # already subtracted from `left_ppm`
    figure: Span = Span("")  # beside the name
    rival_ppm: int | None = None  # what another run had left
    flashes: bool = False
    is_urgent: bool = False
    text_width: int = 17  # reserved in a single row, so that the bar's length is constant
    hatch: str = "╱"  # the glyph of `at_risk_ppm`


def draw_budgets(canvas: Canvas, area: Rect, uptime: Gauge, correctness: Gauge) -> int:
    """Draw both gauges side by side, in one row or two. Return the number of rows."""
    left, right = gauge_areas(area, uptime, correctness)
    bar_width = _bar_width(left, uptime)
    for half, gauge, colour in zip((left, right), (uptime, correctness), BUDGET_COLOURS, strict=True):
        draw_budget(canvas, half, gauge, colour, bar_width)
    return min(2, area.height)


def gauge_areas(area: Rect, uptime: Gauge, correctness: Gauge) -> tuple[Rect, Rect]:
    half = area.width // 2 + 1
    if area.height == 1:
        half -= (text_width(correctness.name) - text_width(uptime.name) + _extra_text_width(correctness)) // 2
    return area._replace(width=half - 2), area._replace(x=area.x + half, width=area.width - half)


def draw_budget(canvas: Canvas, area: Rect, gauge: Gauge, colour_name: str, bar_width: int = 0) -> None:
    """In a single row, the words follow a bar of `bar_width`; by default, of what they leave."""
    palette, colour = canvas.palette, getattr(canvas.palette, colour_name)
    head = Span(f"{gauge.name} ", palette.text, bold=True), gauge.figure, Span(" " if gauge.figure.text else "")
    bar_x, bar_end = canvas.put_spans(area.x, area.y, *head), area.right
    is_alarming = gauge.is_urgent or gauge.left_ppm + gauge.at_risk_ppm < 0
    if area.height == 1:
        room = area.right - bar_x - (bar_width or _bar_width(area, gauge)) - 1
        text = (
            first_that_fits(room, *gauge.texts[:-1])
            or first_that_fits(room + _BORROWED_CELLS, *gauge.texts[-2:])
            or clip(gauge.texts[-1], area.right - bar_x)
        )
        bar_end -= max(room, text_width(text)) + 1
        x, y = bar_end + 1, area.y
    else:
        x, y = area.x, area.y + 1
        text = first_that_fits(area.width, *gauge.texts) or clip(gauge.texts[-1], area.width)
    canvas.put(x, y, text, colour if is_alarming else palette.text, bold=is_alarming)
    if bar_end > bar_x:
        draw_bar(canvas, bar_x, area.y, bar_end - bar_x, gauge, colour)


def _extra_text_width(correctness: Gauge) -> int:
    return _NOUN_WIDTH if correctness.text_width >= COUNTS_WIDTH else 0


def _bar_width(area: Rect, gauge: Gauge) -> int:
    room = area.width - text_width(f"{gauge.name} {gauge.figure.text}") - bool(gauge.figure.text) - 1
    return max(_BAR_WIDTH_MIN, room * 2 // 5, room - gauge.text_width)


def draw_bar(canvas: Canvas, x: int, y: int, width: int, gauge: Gauge, colour: str) -> None:
    palette = canvas.palette
    spill = width // _CELLS_PER_SPILL_CELL
    size = width - 1 - spill  # the cells before the limit

    def cells(left_ppm: int) -> int:
        """A budget that is partly used looks neither empty nor full, and one that is overspent always spills."""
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
