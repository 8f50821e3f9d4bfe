"""Render modes (full colour, monochrome lines, ASCII) and the ASCII substitute for each glyph.

Drawing code always writes the Unicode glyph. In ASCII mode the canvas substitutes it on output. Each substitute is one
cell wide, like its glyph, so no layout depends on the mode.
"""

from __future__ import annotations

import re
import unicodedata
from enum import Enum

ENTER = "↵"  # its substitute looks like an arrow key, so ASCII key labels spell out `enter`
BRAILLE_BASE = 0x2800  # the empty braille character; the low byte holds the eight dots


class RenderMode(Enum):
    """Which characters and colours the terminal is sent. Players choose it with `--ink`."""

    FULL = "full"  # colours and half-cell edges
    LINE = "line"  # no colour: outlines, hatching and reverse video
    ASCII = "ascii"  # like LINE, with ASCII characters only

    @property
    def coloured(self) -> bool:
        """Whether this mode uses colour."""
        return self is RenderMode.FULL


# Every non-ASCII glyph that the screens use, whether it is meaningful or decorative.
ASCII_SUBSTITUTES: dict[str, str] = {
    # roles and states
    "♛": "*", "○": "o", "◇": "-", "△": "^", "◐": "o", "◂": "<", "▸": ">", "▶": ">", "‹": "<", "›": ">",
    "▣": "&", "‖": '"', "⊘": "/", "□": ".", "≈": "=", "✕": "x", "⌂": "@", "◎": "@", "◉": "@", "♙": "+",
    # messages, answers, money
    "●": "@", "•": ".", "◆": "#", "■": "%", "✓": "v", "≠": "!", "↶": "<", "–": "-", "★": "*", "☆": ".",
    "✧": "+", "▪": ",",
    # walls and bars
    "╱": "/", "╲": "\\", "╳": "X", "█": "#", "▓": "%", "▒": "%", "░": ":", "▚": "x", "▞": "x",
    "▁": "_", "▂": "_", "▃": ".", "▄": "-", "▅": "=", "▆": "=", "▇": "#", "▀": "-",
    "▔": "-", "▏": "|", "▎": "|", "▍": "|", "▌": "|", "▋": "|", "▊": "|", "▉": "#", "▐": "|", "▕": "|",
    # boxes and pipes
    "─": "-", "━": "=", "│": "|", "┃": "|", "╭": "+", "╮": "+", "╰": "+", "╯": "+", "┌": "+", "┐": "+",
    "└": "+", "┘": "+", "├": "+", "┤": "+", "┬": "+", "┴": "+", "┼": "+", "┏": "+", "┓": "+", "┗": "+",
    "┛": "+", "╌": "-", "╍": ":", "┄": "-", "┆": ":", "┊": ":", "╎": ":", "╏": ":", "┳": "+", "┻": "+", "╋": "+",
    "┣": "+", "┫": "+", "┠": "+", "┨": "+", "╸": "=", "╺": "=", "╹": "|", "╻": "|",
    # arrows, marks and punctuation
    "▲": "^", "▼": "v", "▴": "^", "▾": "v", "▽": "v", "→": ">", "←": "<", "↑": "^", "↓": "v",
    "↵": "<", "·": ".", "∙": ".", "…": "~", "×": "x", "¼": "q", "½": "h", "’": "'", "‘": "'", "“": '"',
    "”": '"', "—": "-", "≥": ">", "≤": "<", "−": "-", "²": "2", "▗": " ", "▖": " ", "▝": " ", "▘": " ",
    "\u00a0": " ", "⁰": "0", "¹": "1", "³": "3", "⁴": "4", "⁵": "5", "⁶": "6", "⁷": "7", "⁸": "8", "⁹": "9",
}  # fmt: skip


# Matches the Unicode names of letters that do not decompose, such as ø, ß and æ.
_LATIN_LETTER_NAME = re.compile(r"LATIN (SMALL|CAPITAL) LETTER (?:SHARP |DOTLESS )?([A-Z])E?\b")
_PUNCTUATION_BY_CATEGORY = {"Ps": "(", "Pe": ")", "Pi": '"', "Pf": '"', "Pd": "-"}


class _AsciiTable(dict[int, str]):
    """A `str.translate` table that maps every character to ASCII. Letters lose their accents."""

    def __missing__(self, code: int) -> str:
        if code < 0x80:
            return chr(code)
        if BRAILLE_BASE <= code <= BRAILLE_BASE + 0xFF:
            return "." if code > BRAILLE_BASE else " "
        letter = unicodedata.normalize("NFKD", chr(code))[0]
        return letter if letter.isascii() else _closest_ascii(letter)


def _closest_ascii(letter: str) -> str:
    """Return an ASCII stand-in for a character: "" for a combining accent, "?" if nothing resembles it."""
    if unicodedata.combining(letter):
        return ""
    name = unicodedata.name(letter, "")
    category = unicodedata.category(letter)
    if match := _LATIN_LETTER_NAME.match(name):
        return match[2].lower() if match[1] == "SMALL" else match[2]
    return "." if name.startswith("IDEOGRAPHIC") and category == "Po" else _PUNCTUATION_BY_CATEGORY.get(category, "?")


GLYPH_TO_ASCII = str.maketrans(ASCII_SUBSTITUTES)  # replaces only our glyphs; letters are kept
_ASCII_TABLE = _AsciiTable({ord(glyph): substitute for glyph, substitute in ASCII_SUBSTITUTES.items()})


def to_ascii(text: str) -> str:
    """Replace each non-ASCII character with its ASCII substitute."""
    return text if text.isascii() else text.translate(_ASCII_TABLE)
