"""The status colours are distinguishable in every theme, also with colour blindness."""

from itertools import combinations

import pytest
from textual.theme import BUILTIN_THEMES

from capgame.render.palette import DARK_PALETTE, LIGHT_PALETTE, Palette

# Machado, Oliveira and Fernandes 2009, for whoever lacks one kind of cone; on linear RGB.
SIGHT = {
    "all": ((1, 0, 0), (0, 1, 0), (0, 0, 1)),
    "protanopia": ((0.152286, 1.052583, -0.204868), (0.114503, 0.786281, 0.099216), (-0.003882, -0.048116, 1.051998)),
    "deuteranopia": ((0.367322, 0.860646, -0.227968), (0.280085, 0.672501, 0.047413), (-0.01182, 0.04294, 0.968881)),
    "tritanopia": ((1.255528, -0.076749, -0.178779), (-0.078411, 0.930809, 0.147602), (0.004733, 0.691367, 0.3039)),
}
# Ottosson 2020: equal steps in OKLab look equally large.
CONES = ((0.4122214708, 0.5363325363, 0.0514459929), (0.2119034982, 0.6806995451, 0.1073969566),
         (0.0883024619, 0.2817188376, 0.6299787005))  # fmt: skip
LAB = ((0.2104542553, 0.793617785, -0.0040720468), (1.9779984951, -2.428592205, 0.4505937099),
       (0.0259040371, 0.7827717662, -0.808675766))  # fmt: skip

THEMES = {"cap-night": DARK_PALETTE, "cap-day": LIGHT_PALETTE} | {
    name: Palette.from_theme(theme.to_color_system().generate()) for name, theme in BUILTIN_THEMES.items()
}


def times(matrix, vector):
    return [sum(a * b for a, b in zip(row, vector, strict=True)) for row in matrix]


def seen(colour, sight):
    channels = [int(colour[at : at + 2], 16) / 255 for at in (1, 3, 5)]
    linear = [c / 12.92 if c <= 0.04045 else ((c + 0.055) / 1.055) ** 2.4 for c in channels]
    left = [min(1, max(0, c)) for c in times(SIGHT[sight], linear)]
    return times(LAB, [c ** (1 / 3) for c in times(CONES, left)])


def least_apart(colours, sight):
    """Return the smallest distance between two of the colours; black and white are 100 apart."""
    labs = [seen(colour, sight) for colour in colours]
    return 100 * min(sum((a - b) ** 2 for a, b in zip(x, y, strict=True)) ** 0.5 for x, y in combinations(labs, 2))


@pytest.mark.parametrize("sight", SIGHT)
def test_five_status_hues_are_distinguishable_in_every_theme(sight):
    for name, of in THEMES.items():
        assert least_apart((of.ok, of.unanswered, of.wrong, of.fault, of.you), sight) > 11, name


@pytest.mark.parametrize("sight", SIGHT)
@pytest.mark.parametrize("name", ["cap-night", "cap-day"])
def test_fill_colours_are_distinguishable(name, sight):
    of = THEMES[name]
    assert least_apart((of.ok_fill, of.unanswered, of.wrong, of.fault_band), sight) > 5.5
    assert least_apart((of.chip, of.chip_leads, of.chip_loses), sight) > 4  # who leads, and whose history is lost
