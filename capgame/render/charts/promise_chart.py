"""The chart of correctness against uptime that the debrief, the playground and the reports share.

The promises are at the same place in every level, so each axis has two scales: one from the worst run up to the
promise, and one from there to 100%. On a single scale a promise of 99% would leave no region to see.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from string import ascii_letters

from capgame.i18n import punctuate, tr
from capgame.render.canvas import Canvas, ClickTarget, Rect, Span
from capgame.render.palette import blend
from capgame.render.text import first_that_fits, text_width
from capgame.values.units import WHOLE_PPM, format_amount, format_share
from capgame.views.debrief.trade_off import ChartAxes

PLAYER_MARKER = "◉"
NUMBERS = "123456789" + ascii_letters  # markers of one cell each
TICK_WIDTH = 6
STEP_PPM = 100_000  # an axis starts at a multiple of this
# How much of an axis lies below the promise. A frontier is mostly above it, where its shape must be visible.
BELOW_PERCENT, FRONTIER_BELOW_PERCENT = 55, 25


@dataclass(frozen=True, slots=True)
class ChartPoint:
    marker: str  # one cell
    label: str  # left out if there is no room beside the marker
    uptime_ppm: int
    correctness_ppm: int
    highlighted: bool = False
    click_target: ClickTarget | None = None
    faint: bool = False  # context, which other points may cover

    @property
    def position(self) -> tuple[int, int]:
        return self.uptime_ppm, self.correctness_ppm


@dataclass(frozen=True, slots=True)
class PromiseAxis:
    """A chart axis with one scale below the promise and another above it.

    Cells count from the low end; the promise is kept from cell `boundary` on.
    """

    low_ppm: int
    promised_ppm: int
    cells: int
    below_percent: int = BELOW_PERCENT

    @classmethod
    def covering(
        cls, values: Sequence[int], promised_ppm: int, cells: int, below_percent: int = BELOW_PERCENT
    ) -> PromiseAxis:
        low = min(*values, promised_ppm - STEP_PPM // 2)
        return cls(max(0, low // STEP_PPM * STEP_PPM), promised_ppm, cells, below_percent)

    @property
    def boundary(self) -> int:
        return max(1, (self.cells + 1) * self.below_percent // 100)

    def cell(self, ppm: int) -> int:
        if ppm < self.promised_ppm:
            return max(0, ppm - self.low_ppm) * self.boundary // max(1, self.promised_ppm - self.low_ppm)
        if ppm >= WHOLE_PPM:
            return self.cells - 1
        above = (ppm - self.promised_ppm) * (self.cells - 1 - self.boundary)
        return self.boundary + above // (WHOLE_PPM - self.promised_ppm)


def draw_promise_chart(
    canvas: Canvas,
    rect: Rect,
    points: Sequence[ChartPoint],
    axes: ChartAxes,
    frontier: Sequence[tuple[int, int]] | None = None,
) -> None:
    """Draw the chart. Earlier points get the better places for their labels.

    `frontier` has the positions of the unbeaten runs, by rising uptime.
    """
    palette = canvas.palette
    plot = Rect(rect.x + TICK_WIDTH + 1, rect.y + 1, rect.width - TICK_WIDTH - 1, rect.height - 3)
    below = BELOW_PERCENT if frontier is None else FRONTIER_BELOW_PERCENT
    uptimes, correctnesses = zip(
        (WHOLE_PPM, WHOLE_PPM), *(point.position for point in points), *frontier or (), strict=True
    )
    x_axis = PromiseAxis.covering(uptimes, axes.uptime_ppm, plot.width, below)
    y_axis = PromiseAxis.covering(correctnesses, axes.correctness_ppm, plot.height, below)
    region = Rect(plot.x + x_axis.boundary, plot.y, plot.width - x_axis.boundary, plot.height - y_axis.boundary)
    if canvas.mode.coloured:
        canvas.fill(*plot, palette.area)
        canvas.fill(*region, blend(palette.background, palette.ok, 0.25))
    else:
        canvas.fill(*region, palette.background, "·")
    _draw_axes(canvas, plot, x_axis, y_axis, axes)
    corners = [(plot.x + x_axis.cell(x), plot.bottom - 1 - y_axis.cell(y)) for x, y in frontier or ()]
    line = _draw_staircase(canvas, plot, corners)
    cells = zip(place_points(points, x_axis, y_axis), points, strict=True)
    placed = [(plot.x + column, plot.bottom - 1 - row, point) for (column, row), point in cells]
    taken = draw_markers(canvas, plot, placed)
    taken.update(line)
    word = tr("tradeoff.promised")
    left = region.x + (region.width - text_width(word)) // 2
    rows = sorted(range(region.y, region.bottom), key=lambda row: abs(2 * row + 1 - region.y - region.bottom))
    _draw_label_if_free(canvas, region, taken, [(left, row) for row in rows], Span(word, palette.ok))


def draw_markers(canvas: Canvas, plot: Rect, placed: Sequence[tuple[int, int, ChartPoint]]) -> set[tuple[int, int]]:
    """Draw each point at its (x, y), with its label if there is room, and return the cells used."""
    palette = canvas.palette
    for x, y, point in sorted(placed, key=lambda entry: entry[2].faint)[::-1]:
        marker = marker_span(canvas, point.marker, highlighted=point.highlighted)
        marker = Span(point.marker, palette.muted) if point.faint else marker
        canvas.put_spans(x, y, marker._replace(meta=point.click_target))
    taken = {(x, y) for x, y, _ in placed}  # never iterated, so the order does not matter
    for x, y, point in (entry for entry in placed if entry[2].label):
        width = text_width(point.label)
        positions = _label_positions(
            x, y, width, [(column, row) for column, row, other in placed if other is not point and not other.faint]
        )
        label = Span(point.label, palette.you if point.highlighted else palette.text, meta=point.click_target)
        _draw_label_if_free(canvas, plot, taken, positions, label)
    return taken


def place_points(points: Sequence[ChartPoint], x_axis: PromiseAxis, y_axis: PromiseAxis) -> list[tuple[int, int]]:
    """Return each point's column and row.

    Markers that would overlap move sideways, but never across the promise or past a point with another uptime.
    """
    columns = [x_axis.cell(point.uptime_ppm) for point in points]
    rows = [y_axis.cell(point.correctness_ppm) for point in points]
    for side in (range(x_axis.boundary), range(x_axis.boundary, x_axis.cells)):
        order = sorted((i for i, column in enumerate(columns) if column in side), key=lambda i: points[i].uptime_ppm)
        spread = _spread_columns(points, columns, rows, order, side, spacing=2)
        cells = [(spread[i], rows[i]) for i in order if not points[i].faint]
        if len(set(cells)) < len(cells):  # the gaps have pushed one marker onto another
            spread = _spread_columns(points, columns, rows, order, side, spacing=1)
        columns = spread
    return list(zip(columns, rows, strict=True))


def marker_span(canvas: Canvas, marker: str, *, highlighted: bool = False) -> Span:
    palette = canvas.palette
    if marker == PLAYER_MARKER:
        return Span(marker, palette.you, True)
    return Span(marker, palette.background, True, palette.you if highlighted else palette.text)


def _spread_columns(
    points: Sequence[ChartPoint],
    columns: Sequence[int],
    rows: Sequence[int],
    order: Sequence[int],
    side: range,
    spacing: int,
) -> list[int]:
    """Return the columns with the markers of a row `spacing` apart, as far as the side has room.

    `order` has the indices of the points on that side of the promise, by rising uptime.
    """
    spread = list(columns)
    # Push to the left, and then back from the left edge.
    for direction, edge, indices in ((-1, side[-1], order[::-1]), (1, side[0], order)):
        for rank, i in enumerate(indices):
            limits = [spread[i], edge]
            for j in indices[:rank]:
                if rows[i] == rows[j] and not (points[i].faint or points[j].faint):
                    limits.append(spread[j] + direction * spacing)
                elif points[i].uptime_ppm != points[j].uptime_ppm:
                    limits.append(spread[j])
            spread[i] = min(limits) if direction < 0 else min(max(limits), side[-1])
    return spread


def _label_positions(x: int, y: int, width: int, others: Sequence[tuple[int, int]]) -> list[tuple[int, int]]:
    """Return the places for the label of the marker at (x, y) where it cannot be taken for another marker's."""
    beside = [
        (left, y)
        for left in (x + 2, x - 1 - width)
        if not any(row == y and left - 2 <= column <= left + width + 1 for column, row in others)
    ]
    stacked = [
        (left, top)
        for left, top in ((x + 1 - width, y + 1), (x, y - 1))
        if not any(abs(row - top) <= 1 and left - 2 <= column <= left + width + 1 for column, row in others)
    ]
    return [*beside, *stacked]


