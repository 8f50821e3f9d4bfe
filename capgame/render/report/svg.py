"""Conversion of a canvas to a self-contained SVG, without external fonts or scripts.

Blocks, hatches, braille dots and box-drawing characters are drawn as shapes, because fonts render them differently.
Other text is positioned cell by cell in the reader's monospaced font.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache
from html import escape
from typing import NamedTuple

from capgame.render.canvas import Canvas, StyledRun
from capgame.render.text import split_cells

CELL_WIDTH, CELL_HEIGHT = 10, 20  # pixels
FONTS = "DejaVu Sans Mono, Menlo, Consolas, Noto Sans Mono CJK SC, PingFang SC, Microsoft YaHei, monospace"
FONT_SIZE = 16
TEXT_BASELINE_PX = 15

# Filled parts of a cell, in eighths: left, top, right, bottom.
_BLOCK_EXTENTS = {
    "█": (0, 0, 8, 8), "▀": (0, 0, 8, 4), "▄": (0, 4, 8, 8), "▌": (0, 0, 4, 8), "▐": (4, 0, 8, 8), "▗": (4, 4, 8, 8),
    "▖": (0, 4, 4, 8), "▝": (4, 0, 8, 4), "▘": (0, 0, 4, 4), "▕": (7, 0, 8, 8),
    **{glyph: (0, 8 - n, 8, 8) for n, glyph in enumerate("▁▂▃▄▅▆▇", 1)},
    **{glyph: (0, 0, n, 8) for n, glyph in enumerate("▏▎▍▌▋▊▉", 1)},
}  # fmt: skip
_SHADE_OPACITIES = {"░": "0.28", "▒": "0.52", "▓": "0.76"}
_QUADRANT_PAIRS = {"▚": "▘▗", "▞": "▝▖"}
_RISING, _FALLING = "m0 20l10-20", "l10 20"
_DIAGONALS = {"╱": (_RISING,), "╲": (_FALLING,), "╳": (_RISING, _FALLING)}
# Arms from the middle of the cell: up, down, left, right; capitals are heavy.
_BOX_ARMS = {
    "─": "lr", "│": "ud", "╭": "rd", "╮": "ld", "╰": "ru", "╯": "lu", "┌": "rd", "┐": "ld", "└": "ru", "┘": "lu",
    "├": "udr", "┤": "udl", "┬": "lrd", "┴": "lru", "┼": "udlr", "━": "LR", "┃": "UD", "┏": "RD", "┓": "LD",
    "┗": "RU", "┛": "LU", "┣": "UDR", "┫": "UDL", "┻": "LRU", "┳": "LRD", "╋": "LRUD", "╸": "L", "╺": "R", "╹": "U",
    "╻": "D",
}  # fmt: skip
_ARMS = {"u": "m5 10v-10", "d": "m5 10v10", "l": "m5 10h-5", "r": "m5 10h5"}
_BRAILLE_RANGE = range(0x2800, 0x2900)
_BRAILLE_DOTS = (
    (0x01, 0, 0),
    (0x02, 0, 1),
    (0x04, 0, 2),
    (0x40, 0, 3),
    (0x08, 1, 0),
    (0x10, 1, 1),
    (0x20, 1, 2),
    (0x80, 1, 3),
)


class SvgElement(NamedTuple):
    tag: str
    attributes: dict[str, str | int]
    text: str = ""

    def markup(self) -> str:
        attributes = " ".join(f'{name}="{value}"' for name, value in self.attributes.items())
        if not self.text:
            return f"<{self.tag} {attributes}/>"
        return f"<{self.tag} {attributes}>{escape(self.text, quote=False)}</{self.tag}>"


class _Pen(NamedTuple):
    """How a path is painted. The shapes of a run that share a pen become one path."""

    paint: str  # the attribute that gets the colour
    attributes: tuple[tuple[str, str], ...]


_CRISP = ("shape-rendering", "crispEdges")
_BLOCK_PEN = _Pen("fill", (_CRISP,))
_DIAGONAL_PEN = _Pen("stroke", (("stroke-width", "1.5"),))
_DOT_PEN = _Pen("stroke", (("stroke-width", "2"), ("stroke-linecap", "round")))
_LIGHT_PEN = _Pen("stroke", (("stroke-width", "1"), ("stroke-linecap", "square"), _CRISP))
_HEAVY_PEN = _Pen("stroke", (("stroke-width", "3"), ("stroke-linecap", "square"), _CRISP))


def canvas_to_svg(canvas: Canvas, foreground: str, background: str) -> str:
    """Return the canvas as an SVG. `foreground` and `background` apply to cells without a colour."""
    width, height = canvas.width * CELL_WIDTH, canvas.height * CELL_HEIGHT
    svg_tag = (
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}" '
        f'font-family="{FONTS}" font-size="{FONT_SIZE}" xml:space="preserve">'
    )
    body = [f'<rect width="{width}" height="{height}" fill="{background}"/>']
    for y, runs in enumerate(canvas.lines()):
        x = 0
        for run in runs:
            body += (element.markup() for element in run_elements(run, x, y, foreground, background))
            x += run.width
    return "\n".join([svg_tag, *body, "</svg>", ""])


def run_elements(run: StyledRun, x: int, y: int, foreground: str, background: str) -> Iterator[SvgElement]:
    """Yield the elements that draw a run whose first cell is (x, y)."""
    fg, bg = run.fg or foreground, run.bg or background
    if run.reverse:
        fg, bg = bg, fg
    left = x * CELL_WIDTH
    top = y * CELL_HEIGHT
    if bg != background:
        width = run.width * CELL_WIDTH
        yield SvgElement("rect", {"x": left, "y": top, "width": width, "height": CELL_HEIGHT, "fill": bg})
    glyphs: list[tuple[int, str]] = []
    paths: dict[_Pen, list[str]] = {}
    for column, letter in enumerate(split_cells(run.text)):
        if not letter.strip():
            continue
        at = left + column * CELL_WIDTH
        if len(letter.encode("utf-16-le")) > 2:  # SVG viewers position surrogate pairs inconsistently
            yield _text_element([(at, letter)], top, fg, run)
        elif shapes := _glyph_shapes(letter):
            for pen, outline in shapes:
                paths.setdefault(pen, []).append(f"M{at} {top}{outline}")
        else:
            glyphs.append((at, letter))
    for pen, outlines in paths.items():
        yield SvgElement("path", {"d": "".join(outlines), pen.paint: fg, **dict(pen.attributes)})
    if glyphs:
        yield _text_element(glyphs, top, fg, run)


def _text_element(glyphs: list[tuple[int, str]], top: int, fg: str, run: StyledRun) -> SvgElement:
    """Return one `<text>` element that positions each glyph individually."""
    positions = " ".join(str(x) for x, _ in glyphs)
    attributes: dict[str, str | int] = {"x": positions, "y": top + TEXT_BASELINE_PX, "fill": fg}
    if run.bold:
        attributes["font-weight"] = "bold"
    if run.underline:
        attributes["text-decoration"] = "underline"
    return SvgElement("text", attributes, "".join(glyph for _, glyph in glyphs))


@lru_cache(1024)
def _glyph_shapes(glyph: str) -> tuple[tuple[_Pen, str], ...]:
    """Return a glyph's outlines, relative to its cell's top left corner; none if it is left to the font."""
    if glyph in _BLOCK_EXTENTS:
        return ((_BLOCK_PEN, _block_outline(_BLOCK_EXTENTS[glyph])),)
    if glyph in _SHADE_OPACITIES:
        pen = _Pen("fill", (("opacity", _SHADE_OPACITIES[glyph]), _CRISP))
        return ((pen, _block_outline(_BLOCK_EXTENTS["█"])),)
    if glyph in _QUADRANT_PAIRS:
        return tuple((_BLOCK_PEN, _block_outline(_BLOCK_EXTENTS[part])) for part in _QUADRANT_PAIRS[glyph])
    if glyph in _DIAGONALS:
        return tuple((_DIAGONAL_PEN, outline) for outline in _DIAGONALS[glyph])
    if glyph in _BOX_ARMS:
        return tuple((_HEAVY_PEN if arm.isupper() else _LIGHT_PEN, _ARMS[arm.lower()]) for arm in _BOX_ARMS[glyph])
    if ord(glyph) in _BRAILLE_RANGE:
        lit = [(column, row) for bit, column, row in _BRAILLE_DOTS if ord(glyph) & bit]
        return tuple((_DOT_PEN, f"m{2.5 + 5 * column} {2.5 + 5 * row}h0") for column, row in lit)
    return ()


def _block_outline(eighths: tuple[int, int, int, int]) -> str:
    left, top, right, bottom = eighths
    across, down = CELL_WIDTH / 8, CELL_HEIGHT / 8
    width = (right - left) * across
    return f"m{left * across:g} {top * down:g}h{width:g}v{(bottom - top) * down:g}h{-width:g}z"
