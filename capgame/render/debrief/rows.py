"""A result's rows of meters, as every mode and the HTML report draw them.

                         FAILED REQUESTS     OVERSOLD SEATS
                         (uptime) max 386    (correctness) max 58
You: crdt                ███········┃   97   ██████·····┃    31    ★★☆ 758
└ without your move      ···········┃    0   ███████████┃██ 123   lost 375
best known, by strategy:
2 raft CP                █████████··┃  309   ···········┃     0    ★★☆ 730
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.budget import BUDGET_COLOURS, Gauge, draw_bar
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.indicators import cap_label_text
from capgame.render.text import clip, first_that_fits, text_width
from capgame.strategies.cap import CapLabel
from capgame.views.debrief.rows import ResultRow, ResultTable
from capgame.views.wording.meter_names import MeterName

_HEAD_ROWS = 2
_MARKER_WIDTH = _GAP = 2
_NAME_WIDTH_MIN = 22  # so that the meters stay in place as the rows arrive
_FIGURE_WIDTH_MIN, _VERDICT_WIDTH_MIN = 3, 8


class _Columns(NamedTuple):
    meters: tuple[int, int]  # where each begins
    bar_width: int
    figure_widths: tuple[int, int]


class _Heading(NamedTuple):
    name: MeterName
    limits: tuple[str, ...]
    contracts: str
    colour: str
    left: int
    right: int

    @property
    def contract_wordings(self) -> tuple[str, ...]:
        """The contracts, set off from the meter's name if there is room."""
        if not self.contracts:
            return ("",)
        return f"+ {self.contracts}", self.contracts

    @property
    def fits_one_row(self) -> bool:
        return text_width(f"{self.name.harm} {self.name.promise} {self.contracts}") <= self.right - self.left


def rows_height(table: ResultTable) -> int:
    return _HEAD_ROWS + len(table.rows) + bool(table.others)


def draw_rows(canvas: Canvas, table: ResultTable, selected: int | None = None) -> int:
    """Draw the table, and return its height. With a `selected` row, each is the click target `("row", INDEX)`."""
    columns = _lay_out(table, canvas.width)
    _draw_head(canvas, table, columns)
    for index, row in enumerate(table.rows):
        y = _HEAD_ROWS + index + (index >= len(table.runs))
        if index == selected:
            canvas.fill(0, y, canvas.width, 1, canvas.palette.you_band)
            canvas.put(0, y, "▸", canvas.palette.you, bold=True)
        _draw_row(canvas, y, row, columns)
        if selected is not None:
            canvas.set_click_target(Rect(0, y, canvas.width, 1), ("row", str(index)))
    if table.others:
        canvas.put(_MARKER_WIDTH, _HEAD_ROWS + len(table.runs), table.heading, canvas.palette.muted)
    return rows_height(table)


