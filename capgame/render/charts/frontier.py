"""The frontier chart: uptime points against correctness points for each run, showing that neglecting either loses.

    ↑  ● quorum     ⢘ ⠈⢳⡀       ⠈⠳⢄⡀          the promises cross in the middle: a budget exactly spent
    t               ⢘   ⠙ ◉ you    ⠙⠲⢤★★★     the tinted quadrant wins
    r ⠂⠂⠂⠂⠂⠂⠐⠐⠐⠐⠐⠐ ⠂⠐⢸won ★⠂⠂⠂⠂⠂★★⠂⠂⠂⠂⠂⠂     the curves are the scores for two and three stars
       uptime →          95% promised    100%

Labels avoid points, other labels and the edge; one that finds no space near its point is omitted. Runs in the same cell
share a label.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from capgame.i18n import join_names, tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.palette import blend
from capgame.render.text import clip, text_width
from capgame.views.debrief.view import FrontierPoint, FrontierPointKind

MAX_POINTS = 1000  # for an untouched budget
PROMISE_POINTS = 500  # for a budget that is exactly spent
_MIN_PLOT_WIDTH = 16
_MIN_PLOT_HEIGHT = 4
_POINT_GLYPHS = {FrontierPointKind.ALONE: "●", FrontierPointKind.EARLIER: "·", FrontierPointKind.YOU: "◉"}

_FrontierPoints = Sequence[FrontierPoint]
_Cell = tuple[int, int]


class FrontierPlot:
    """A plotting area with points on both axes. It tracks which cells are occupied by markers and labels."""

    def __init__(self, canvas: Canvas, area: Rect) -> None:
        self.canvas = canvas
        self.area = area
        self.occupied: set[_Cell] = set()

    def dot(self, uptime: float, truth: float) -> tuple[int, int]:
        """Return the position of a pair of point values, in braille dot coordinates."""
        across, down = 2 * self.area.width - 1, 4 * self.area.height - 1
        x = min(across, max(0, round(uptime * across / MAX_POINTS)))
        y = min(down, max(0, round((MAX_POINTS - truth) * down / MAX_POINTS)))
        return 2 * self.area.x + x, 4 * self.area.y + y

    def cell(self, uptime: float, truth: float) -> _Cell:
        x, y = self.dot(uptime, truth)
        return x >> 1, y >> 2

    def is_free(self, x: int, y: int, length: int) -> bool:
        """Return whether `length` cells from (x, y) are inside the area and unoccupied."""
        area = self.area
        inside = area.x <= x and x + length <= area.right and area.y <= y < area.bottom
        return inside and not any((column, y) in self.occupied for column in range(x, x + length))

    def write(self, x: int, y: int, text: str, fg: str, *, bold: bool = False) -> None:
        """Write `text`, and reserve its cells and one more on each side."""
        self.canvas.put(x, y, text, fg, bold=bold)
        self.occupied.update((column, y) for column in range(x - 1, x + text_width(text) + 1))

    def write_if_free(self, x: int, y: int, text: str, fg: str, *, bold: bool = False) -> bool:
        """Write `text` if its cells are free, and return whether they were."""
        fits = self.is_free(x, y, text_width(text))
        if fits:
            self.write(x, y, text, fg, bold=bold)
        return fits


def draw_frontier(
    canvas: Canvas, rect: Rect, points: _FrontierPoints, stars_at: tuple[int, int],
    promised: tuple[str, str] = ("", ""),
) -> None:  # fmt: skip
    """Draw the chart and its axes. `promised` is the uptime and the correctness SLO as text, such as "95%"."""
    if rect.width < _MIN_PLOT_WIDTH or rect.height < _MIN_PLOT_HEIGHT:
        return
    area = Rect(rect.x + 2, rect.y, rect.width - 2, rect.height - 1)
    plot = FrontierPlot(canvas, area)
    _draw_background(plot)
    _draw_axes(plot, promised)
    for stars, score in zip(("★★", "★★★"), stars_at, strict=True):
        _draw_score_curve(plot, score)
        _draw_star_label(plot, stars, score)
    _draw_runs(plot, points, promised[1])
    if len(name := tr("screens.truth")) >= area.height:  # too long to write vertically beside the axis
        any(plot.write_if_free(area.x, row, name, canvas.palette.wrong) for row in range(area.y, area.bottom))


def _draw_background(plot: FrontierPlot) -> None:
    canvas = plot.canvas
    area = plot.area
    palette = plot.canvas.palette
    promise_x, promise_y = plot.cell(PROMISE_POINTS, PROMISE_POINTS)
    canvas.fill(area.x, area.y, area.width, area.height, palette.area)
    if canvas.mode.coloured:
        winning_tint = blend(palette.background, palette.ok, 0.16)
        canvas.fill(promise_x, area.y, area.right - promise_x, promise_y - area.y + 1, winning_tint)
    for points in range(0, MAX_POINTS + 1, 24):
        canvas.dot(*plot.dot(points, PROMISE_POINTS), palette.dim)
        canvas.dot(*plot.dot(PROMISE_POINTS, points), palette.dim)


def _draw_axes(plot: FrontierPlot, promised: tuple[str, str]) -> None:
    canvas = plot.canvas
    area = plot.area
    palette = plot.canvas.palette
    promise_x, _ = plot.cell(PROMISE_POINTS, PROMISE_POINTS)
    canvas.put(area.x - 2, area.y, "↑", palette.muted)
    name = tr("screens.truth")
    for row, letter in enumerate(name if len(name) < area.height else "", area.y + 1):
        canvas.put(area.x - 2, row, letter, palette.wrong)
    end = canvas.put(area.x, area.bottom, tr("screens.uptime") + " →", palette.unanswered)
    label = tr("screens.share-promised", share=promised[0]) if promised[0] else ""
    if text_width(label) > area.right - promise_x - 4:
        label = promised[0]
    canvas.put(max(end + 1, promise_x - 2), area.bottom, label, palette.muted)
    canvas.put_right(area.right - 1, area.bottom, Span("100%", palette.muted))


def _draw_score_curve(plot: FrontierPlot, score: int) -> None:
    """Draw the curve on which the harmonic mean of the two axes, 2 / (1/u + 1/t), equals `score`."""
    across, down = 2 * plot.area.width, 4 * plot.area.height
    for step in range(across + 1):
        uptime = MAX_POINTS * step / across
        if (truth := _points_needed(uptime, score)) is not None:
            plot.canvas.dot(*plot.dot(uptime, truth), plot.canvas.palette.muted, 1)
    for step in range(down + 1):
        truth = MAX_POINTS * step / down
        if (other := _points_needed(truth, score)) is not None:
            plot.canvas.dot(*plot.dot(other, truth), plot.canvas.palette.muted, 1)


def _points_needed(points: float, score: int) -> float | None:
    """Return the points needed on the other axis to reach `score`, or None if even the maximum is not enough."""
    if 2 * points <= score:
        return None
    other = score * points / (2 * points - score)
    return other if other <= MAX_POINTS else None


def _draw_star_label(plot: FrontierPlot, stars: str, score: int) -> None:
    minimum = _points_needed(MAX_POINTS, score)
    if minimum is not None:
        _, row = plot.cell(MAX_POINTS, minimum)
        plot.write_if_free(plot.area.right - text_width(stars), row, stars, plot.canvas.palette.text)


def _draw_runs(plot: FrontierPlot, points: _FrontierPoints, truth_promised: str) -> None:
    palette = plot.canvas.palette
    cells: dict[_Cell, list[FrontierPoint]] = {}
    for point in sorted(points, key=lambda point: point.kind is not FrontierPointKind.YOU):  # the player's first
        cells.setdefault(plot.cell(point.uptime, point.truth), []).append(point)
    for (x, y), runs in cells.items():
        colour = palette.you if runs[0].kind is FrontierPointKind.YOU else palette.data
        plot.write(x, y, _POINT_GLYPHS[runs[0].kind], colour, bold=True)
    for (x, y), runs in cells.items():
        _draw_run_label(plot, x, y, runs)
    promise_x, promise_y = plot.cell(PROMISE_POINTS, PROMISE_POINTS)
    any(
        plot.write_if_free(promise_x + 1, row, tr("screens.won-corner"), palette.text)
        for row in (promise_y, promise_y - 1, plot.area.y)
    )
    if truth_promised:
        plot.write_if_free(plot.area.x, promise_y, tr("screens.share-promised", share=truth_promised), palette.muted)


def _draw_run_label(plot: FrontierPlot, x: int, y: int, runs: _FrontierPoints) -> None:
    is_player = runs[0].kind is FrontierPointKind.YOU
    text = clip(join_names([point.name for point in runs if point.name], ""), plot.area.width // 2)
    colour = plot.canvas.palette.you if is_player else plot.canvas.palette.muted
    for column, row in _label_positions(x, y, text_width(text)):
        if plot.write_if_free(column, row, text, colour, bold=is_player):
            if row == y:  # erase any curve between the point and its label
                plot.canvas.put(x + 1 if column > x else x - 1, y, " ")
            return


def _label_positions(x: int, y: int, length: int) -> Iterator[_Cell]:
    """Yield positions for a point's label, best first: right, left, below, above, then further away."""
    yield x + 2, y
    yield x - 1 - length, y
    for dy in (1, -1, 2, -2):
        yield x + 1, y + dy
        yield x - length // 2, y + dy
        yield x - length, y + dy
