"""The ledger on one row: a bar with a part for each state, and the counts in the same colours and glyphs."""

from __future__ import annotations

from capgame.game.ledger.entries import UpdateState
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.copies.drawing import MARK_STYLES
from capgame.render.indicators import allocate_cells
from capgame.render.text import text_width
from capgame.views.copy_picture import Mark
from capgame.views.ledger import LedgerBar, LedgerSegment

# The glyph, and the name of a colour in the palette. A fate has the shape that it has on the replicas.
STATE_STYLES = {
    UpdateState.CANCELLED: (MARK_STYLES[Mark.FREE][0], "muted"),
    UpdateState.SAFE: ("█", "ok"),
    UpdateState.KEPT: ("█", "ok"),
    UpdateState.REPLAYED: MARK_STYLES[Mark.REPLAYED],
    UpdateState.COMPENSATED: (MARK_STYLES[Mark.REFUNDED][0], "data"),
    UpdateState.AT_RISK: ("╱", "unanswered"),
    UpdateState.WAITING: MARK_STYLES[Mark.WAITING],
    UpdateState.DIVERGED: MARK_STYLES[Mark.DIVERGED],
    UpdateState.LOST: MARK_STYLES[Mark.LOST],
}
MIN_BAR_WIDTH = 6


def draw_ledger(canvas: Canvas, bar: LedgerBar, x: int = 0, y: int = 0) -> None:
    """Draw from column `x`, with the same margin on the right. If the row is too narrow, the best news goes first."""
    palette = canvas.palette
    room = canvas.width - 2 * x - text_width(bar.title) - 1
    x = canvas.put(x, y, bar.title, palette.text if bar.segments else palette.muted, bold=bool(bar.segments)) + 1
    legends = ([_legend(canvas, part) for part in bar.segments[first:]] for first in range(len(bar.segments)))
    legend = next((spans for spans in legends if spans_width(spans) + MIN_BAR_WIDTH <= room), [])
    width = min(canvas.width // 3, room - spans_width(legend))
    cells = allocate_cells(tuple(part.count for part in bar.segments), width)
    for part, count in zip(bar.segments, cells, strict=True):
        glyph, colour = STATE_STYLES[part.state]
        x = canvas.put(x, y, glyph * count, getattr(palette, "ok_fill" if colour == "ok" else colour))
    canvas.put_spans(x, y, *legend)


def _legend(canvas: Canvas, part: LedgerSegment) -> Span:
    glyph, colour = STATE_STYLES[part.state]
    key = "" if canvas.mode.coloured else f"{glyph} "
    return Span(f"  {key}{part.label}", getattr(canvas.palette, colour))
