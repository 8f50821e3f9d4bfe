"""The map on which machines are placed, before a level or in the playground. It has the layout of the shift's map.

▸ASIA                   ╲  EU                  US
 ♙ n1  ♙ n2             ╱  no machines         ♛ n3  ♙ n4  ♙ n5
 ⌂ 3/s → here, 2 ms     ╲  ⌂ 5/s → US, 60 ms   ⌂ 12/s → here, 2 ms
 2 of 5 on this side    ╱  3 of 5 on this side 3 of 5 on this side
 [-] 2 [+]        [♛]   ╲  [-] 0 [+]           [-] 3 [+]
           └╌╌╌ 90 ms ╳ cut ╌╌╌┘ └────── 60 ms ──────┘
"""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from capgame.i18n import region_name, tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.layout import MapLayout, MapShape, compute_layout, min_map_height
from capgame.render.map.region_links import draw_link_labels, draw_region_links
from capgame.render.map.region_title import region_title
from capgame.render.map.regions import draw_no_machines, draw_region_box
from capgame.render.map.walls import draw_wall
from capgame.render.text import clip, first_that_fits, wrap_whole_sentences
from capgame.render.timeline.faults import FAULT_GLYPHS
from capgame.render.timeline.load import format_rates
from capgame.values.units import format_ms
from capgame.views.briefing.design import DesignRegion, DesignView, PlacedMachine
from capgame.views.region_links import RegionLink
from capgame.views.shift.view import CutView

# The kinds of click target. Each has a region's name.
SELECT, ADD, REMOVE, LEAD = "place-select", "place-add", "place-remove", "place-lead"
MACHINE = "place-machine"  # its region, and its position there: `eu:0`

_SPARE_ROWS_MAX = 9  # more rows than the map needs would only be empty
_CARD_HEIGHT = 3


class DesignCursor(NamedTuple):
    region: str
    has_focus: bool  # the arrows move it, and not a slider
    donor: str  # the region from which `+` takes a machine if none is unplaced; "" if there is none
    problem: str  # why the last key or click did nothing
    machine: str = ""  # the one that `-` picks up, where that makes a difference
    sized_for: tuple[int, ...] = ()  # the machines by region that the widths follow, if they must not change


def parse_place(name: str) -> tuple[str, int | None]:
    """Return a click target's region, and the position of its machine if it has one."""
    region, _, index = name.partition(":")
    return region, int(index) if index else None


def draw_design_map(canvas: Canvas, view: DesignView, cursor: DesignCursor) -> None:
    """Draw a line on what to do or on the selected fault, the regions side by side, and the links below them."""
    height = min(canvas.height - 1, min_map_height(canvas.width, _shape(view)) + _SPARE_ROWS_MAX)
    top = (canvas.height - 1 - height) // 2
    _draw_heading(canvas, top, view, cursor)
    part = canvas.blank(canvas.width, height)
    draw_regions(part, view, cursor)
    canvas.paste(0, top + 1, part)


def draw_regions(canvas: Canvas, view: DesignView, cursor: DesignCursor) -> None:
    """Draw the regions with their machines, and the links and walls between them."""
    layout = design_layout(canvas.width, canvas.height, view, cursor)
    for region in view.regions:
        _draw_region(canvas, layout, region, view, cursor)
    for link in view.links:
        if link.is_cut and link.span == 1:
            cut = CutView("", "regions", (), (), 0, spares_customers=link.ends in view.crossable)
            draw_wall(canvas, layout.gutters[link.ends[0]], cut)
    draw_region_links(canvas, layout, view.links)
    draw_link_labels(canvas, layout, view.links)


def design_layout(width: int, height: int, view: DesignView, cursor: DesignCursor) -> MapLayout:
    return compute_layout(width, height, _shape(view), cursor.sized_for)


def _shape(view: DesignView) -> MapShape:
    regions = tuple((region.name, tuple(machine.name for machine in region.machines)) for region in view.regions)
    calm = tuple(RegionLink(link.ends, link.round_trip_us) for link in view.links)
    return MapShape(regions, calm, is_design=True)


def _draw_heading(canvas: Canvas, y: int, view: DesignView, cursor: DesignCursor) -> None:
    palette = canvas.palette
    width = canvas.width - 2
    if cursor.problem:
        canvas.put(1, y, clip(f" {cursor.problem} ", width), palette.background, palette.unanswered, bold=True)
    elif view.unplaced:
        text = tr("placement.unplaced", count=view.unplaced)
        canvas.put(1, y, clip(f" {'♙ ' * view.unplaced}{text} ", width), palette.background, palette.you, bold=True)
    elif view.fault:
        lines = wrap_whole_sentences(view.fault, width, 1) or [clip(view.fault, width)]
        canvas.put(1, y, lines[0], palette.fault, bold=True)
    elif not view.is_fixed:
        note = tr("placement.how-to-remove")
        if cursor.donor:
            note = tr("placement.how-to-add", source=region_name(cursor.donor), target=region_name(cursor.region))
        canvas.heading(1, y, width, tr("placement.heading", count=view.machines), note)


