"""A region's box and title."""

from __future__ import annotations

from capgame.i18n import tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.chip_layout import region_margin
from capgame.render.map.layout import MapLayout
from capgame.render.map.region_title import region_title
from capgame.render.state import TargetHint
from capgame.render.text import first_that_fits, text_width
from capgame.views.shift.view import RegionView


def draw_region_box(canvas: Canvas, layout: MapLayout, region: str, colour: str) -> None:
    """Draw a region's ground. Its lower edge is a whole row if the customers use that row."""
    rect = layout.regions[region]
    canvas.soft_box(*rect, colour)
    if canvas.mode.coloured and layout.compact and layout.customers and rect.width > 1:
        canvas.fill(rect.x + 1, rect.bottom - 1, rect.width - 2, 1, colour)
        canvas.put(rect.x, rect.bottom - 1, "▐", colour)
        canvas.put(rect.right - 1, rect.bottom - 1, "▌", colour)


def draw_region_title(canvas: Canvas, region: RegionView, layout: MapLayout, target: TargetHint | None) -> Rect:
    """Draw a region's name, with its target key and whether it is cut off. Return the rectangle that they cover."""
    palette = canvas.palette
    rect = layout.regions[region.name]
    y = rect.y if layout.compact else rect.y + 1
    x = left = rect.x + region_margin(rect.width)
    if target is not None:
        x = canvas.put(x - 1, y, f" {target.key} ", palette.background, palette.you, bold=True) + 1
    max_width = rect.right - x
    status = ""
    if region.cut_off:  # optional: the wall and the colour also show it
        label = tr("screens.cut-off")
        if region.customers_connected:
            label = tr("faults.alone-label", side=" ".join(region.nodes))
        status = first_that_fits(max_width - text_width(region.name), f"  {label}", f" {label}")
    name = region_title(region.name, max_width - text_width(status))
    colour = palette.fault if region.cut_off else palette.text
    end = canvas.put_spans(x, y, Span(name, colour, bold=True), Span(status, palette.fault), bg=palette.area)
    return Rect(left - 1, y, end - left + 2, 1)


def draw_no_machines(canvas: Canvas, layout: MapLayout, region: str) -> None:
    """Say that a region is empty, where its chips would be."""
    area = layout.chip_areas[region]
    text = first_that_fits(area.width - 1, tr("placement.no-machines"))
    x = area.x + (area.width - text_width(text) + 1) // 2
    canvas.put(x, area.y + (area.height - 1) // 2, text, canvas.palette.muted)
