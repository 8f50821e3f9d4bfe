"""The timeline before a shift: each region's announced faults and crowd.

FORECAST ─────────────✕ leader down for good ╱╱╱╱╱╱╱▸
NORTH    14/s▅▅╲cut off▅▅▅1/s▁▁▁▁▁▁▁2–14/s░░░░░░░░░░
SOUTH    2/s▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁▁╲cut off▁▁▁▁▁▁▁▁▁▁▁▁▁▁
         0:00────0:10───0:20──────0:40──────────────
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from capgame.i18n import tr
from capgame.render.canvas import Canvas
from capgame.render.text import clip, first_that_fits, text_width
from capgame.render.timeline.axis import TimeAxis
from capgame.render.timeline.chart import ChartOptions, draw_chart, name_width
from capgame.render.timeline.load import peak_of, steps_until, varies
from capgame.values.units import format_clock
from capgame.views.forecast.view import ForecastView
from capgame.views.timeline.builder import forecast_timeline
from capgame.views.timeline.view import TimelineView

if TYPE_CHECKING:
    from capgame.views.briefing.details import BriefingView

FAULT_TARGET = "forecast-fault"  # the kind of a click target that has a fault's index


def forecast_height(forecast: ForecastView | None) -> int:
    if forecast is None or not (forecast.faults or forecast.crowds):
        return 0
    timeline = forecast_timeline(forecast)
    return _has_heading(forecast, timeline) + bool(forecast.legend) + _chart_rows(timeline)


def draw_forecast(canvas: Canvas, forecast: ForecastView | None) -> int:
    """Draw the whole chart under its title, and return its height."""
    if forecast is None or not (forecast.faults or forecast.crowds):
        return 0
    title = tr("forecast.title")
    has_heading = _has_heading(forecast, forecast_timeline(forecast))
    if has_heading:
        note = first_that_fits(canvas.width - text_width(title) - 3, forecast.demand)
        canvas.heading(0, 0, canvas.width, title, note)
    else:
        canvas.put(0, 0, title, canvas.palette.text, bold=True)
    if forecast.legend:
        canvas.put(0, 1, clip(forecast.legend, canvas.width), canvas.palette.muted)
    least_name_width = 0 if has_heading else text_width(title)
    return draw_forecast_lanes(canvas, forecast, has_heading + bool(forecast.legend), least_name_width)


def draw_load(canvas: Canvas, brief: BriefingView) -> int:
    """Draw the crowds of a level without a forecast under a heading, and return the height."""
    crowds = tuple((region.name, steps_until(brief.duration, region.load)) for region in brief.regions if region.load)
    is_uncertain = any(varies(step, peak_of(crowds)) for _, steps in crowds for step in steps)
    title = tr("screens.the-shift-varies" if is_uncertain else "screens.the-shift")
    canvas.heading(0, 0, canvas.width, title, format_clock(brief.duration, tenths=False))
    canvas.put(0, 1, clip(tr("screens.unknown-faults"), canvas.width), canvas.palette.muted)
    regions = tuple(region.name for region in brief.regions)
    return draw_forecast_lanes(canvas, ForecastView(brief.duration, (), crowds, "", regions=regions), top=2)


def draw_forecast_lanes(canvas: Canvas, forecast: ForecastView, top: int = 0, least_name_width: int = 0) -> int:
    """Draw the regions' rows and their axis from row `top` on, and return the row below them."""
    timeline = forecast_timeline(forecast)
    left = max(least_name_width, name_width(row.region for row in timeline.rows)) + 1
    axis = TimeAxis.between(left, canvas.width - 1, forecast.duration)
    rows = range(top, top + _chart_rows(timeline))
    options = ChartOptions(times=tuple(forecast_times(forecast, 0)), fault_target=FAULT_TARGET)
    draw_chart(canvas, rows, timeline, axis, options)
    return rows.stop


def _chart_rows(timeline: TimelineView) -> int:
    return bool(timeline.faults) + len(timeline.rows) + 1


def _has_heading(forecast: ForecastView, timeline: TimelineView) -> bool:
    """Return whether the title needs a row. Otherwise it stands beside the faults of no one region."""
    return bool(forecast.demand or forecast.legend) or not timeline.faults


def forecast_times(forecast: ForecastView, now: int) -> list[int]:
    """Return the times still to come, the most important first: the end of a running fault, then starts and ends."""
    ranges = [fault.ends for fault in forecast.faults if fault.ends and fault.begins.high <= now]
    ranges += [*(fault.begins for fault in forecast.faults), *(fault.ends for fault in forecast.faults if fault.ends)]
    times = [*(span.low for span in ranges), *(span.high for span in ranges)]
    times += [step.begins for _, steps in forecast.crowds for step in steps]
    return [at for at in times if now < at <= forecast.duration]
