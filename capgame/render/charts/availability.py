"""A bar that shows the share of requests served, and which kind of system could have served the rest.

    █████████████████████████████████████████╱╱╱╱▒▒░
    █ served 91.6    ╱ a majority could have 4.3    ▒ one side could have 2.6    ░ any copy could have 1.5

Every non-empty segment gets at least one cell.
"""

from __future__ import annotations

from capgame.game.scoring.bounds import AvailabilityBound
from capgame.i18n import join_names, tr
from capgame.render.canvas import Canvas, Span, spans_width
from capgame.render.indicators import allocate_cells
from capgame.values.units import format_amount
from capgame.views.debrief.view import BOUND_LABEL_IDS, AvailabilitySegment

_PART_STYLES = {  # glyph, and message id of the long label
    None: ("█", "debrief.served"),
    AvailabilityBound.MAJORITY: ("╱", "debrief.majority-could"),
    AvailabilityBound.ONE_HISTORY: ("▒", "debrief.one-side-could"),
    AvailabilityBound.ANY_REPLICA: ("░", "debrief.any-copy-could"),
    AvailabilityBound.NOBODY: ("·", "debrief.nobody-could"),
}


def draw_availability_bar(canvas: Canvas, x: int, y: int, width: int, parts: tuple[AvailabilitySegment, ...]) -> int:
    """Draw the bar and its legend, and return the row below."""
    cells = allocate_cells(tuple(max(0, part.share_ppm) for part in parts), width)
    column = x
    for part, count in zip(parts, cells, strict=True):
        fg, bg = _part_colours(canvas, part.bound)
        column = canvas.put(column, y, _PART_STYLES[part.bound][0] * count, fg, bg)
    return _draw_legend(canvas, x, y + 1, width, parts)


def format_availability_bounds(bounds: tuple[tuple[str, int], ...]) -> str:
    """Return the best possible availability under each bound: "within reach: a majority 98.9%, any copy 100%"."""
    shares = [f"{bound} {format_amount(ppm // 1_000 / 10)}%" for bound, ppm in bounds]
    return tr("report.reach", shares=join_names(shares, "")) if shares else ""


def _part_colours(canvas: Canvas, bound: AvailabilityBound | None) -> tuple[str, str | None]:
    palette = canvas.palette
    if not canvas.mode.coloured:
        return palette.text, palette.unanswered if bound is AvailabilityBound.MAJORITY else None
    return {
        None: (palette.ok_fill, None),
        AvailabilityBound.MAJORITY: (palette.unanswered_ink, palette.unanswered),
        AvailabilityBound.ONE_HISTORY: (palette.muted, palette.dim),
        AvailabilityBound.ANY_REPLICA: (palette.dim, palette.faint),
    }.get(bound, (palette.dim, None))


def _draw_legend(canvas: Canvas, x: int, y: int, width: int, parts: tuple[AvailabilitySegment, ...]) -> int:
    """Draw the legend, with long labels if they fit, and return the row below."""
    shown = [part for part in parts if part.share_ppm or part.bound is None]
    entries = [_legend_entry(canvas, part, tr(_PART_STYLES[part.bound][1])) for part in shown]
    if _legend_gap(entries, width) < 2:
        entries = [
            _legend_entry(canvas, part, tr(BOUND_LABEL_IDS[part.bound] if part.bound else _PART_STYLES[None][1]))
            for part in shown
        ]
    left = x
    for entry in entries:
        if x + spans_width(entry) > left + width:
            x, y = left, y + 1
        x = canvas.put_spans(x, y, *entry) + max(1, _legend_gap(entries, width))
    return y + 1


def _legend_gap(entries: list[list[Span]], width: int) -> int:
    return min(4, (width - sum(map(spans_width, entries))) // max(1, len(entries) - 1))


def _legend_entry(canvas: Canvas, part: AvailabilitySegment, name: str) -> list[Span]:
    palette = canvas.palette
    avoidable = part.bound is AvailabilityBound.MAJORITY
    colour = {None: palette.ok, AvailabilityBound.MAJORITY: palette.unanswered}.get(part.bound, palette.text)
    if part.bound is None:
        glyph_colour = palette.ok_fill
    elif avoidable:
        glyph_colour = colour
    else:
        glyph_colour = palette.muted
    return [
        Span(f"{_PART_STYLES[part.bound][0]} ", glyph_colour, bold=avoidable),
        Span(f"{name} ", palette.muted),
        Span(_format_share(part), colour, bold=True),
    ]


def _format_share(part: AvailabilitySegment) -> str:
    """Format a segment as a percentage. Its boundaries are rounded, not its size, so that the figures sum to 100."""
    tenths = part.end_ppm // 1_000 - (part.end_ppm - part.share_ppm) // 1_000
    return "<0.1%" if part.share_ppm and not tenths else f"{format_amount(tenths / 10)}%"
