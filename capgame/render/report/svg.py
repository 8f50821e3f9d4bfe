"""Conversion of a canvas to a self-contained SVG, without external fonts or scripts.

Blocks, hatches, braille dots and box-drawing characters are drawn as shapes, because fonts render them differently.
Other text is positioned cell by cell in the reader's monospaced font.
"""

from __future__ import annotations

from collections.abc import Iterator
from html import escape

from capgame.render.canvas import Canvas, StyledRun
from capgame.render.text import split_cells

CELL_WIDTH, CELL_HEIGHT = 10, 20  # pixels
FONTS = "DejaVu Sans Mono, Menlo, Consolas, Noto Sans Mono CJK SC, PingFang SC, Microsoft YaHei, monospace"
FONT_SIZE = 16
TEXT_BASELINE_PX = 15
_SQUARE_STROKE = 'stroke-linecap="square" shape-rendering="crispEdges"'

# Filled parts of a cell, in eighths: left, top, right, bottom.
_BLOCK_EXTENTS = {
    "█": (0, 0, 8, 8), "▀": (0, 0, 8, 4), "▄": (0, 4, 8, 8), "▌": (0, 0, 4, 8), "▐": (4, 0, 8, 8), "▗": (4, 4, 8, 8),
    "▖": (0, 4, 4, 8), "▝": (4, 0, 8, 4), "▘": (0, 0, 4, 4), "▕": (7, 0, 8, 8),
    **{glyph: (0, 8 - n, 8, 8) for n, glyph in enumerate("▁▂▃▄▅▆▇", 1)},
    **{glyph: (0, 0, n, 8) for n, glyph in enumerate("▏▎▍▌▋▊▉", 1)},
}  # fmt: skip
_SHADE_OPACITIES = {"░": "0.28", "▒": "0.52", "▓": "0.76"}
_DIAGONALS = {"╱": "/", "╲": "\\", "╳": "/\\"}
# Arms from the middle of the cell: up, down, left, right; capitals are heavy.
_BOX_ARMS = {
    "─": "lr", "│": "ud", "╭": "rd", "╮": "ld", "╰": "ru", "╯": "lu", "┌": "rd", "┐": "ld", "└": "ru", "┘": "lu",
    "├": "udr", "┤": "udl", "┬": "lrd", "┴": "lru", "┼": "udlr", "━": "LR", "┃": "UD", "┏": "RD", "┓": "LD",
    "┗": "RU", "┛": "LU", "┣": "UDR", "┫": "UDL", "┻": "LRU", "┳": "LRD", "╋": "LRUD", "╸": "L", "╺": "R", "╹": "U",
    "╻": "D",
}  # fmt: skip
_ARM_ENDS = {"u": (5, 0), "d": (5, 20), "l": (0, 10), "r": (10, 10)}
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
            body += _run_elements(run, x, y, foreground, background)
            x += run.width
    return "\n".join([svg_tag, *body, "</svg>", ""])


def _run_elements(run: StyledRun, x: int, y: int, foreground: str, background: str) -> Iterator[str]:
    fg, bg = run.fg or foreground, run.bg or background
    if run.reverse:
        fg, bg = bg, fg
    left = x * CELL_WIDTH
    top = y * CELL_HEIGHT
    if bg != background:
        yield f'<rect x="{left}" y="{top}" width="{run.width * CELL_WIDTH}" height="{CELL_HEIGHT}" fill="{bg}"/>'
    glyphs: list[tuple[int, str]] = []
    for column, letter in enumerate(split_cells(run.text)):
        at = left + column * CELL_WIDTH
        if len(letter.encode("utf-16-le")) > 2:  # SVG viewers position surrogate pairs inconsistently
            yield from _text_elements([(at, letter)], top, fg, run)
        elif letter.strip() and (shape := _glyph_shape(letter, at, top, fg)):
            yield shape
        elif letter.strip():
            glyphs.append((at, letter))
    yield from _text_elements(glyphs, top, fg, run)


def _text_elements(glyphs: list[tuple[int, str]], top: int, fg: str, run: StyledRun) -> Iterator[str]:
    """Yield one `<text>` element that positions each glyph individually."""
    if glyphs:
        positions = " ".join(str(x) for x, _ in glyphs)
        style = ' font-weight="bold"' if run.bold else ""
        style += ' text-decoration="underline"' if run.underline else ""
        letters = escape("".join(glyph for _, glyph in glyphs), quote=False)
        yield f'<text x="{positions}" y="{top + TEXT_BASELINE_PX}" fill="{fg}"{style}>{letters}</text>'


def _glyph_shape(glyph: str, x: int, y: int, fg: str) -> str:
    if glyph in _BLOCK_EXTENTS:
        return _block_rect(_BLOCK_EXTENTS[glyph], x, y, fg)
    if glyph in _SHADE_OPACITIES:
        opacity = _SHADE_OPACITIES[glyph]
        return f'<rect x="{x}" y="{y}" width="{CELL_WIDTH}" height="{CELL_HEIGHT}" fill="{fg}" opacity="{opacity}"/>'
    if glyph in "▚▞":
        corners = ((0, 0), (4, 4)) if glyph == "▚" else ((4, 0), (0, 4))
        return "".join(_block_rect((a, b, a + 4, b + 4), x, y, fg) for a, b in corners)
    if glyph in _DIAGONALS:
        return "".join(_diagonal_path(direction, x, y, fg) for direction in _DIAGONALS[glyph])
    if glyph in _BOX_ARMS:
        return "".join(_arm_path(arm, x, y, fg) for arm in _BOX_ARMS[glyph])
    if ord(glyph) in _BRAILLE_RANGE:
        lit = [(column, row) for bit, column, row in _BRAILLE_DOTS if ord(glyph) & bit]
        return "".join(f'<circle cx="{x + 2.5 + 5 * c}" cy="{y + 2.5 + 5 * r}" r="1" fill="{fg}"/>' for c, r in lit)
    return ""


def _block_rect(eighths: tuple[int, int, int, int], x: int, y: int, fg: str) -> str:
    left, top, right, bottom = eighths
    across, down = CELL_WIDTH / 8, CELL_HEIGHT / 8
    return (
        f'<rect x="{x + left * across:g}" y="{y + top * down:g}" width="{(right - left) * across:g}" '
        f'height="{(bottom - top) * down:g}" fill="{fg}" shape-rendering="crispEdges"/>'
    )


def _diagonal_path(direction: str, x: int, y: int, fg: str) -> str:
    from_y, to_y = (y + CELL_HEIGHT, y) if direction == "/" else (y, y + CELL_HEIGHT)
    return f'<path d="M{x} {from_y}L{x + CELL_WIDTH} {to_y}" stroke="{fg}" stroke-width="1.5"/>'


def _arm_path(arm: str, x: int, y: int, fg: str) -> str:
    across, down = _ARM_ENDS[arm.lower()]
    width = 3 if arm.isupper() else 1
    return (
        f'<path d="M{x + 5} {y + 10}L{x + across} {y + down}" stroke="{fg}" stroke-width="{width}" {_SQUARE_STROKE}/>'
    )
