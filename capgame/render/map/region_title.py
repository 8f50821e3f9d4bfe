"""A region's title on a map."""

from __future__ import annotations

from capgame.i18n import region_name
from capgame.render.text import clip, text_width

NAME_WIDTH_MIN = 5  # a name that is clipped any further says less than the id alone


def region_title(region: str, width: int) -> str:
    """Return the level's name for a region with the id that moves take, `EUROPE (eu)`, or else only the id."""
    name = region_name(region)
    typed = f" ({region})"
    room = width - text_width(typed)
    if name == region.upper() or room < min(NAME_WIDTH_MIN, text_width(name)):
        return clip(region.upper(), width)
    return clip(name, room) + typed
