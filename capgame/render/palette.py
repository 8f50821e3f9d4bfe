"""The colours of all screens: five semantic hues, neutral tints, and blends of the two.

Rules:
1. Each hue has one meaning, and is always accompanied by a shape, so colour is never the only signal. The table
   of replicas is the exception: there the hues tell terms apart, beside their numbers.
2. Any theme with hex colours works. It supplies the backgrounds and the text colour, from which all tints are blended.
   The five hues always come from our dark or light theme, where they stay distinct under red, green and blue colour
   blindness.
3. A theme with ANSI colour names leaves its colours to the terminal, so they cannot be blended. Black and white are
   used instead.
4. The monochrome modes use `MONOCHROME_PALETTE`, in which a bright background means reverse video.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, fields

DARK_THEME: dict[str, str] = {
    "primary": "#438cff",
    "success": "#6fe0d0",
    "warning": "#f5cd6a",
    "error": "#f8402f",
    "wrong": "#cd57b8",
    "foreground": "#dbe2ea",
    "background": "#0c0f14",
    "surface": "#12171e",
    "panel": "#1a212b",
}
LIGHT_THEME: dict[str, str] = {
    "primary": "#083079",
    "success": "#216a69",
    "warning": "#856a02",
    "error": "#872410",
    "wrong": "#c001b6",
    "foreground": "#1b232c",
    "background": "#f6f4ef",
    "surface": "#ecebe4",
    "panel": "#dfddd4",
}
BLACK_THEME = DARK_THEME | {"foreground": "#e8e8e8", "background": "#000000", "surface": "#0c0c0c", "panel": "#1c1c1c"}
WHITE_THEME = LIGHT_THEME | {"foreground": "#141414", "background": "#ffffff", "surface": "#f4f4f4", "panel": "#e4e4e4"}

_HEX_COLOUR = re.compile(r"#[0-9a-fA-F]{6}([0-9a-fA-F]{2})?")


@dataclass(frozen=True, slots=True)
class Palette:
    """Every colour that a screen may use, as `#rrggbb`. The field names are also the CSS variables of HTML reports."""

    background: str
    surface: str  # the move bar
    panel: str  # title row and footer
    # neutral foregrounds, from the most to the least prominent
    text: str
    data: str
    muted: str  # labels
    link: str
    dim: str  # ornament
    faint: str  # tracks and rules
    # the five semantic hues; `you` marks the player's actions and controls
    ok: str
    unanswered: str
    wrong: str
    fault: str
    you: str
    # areas
    area: str  # a region
    chip: str  # a node
    chip_leads: str
    chip_loses: str  # a leader whose log will be discarded
    chip_campaigns: str
    chip_silent: str  # paused, frozen
    # fills and bands
    ok_fill: str
    late_fill: str
    unanswered_ink: str  # hatching drawn on top of the hue itself
    wrong_ink: str
    unanswered_band: str
    wrong_band: str
    fault_band: str  # behind faults on the timeline
    wall_band: str
    you_band: str

    @classmethod
    def from_theme(cls, theme: Mapping[str, str]) -> Palette:
        """Derive a palette from a Textual theme's variables."""
        if not _has_hex_colours(theme):
            theme = WHITE_THEME if theme.get("ansi-background") == "ansi_white" else BLACK_THEME
        bg, fg = theme["background"], theme["foreground"]
        dark = is_dark(bg)
        colours = DARK_THEME if dark else LIGHT_THEME
        ok, late, wrong, fault, you = (colours[name] for name in ("success", "warning", "wrong", "error", "primary"))
        return cls(
            background=bg, surface=theme["surface"], panel=theme["panel"],
            text=fg, data=blend(bg, fg, 0.78), muted=blend(bg, fg, 0.56 if dark else 0.66),
            link=blend(bg, fg, 0.42), dim=blend(bg, fg, 0.34), faint=blend(bg, fg, 0.16),
            ok=ok, unanswered=late, wrong=wrong, fault=fault, you=you,
            area=blend(bg, fg, 0.055), chip=blend(bg, fg, 0.15), chip_silent=blend(bg, fg, 0.10),
            chip_leads=blend(bg, ok, 0.34), chip_loses=blend(bg, wrong, 0.34),
            chip_campaigns=blend(bg, late, 0.25),
            ok_fill=blend(bg, ok, 0.52), late_fill=blend(bg, late, 0.62),
            unanswered_ink=blend(bg, late, 0.35), wrong_ink=blend(bg, wrong, 0.35),
            unanswered_band=blend(bg, late, 0.25), wrong_band=blend(bg, wrong, 0.25),
            fault_band=blend(bg, fault, 0.30), wall_band=blend(bg, fault, 0.20), you_band=blend(bg, you, 0.32),
        )  # fmt: skip

    @classmethod
    def two_tone(cls, foreground: str, background: str) -> Palette:
        """Return a palette with one colour for all text and shapes, and another for all backgrounds."""
        return cls(
            **{field.name: background if field.name in _BACKGROUND_FIELDS else foreground for field in fields(cls)}
        )


_BACKGROUND_FIELDS = frozenset(
    (
        "background", "surface", "panel", "area", "chip", "chip_leads", "chip_loses", "chip_campaigns", "chip_silent",
        "unanswered_band", "wrong_band", "fault_band", "wall_band", "you_band",
    )
)  # fmt: skip


def _has_hex_colours(theme: Mapping[str, str]) -> bool:
    return all(_HEX_COLOUR.fullmatch(theme.get(name, "")) for name in DARK_THEME if name != "wrong")


def blend(base: str, tint: str, fraction: float) -> str:
    """Return the colour that is `fraction` of the way from `base` to `tint`."""
    pairs = zip(_rgb_channels(base), _rgb_channels(tint), strict=True)
    return "#" + "".join(f"{round(low * (1 - fraction) + high * fraction):02x}" for low, high in pairs)


def is_dark(colour: str) -> bool:
    """Return whether this background needs light text."""
    red, green, blue = _rgb_channels(colour)
    return 299 * red + 587 * green + 114 * blue < 128_000


def _rgb_channels(colour: str) -> tuple[int, int, int]:
    return int(colour[1:3], 16), int(colour[3:5], 16), int(colour[5:7], 16)


MONOCHROME_PALETTE = Palette.two_tone("#e8e8e8", "#000000")
DARK_PALETTE = Palette.from_theme(DARK_THEME)
LIGHT_PALETTE = Palette.from_theme(LIGHT_THEME)