def _lay_out(table: ResultTable, width: int) -> _Columns:
    """Return the positions and widths of the table's two meters, whose bars share the room that the text leaves."""
    rows = table.rows
    names = max(_NAME_WIDTH_MIN, *(text_width(_key(row) + row.name + _label(row) + _remark(row)) for row in rows))
    verdicts = max(_VERDICT_WIDTH_MIN, *(text_width(row.verdict) for row in rows))
    uptime = max(_FIGURE_WIDTH_MIN, *(text_width(row.uptime.figure) for row in rows))
    correctness = max(_FIGURE_WIDTH_MIN, *(text_width(row.correctness.figure) for row in rows))
    left = _MARKER_WIDTH + min(names, width * 2 // 5) + _GAP
    gap = max(_GAP, (width - left) // 18)  # keeps a figure nearer to its own meter than to the next
    bar_width = max(2, (width - left - uptime - correctness - verdicts) // 2 - 1 - gap)
    return _Columns((left, left + bar_width + 1 + uptime + gap), bar_width, (uptime, correctness))


def _draw_head(canvas: Canvas, table: ResultTable, columns: _Columns) -> None:
    """Draw the table's two rows of headings: the product, each meter's name and limit, and the verdict."""
    palette, (left, right) = canvas.palette, columns.meters
    if table.product:
        canvas.put(_MARKER_WIDTH, 0, tr("result.weakest"), palette.muted)
        canvas.put(_MARKER_WIDTH, 1, clip(table.product, left - _MARKER_WIDTH - 1), palette.text, bold=True)
    uptime = _Heading(table.uptime_name, table.uptime_limit, "", palette.unanswered, left, right - 1)
    correctness = _Heading(
        table.correctness_name, table.correctness_limit, table.contracts, palette.wrong, right, canvas.width
    )
    is_narrow = not (uptime.fits_one_row and correctness.fits_one_row)
    _draw_heading(canvas, uptime, is_narrow=is_narrow)
    ends = _draw_heading(canvas, correctness, is_narrow=is_narrow)
    for y in (1, 0):
        if ends[y] + text_width(table.verdict_heading) < canvas.width:
            canvas.put_right(canvas.width - 1, y, Span(table.verdict_heading, palette.muted))
            break


def _draw_heading(canvas: Canvas, heading: _Heading, *, is_narrow: bool) -> tuple[int, int]:
    """Draw a meter's name above its limit, and return where both rows end. If narrow, the promise moves down."""
    palette = canvas.palette
    width = heading.right - heading.left
    name_end = canvas.put(heading.left, 0, clip(heading.name.harm, width), heading.colour, bold=True)
    limit_x = heading.left
    if is_narrow:
        promise = first_that_fits(width - text_width(heading.limits[-1]), f"{heading.name.promise} ")
        limit_x = canvas.put(limit_x, 1, promise, palette.muted)
    else:
        name_end = canvas.put(name_end + 1, 0, heading.name.promise, palette.muted)
    contracts = first_that_fits(heading.right - name_end - 1, *heading.contract_wordings)
    limit = first_that_fits(heading.right - limit_x, *heading.limits)
    return canvas.put(name_end + 1, 0, contracts, palette.data), canvas.put(limit_x, 1, limit, palette.data)


def _draw_row(canvas: Canvas, y: int, row: ResultRow, columns: _Columns) -> None:
    """Draw one play's name, meters and verdict. A note takes the place of the correctness meter."""
    palette = canvas.palette
    room = columns.meters[0] - _MARKER_WIDTH - _GAP - text_width(_key(row) + _remark(row))
    name = Span(clip(row.name, room), palette.you if row.is_own else palette.text, row.is_own)
    label = Span(first_that_fits(room - text_width(name.text), _label(row)) + _remark(row), palette.muted)
    canvas.put_spans(_MARKER_WIDTH, y, Span(_key(row), palette.you, True), name, label)
    readings = (row.uptime,) if row.note else (row.uptime, row.correctness)
    for reading, x, width, colour_name in zip(
        readings, columns.meters, columns.figure_widths, BUDGET_COLOURS, strict=False
    ):
        colour, is_over = getattr(palette, colour_name), reading.left_ppm < 0
        draw_bar(canvas, x, y, columns.bar_width, Gauge(reading.left_ppm), colour)
        canvas.put_right(
            x + columns.bar_width + width, y, Span(reading.figure, colour if is_over else palette.text, is_over)
        )
    note = clip(row.note, canvas.width - columns.meters[1] - text_width(row.verdict) - 1)
    canvas.put(columns.meters[1], y, note, palette.wrong, bold=True)
    canvas.put_right(canvas.width - 1, y, Span(row.verdict, palette.fault if row.is_lost else palette.text, row.is_own))


def _key(row: ResultRow) -> str:
    return f"{row.key} " if row.key else ""


def _label(row: ResultRow) -> str:
    return "" if row.label is CapLabel.UNKNOWN else f" ({cap_label_text(row.label)})"


def _remark(row: ResultRow) -> str:
    return f" {row.remark}" if row.remark else ""
