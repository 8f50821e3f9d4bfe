"""The map on which machines are placed, before a level or in the playground. The links are drawn only if there is room.

╭ ASIA ───────────────╮ ╱╲ ╭▸EU ─────────────────╮    ╭ US ─────────────────╮
│ ♙ n1  ♙ n2          │ ╲╱ │ no machines         │    │ ♛ n3  ♙ n4  ♙ n5    │
│ ⌂ 3/s → here, 2 ms  │ ╱╲ │ ⌂ 5/s → US, 60 ms   │    │ ⌂ 12/s → here, 2 ms │
│ 2 of 5 on this side │ ╲╱ │ 3 of 5 on this side │    │ 3 of 5 on this side │
╰ [-] 2 [+] ───── [♛] ╯ ╱╲ ╰ [-] 0 [+] ──────────╯    ╰ [-] 3 [+] ──────────╯
          │  └────── ╳ cut ──────┘       └────── 60 ms ──────┘  │
          └─────────────────────── ╳ cut ───────────────────────┘
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from math import ceil
from typing import NamedTuple

from capgame.i18n import region_name, tr
from capgame.render.canvas import Canvas, Rect, Span
from capgame.render.map.region_title import region_title
from capgame.render.text import clip, first_that_fits, text_width, wrap_whole_sentences
from capgame.render.timeline.faults import FAULT_GLYPHS
from capgame.render.timeline.load import format_rates
from capgame.values.units import format_ms
from capgame.views.briefing.design import DesignRegion, DesignView, PlacedMachine, RegionLink

# The kinds of click target. Each has a region's name.
SELECT, ADD, REMOVE, LEAD = "place-select", "place-add", "place-remove", "place-lead"
MACHINE = "place-machine"  # its region, and its position there: `eu:0`

_FRAME_ROWS = 4  # of a region: its name, its customers, its side and its buttons
_MACHINE_ROWS_MAX = 6
_WALL_WIDTH = 2
_CARD_WIDTH, _CARD_HEIGHT = 8, 3
_NAMED_WIDTH = len("♙n1 ")  # the least in which a machine has its name
_SHORT_NAME_WIDTH = len("n1")
_CELL_SIZES = ((_CARD_WIDTH, _CARD_HEIGHT), (len("♙ n1  "), 1), (_NAMED_WIDTH, 1))  # for a short name
_UNNAMED_WIDTH = len("♙ ")


class DesignCursor(NamedTuple):
    region: str
    has_focus: bool  # the arrows move it, and not a slider
    donor: str  # the region from which `+` takes a machine if none is unplaced; "" if there is none
    problem: str  # why the last key or click did nothing
    machine: str = ""  # the one that `-` picks up, where that makes a difference


def parse_place(name: str) -> tuple[str, int | None]:
    """Return a click target's region, and the position of its machine if it has one."""
    region, _, index = name.partition(":")
    return region, int(index) if index else None


def draw_design_map(canvas: Canvas, view: DesignView, cursor: DesignCursor) -> None:
    """Draw a line on what to do or on the selected fault, the regions side by side, and the links below them."""
    top = draw_regions(canvas, view, cursor, view.machines)
    _draw_heading(canvas, top, view, cursor)


