"""What a terminal with 256 colours shows, as rich rounds it."""

import colorsys

import pytest
from rich.color import Color, ColorSystem
from textual.theme import BUILTIN_THEMES

from capgame.render.palette import DARK_PALETTE, LIGHT_PALETTE, Palette
from capgame.render.palette_256 import GREYS, to_256_colours

PALETTES = {"cap-night": DARK_PALETTE, "cap-day": LIGHT_PALETTE} | {
    name: Palette.from_theme(theme.to_color_system().generate()) for name, theme in BUILTIN_THEMES.items()
}
APART = (
    ("background", "surface", "panel"),
    ("background", "area", "chip", "chip_silent", "chip_leads", "chip_loses", "chip_campaigns", "text"),
    ("background", "unanswered_band", "wrong_band", "fault_band", "you_band"),
    ("background", "area", "faint", "ok", "unanswered", "wrong", "fault", "you"),
)


def shown(colour):
    return Color.parse(colour).downgrade(ColorSystem.EIGHT_BIT).get_truecolor()


def test_naive_rounding_merges_regions_with_the_background():
    assert shown(DARK_PALETTE.area) == shown(DARK_PALETTE.background)


def test_greys_stay_distinct_in_256_colours():
    assert len({shown(grey) for grey in GREYS}) == len(GREYS)


@pytest.mark.parametrize("theme", PALETTES)
def test_area_colours_stay_distinct_in_256_colours(theme):
    palette = to_256_colours(PALETTES[theme])
    for roles in APART:
        assert len({shown(getattr(palette, role)) for role in roles}) == len(roles), roles


@pytest.mark.parametrize("palette", [DARK_PALETTE, LIGHT_PALETTE], ids=["night", "day"])
@pytest.mark.parametrize("role", ["ok", "wrong", "fault", "you", "chip_leads", "chip_loses", "fault_band", "you_band"])
def test_tints_keep_their_hue(palette, role):
    wanted, _, _ = colorsys.rgb_to_hsv(*Color.parse(getattr(palette, role)).get_truecolor())
    hue, saturation, _ = colorsys.rgb_to_hsv(*shown(getattr(to_256_colours(palette), role)))
    assert saturation > 0
    assert min(abs(hue - wanted), 1 - abs(hue - wanted)) < 1 / 8
