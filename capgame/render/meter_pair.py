"""Both meters side by side, as the pages around a shift show them.

FAILED REQUESTS (uptime)              OVERSOLD SEATS (correctness)
████··············┃   max 368         ██████████████████┃██ max 58
"""

from __future__ import annotations

from dataclasses import dataclass

from capgame.render.budget import BUDGET_COLOURS, Gauge, draw_bar
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.text import clip, first_that_fits, text_width
from capgame.views.wording.meter_names import MeterName

METER_HEIGHT = 2
_GAP = 2
_BAR_WIDTH_MIN = 6


@dataclass(frozen=True, slots=True)
class Meter:
    name: MeterName
    left_ppm: int  # negative if overspent
    texts: tuple[str, ...]  # wordings of what follows the bar, longest first
    at_risk_ppm: int = 0  # already subtracted from `left_ppm`


def draw_meter_pair(canvas: Canvas, uptime: Meter, correctness: Meter, *, y: int = 0, margin: int = 0) -> int:
    """Draw both meters across the canvas, with `margin` free columns on each side. Return their height."""
    width = (canvas.width - 2 * margin - _GAP) // 2
    for index, meter in enumerate((uptime, correctness)):
        area = Rect(margin + index * (width + _GAP), y, width, METER_HEIGHT)
        _draw_name(canvas, area, meter.name)
        _draw_reading(canvas, area, meter, getattr(canvas.palette, BUDGET_COLOURS[index]))
    return METER_HEIGHT


def _draw_name(canvas: Canvas, area: Rect, name: MeterName) -> None:
    harm = clip(name.harm, area.width)
    promise = first_that_fits(area.width - text_width(harm), f" {name.promise}")
    canvas.put_spans(area.x, area.y, Span(harm, canvas.palette.text, bold=True), Span(promise, canvas.palette.muted))


def _draw_reading(canvas: Canvas, area: Rect, meter: Meter, colour: str) -> None:
    """Draw a meter's bar and its figure in the second row of `area`, if it is wide enough."""
    room = area.width - _BAR_WIDTH_MIN - 1
    if room <= 0:
        return
    text = first_that_fits(room, *meter.texts) or clip(meter.texts[-1], room)
    bar_width = min(area.width // 2, area.width - text_width(text) - 1)
    draw_bar(canvas, area.x, area.y + 1, bar_width, Gauge(meter.left_ppm, meter.at_risk_ppm), colour)
    is_overspent = meter.left_ppm + meter.at_risk_ppm < 0
    text_colour = colour if is_overspent else canvas.palette.text
    canvas.put(area.x + bar_width + 1, area.y + 1, text, text_colour, bold=is_overspent)