def draw_regions(canvas: Canvas, view: DesignView, cursor: DesignCursor, capacity: int) -> int:
    """Draw regions with room for `capacity` machines each, and their links. Return the free row above them."""
    link_rows = _link_rows(view.links)
    spare_rows = canvas.height - 1 - _FRAME_ROWS
    pitch = (canvas.width + _WALL_WIDTH) // len(view.regions)
    names_per_row = max(1, (pitch - _WALL_WIDTH - 3) // _NAMED_WIDTH)
    if spare_rows < len(link_rows) + ceil(capacity / names_per_row):  # the machines' names come first
        link_rows = []
    machine_rows = max(1, min(_MACHINE_ROWS_MAX, spare_rows - len(link_rows)))
    top = max(0, spare_rows - machine_rows - len(link_rows)) // 2
    height = _FRAME_ROWS + machine_rows
    boxes = [Rect(index * pitch, top + 1, pitch - _WALL_WIDTH, height) for index in range(len(view.regions))]
    for region, box in zip(view.regions, boxes, strict=True):
        _draw_region(canvas, box, region, view, cursor)
    for link in view.links:
        if link.is_cut and link.ends[1] == link.ends[0] + 1:
            _draw_wall(canvas, boxes[link.ends[0]], link)
    for row, links in reversed(list(enumerate(link_rows))):
        for link in links:
            _draw_link(canvas, boxes, row, link)
    if link_rows or not view.links:
        return top
    if view.fault:
        _draw_cut_marks(canvas, boxes, view)
    else:
        _draw_distances(canvas, boxes, view)
    return top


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
    else:
        note = tr("placement.how-to-remove")
        if cursor.donor:
            note = tr("placement.how-to-add", source=region_name(cursor.donor), target=region_name(cursor.region))
        canvas.heading(1, y, width, tr("placement.heading", count=view.machines), note)


def _draw_region(canvas: Canvas, box: Rect, region: DesignRegion, view: DesignView, cursor: DesignCursor) -> None:
    palette = canvas.palette
    is_selected = region.name == cursor.region
    colour = palette.you_band if is_selected and cursor.has_focus else palette.area
    inside = Rect(box.x + 2, box.y + 1, box.width - 3, box.height - _FRAME_ROWS)
    canvas.soft_box(*box, colour)
    title = region_title(region.name, inside.width)
    canvas.put(inside.x, box.y, title, palette.you if is_selected else palette.text, colour, bold=True)
    if is_selected:
        canvas.put(inside.x - 1, box.y, "▸", palette.you, colour, bold=True)
    machines = region.machines
    if view.unplaced:  # the numbers depend on where the others go
        machines = tuple(replace(machine, name="") for machine in machines)
    cells = _draw_machines(canvas, inside, machines, cursor.machine)
    canvas.put_spans(inside.x, inside.bottom, *_customer_spans(canvas, region, inside.width, bool(view.fault)))
    if region.side is not None:
        side = tr(
            "placement.side" if view.has_sides else "placement.running", number=region.side, machines=view.machines
        )
        brief = tr("placement.in-reach", number=region.side, machines=view.machines)
        text = first_that_fits(inside.width, side, brief, f"♙ {region.side}/{view.machines}")
        canvas.put(inside.x, inside.bottom + 1, text, palette.text, bold=True)
    canvas.set_click_target(box, (SELECT, region.name))
    for index, cell in enumerate(cells):
        canvas.set_click_target(cell, (MACHINE, f"{region.name}:{index}"))
    _draw_buttons(canvas, Rect(inside.x - 1, box.bottom - 1, inside.width + 1, 1), region, view.has_leader, colour)


def _draw_machines(canvas: Canvas, area: Rect, machines: Sequence[PlacedMachine], selected: str) -> list[Rect]:
    """Draw each machine as a card, or else as its glyph and name, or else as its glyph alone. Return where."""
    palette = canvas.palette
    if not machines:
        canvas.put(
            area.x,
            area.y + (area.height - 1) // 2,
            first_that_fits(area.width, tr("placement.no-machines")),
            palette.muted,
        )
        return []
    width, height = _cell_size(area, machines)
    columns = area.width // width
    top = area.y + (area.height - height * ceil(len(machines) / columns)) // 2
    cells = []
    for index, machine in enumerate(machines):
        row, column = divmod(index, columns)
        cell = Rect(area.x + column * width, top + row * height, width, height)
        _draw_machine(canvas, cell, machine, is_selected=bool(selected) and machine.name == selected)
        cells.append(cell)
    return cells


def _cell_size(area: Rect, machines: Sequence[PlacedMachine]) -> tuple[int, int]:
    """Return the largest width and height at which the machines fit."""
    extra = max(0, *(text_width(machine.name) - _SHORT_NAME_WIDTH for machine in machines))
    named_sizes = [(width + extra, height) for width, height in _CELL_SIZES]
    for width, height in (*named_sizes, (_UNNAMED_WIDTH, 1)):
        if (area.width // width) * (area.height // height) >= len(machines):
            return width, height
    return 1, 1


def _draw_machine(canvas: Canvas, cell: Rect, machine: PlacedMachine, *, is_selected: bool) -> None:
    palette = canvas.palette
    glyph = Span("♛", palette.ok, True) if machine.leads else Span("♙", palette.data, True)
    if machine.fault is not None:
        glyph = Span(FAULT_GLYPHS[machine.fault], palette.fault, True)
    colour = palette.chip_leads if machine.leads else palette.chip
    if cell.height == _CARD_HEIGHT:
        canvas.soft_box(*cell, colour)
        cell = Rect(cell.x + 2, cell.y + 1, cell.width - 2, 1)
    name = first_that_fits(cell.width - 2, f" {machine.name}", machine.name)
    label = Span(name, palette.text, True)
    if is_selected:
        label = Span(name.replace(" ", "▸"), palette.background, True, palette.you)
    canvas.put_spans(cell.x, cell.y, glyph, label, bg=colour)


def _customer_spans(canvas: Canvas, region: DesignRegion, width: int, is_during_fault: bool) -> list[Span]:
    """Return `⌂ 5/s → US, 60 ms`, or as much of it as fits. During a fault the place matters more than the time."""
    palette = canvas.palette
    if region.rates is None:
        return [Span(first_that_fits(width, tr("placement.no-customers"), "⌂ 0"), palette.muted)]
    rate = Span(clip(f"⌂ {format_rates(*region.rates)}", width), palette.text, True)
    room = width - text_width(rate.text)
    if not region.served_by:
        return [
            rate,
            Span(first_that_fits(room, f" → {tr('placement.no-replica')}", " → ✕", " ✕"), palette.fault, True),
        ]
    time = format_ms(region.round_trip_us)
    place = tr("placement.here") if region.served_by == region.name else region_name(region.served_by)
    routes = [f" → {place}, {time}", f" → {place} {time}"]
    if is_during_fault:
        routes.append(f" → {place}")
    routes += [f" → {time}", f" {time}", f" {time.replace(' ', '')}"]
    return [rate, Span(first_that_fits(room, *routes), palette.data)]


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


def _draw_wall(canvas: Canvas, left: Rect, link: RegionLink) -> None:
    """Draw a cut between neighbours as the shift's map does: jagged if it stops customers too."""
    patterns = ("╱╲", "╲╱") if link.stops_customers else ("╏ ", "╏ ")
    for y in range(left.y, left.bottom):
        canvas.put(left.right, y, patterns[y % 2], canvas.palette.fault, canvas.palette.wall_band, bold=True)


def _link_rows(links: Sequence[RegionLink]) -> list[list[RegionLink]]:
    """Put each link in the first row in which it overlaps no other, the short ones first."""
    rows: list[list[RegionLink]] = []
    for link in sorted(links, key=lambda link: link.ends[1] - link.ends[0]):
        row = next((row for row in rows if row[-1].ends[1] <= link.ends[0]), None)
        if row is None:
            rows.append([link])
        else:
            row.append(link)
    return rows


def _draw_link(canvas: Canvas, boxes: Sequence[Rect], row: int, link: RegionLink) -> None:
    """Draw a bracket from one region to another. A longer link starts nearer to the middle of its region."""
    palette = canvas.palette
    first, second = link.ends
    inset = (second - first) * (boxes[0].width // 2 - 1) // (len(boxes) - 1)
    left = boxes[first].right - 1 - inset
    right = boxes[second].x + inset
    y = boxes[0].bottom + row
    is_faulty = link.is_cut or link.is_degraded
    colour = palette.fault if is_faulty else palette.link
    for above in range(boxes[0].bottom, y):
        canvas.put(left, above, "│", colour)
        canvas.put(right, above, "│", colour)
    canvas.put(left, y, f"└{('╌' if is_faulty else '─') * (right - left - 1)}┘", colour)
    label = format_ms(link.round_trip_us)
    if is_faulty:
        label = tr("placement.link-cut" if link.is_cut else "placement.link-degraded")
    label = first_that_fits(right - left - 1, f" {label} ", label) or label
    canvas.put((left + right + 1 - text_width(label)) // 2, y, label, colour if is_faulty else palette.data)


def _draw_distances(canvas: Canvas, boxes: Sequence[Rect], view: DesignView) -> None:
    """Without room for the links, give each region's round trip to the next one, and the last one's to the first."""
    round_trips = {frozenset(link.ends): link.round_trip_us for link in view.links}
    for index, box in enumerate(boxes):
        following = (index + 1) % len(boxes)
        time = format_ms(round_trips[frozenset((index, following))])
        text = tr("placement.distance", region=region_name(view.regions[following].name), time=time)
        target = SELECT, view.regions[index].name
        canvas.put(box.x + 2, box.bottom - 2, first_that_fits(box.width - 3, text), canvas.palette.muted, meta=target)


def _draw_cut_marks(canvas: Canvas, boxes: Sequence[Rect], view: DesignView) -> None:
    """Without room for the links, list beside each region's name those that it is cut off from."""
    for index, (region, box) in enumerate(zip(view.regions, boxes, strict=True)):
        cut_ends = [end for link in view.links if link.is_cut and index in link.ends for end in link.ends]
        others = [view.regions[end].name.upper() for end in cut_ends if end != index]
        if others:
            room = box.width - 3 - text_width(region_title(region.name, box.width - 3))
            mark = first_that_fits(room, f" ╳ {' '.join(others)}", " ╳")
            span = Span(mark, canvas.palette.fault, True, canvas.palette.area, (SELECT, region.name))
            canvas.put_right(box.right - 2, box.y, span)