def _draw_staircase(canvas: Canvas, plot: Rect, corners: Sequence[tuple[int, int]]) -> list[tuple[int, int]]:
    """Outline what the corners beat, and return the cells used. A diagonal would claim mixes that no run reached."""
    glyphs: dict[tuple[int, int], str] = {}
    left = plot.x
    for (x, y), below in zip(corners, [*(y for _, y in corners[1:]), plot.bottom], strict=False):
        glyphs |= {(column, y): "─" for column in range(left, x + 1)}
        if below > y:
            glyphs |= {(x, row): "│" for row in range(y, below)} | {(x, y): "╮" if left <= x else "│"}
            glyphs |= {(x, below): "╰"} if below < plot.bottom else {}
        left = x + 1
    for (x, y), glyph in glyphs.items():
        canvas.put(x, y, glyph, canvas.palette.data)
    return list(glyphs)


def _draw_axes(canvas: Canvas, plot: Rect, x_axis: PromiseAxis, y_axis: PromiseAxis, axes: ChartAxes) -> None:
    _draw_correctness_axis(canvas, plot, y_axis, axes)
    _draw_uptime_axis(canvas, plot, x_axis)


def _draw_correctness_axis(canvas: Canvas, plot: Rect, y_axis: PromiseAxis, axes: ChartAxes) -> None:
    """Draw the vertical axis with its title and ticks."""
    palette = canvas.palette
    title = tr("tradeoff.correctness")
    if axes.harm:
        fewer = tr("tradeoff.fewer", harm=axes.harm.name)
        title = first_that_fits(TICK_WIDTH + plot.width - 1, punctuate("{}: {}", title, fewer), fewer) or title
    title_x = min(plot.x - 1, plot.right - 2 - text_width(title))
    x = canvas.put(title_x, plot.y - 1, f"↑ {title}", palette.wrong, bold=True) + 1
    if axes.stale_allowed:
        canvas.put(x, plot.y - 1, first_that_fits(plot.right - x, tr("tradeoff.stale-allowed")), palette.muted)
    for y in range(plot.y, plot.bottom):
        canvas.put(plot.x - 1, y, "│", palette.dim)
    for cell, label in _correctness_ticks(axes, y_axis).items():
        colour = palette.ok if cell == y_axis.boundary else palette.muted
        canvas.put_right(plot.x - 1, plot.bottom - 1 - cell, Span(label, colour), Span("┤", palette.dim))


