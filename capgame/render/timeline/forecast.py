"""The timeline before a shift: the faults that are announced, and a lane for each crowd.

faults   ····╱ NORTH ╱╱╱·····╱ all apart ╱╱╱???····
NORTH    14/s▇▇▇▇▇▇▇▇▇▇▇▇1/s▁▁▁▁▁▁▁2–14/s░░░░░░░░░░
         0:00────0:10───0:20──────0:40────────────
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.map.region_title import brief_region_name
from capgame.render.text import clip, first_that_fits, text_width
from capgame.render.timeline.axis import TimeAxis, draw_axis
from capgame.render.timeline.faults import FaultBar, bar_columns, draw_fault_lane
from capgame.render.timeline.load import draw_load_lane, peak_of, steps_until, varies
from capgame.values.units import format_clock
from capgame.views.forecast.view import ComingFault, ForecastView

if TYPE_CHECKING:
    from capgame.views.briefing.details import BriefingView

NAME_WIDTH_MAX = 12
FAULT_TARGET = "forecast-fault"  # the kind of a click target that has a fault's index
_OPEN_END_MARGIN = len("╱  ???")  # around the label of a fault whose end is not announced


def forecast_height(forecast: ForecastView | None) -> int:
    if forecast is None or not (forecast.faults or forecast.crowds):
        return 0
    return 2 + bool(forecast.faults) + len(forecast.crowds) + bool(forecast.legend)


def draw_forecast(canvas: Canvas, forecast: ForecastView | None) -> int:
    """Draw the whole chart under a heading, and return its height."""
    if forecast is None or not forecast_height(forecast):
        return 0
    title = tr("forecast.title")
    canvas.heading(0, 0, canvas.width, title, first_that_fits(canvas.width - text_width(title) - 3, forecast.demand))
    if forecast.legend:
        canvas.put(0, 1, clip(forecast.legend, canvas.width), canvas.palette.muted)
    return draw_forecast_lanes(canvas, forecast, top=1 + bool(forecast.legend))


def draw_load(canvas: Canvas, brief: BriefingView) -> int:
    """Draw the crowds of a level without a forecast under a heading, and return the height."""
    crowds = tuple((region.name, steps_until(brief.duration, region.load)) for region in brief.regions if region.load)
    is_uncertain = any(varies(step, peak_of(crowds)) for _, steps in crowds for step in steps)
    title = tr("screens.the-shift-varies" if is_uncertain else "screens.the-shift")
    canvas.heading(0, 0, canvas.width, title, format_clock(brief.duration, tenths=False))
    return draw_forecast_lanes(canvas, ForecastView(brief.duration, (), crowds, ""), 1, tr("screens.unknown-faults"))


def draw_forecast_lanes(canvas: Canvas, forecast: ForecastView, top: int = 0, fault_note: str = "") -> int:
    """Draw the lanes and their axis from row `top` on, and return the row below them."""
    has_faults = bool(forecast.faults or fault_note)
    names = [tr("screens.faults")] if has_faults else []
    names += [brief_region_name(name, NAME_WIDTH_MAX) for name, _ in forecast.crowds]
    axis = TimeAxis.between(max(map(text_width, names)) + 1, canvas.width - 1, forecast.duration)
    for y, name in enumerate(names, top):
        canvas.put(0, y, name, canvas.palette.muted)
        canvas.put(axis.left, y, "·" * axis.columns, canvas.palette.faint)
    if forecast.faults:
        draw_fault_lane(canvas, top, axis, _fault_bars(axis, forecast))
    elif fault_note:
        canvas.put(axis.left + 2, top, clip(f" {fault_note} ", axis.columns - 4), canvas.palette.muted)
    for y, (_, steps) in enumerate(forecast.crowds, top + has_faults):
        draw_load_lane(canvas, y, axis, steps, peak_of(forecast.crowds))
    draw_axis(canvas, top + len(names), axis, forecast_times(forecast, 0))
    return top + len(names) + 1


def _fault_bars(axis: TimeAxis, forecast: ForecastView) -> list[FaultBar]:
    bars = []
    for index, fault in enumerate(forecast.faults):
        target = (FAULT_TARGET, str(index)) if forecast.is_selectable else None
        bar = coming_bar(axis, fault, axis.left)
        bars.append(bar._replace(selected=index == forecast.selected, target=target, expands=False))
    return bars


def coming_bar(axis: TimeAxis, fault: ComingFault, first_x: int) -> FaultBar:
    """Return the part of an announced fault from column `first_x` on, which may be empty."""
    earliest = axis.column(fault.begins.low)
    start = max(earliest, first_x)
    labels = fault.labels
    if fault.ends is None:
        tag = labels[-1]
        until = tr("forecast.until", fault=tag)  # or the question marks seem to doubt the fault, and not its end
        labels = until, tag, tag
        stop = min(axis.right, start + text_width(until) + _OPEN_END_MARGIN)
        certain = range(earliest, earliest + 1)
    else:
        least, stop = (bar_columns(axis, fault.begins.low, at).stop for at in (fault.ends.low, fault.ends.high))
        certain = range(axis.column(fault.begins.high), least) if fault.certain else range(0)
    return FaultBar(labels, range(start, stop), is_coming=True, certain=certain)


def forecast_times(forecast: ForecastView, now: int) -> list[int]:
    """Return the times still to come, the most important first: the end of a running fault, then starts and ends."""
    ranges = [fault.ends for fault in forecast.faults if fault.ends and fault.begins.high <= now]
    ranges += [*(fault.begins for fault in forecast.faults), *(fault.ends for fault in forecast.faults if fault.ends)]
    times = [*(span.low for span in ranges), *(span.high for span in ranges)]
    times += [step.begins for _, steps in forecast.crowds for step in steps]
    return [at for at in times if now < at <= forecast.duration]
