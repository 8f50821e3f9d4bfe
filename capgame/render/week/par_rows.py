"""Dawn's rows, each with one bar towards the same mark.

                failed  wrong                  par
You                178     18  █████████████████┃██  over par
by the runbook
safe               223      2  ████████████████·┃    made par
"""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.budget import Gauge, draw_bar, limit_offset
from capgame.render.canvas import Canvas, Span
from capgame.render.text import clip, text_width
from capgame.week.par_rows import ParRow, ParTable

_NAME_X = 2
_NAME_WIDTH = 18
_FAILED_END = 26
_WRONG_END = 34
_BAR_X = 38
_BAR_WIDTH_MAX = 42
_VERDICT_WIDTH = 15  # with the gap before it


def draw_par_rows(canvas: Canvas, table: ParTable) -> int:
    """Draw a night's cost against par, for each player and each play of the runbook. Return the height."""
    bar_width = max(2, min(_BAR_WIDTH_MAX, canvas.width - _BAR_X - _VERDICT_WIDTH))
    _draw_head(canvas, bar_width)
    y = 1
    for row in table.players:
        _draw_cost(canvas, y, row)
        if table.is_par_final:
            _draw_share_of_par(canvas, y, row, bar_width)
        y += 1
    if table.runbook:
        canvas.put(_NAME_X, y, tr("week.row.runbook"), canvas.palette.muted)
        y += 1
    for row in table.runbook:
        _draw_cost(canvas, y, row)
        _draw_share_of_par(canvas, y, row, bar_width)
        y += 1
    return y


def _draw_head(canvas: Canvas, bar_width: int) -> None:
    palette = canvas.palette
    canvas.put_right(_FAILED_END, 0, Span(tr("week.row.failed"), palette.unanswered, bold=True))
    canvas.put_right(_WRONG_END, 0, Span(tr("week.row.wrong"), palette.wrong, bold=True))
    canvas.put(_BAR_X, 0, tr("week.row.cost"), palette.muted)
    mark = tr("week.label.par")
    canvas.put(_BAR_X + limit_offset(bar_width) - text_width(mark) // 2, 0, mark, palette.text, bold=True)


def _draw_cost(canvas: Canvas, y: int, row: ParRow) -> None:
    palette = canvas.palette
    name_colour = palette.you if row.is_own else palette.text
    canvas.put(_NAME_X, y, clip(row.name, _NAME_WIDTH), name_colour, bold=row.is_own)
    canvas.put_right(_FAILED_END, y, Span(str(row.cost.uptime), palette.text))
    canvas.put_right(_WRONG_END, y, Span(str(row.cost.truth), palette.text))


def _draw_share_of_par(canvas: Canvas, y: int, row: ParRow, bar_width: int) -> None:
    colour = canvas.palette.fault if row.left_ppm < 0 else canvas.palette.ok
    draw_bar(canvas, _BAR_X, y, bar_width, Gauge(row.left_ppm), colour)
    canvas.put(_BAR_X + bar_width + 2, y, row.verdict, colour, bold=row.is_own)