def _draw_uptime_axis(canvas: Canvas, plot: Rect, x_axis: PromiseAxis) -> None:
    """Draw the horizontal axis with its title, and below it the lowest uptime, the promised one and 100%."""
    palette = canvas.palette
    canvas.put(plot.x - 1, plot.bottom, "└" + "─" * plot.width, palette.dim)
    y = plot.bottom + 1
    canvas.put(plot.x + x_axis.boundary, plot.bottom, "┬", palette.dim)
    low, promised, whole = map(format_share, (x_axis.low_ppm, x_axis.promised_ppm, WHOLE_PPM))
    promised_x = min(plot.x + x_axis.boundary - 1, plot.right - len(promised))
    canvas.put(min(plot.x - 1, promised_x - 1 - len(low)), y, low, palette.muted)
    if canvas.put(promised_x, y, promised, palette.ok) < plot.right - len(whole):
        canvas.put_right(plot.right - 1, y, Span(whole, palette.muted))
    canvas.put_right(plot.right - 1, plot.bottom, Span(f" {tr('tradeoff.uptime')} →", palette.unanswered, True))


def _correctness_ticks(axes: ChartAxes, axis: PromiseAxis) -> dict[int, str]:
    """Return distinct labels by cell. A promise that allows no harm has no tick of its own."""
    if axes.harm is None:
        low, promised, best = map(format_share, (axis.low_ppm, axis.promised_ppm, WHOLE_PPM))
    else:
        best = "0"
        promised = format_amount(axes.harm.allowed)
        low = f">{promised}"  # not a count: the runs that exceed even 0% are all drawn here
    ticks = {axis.cells - 1: best}
    if low != promised and len(low) <= TICK_WIDTH:
        ticks[0] = low
    if promised != best:
        ticks[axis.boundary] = promised
    return ticks


def _draw_label_if_free(
    canvas: Canvas, area: Rect, taken: set[tuple[int, int]], positions: Sequence[tuple[int, int]], label: Span
) -> None:
    """Draw a label at the first position that is inside `area` and touches nothing, if there is one."""
    for x, y in positions:
        cells = [(column, y) for column in range(x - 1, x + text_width(label.text) + 1)]
        inside = area.x <= x and x + text_width(label.text) <= area.right and area.y <= y < area.bottom
        if inside and not any(cell in taken for cell in cells):
            canvas.put_spans(x, y, label)
            taken.update(cells[1:-1])
            return
