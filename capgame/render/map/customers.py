"""Client groups at the bottom of each region: their rate, the nodes they use, and their last two seconds' outcomes.

The bar shows ok `█`, late `▓`, refused or unanswered `╱`, stale but nearly free `▒`, and wrong `╳`. Every outcome that
occurred gets at least one cell, because one wrong answer in a thousand is what the player needs to see.
"""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr, tr_term
from capgame.levels.sections.display import ScreenDetail
from capgame.render.canvas import Canvas, Rect, Span, spans_width
from capgame.render.indicators import allocate_cells
from capgame.render.map.layout import MapLayout
from capgame.render.state import RenderState
from capgame.render.text import clip, first_that_fits, text_width
from capgame.views.copy_picture import CustomerView
from capgame.views.shift.view import GroupView, ShiftView

OutcomeCounts = tuple[int, int, int, int, int, int]

_OUTCOME_TERMS = ("ok", "late", "refused", "unanswered", "old", "wrong")


class _Count(NamedTuple):
    number: int
    name: str
    colour: str


def draw_customers(canvas: Canvas, view: ShiftView, state: RenderState, layout: MapLayout) -> None:
    with_rate = view.has_forecast or view.shows(ScreenDetail.LOAD)
    for group in view.groups:
        rect = layout.customers.get(group.region)
        if rect is None and group.per_second and group.region in layout.regions:
            _draw_group_on_edge(canvas, layout.regions[group.region], group, state)
        if rect is None or rect.width < 1:
            continue
        canvas.set_click_target(rect, ("group", group.name))
        if layout.compact:
            _draw_compact_group(canvas, rect, group, simple=view.is_simple, with_rate=with_rate)
        else:
            _draw_tall_group(canvas, rect, group, group.region in layout.left_regions, simple=view.is_simple)
        target = state.targets.get(group.name)
        if target is not None:
            canvas.put(
                rect.x - 1, rect.y, f" {target.key} ", canvas.palette.background, canvas.palette.you, bold=True
            )  # fmt: skip
        if view.customer is not None and view.customer.group == group.name:
            _draw_customer(canvas, rect, view.customer, layout)


def draw_outcome_bar(canvas: Canvas, x: int, y: int, width: int, counts: OutcomeCounts) -> None:
    palette = canvas.palette
    styles = (
        ("█", palette.ok_fill, None),
        ("▓", palette.unanswered, palette.unanswered_band),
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


def group_colour(canvas: Canvas, group: GroupView) -> str:
    """Return the colour of the group's health: over a tenth wrong, over a seventh late or unanswered, or ok."""
    palette = canvas.palette
    total = sum(outcome_counts(group)) or 1
    if (group.wrong - group.old) * 10 > total:
        return palette.wrong
    return palette.unanswered if (group.late + group.not_answered) * 7 > total else palette.ok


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
    room = region.width - spans_width(spans) - 4
    spans += [Span(" "), *_count_spans(canvas, group, room, simple=True), Span(" ")]
    x, y = region.x + 1, region.bottom - 1
    end = canvas.put_spans(x, y, *spans, bg=palette.area)
    canvas.set_click_target(Rect(x, y, end - x, 1), ("group", group.name))


def _draw_tall_group(canvas: Canvas, rect: Rect, group: GroupView, in_left_column: bool, *, simple: bool) -> None:
    palette = canvas.palette
    asks = [
        Span(tr("screens.asks") + " ", palette.muted),
        Span(_asked_nodes_label(group, rect.width // 2), palette.text),
    ]
    if group.cut_off:
        asks = [Span(tr("screens.cut-off-mark"), palette.fault, bold=True)]
    rate = Span(f"⌂ {_rate(group)}/s", palette.text, bold=True)
    max_width = rect.width - spans_width(asks) - text_width(rate.text) - (2 if in_left_column else 3)
    canvas.put_spans(rect.x, rect.y, rate, _group_label(canvas, group, max_width))
    if max_width >= 0:
        # In the right column, the route occupies the last cell.
        canvas.put_right(rect.right - (1 if in_left_column else 3), rect.y, *asks)
    draw_outcome_bar(canvas, rect.x, rect.y + 1, rect.width, outcome_counts(group))
    numbers = _count_spans(canvas, group, rect.width, simple=simple)
    end = canvas.put_spans(rect.x, rect.y + 2, *numbers)
    if sum(outcome_counts(group)):
        canvas.put(end, rect.y + 2, first_that_fits(rect.right - end - 1, "  " + tr("screens.in-2s")), palette.muted)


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


def _draw_compact_group(canvas: Canvas, rect: Rect, group: GroupView, *, simple: bool, with_rate: bool) -> None:
    """Draw a group of customers in two rows: its name or rate with the counts of outcomes, and then their bar."""
    label = _group_name(group) if simple else f"{_rate(group)}/s"
    if simple and with_rate:  # to compare with the forecast, or with the nodes' load
        label = f"{_rate(group)}/s {label}" if group.routable and group.not_answered else f"{_rate(group)}/s"
    end = canvas.put(rect.x, rect.y, f"⌂ {label}", bold=not simple)
    if group.shed:
        end = canvas.put(end, rect.y, f" -{group.shed}%", canvas.palette.unanswered, bold=True)
    canvas.put_right(rect.right - 1, rect.y, *_count_spans(canvas, group, rect.right - end - 1, simple=simple))
    draw_outcome_bar(canvas, rect.x, rect.y + 1, rect.width, outcome_counts(group))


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


def _draw_customer(canvas: Canvas, rect: Rect, customer: CustomerView, layout: MapLayout) -> None:
    """Draw the customer above the group or, if a chip is there, over its bar, whose counts remain."""
    is_taken = any(chip.y < rect.y <= chip.bottom and rect.x <= chip.x < rect.right for chip in layout.chips.values())
    area = rect._replace(y=rect.y + 1) if is_taken else Rect(rect.x + 1, rect.y - 1, rect.width - 2, 1)
    if text := first_that_fits(area.width - 3, *customer.texts):
        colour = canvas.palette.wrong if customer.is_wrong else canvas.palette.unanswered
        x = canvas.put(area.x, area.y, "▸", colour, canvas.palette.area, bold=True)
        canvas.put(x, area.y, f" {text} ", colour, canvas.palette.area, bold=True)
