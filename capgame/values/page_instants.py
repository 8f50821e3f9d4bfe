"""Instants relative to a page, such as `page 1 + 4s`, for levels where the time of each page depends on the night.

They can start a scripted move or a claim, in place of an absolute instant. `resolve_page_instant` rewrites them as
absolute instants, so other parsers need not know about them.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.values.units import format_duration, parse_duration, parse_shown_instant

_PAGE_INSTANT = re.compile(r"\s*page\b\s*(?P<number>[^\s+]*)\s*(?P<plus>\+?)\s*(?P<rest>.*)", re.DOTALL)
PAGE_INSTANT_EXAMPLE = "page 1 + 4s"


def starts_with_page_instant(text: str) -> bool:
    return _PAGE_INSTANT.fullmatch(text) is not None


def format_page_instant(at_us: int, rings: Sequence[int]) -> str:
    """Return a time counted from the latest page, so that it fits other nights; absolute if no page has rung."""
    rung = [page_us for page_us in rings if page_us <= at_us]
    return f"page {len(rung)} + {format_duration(at_us - rung[-1])}" if rung else format_duration(at_us)


def parse_leading_instant(text: str, rings: Sequence[int]) -> int:
    """Return the time at which a timed move or claim starts, whether absolute or relative to a page. Raise BadInput."""
    return parse_shown_instant(resolve_page_instant(text, rings).split()[0])


def resolve_page_instant(text: str, rings: Sequence[int] | None, thing: str = "move") -> str:
    """Replace a leading page instant with an absolute one: `page 1 + 4s route eu n1` -> `18s route eu n1`.

    `rings` holds the times of the night's pages. If it is None, every page is assumed to be at 0 s. Other text is
    returned unchanged. Raise BadInput for a malformed instant or a page that does not exist, naming the input as
    `thing`.
    """
    match = _PAGE_INSTANT.fullmatch(text)
    if match is None:
        return text
    number = match["number"]
    offset, _, rest = match["rest"].partition(" ")
    if not number.isascii() or not number.isdigit() or not int(number[:9]):
        raise BadInput(
            Problem(thing, text, tr("values.page-from-one"), tr("moves.for-example", example=PAGE_INSTANT_EXAMPLE))
        )
    if not match["plus"]:
        raise BadInput(
            Problem(thing, text, tr("values.from-page"), tr("moves.for-example", example=f"page {number} + 4s"))
        )
    offset_us = parse_duration(offset, tr("values.after-page", thing=thing, number=number))
    if rings is None:
        return f"{format_duration(offset_us)} {rest}"
    if int(number[:9]) > len(rings):
        advice = tr("values.pages", count=len(rings)) if rings else tr("values.no-pages")
        raise BadInput(Problem(thing, text, tr("values.page-that-rings"), advice))
    return f"{format_duration(rings[int(number[:9]) - 1] + offset_us)} {rest}"
