"""The links between regions, drawn as brackets under them, each with its round trip or its fault.

└──── 40 ms ────┘ └╌╌╌ ╳ cut ╌╌╌┘
└───────────── 60 ms ─────────────┘
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Canvas, ClickTarget, Rect, Span, spans_width
from capgame.render.map.layout import MapLayout
from capgame.render.map.link_rows import arrange_links
from capgame.render.map.region_title import clipped_id
from capgame.render.text import first_that_fits, text_width
from capgame.values.units import format_bare_ms, format_ms
from capgame.views.region_links import RegionLink

_MIN_OVERHANG = 4  # columns of a bracket under each of its regions, which leave room for its label
_SHORT_OVERHANG = 2
_LISTED_NAME_WIDTH = 10


class Bracket(NamedTuple):
    """Where a link is drawn. Its ends rise to the regions."""

    link: RegionLink
    left: int
    right: int
    y: int

    @property
    def rect(self) -> Rect:
        return Rect(self.left, self.y, self.right - self.left + 1, 1)


@lru_cache(128)
def place_links(layout: MapLayout, links: tuple[RegionLink, ...]) -> dict[tuple[int, int], Bracket]:
    """Return the bracket of each link that has a row, by its ends."""
    rows, listed = arrange_links(links, layout.links.height)
    brackets = [bracket_in_row(layout, link, index) for index, row in enumerate(rows) for link in row]
    if listed and len(rows) == layout.links.height:
        brackets = [_shortened(layout, bracket) for bracket in brackets]
    return {bracket.link.ends: bracket for bracket in brackets}


def _shortened(layout: MapLayout, bracket: Bracket) -> Bracket:
    """Return a bracket that only just reaches under its regions, which leaves room for a list in its row."""
    rects = list(layout.regions.values())
    first, second = (rects[end] for end in bracket.link.ends)
    left = max(bracket.left, first.right - _SHORT_OVERHANG)
    right = min(bracket.right, second.x + _SHORT_OVERHANG - 1)
    return bracket._replace(left=left, right=right)


def bracket_in_row(layout: MapLayout, link: RegionLink, row: int) -> Bracket:
    """Return a link's bracket in one of the rows. A longer link ends nearer to the middles of its regions."""
    if layout.has_link_in_gutter:
        return Bracket(link, layout.links.x, layout.links.right - 1, layout.links.y)
    rects = list(layout.regions.values())
    first, second = (rects[end] for end in link.ends)
    most_inset = max(1, min(first.width, second.width) // 2 - _MIN_OVERHANG)
    inset = min(most_inset, len(rects) - 1 - link.span)
    left = first.x + first.width // 2 + inset
    right = second.x + second.width // 2 - inset
    return Bracket(link, left, right, layout.links.y + row)


def draw_region_links(canvas: Canvas, layout: MapLayout, links: tuple[RegionLink, ...]) -> None:
    """Draw the brackets, the longest first. `draw_link_labels` labels them later, over the messages."""
    left_end, right_end = "├┤" if layout.has_link_in_gutter else "└┘"
    for bracket in reversed(_visible_brackets(layout, links)):
        link = bracket.link
        colour = _line_colour(canvas, link)
        for y in range(layout.links.y, bracket.y):
            canvas.put(bracket.left, y, "│", colour)
            canvas.put(bracket.right, y, "│", colour)
        line = ("╌" if link.is_faulty else "─") * (bracket.right - bracket.left - 1)
        canvas.put(bracket.left, bracket.y, left_end + line + right_end, colour, meta=_fault_target(link))


def draw_link_labels(canvas: Canvas, layout: MapLayout, links: tuple[RegionLink, ...]) -> list[Rect]:
    """Label the brackets, and list the links that have none. Return the rectangles of those texts."""
    rects = []
    brackets = _visible_brackets(layout, links)
    for bracket in brackets:
        label = link_label(bracket.link, bracket.rect.width - 2)
        x = bracket.left + (bracket.rect.width - text_width(label)) // 2
        colour = _label_colour(canvas, bracket.link)
        canvas.put(x, bracket.y, label, colour, canvas.background, bold=bracket.link.is_faulty)
        rects.append(Rect(x, bracket.y, text_width(label), 1))
    if listed := arrange_links(links, layout.links.height).listed:
        rects += _draw_listed_links(canvas, layout, listed, brackets)
    return rects


def link_label(link: RegionLink, max_width: int) -> str:
    """Return a link's round trip, and its fault if it has one, in as much detail as fits."""
    time = format_ms(link.round_trip_us)
    if not link.is_faulty:
        return first_that_fits(max_width, f" {time} ", time, time.replace(" ", ""), format_bare_ms(link.round_trip_us))
    word = tr("placement.link-cut" if link.is_cut else "placement.link-degraded")
    sign = "╳" if link.is_cut else "≈"
    if _is_cut_both_ways(link):  # a time would read as traffic that still crosses, or as the length of the cut
        return first_that_fits(max_width, f" {word} ", word, sign)
    if link.one_way_to == link.ends[1]:
        word, sign = f"▸▸{word}", f"▸{sign}"
    elif link.one_way_to == link.ends[0]:
        word, sign = f"{word}◂◂", f"{sign}◂"
    return first_that_fits(max_width, f" {time} {word} ", f" {time} {sign} ", f" {word} ", word, sign)


def _visible_brackets(layout: MapLayout, links: tuple[RegionLink, ...]) -> list[Bracket]:
    """Leave out a bracket that would cross the wall of its own cut, where it would look like a second fault."""
    brackets = place_links(layout, links).values()
    return [bracket for bracket in brackets if not (layout.has_link_in_gutter and _is_cut_both_ways(bracket.link))]


def _is_cut_both_ways(link: RegionLink) -> bool:
    return link.is_cut and link.one_way_to is None


def _draw_listed_links(
    canvas: Canvas, layout: MapLayout, links: Sequence[RegionLink], brackets: Iterable[Bracket]
) -> list[Rect]:
    """List as many links as fit where the last row is free, as `BAY–CAPE 100 ms`. An ellipsis stands for the others."""
    names = [clipped_id(name, _LISTED_NAME_WIDTH) for name in layout.regions]
    waiting = []
    for link in links:
        text = f" {names[link.ends[0]]}–{names[link.ends[1]]} {link_label(link, layout.width).strip()} "
        waiting.append(Span(text, _label_colour(canvas, link), link.is_faulty, meta=_fault_target(link)))
    rects = []
    gaps = _free_stretches(layout, brackets)
    for gap in gaps:
        spans: list[Span] = []
        while waiting and spans_width([*spans, waiting[0]]) <= gap.width:
            spans.append(waiting.pop(0))
        if waiting and gap is gaps[-1]:
            spans.append(Span("…", canvas.palette.muted))
        width = spans_width(spans)
        rects.append(gap._replace(x=gap.x + max(0, gap.width - width) // 2, width=width))
        canvas.put_spans(rects[-1].x, gap.y, *spans)
    return rects


def _free_stretches(layout: MapLayout, brackets: Iterable[Bracket]) -> list[Rect]:
    """Return the parts of the links' last row that no bracket takes."""
    y = layout.links.bottom - 1
    taken = sorted(bracket.rect for bracket in brackets if bracket.y == y)
    lefts = [0, *(rect.right for rect in taken)]
    rights = [*(rect.x for rect in taken), layout.width - 1]
    return [Rect(left, y, right - left, 1) for left, right in zip(lefts, rights, strict=True)]


def _line_colour(canvas: Canvas, link: RegionLink) -> str:
    return _label_colour(canvas, link) if link.is_faulty else canvas.palette.link


def _label_colour(canvas: Canvas, link: RegionLink) -> str:
    if link.is_cut:
        return canvas.palette.fault
    return canvas.palette.unanswered if link.is_degraded else canvas.palette.data


def _fault_target(link: RegionLink) -> ClickTarget | None:
    return ("cut", link.fault) if link.fault else None
