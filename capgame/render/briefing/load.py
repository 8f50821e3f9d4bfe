"""The briefing's load section: the request rate of each client group over the shift."""

from __future__ import annotations

from collections.abc import Sequence

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Span
from capgame.render.text import clip, text_width
from capgame.values.units import SECOND_US, format_clock, format_rate
from capgame.views.briefing.details import BriefingView, LoadStep, RegionPlan

LABEL_WIDTH = 10
_BAR_BLOCKS = "▁▂▃▄▅▆▇█"
_TICK_INTERVAL_US = 30 * SECOND_US


def draw_load(canvas: Canvas, brief: BriefingView) -> int:
    """Draw the section and return its height. Where the rate depends on the seed, a grey bar shows its maximum."""
    palette, width = canvas.palette, canvas.width
    groups = [region for region in brief.regions if region.load]
    loads = [load for region in groups for load in region.load]
    peak_rate = max((load.most for load in loads), default=0)
    varying_title = tr("screens.the-shift-gray") if canvas.mode.coloured else tr("screens.the-shift-asked")
    title = varying_title if any(_varies_by_night(load, peak_rate) for load in loads) else tr("screens.the-shift")
    canvas.heading(0, 0, width, title, format_clock(brief.duration, tenths=False))
    y = 1
    rates = [format_rate_range(region.load) for region in groups]
    left = LABEL_WIDTH
    chart_width = max(1, width - LABEL_WIDTH - max([7, *(text_width(rate) + 1 for rate in rates)]))
    for region, rate in zip(groups, rates, strict=True):
        canvas.put(0, y, clip(region.name, LABEL_WIDTH - 1), palette.muted)
        canvas.put_spans(
            left,
            y,
            *(
                _rate_span(canvas, region, column * brief.duration // chart_width, peak_rate)
                for column in range(chart_width)
            ),
        )
        canvas.put_right(width - 1, y, Span(rate, palette.text, bold=True))
        y += 1
    canvas.put(0, y, tr("screens.faults"), palette.muted)
    canvas.put(left, y, "·" * chart_width, palette.faint)
    canvas.put(left + 2, y, clip(" " + tr("screens.unknown-faults") + " ", chart_width - 4), palette.muted)
    y += 1
    for at in range(0, brief.duration + 1, _TICK_INTERVAL_US):
        label = format_clock(at, tenths=False)
        canvas.put(
            left + min(at * chart_width // brief.duration, chart_width - text_width(label)), y, label, palette.muted
        )
    return y + 1


def _rate_span(canvas: Canvas, region: RegionPlan, at: int, peak_rate: int) -> Span:
    """Return one bar for the group's rate at time `at`, scaled to `peak_rate`, the highest rate of any group."""
    load = max((load for load in region.load if load.at <= at), default=LoadStep(0, 0, 0))
    glyph = _BAR_BLOCKS[load.most * (len(_BAR_BLOCKS) - 1) // peak_rate] if load.most else "·"
    if _varies_by_night(load, peak_rate):
        return Span(glyph if canvas.mode.coloured else "?", canvas.palette.dim)
    return Span(glyph, canvas.palette.ok_fill)


def _varies_by_night(load: LoadStep, peak_rate: int) -> bool:
    """Return whether the rate varies between seeds by more than one step of the bar."""
    return (load.most - load.least) * (len(_BAR_BLOCKS) - 1) > peak_rate


def format_rate_range(loads: Sequence[LoadStep]) -> str:
    """Format the range of request rates, e.g. `20/s` or `0.3–15/s`."""
    minimum = format_rate(min(load.least for load in loads))
    maximum = format_rate(max(load.most for load in loads))
    return maximum if minimum == maximum else f"{minimum.removesuffix('/s')}–{maximum}"
