"""A palette for terminals with 256 colours.

Rounding each colour alone turns all the dark, slightly blue backgrounds into the same black.
Here neutral roles take greys,
tinted roles keep their hue, and a role never gets the colour of what it is drawn on.
"""

from __future__ import annotations

import math
from dataclasses import asdict
from functools import cache
from itertools import product

from capgame.render.palette import Palette, blend

_CUBE_LEVELS = (0, 95, 135, 175, 215, 255)
COLOUR_CUBE = tuple(f"#{r:02x}{g:02x}{b:02x}" for r, g, b in product(_CUBE_LEVELS, repeat=3) if not r == g == b)
# Black, the grey ramp and white, spelled so that rich rounds each to its own index.
GREYS = tuple("#" + f"{round(step * 255 / 25):02x}" * 3 for step in range(26))

# Each role with the earlier ones that it must differ from.
NEUTRAL_ROLES: dict[str, tuple[str, ...]] = {
    "background": (),
    "surface": ("background",),
    "panel": ("background", "surface"),
    "area": ("background",),
    "chip_silent": ("background", "area"),
    "chip": ("background", "area", "chip_silent"),
    "faint": ("background", "surface", "panel", "area"),
    "dim": (), "link": (), "muted": (), "data": (), "text": (),
}  # fmt: skip
# Roles that are seen side by side, so that no two of a group may be the same.
TINTED_ROLE_GROUPS = (
    ("ok", "unanswered", "wrong", "fault", "you", "ok_fill", "late_fill", "unanswered_ink", "wrong_ink"),
    ("chip_leads", "chip_loses", "chip_campaigns"),
    ("unanswered_band", "wrong_band", "fault_band", "you_band"),
    ("wall_band",),
)
HUE_WEIGHT = 0.2  # OKLab distance per radian: the cube has few dark colours, and a hue carries meaning


@cache
def to_256_colours(palette: Palette) -> Palette:
    # Labels are also drawn on tinted nodes, and the cube's darkest tints are much brighter than ours.
    wanted = asdict(palette) | {"muted": blend(palette.muted, palette.data, 0.6)}
    chosen: dict[str, str] = {}
    for role, others in NEUTRAL_ROLES.items():
        chosen[role] = _nearest_grey(wanted[role], [chosen[other] for other in others], palette)
    for group in TINTED_ROLE_GROUPS:
        free = list(COLOUR_CUBE)
        for role in group:
            chosen[role] = _nearest_tint(wanted[role], free)
            free.remove(chosen[role])
    return Palette(**chosen)


def _nearest_grey(colour: str, taken: list[str], palette: Palette) -> str:
    """Return the nearest grey. If that is taken, return the next free one towards the text colour."""
    greys = GREYS if _to_oklab(palette.text)[0] > _to_oklab(palette.background)[0] else GREYS[::-1]
    nearest = min(greys, key=lambda grey: abs(_to_oklab(grey)[0] - _to_oklab(colour)[0]))
    return next((grey for grey in greys[greys.index(nearest) :] if grey not in taken), nearest)


def _nearest_tint(colour: str, candidates: list[str]) -> str:
    wanted = _to_oklab(colour)

    def distance(candidate: str) -> float:
        other = _to_oklab(candidate)
        turn = math.remainder(math.atan2(other[2], other[1]) - math.atan2(wanted[2], wanted[1]), math.tau)
        return math.hypot(math.dist(wanted, other), HUE_WEIGHT * turn)

    return min(candidates, key=distance)


@cache
def _to_oklab(colour: str) -> tuple[float, float, float]:
    """Convert to Björn Ottosson's OKLab: lightness and two opponent axes."""
    red, green, blue = (_srgb_to_linear(int(colour[start : start + 2], 16) / 255) for start in (1, 3, 5))
    long = math.cbrt(0.4122214708 * red + 0.5363325363 * green + 0.0514459929 * blue)
    medium = math.cbrt(0.2119034982 * red + 0.6806995451 * green + 0.1073969566 * blue)
    short = math.cbrt(0.0883024619 * red + 0.2817188376 * green + 0.6299787005 * blue)
    return (
        0.2104542553 * long + 0.7936177850 * medium - 0.0040720468 * short,
        1.9779984951 * long - 2.4285922050 * medium + 0.4505937099 * short,
        0.0259040371 * long + 0.7827717662 * medium - 0.8086757660 * short,
    )


def _srgb_to_linear(channel: float) -> float:
    return channel / 12.92 if channel <= 0.04045 else math.pow((channel + 0.055) / 1.055, 2.4)
