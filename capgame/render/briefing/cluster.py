"""The briefing's cluster section: one box per region, with its nodes, its load and the latency to its neighbour.

 CLUSTER ──────────────────────────────────────────────
╭─US───────────────────╮        ╭─EU───────────────────╮
│  ♛ n1  leads         │ 80 ms  │  ○ n3                │
│  ○ n2                │╌╌╌╌╌╌╌╌│                      │
╰ ⌂ 20/s  70% reads ───╯        ╰ ⌂ 10/s  70% reads ───╯
"""

from __future__ import annotations

from capgame.i18n import tr, tr_term
from capgame.render.briefing.load import format_rate_range
from capgame.render.canvas import Canvas, Span
from capgame.render.map.chips import ROLE_GLYPHS
from capgame.render.text import clip, clip_middle, text_width, wrap
from capgame.values.units import format_ms, format_share
from capgame.views.briefing.details import BriefingView, DistanceView, RegionPlan

_BOX_GAP = 8  # columns between two boxes
_MIN_BOX_WIDTH = 11  # columns


def draw_cluster(canvas: Canvas, brief: BriefingView) -> int:
    """Draw the section and return its height."""
    palette, width = canvas.palette, canvas.width
    canvas.heading(0, 0, width, tr("screens.cluster"))
    max_columns = max(1, (width + _BOX_GAP) // (_MIN_BOX_WIDTH + _BOX_GAP))
    columns = max(1, len(brief.regions) if len(brief.regions) <= max_columns else min(2, max_columns))
    box_width = (width - _BOX_GAP * (columns - 1)) // columns
    y = 1
    for first in range(0, len(brief.regions), columns):
        row = brief.regions[first : first + columns]
        rows = max(len(region.nodes) for region in row) + 2
        for index, region in enumerate(row):
            left = index * (box_width + _BOX_GAP)
            _draw_region(canvas, left, y, box_width, rows, region, brief)
            if index:
                _draw_distance(canvas, left - _BOX_GAP, y + rows // 2, _distance_between(brief, row[index - 1], region))
        y += rows
    for line in wrap(_distances_note(brief), width):
        canvas.put(0, y, line, palette.muted)
        y += 1
    return y


def _draw_region(
    canvas: Canvas, x: int, y: int, width: int, rows: int, region: RegionPlan, brief: BriefingView
) -> None:
    palette = canvas.palette
    if canvas.mode.coloured:
        canvas.fill(x, y, width, rows, palette.area)
    else:
        canvas.box(x, y, width, rows, palette.text)
    background = palette.area
    canvas.put(x + 2, y, clip(region.name.upper(), width - 4), palette.text, background, bold=True)
    for row, node in enumerate(region.nodes, y + 1):
        _draw_node(
            canvas, x + 2, row, width - 4, node, "leads" if node == brief.leader else dict(brief.roles).get(node, "")
        )
    bottom = y + rows - 1
    if not region.load:
        label = tr("screens.no-customers")
        canvas.put(x + 2, bottom, label if text_width(label) <= width - 3 else "⌂ 0/s", palette.muted, background)
        return
    after = canvas.put(x + 2, bottom, f"⌂ {format_rate_range(region.load[:1])}", palette.text, background, bold=True)
    operation, ppm = brief.commonest_operation
    share = f"  {format_share(ppm)} {operation} " if ppm else f"  {operation} "
    if after + text_width(share) < x + width:
        canvas.put(after, bottom, share, palette.muted, background)


def _draw_node(canvas: Canvas, x: int, y: int, width: int, node: str, role: str) -> None:
    palette = canvas.palette
    leads = role == "leads"
    background = palette.chip_leads if leads else palette.chip
    canvas.fill(x, y, width, 1, background)
    glyph = Span("♛ " if leads else f"{ROLE_GLYPHS.get(role, '○')} ", palette.ok if leads else palette.muted, bold=True)
    after = canvas.put_spans(
        x + 1, y, glyph, Span(clip_middle(node, width - 4), palette.text, bold=True), bg=background
    )
    if role and after + text_width(tr_term(role)) + 2 <= x + width:
        canvas.put(after, y, f"  {tr_term(role)}", palette.data, background)


def _draw_distance(canvas: Canvas, x: int, y: int, distance: DistanceView) -> None:
    palette = canvas.palette
    canvas.put(x, y, "╌" * _BOX_GAP, palette.link)
    label = format_ms(distance.nodes_us)
    canvas.put(x + (_BOX_GAP - text_width(label)) // 2, y - 1, label, palette.data)


def _distance_between(brief: BriefingView, region: RegionPlan, other: RegionPlan) -> DistanceView:
    return next(distance for distance in brief.distances if {distance.one, distance.other} == {region.name, other.name})


def _distances_note(brief: BriefingView) -> str:
    """Return the note under the boxes.

    It lists the monitor, all latencies if there are more than two regions, and any client latency that differs from the
    latency between nodes.
    """
    parts = [brief.monitor] if brief.monitor else []
    if len(brief.regions) > 2:
        parts += [f"{distance.one}–{distance.other} {format_ms(distance.nodes_us)}" for distance in brief.distances]
    parts += [
        tr("screens.customers-way", one=distance.one, other=distance.other, took=format_ms(distance.customers_us))
        for distance in brief.distances
        if distance.customers_us != distance.nodes_us
    ]
    return " · ".join(parts)
