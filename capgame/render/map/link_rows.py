"""Chooses the links between regions that a map shows, and their rows under the regions.

Rules:
1. A link is left out if the way through a third region tells the same: it is exactly as long, and has the same fault.
   Four towns along one road therefore need one row.
2. Short links go first, each into the highest row in which it overlaps no other.
3. If the rows run out, the cut links that walls already show are left out, and then the longest links. Those are
   listed instead: in the last row or, if there is only one, between its links.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import NamedTuple

from capgame.views.region_links import RegionLink


class LinkRows(NamedTuple):
    rows: tuple[tuple[RegionLink, ...], ...]
    listed: tuple[RegionLink, ...]


def rows_needed(links: tuple[RegionLink, ...]) -> int:
    return len(_pack(_distinct_links(links)))


@lru_cache(128)
def arrange_links(links: tuple[RegionLink, ...], row_count: int) -> LinkRows:
    """Return as many of the links as fit into so many rows, the most telling first."""
    walled = {link.ends for link in links if _is_behind_wall(link, links)}
    by_priority = sorted(_distinct_links(links), key=lambda link: (link.ends in walled, not link.is_faulty, link.span))
    calm = [RegionLink(link.ends, link.round_trip_us) for link in links]
    own_distances = {link.ends for link in _distinct_links(calm)}
    unwalled = (link for link in by_priority if link.ends not in walled)
    needed = [link for link in unwalled if link.is_faulty or link.ends in own_distances]
    drawn = _take_while_rows_last(by_priority, row_count)
    if row_count > 1 and not set(needed).issubset(drawn):
        drawn = _take_while_rows_last(by_priority, row_count - 1)
    return LinkRows(_pack(drawn), tuple(link for link in needed if link not in drawn))


def _distinct_links(links: Sequence[RegionLink]) -> list[RegionLink]:
    by_ends = {link.ends: link for link in links}
    distinct = []
    for link in links:
        first, last = link.ends
        detours = ((by_ends[first, middle], by_ends[middle, last]) for middle in range(first + 1, last))
        if not any(_tells_the_same(link, *detour) for detour in detours):
            distinct.append(link)
    return distinct


def _tells_the_same(link: RegionLink, there: RegionLink, onward: RegionLink) -> bool:
    is_as_long = link.round_trip_us == there.round_trip_us + onward.round_trip_us
    is_cut = there.is_cut or onward.is_cut
    is_degraded = not is_cut and (there.is_degraded or onward.is_degraded)
    return is_as_long and (link.is_cut, link.is_degraded) == (is_cut, is_degraded)


def _is_behind_wall(link: RegionLink, links: Iterable[RegionLink]) -> bool:
    """Return whether a link is cut in both directions, like one between two neighbours on its way."""
    first, last = link.ends
    on_the_way = (other for other in links if other.span == 1 and first <= other.ends[0] < last)
    return _is_severed(link) and any(map(_is_severed, on_the_way))


def _is_severed(link: RegionLink) -> bool:
    return link.is_cut and link.one_way_to is None


def _take_while_rows_last(links: Iterable[RegionLink], row_count: int) -> list[RegionLink]:
    taken: list[RegionLink] = []
    for link in links:
        if len(_pack([*taken, link])) <= row_count:
            taken.append(link)
    return taken


def _pack(links: Iterable[RegionLink]) -> tuple[tuple[RegionLink, ...], ...]:
    rows: list[list[RegionLink]] = []
    for link in sorted(links, key=lambda link: (link.span, link.ends)):
        free = (row for row in rows if not any(_overlap(link, other) for other in row))
        if (row := next(free, None)) is not None:
            row.append(link)
        else:
            rows.append([link])
    return tuple(map(tuple, rows))


def _overlap(one: RegionLink, other: RegionLink) -> bool:
    return one.ends[0] < other.ends[1] and other.ends[0] < one.ends[1]
