"""A forecast on a time axis: a lane of faults, and a row for each crowd.

    faults   ····╱╱ NORTH ╱╱·····╱╱ all apart ╱╱???····
    NORTH    14/s▇▇▇▇▇▇▇▇▇▇▇▇1/s▁▁▁▁▁▁▁2–14/s░░░░░░░░░░
             0:00────0:10───0:20──────0:40────────────

`?` and `░` mark what is only possible. Each time on the axis starts in the column that it names.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby

from capgame.i18n import region_name, tr
from capgame.levels.sections.forecast import CrowdStep
from capgame.render.canvas import Canvas, Span
from capgame.render.charts.time_axis import BAR_BLOCKS, TimeAxis, label_that_fits
from capgame.render.text import clip, first_that_fits, text_width
from capgame.values.units import format_clock, format_rate
from capgame.views.forecast.view import ComingFault, ForecastView

_NAME_WIDTH_MAX = 12
_OPEN_END_COLUMNS = 11  # room for the label of a fault whose end is not announced


def forecast_height(forecast: ForecastView | None) -> int:
    if forecast is None or not (forecast.faults or forecast.crowds):
        return 0
    return 2 + bool(forecast.faults) + len(forecast.crowds)


def draw_forecast(canvas: Canvas, forecast: ForecastView | None) -> int:
    """Draw the whole chart under a heading, and return its height."""
    if forecast is None or not forecast_height(forecast):
        return 0
    title, note = tr("forecast.title"), " · ".join(filter(None, (forecast.legend, forecast.demand)))
    canvas.heading(
        0, 0, canvas.width, title, first_that_fits(canvas.width - text_width(title) - 3, note, forecast.demand)
    )
    return draw_forecast_lanes(canvas, forecast, top=1)


def draw_forecast_lanes(canvas: Canvas, forecast: ForecastView, top: int = 0) -> int:
    """Draw the lanes and their axis from row `top` on, and return the row below them."""
    palette = canvas.palette
    names = [tr("screens.faults")] if forecast.faults else []
    names += [clip(region_name(name), _NAME_WIDTH_MAX) for name, _ in forecast.crowds]
    left = max(map(text_width, names)) + 1
    axis = TimeAxis(left, max(1, canvas.width - left), forecast.duration)
    for y, name in enumerate(names, top):
        canvas.put(0, y, name, palette.muted)
        canvas.put(left, y, "·" * axis.columns, palette.faint)
    draw_coming_faults(canvas, top, axis, forecast.faults, left)
    for y, (_, steps) in enumerate(forecast.crowds, top + bool(forecast.faults)):
        _draw_crowd(canvas, y, axis, steps, left, _peak_rate(forecast))
    draw_forecast_times(canvas, top + len(names), axis, forecast, left)
    return top + len(names) + 1


def draw_coming_faults(canvas: Canvas, y: int, axis: TimeAxis, faults: Sequence[ComingFault], first_x: int) -> None:
    """Draw the lane from column `first_x` on. Where faults overlap, the label names them all."""
    palette = canvas.palette
    extents = {fault: _extents(axis, fault, first_x) for fault in faults}
    columns = range(first_x, axis.left + axis.columns)
    for present, run in groupby(columns, lambda x: [fault for fault in faults if x in extents[fault][0]]):
        if not present:
            continue
        xs = list(run)
        pattern = "".join("╱" if any(x in extents[fault][1] for fault in present) else "?" for x in xs)
        canvas.put(xs[0], y, pattern, palette.fault, palette.panel)
        labels = [tr("words.semicolon").join(names) for names in zip(*(f.labels for f in present), strict=True)]
        if label := label_that_fits(pattern.count("╱") - 4, *labels):  # leave the uncertain ends in sight
            x = xs[0] + pattern.index("╱")
        else:
            x, label = xs[0], label_that_fits(len(xs) - 4, *labels) or label_that_fits(len(xs) - 1, labels[-1]).strip()
        canvas.put(x + 1, y, label, palette.text, palette.panel)


def draw_coming_crowds(canvas: Canvas, rows: range, axis: TimeAxis, forecast: ForecastView, first_x: int) -> None:
    """Draw a crowd in each row from column `first_x` on, named at the right. The quietest are left out and counted."""

    def still_to_come(crowd: tuple[str, Sequence[CrowdStep]]) -> int:
        return sum(step.most * max(0, step.ends - max(step.begins, axis.time_at(first_x))) for step in crowd[1])

    busiest = sorted(forecast.crowds, key=still_to_come, reverse=True)[: len(rows)]
    left_out, right = len(forecast.crowds) - len(busiest), axis.left + axis.columns
    for y, (region, steps) in zip(rows, (crowd for crowd in forecast.crowds if crowd in busiest), strict=False):
        name = " " + clip(region_name(region), _NAME_WIDTH_MAX)
        name += f" (+{left_out})" if left_out and y == rows[-1] else ""
        name_x = right + 1 - text_width(name)
        if name_x >= first_x:
            _draw_crowd(canvas, y, axis, steps, first_x, _peak_rate(forecast), name_x)
            canvas.put_spans(name_x, y, Span(name, canvas.palette.muted))


def draw_forecast_times(canvas: Canvas, y: int, axis: TimeAxis, forecast: ForecastView, first_x: int) -> None:
    """Draw the axis from column `first_x` on, with as many times as fit: those of faults, then those of crowds."""
    right = min(canvas.width, axis.left + axis.columns + 1)
    canvas.put(first_x, y, "─" * (right - first_x), canvas.palette.faint)
    ranges = [*(fault.begins for fault in forecast.faults), *(fault.ends for fault in forecast.faults if fault.ends)]
    times = [*(span.low for span in ranges), *(span.high for span in ranges)]
    times += [step.begins for _, steps in forecast.crowds for step in steps]
    taken: list[int] = []
    for at in (*times, forecast.duration, 0):
        label = format_clock(at, tenths=False)
        x = min(axis.column(at), right - len(label))
        if x + len(label) in taken:  # a column early is better than not at all
            x -= 1
        if x >= first_x and all(abs(x - other) > len(label) for other in taken):
            canvas.put(x, y, label, canvas.palette.muted)
            taken.append(x)


def _extents(axis: TimeAxis, fault: ComingFault, first_x: int) -> tuple[range, range]:
    """Return the columns in which the fault is possible, and those in which it is certain."""
    earliest, latest = axis.column(fault.begins.low), axis.column(fault.begins.high)
    if fault.ends is None:
        return range(earliest, max(earliest, first_x) + _OPEN_END_COLUMNS), range(earliest, earliest + 1)
    certain = range(latest, max(earliest + 1, axis.column(fault.ends.low))) if fault.certain else range(0)
    return range(earliest, max(earliest + 1, axis.column(fault.ends.high))), certain


def _peak_rate(forecast: ForecastView) -> int:
    return max(1, *(step.most for _, steps in forecast.crowds for step in steps))


def _draw_crowd(
    canvas: Canvas, y: int, axis: TimeAxis, steps: Sequence[CrowdStep], first_x: int, peak_rate: int, end_x: int = 0
) -> None:
    palette = canvas.palette
    for step in steps:
        x = max(first_x, axis.column(step.begins))
        width = min(end_x or canvas.width, axis.column(step.ends)) - x
        # The full block is left out, so that neighbouring rows don't merge.
        label, glyph = format_rate(step.most), BAR_BLOCKS[step.most * (len(BAR_BLOCKS) - 2) // peak_rate]
        if step.least != step.most:
            label, glyph = f"{format_rate(step.least).removesuffix('/s')}–{label}", "░"
        canvas.put(x, y, glyph * width, palette.dim)
        if text_width(label) < width:
            canvas.put(x, y, label, palette.text)
