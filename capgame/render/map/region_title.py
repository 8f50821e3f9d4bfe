"""A region's name where there is little room. A name that doesn't fit gives way to the region's id."""

from __future__ import annotations

from capgame.i18n import region_name
from capgame.render.text import clip_middle, first_that_fits, text_width


def region_title(region: str, width: int) -> str:
    """Return the level's name for a region with the id that moves take, `EUROPE (eu)`, or else only the id."""
    name = region_name(region)
    title = f"{name} ({region})"
    if name == region.upper() or text_width(title) > width:
        return clipped_id(region, width)
    return title


def brief_region_name(region: str, width: int) -> str:
    """Return the level's name for a region, or else its id."""
    return first_that_fits(width, region_name(region)) or clipped_id(region, width)


def clipped_id(region: str, width: int) -> str:
    """Shorten an id in the middle, so that `america-west` and `america-east` stay apart."""
    return clip_middle(region.upper(), width, end=(width - 1) // 2)