def _draw_region(
    canvas: Canvas, layout: MapLayout, region: DesignRegion, view: DesignView, cursor: DesignCursor
) -> None:
    palette = canvas.palette
    box, foot = layout.regions[region.name], layout.customers[region.name]
    is_selected = region.name == cursor.region
    colour = palette.you_band if is_selected and cursor.has_focus else palette.area
    draw_region_box(canvas, layout, region.name, colour)
    canvas.set_click_target(box, (SELECT, region.name))
    title = region_title(region.name, foot.width)
    canvas.put(foot.x, box.y, title, palette.you if is_selected else palette.text, colour, bold=True)
    if is_selected:
        canvas.put(foot.x - 1, box.y, "▸", palette.you, colour, bold=True)
    for index, machine in enumerate(region.machines):
        chip = layout.chips[machine.name]
        shown = replace(machine, name="") if view.unplaced else machine  # the numbers depend on where the others go
        _draw_machine(canvas, chip, shown, is_selected=machine.name == cursor.machine)
        canvas.set_click_target(chip, (MACHINE, f"{region.name}:{index}"))
    _draw_customers(canvas, layout, region, is_during_fault=bool(view.fault))
    if region.side is not None and foot.height > 1:
        canvas.put(foot.x, foot.y + 1, _side_label(region.side, view, foot.width), palette.text, colour, bold=True)
    has_room = foot.height > 1 + (region.side is not None)  # with two rows, a fault's side takes the buttons' place
    if has_room and not view.is_fixed:
        _draw_buttons(canvas, foot._replace(y=foot.bottom - 1, height=1), region, view.has_leader, colour)


def _side_label(number: int, view: DesignView, width: int) -> str:
    side = tr("placement.side" if view.has_sides else "placement.running", number=number, machines=view.machines)
    brief = tr("placement.in-reach", number=number, machines=view.machines)
    return first_that_fits(width, side, brief, f"♙ {number}/{view.machines}")


def _draw_machine(canvas: Canvas, cell: Rect, machine: PlacedMachine, *, is_selected: bool) -> None:
    palette = canvas.palette
    glyph = Span("♛", palette.ok, True) if machine.leads else Span("♙", palette.data, True)
    if machine.fault is not None:
        glyph = Span(FAULT_GLYPHS[machine.fault], palette.fault, True)
    colour = palette.chip_leads if machine.leads else palette.chip
    if cell.height == _CARD_HEIGHT:
        canvas.soft_box(*cell, colour)
        cell = Rect(cell.x + 2, cell.y + 1, cell.width - 3, 1)
    else:
        canvas.fill(*cell, colour)
    name = first_that_fits(cell.width - 1, f" {machine.name}", machine.name)
    label = Span(name, palette.text, True)
    if is_selected:
        label = Span(name.replace(" ", "▸"), palette.background, True, palette.you)
    canvas.put_spans(cell.x, cell.y, glyph, label, bg=colour)


def _draw_customers(canvas: Canvas, layout: MapLayout, region: DesignRegion, *, is_during_fault: bool) -> None:
    """Draw `⌂ 5/s → US, 60 ms`. A region without machines is narrow, and has the arrow in the row above."""
    foot, area = layout.customers[region.name], layout.chip_areas[region.name]
    if not region.machines and (area.height > 1 or region.rates is None):
        draw_no_machines(canvas, layout, region.name)
    if region.rates is None:
        text = first_that_fits(foot.width, tr("placement.no-customers"), "⌂ 0")
        canvas.put(foot.x, foot.y, text, canvas.palette.muted)
        return
    end = canvas.put(foot.x, foot.y, clip(f"⌂ {format_rates(*region.rates)}", foot.width), bold=True)
    x, y = (end + 1, foot.y) if region.machines else (foot.x, area.bottom - 1)
    canvas.put_spans(x, y, _route_span(canvas, region, foot.right - x, is_during_fault=is_during_fault))


def _route_span(canvas: Canvas, region: DesignRegion, width: int, *, is_during_fault: bool) -> Span:
    """Return `→ US, 60 ms`, or as much of it as fits. During a fault the place matters more than the time."""
    if not region.served_by:
        text = first_that_fits(width, f"→ {tr('placement.no-replica')}", "→ ✕", "✕")
        return Span(text, canvas.palette.fault, True)
    time = format_ms(region.round_trip_us)
    place = tr("placement.here") if region.served_by == region.name else region_name(region.served_by)
    routes = [f"→ {place}, {time}", f"→ {place} {time}"]
    if is_during_fault:
        routes.append(f"→ {place}")
    routes += [f"→ {time}", time, time.replace(" ", "")]
    return Span(first_that_fits(width, *routes), canvas.palette.data)


def _draw_buttons(canvas: Canvas, row: Rect, region: DesignRegion, can_lead: bool, background: str) -> None:
    palette = canvas.palette
    remove = Span("[-]", palette.you, True, meta=(REMOVE, region.name))
    add = Span("[+]", palette.you, True, meta=(ADD, region.name))
    count = Span(f" {len(region.machines)} ", palette.text, True)
    x = canvas.put_spans(row.x, row.y, remove, count, add, bg=background)
    if region.limit is not None:
        room = row.right - x - (len("[♛]") if can_lead else 0)
        limit = first_that_fits(room, f" {tr('placement.limit', limit=region.limit)}", f"≤{region.limit}")
        x = canvas.put(x, row.y, limit, palette.muted, background)
    if can_lead and region.machines and not any(machine.leads for machine in region.machines):
        label = first_that_fits(row.right - x, tr("placement.lead-here"), "[♛]")
        canvas.put_right(row.right - 1, row.y, Span(label, palette.you, meta=(LEAD, region.name)), bg=background)
