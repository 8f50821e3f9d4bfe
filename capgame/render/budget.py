"""The gauge of an error budget, as every mode shows it.

    UPTIME 98.7% ██████████████╱╱╱──────────        UPTIME ██████╱╱───   26 of 60 used
    26 of 60 failed requests used

The bar has what is left, then what may still be recovered, then what is used. The words always count what is used.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.text import clip, first_that_fits, text_width
from capgame.values.units import WHOLE_PPM

BUDGET_COLOURS = "unanswered", "wrong"  # of uptime and of correctness
_BORROWED_CELLS = 3  # from the bar, before "promise kept; 34/299" becomes "34/299"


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


def draw_budgets(canvas: Canvas, area: Rect, uptime: Gauge, correctness: Gauge) -> int:
    """Draw both gauges side by side, in one row or two. Return the number of rows."""
    halves = gauge_areas(area, uptime, correctness)
    for half, gauge, colour in zip(halves, (uptime, correctness), BUDGET_COLOURS, strict=True):
        draw_budget(canvas, half, gauge, colour)
    return min(2, area.height)


def gauge_areas(area: Rect, uptime: Gauge, correctness: Gauge) -> tuple[Rect, Rect]:
    half = area.width // 2 + 1
    if area.height == 1:  # both bars get the same length
        half -= (text_width(correctness.name) - text_width(uptime.name)) // 2
    return area._replace(width=half - 2), area._replace(x=area.x + half, width=area.width - half)


def draw_budget(canvas: Canvas, area: Rect, gauge: Gauge, colour_name: str) -> None:
    palette, colour = canvas.palette, getattr(canvas.palette, colour_name)
    head = Span(f"{gauge.name} ", palette.text, bold=True), gauge.figure, Span(" " if gauge.figure.text else "")
    bar_x, bar_end = canvas.put_spans(area.x, area.y, *head), area.right
    is_alarming = gauge.is_urgent or gauge.left_ppm + gauge.at_risk_ppm < 0
    if area.height == 1:
        reserved = min(gauge.text_width, (area.right - bar_x) * 2 // 3)
        text = (
            first_that_fits(reserved, *gauge.texts[:-1])
            or first_that_fits(reserved + _BORROWED_CELLS, *gauge.texts[-2:])
            or clip(gauge.texts[-1], area.right - bar_x)
        )
        bar_end -= max(reserved, text_width(text)) + 1
        x, y = bar_end + 1, area.y
    else:
        x, y = area.x, area.y + 1
        text = first_that_fits(area.width, *gauge.texts) or clip(gauge.texts[-1], area.width)
    canvas.put(x, y, text, colour if is_alarming else palette.text, bold=is_alarming)
    if bar_end > bar_x:
        _draw_bar(canvas, bar_x, area.y, bar_end - bar_x, gauge, colour)


def _draw_bar(canvas: Canvas, x: int, y: int, width: int, gauge: Gauge, colour: str) -> None:
    palette, left_ppm, rival_ppm = canvas.palette, gauge.left_ppm, gauge.rival_ppm
    remaining = max(0, min(width, (left_ppm * width + WHOLE_PPM // 2) // WHOLE_PPM))
    if 0 < left_ppm < WHOLE_PPM:
        remaining = max(1, min(width - 1, remaining))  # never show a partly used budget as empty or as full
    at_risk = min(width - remaining, -(-gauge.at_risk_ppm * width // WHOLE_PPM))
    canvas.put(x, y, "█" * remaining, palette.ok_fill)
    canvas.put(x + remaining, y, ("╱" * at_risk).ljust(width - remaining, "─"), colour)
    if 0 < remaining < width:
        canvas.put(x + remaining - 1, y, "█", palette.text if gauge.flashes else palette.ok)
    if rival_ppm is not None and abs(rival_ppm - left_ppm) >= WHOLE_PPM // width:
        offset = max(0, min(width - 1, rival_ppm * width // WHOLE_PPM))
        canvas.put(
            x + offset, y, "│", palette.text, palette.ok_fill if rival_ppm < left_ppm else palette.panel, bold=True
        )
