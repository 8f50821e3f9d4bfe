"""Client groups at the bottom of each region: their rate, their answer time, and their last two seconds' outcomes.

The bar shows ok `█`, late `▓`, refused or unanswered `╱`, stale but nearly free `▒`, and wrong `╳`. Every outcome that
occurred gets at least one cell, because one wrong answer in a thousand is what the player needs to see.
"""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from capgame.i18n import tr, tr_term
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.indicators import allocate_cells
from capgame.render.map.layout import MapLayout
from capgame.render.map.routes import group_routes
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width
from capgame.values.units import format_ms
from capgame.views.shift.view import GroupView, ShiftView

OutcomeCounts = tuple[int, int, int, int, int, int]

_OUTCOME_TERMS = ("ok", "late", "refused", "unanswered", "old", "wrong")
_ONE_COUNT_WIDTH = 14  # holds `100 unanswered`
_WIDE_ROW = 44
_MIN_BAR_WIDTH = 2  # with the gap before it


class _Count(NamedTuple):
    number: int
    name: str
    colour: str


class _PlacedText(NamedTuple):
    x: int
    y: int
    span: Span


def draw_customers(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> None:
    for group in view.groups:
        rect = layout.customers.get(group.region)
        if rect is None and group.per_second and group.region in layout.regions:
            _draw_group_on_edge(canvas, layout.regions[group.region], group, state)
        if rect is None or rect.width < 1:
            continue
        canvas.set_click_target(rect, ("group", group.name))
        story = _customer_story(canvas, view, layout, group)
        if layout.compact:
            _draw_compact_group(canvas, view, layout, group, is_bar_taken=story is not None and story.y > rect.y)
        else:
            _draw_tall_group(canvas, rect, group, simple=view.is_simple)
        if story is not None and story.y > rect.y:
            _write_on_bar(canvas, rect._replace(y=story.y), group, story.span.text)
        elif story is not None:
            canvas.put_spans(story.x, story.y, story.span)
        if target := state.targets.get(group.name):
            canvas.put(rect.x - 1, rect.y, f" {target.key} ", canvas.palette.background, canvas.palette.you, bold=True)


def draw_outcome_bar(canvas: Canvas, x: int, y: int, width: int, counts: OutcomeCounts) -> None:
    palette = canvas.palette
    styles = (
        ("█", palette.ok_fill, None),
        ("▓", palette.late_fill, palette.late_fill),
        ("╱", palette.unanswered_ink, palette.unanswered),
        ("╱", palette.unanswered_ink, palette.unanswered),
        ("▒", palette.wrong, None),
        ("╳", palette.wrong_ink, palette.wrong),
    )
    if not sum(counts):
        canvas.put(x, y, "·" * width, palette.dim)
    for cells, (glyph, fg, bg) in zip(allocate_cells(counts, width), styles, strict=True):
        x = canvas.put(x, y, glyph * cells, fg, bg if canvas.mode.coloured else None, bold=glyph in "╱╳")


def outcome_counts(group: GroupView) -> OutcomeCounts:
    """Return (ok, late, refused, unanswered, old, wrong) for the last two seconds."""
    return group.ok, group.late, group.refused, group.unanswered, group.old, group.wrong - group.old


def _draw_group_on_edge(canvas: Canvas, region: Rect, group: GroupView, state: RenderState) -> None:
    """Draw a group on its region's lower edge, where the map has no rows for it: its rate, route and outcomes."""
    palette = canvas.palette
    spans = [Span(f" ⌂ {_rate(group)}/s ", palette.text, bold=True)]
    if target := state.targets.get(group.name):
        spans.insert(0, Span(f" {target.key} ", palette.background, True, palette.you))
    if group.routed:
        spans.append(Span(f"→ {group.asks} ", palette.you, bold=True))
    if group.shed:
        spans.append(Span(f"-{group.shed}% ", palette.unanswered, bold=True))
    time = _answer_time_span(canvas, group)
    if time.text and spans_width([*spans, time]) + 2 <= region.width:
        spans += [time, Span(" ")]
    room = region.width - spans_width(spans) - 4
    if counts := _count_spans(canvas, group, room, simple=True):
        spans += [Span(" "), *counts, Span(" ")]
    x, y = region.x + 1, region.bottom - 1
    end = canvas.put_spans(x, y, *spans, bg=palette.area)
    canvas.set_click_target(Rect(x, y, end - x, 1), ("group", group.name))


def _draw_tall_group(canvas: Canvas, rect: Rect, group: GroupView, *, simple: bool) -> None:
    palette = canvas.palette
    asks = [
        Span(tr("screens.asks") + " ", palette.muted),
        Span(_asked_nodes_label(group, rect.width // 2), palette.text),
    ]
    if group.cut_off:
        asks = [Span(tr("screens.cut-off-mark"), palette.fault, bold=True)]
    rate = Span(f"⌂ {_rate(group)}/s", palette.text, bold=True)
    max_width = rect.width - spans_width(asks) - text_width(rate.text) - 1
    canvas.put_spans(rect.x, rect.y, rate, _group_label(canvas, group, max_width))
    if max_width >= 0:
        canvas.put_right(rect.right - 1, rect.y, *asks)
    draw_outcome_bar(canvas, rect.x, rect.y + 1, rect.width, outcome_counts(group))
    time = _answer_time_span(canvas, group)
    right = canvas.put_right(rect.right - 1, rect.y + 2, time)
    end = canvas.put_spans(rect.x, rect.y + 2, *_count_spans(canvas, group, right - rect.x - 1, simple=simple))
    if sum(outcome_counts(group)):
        canvas.put(end, rect.y + 2, first_that_fits(right - end - 1, "  " + tr("screens.in-2s")), palette.muted)


def _answer_time_span(canvas: Canvas, group: GroupView) -> Span:
    """Return the median time of the group's recent answers, in the colour of most of them; empty if it had none."""
    if group.answer_us is None:
        return Span("")
    is_late = group.late > group.ok + group.wrong
    return Span(format_ms(group.answer_us), canvas.palette.unanswered if is_late else canvas.palette.text, bold=True)


def _route_label(view: ShiftView, layout: MapLayout, group: GroupView) -> str:
    """Return `→ n3` for customers who don't simply use their region's nodes, unless pipes show which they use.

    Customers who reach none of their nodes are `cut off ✕`.
    """
    if group.cut_off:
        return tr("screens.cut-off-mark")
    asked = group.asks.split()
    own = [node for node, region in layout.region_of.items() if region == group.region]
    if not asked or (sorted(asked) == sorted(own) and not group.routed) or group_routes(view, layout, group):
        return ""
    regions = {layout.region_of.get(node) for node in asked}
    if len(asked) > 1 and len(regions) == 1 and group.region not in regions:
        return f"→ {layout.region_of[asked[0]].upper()}"
    return f"→ {group.asks}"


def _rate(group: GroupView) -> str:
    return "?" if group.out_of_sight else f"{group.per_second:g}"


def _asked_nodes_label(group: GroupView, max_width: int) -> str:
    """Return the names of the nodes that the group uses, or only their count: the routes show which they are."""
    count = len(group.asks.split())
    return clip(
        tr("common.nodes", count=count) if count > 1 and text_width(group.asks) > max_width else group.asks, max_width
    )


def _group_name(group: GroupView) -> str:
    """Failing customers are drawn behind their nodes' wall, so say if it doesn't stop them."""
    return tr("terms.routable") if group.routable and group.not_answered else tr("screens.customers")


def _group_label(canvas: Canvas, group: GroupView, max_width: int) -> Span:
    """Return the longest description that fits: the share of load being shed, the state of workers, or "customers"."""
    candidates: tuple[str, ...] = (" " + _group_name(group), " " + tr("screens.customers"))
    if group.shed:
        candidates = (
            " " + tr("screens.shed-by-you", shed=group.shed),
            " " + tr("screens.shed", shed=group.shed),
            f" -{group.shed}%",
        )
        return Span(first_that_fits(max_width, *candidates), canvas.palette.unanswered, bold=True)
    if group.workers:
        holding = tr("screens.workers-holding", holding=group.holding) if group.holding else ""
        stopped = tr("screens.workers-out", stopped=group.stopped) if group.stopped else ""
        candidates = tuple(
            " " + tr("screens.workers", workers=group.workers, more=more)
            for more in (holding + stopped, stopped or holding, "")
        )
    return Span(first_that_fits(max_width, *candidates), canvas.palette.muted)


def _draw_compact_group(
    canvas: Canvas, view: ShiftView, layout: MapLayout, group: GroupView, *, is_bar_taken: bool
) -> None:
    """Draw a group of customers in two rows: its name or rate with its answer time, and then the bar of its outcomes.

    The counts of the outcomes go into the first row. If the bar has more room for those of the failures, it gets them.
    """
    rect = layout.customers[group.region]
    free = _draw_group_row(canvas, view, layout, group)
    beside = _count_spans(canvas, group, free.width, simple=view.is_simple)
    if rect.height > 1:
        draw_outcome_bar(canvas, rect.x, rect.y + 1, rect.width, outcome_counts(group))
        harms = replace(group, ok=0)  # across two colours, `5 ok 8 failed` is misread
        on_bar = [] if is_bar_taken else _failure_counts(canvas, view, harms, rect.width)
        if len(on_bar) > len(_count_spans(canvas, harms, free.width, simple=view.is_simple)):
            _write_on_bar(canvas, rect._replace(y=rect.y + 1), group, " " + "".join(span.text for span in on_bar))
            beside = []
    canvas.put_right(free.right - 1, rect.y, *beside)


def _write_on_bar(canvas: Canvas, bar: Rect, group: GroupView, text: str) -> None:
    """Write a text at the end of a group's bar, where its failures are. The colours stay behind the letters."""
    palette = canvas.palette
    failed = palette.background, palette.unanswered
    inks_and_fills = (
        (palette.text, palette.ok_fill),
        (palette.background, palette.late_fill),
        failed,
        failed,
        (palette.text, palette.wrong_band),
        (palette.wrong_ink, palette.wrong),
    )
    cells = zip(allocate_cells(outcome_counts(group), bar.width), inks_and_fills, strict=True)
    colours = [pair for count, pair in cells for _ in range(count)]
    x = bar.right - text_width(text)
    if not (colours and canvas.mode.coloured):
        canvas.put(x, bar.y, text, bg=palette.area, bold=True)
        return
    for letter in text:
        x = canvas.put(x, bar.y, letter, *colours[min(x, bar.right - 1) - bar.x], bold=True)


def _failure_counts(canvas: Canvas, view: ShiftView, group: GroupView, row_width: int) -> list[Span]:
    """Return the counts that fit on a bar of this width and leave some of it free; none if no request failed."""
    if group.late + group.not_answered + group.wrong == group.old:
        return []
    room = min(row_width - _MIN_BAR_WIDTH, max(_ONE_COUNT_WIDTH, row_width * 3 // 5))
    return _count_spans(canvas, group, room, simple=view.is_simple)


def _draw_group_row(canvas: Canvas, view: ShiftView, layout: MapLayout, group: GroupView) -> Rect:
    """Draw `⌂ 15/s → n3` at the left of a group's first row, and its answer time at the right. Return the rest."""
    rect, area = layout.customers[group.region], layout.chip_areas[group.region]
    route = _route_label(view, layout, group)
    if route and area.height > 1 and group.region not in layout.region_of.values():  # an empty region has room above
        colour = canvas.palette.fault if group.cut_off else canvas.palette.muted
        canvas.put(rect.x + 2, area.bottom - 1, clip(route, rect.width - 2), colour)
        route = ""
    name = _compact_name(view, group, rect.width)
    labels = [f"⌂ {name} {route}".rstrip(), f"⌂ {route}" if route and (group.routed or group.cut_off) else f"⌂ {name}"]
    shed = Span(f" -{group.shed}%" if group.shed else "", canvas.palette.unanswered, bold=True)
    time = _answer_time_span(canvas, group)
    if spans_width([labels[-1], shed, " ", time]) > rect.width:
        time = time._replace(text=time.text.replace(" ", ""))
    room = rect.width - spans_width([shed, time]) - bool(time.text)
    label = first_that_fits(room, *labels, f"⌂ {name}", f"⌂{name}", "⌂")
    left = canvas.put_spans(rect.x, rect.y, Span(label, bold=not view.is_simple), shed) + 1
    right = canvas.put_right(rect.right - 1, rect.y, time) - 2 * bool(time.text)
    return Rect(left, rect.y, right - left, 1)


def _compact_name(view: ShiftView, group: GroupView, width: int) -> str:
    """Return the group's rate and name. A narrow row has the rate or, if nothing compares with that, the name."""
    rate = f"{_rate(group)}/s"
    if width >= _WIDE_ROW and not (group.shed or group.workers):
        return f"{rate} {_group_name(group)}"
    if not view.is_simple:
        return rate
    if not (view.has_forecast or view.shows(ScreenDetail.LOAD)):
        return _group_name(group)
    return f"{rate} {_group_name(group)}" if group.routable and group.not_answered else rate


def _count_spans(canvas: Canvas, group: GroupView, max_width: int, *, simple: bool) -> list[Span]:
    """Return the outcome counts with their names, or [] if nothing fits.

    If space is short, late, refused and unanswered requests become "failed", and then the least
    important counts are dropped.
    """
    palette = canvas.palette
    counts = outcome_counts(group)
    if group.out_of_sight:
        return [Span(first_that_fits(max_width, tr("aftermath.out-of-sight"), "?"), palette.muted)]
    if not sum(counts):
        return [Span("" if simple else first_that_fits(max_width, tr("screens.nobody-asks"), "–"), palette.muted)]
    colours = (palette.ok, palette.unanswered, palette.unanswered, palette.unanswered, palette.muted, palette.wrong)
    ok, late, refused, unanswered, old, wrong = map(_Count, counts, map(tr_term, _OUTCOME_TERMS), colours, strict=True)
    failed = _Count(group.not_answered + group.late, tr("display.unit-unanswered-brief"), palette.unanswered)
    everything = (ok, late, refused, unanswered, old, wrong)
    candidates = (
        (everything, "  "),
        (everything, " "),
        ((ok, failed, old, wrong), " "),
        ((late, refused, unanswered, old, wrong), " "),
        ((failed, old, wrong), " "),
        ((failed, wrong), " "),
        ((wrong if wrong.number else failed,), " "),
    )
    layouts = (_join_counts(canvas, shown, gap) for shown, gap in candidates)
    return next((spans for spans in layouts if spans_width(spans) <= max_width), [])


def _join_counts(canvas: Canvas, counts: tuple[_Count, ...], gap: str) -> list[Span]:
    spans: list[Span] = []
    for count in (count for count in counts if count.number):
        spans.append(Span(f"{gap if spans else ''}{count.number}", count.colour, bold=True))
        spans.append(Span(f" {count.name}", canvas.palette.muted))
    return spans


def _customer_story(canvas: Canvas, view: ShiftView, layout: MapLayout, group: GroupView) -> _PlacedText | None:
    """Return the group's harmed customer, above the group or, if a chip is there, over its bar; None without room."""
    customer, rect = view.customer, layout.customers[group.region]
    if customer is None or customer.group != group.name:
        return None
    area = Rect(rect.x + 1, rect.y - 1, rect.width - 2, 1)
    is_empty_region = group.region not in layout.region_of.values()  # it names the customers' nodes in that row
    if (layout.compact and is_empty_region) or any(map(area.overlaps, layout.chips.values())):
        area = rect._replace(y=rect.y + 1)
    text = first_that_fits(area.width - 3, *customer.texts)
    if not text or area.y >= rect.bottom:
        return None
    colour = canvas.palette.wrong if customer.is_wrong else canvas.palette.unanswered
    return _PlacedText(area.x, area.y, Span(f"▸ {text} ", colour, True, canvas.palette.area))
