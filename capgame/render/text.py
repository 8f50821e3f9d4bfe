"""Measure, clip, pad and wrap text in terminal cells. All text measurement in capgame goes through this module.

Rules:
1. A cell is one column. A wide character (Chinese, Japanese, Korean, most emoji) fills two, and a combining mark none.
   Widths come from Rich, because Textual positions text by them.
2. A wide character is never cut in half.
3. Terminals disagree on the width of joined, toned and variation-selected emoji, but agree on the first code point
   alone, so only that is drawn. Flags are kept whole.
4. Control characters and unassigned code points become `?`.
5. `wcwidth.wrap` breaks lines, by Unicode's rules (UAX #14). An ASCII word such as a path or `20/s` stays in one piece,
   and a number stays with its unit.
6. Functions call `str(text)` to resolve lazy translations (`tr_lazy`) before measuring.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterable, Sequence
from functools import lru_cache
from itertools import pairwise

from capgame.errors import sanitize as replace_control_characters

MAX_COMBINING_MARKS = 4  # per character; more would spill into the lines above

_WORD_JOINER = "\u2060"  # has no width, and forbids a line break
_EMOJI_RANGES = r"[\u2190-\u2bff\U0001f000-\U0001faff]"
# Zero-width joiners with the emoji that they join, variation selectors, skin tones, and tag characters in flags.
_INVISIBLE_MODIFIERS = re.compile(
    rf"\u200d{_EMOJI_RANGES}?|[\u200c\ufe00-\ufe0f\U0001f3fb-\U0001f3ff\U000e0020-\U000e007f\U000e0100-\U000e01ef]"
)
_REGIONAL_INDICATOR = re.compile(r"[\U0001f1e6-\U0001f1ff]")
_HANGUL = re.compile(r"[\u1100-\u11ff\u3130-\u318f\uac00-\ud7ff]")
_FULL_STOP = re.compile(r"\.(?= )|\u3002(?![\u201d\uff09]|$)")
_LAST_CLAUSE = re.compile(r"(.+)(?:[:;] |[\uff1a\uff1b\uff08]| \().*")
_NO_BREAK_POSITION = re.compile(
    r"(?<=[^\w\s])(?<=[!-~\u2013])(?=[!-~])"  # after punctuation inside an ASCII word, or the dash of "EU–US"
    r"|(?<=\d )(?=m?s(?![A-Za-z]))"  # before the unit in "80 ms"
    r"|(?<=\u00a0)"  # after a no-break space, which wcwidth would strip from a key cap at the end of a line
)


def text_width(text: str) -> int:
    """Return the number of cells that `text` fills."""
    text = str(text)
    return len(text) if text.isascii() else len(split_cells(text))


@lru_cache(8192)
def split_cells(text: str) -> Sequence[str]:
    """Return the content of each cell. A wide character is followed by an empty string for its second cell."""
    cells: list[str] = []
    marks = 0
    for character in replace_control_characters(_INVISIBLE_MODIFIERS.sub("", text)).replace("\n", " "):
        glyph, width = _measure_character(character)
        if width:
            marks = 0
            if _REGIONAL_INDICATOR.match(glyph) and cells and _REGIONAL_INDICATOR.fullmatch(cells[-1]):
                cells[-1], glyph = cells[-1] + glyph, ""
            cells += (glyph, "")[:width]
        elif not cells:
            cells.append("?")
        elif marks < MAX_COMBINING_MARKS:
            marks += 1
            cells[-1 if cells[-1] else -2] += glyph
    return "".join(cells) if all(len(cell) == 1 for cell in cells) else tuple(cells)


@lru_cache(4096)
def _measure_character(character: str) -> tuple[str, int]:
    """Return the character to draw and its width in cells."""
    category = unicodedata.category(character)
    if category == "Cn":
        return "?", 1
    if category[0] != "M" and unicodedata.east_asian_width(character) in ("Na", "A"):
        # All terminals agree on these, so plain-text commands can avoid importing Rich.
        return character, 1
    from rich.cells import get_character_cell_size

    return character, get_character_cell_size(character)


def to_printable(text: str) -> str:
    """Return `text` as it would be drawn: without control characters or invisible emoji modifiers."""
    text = str(text)
    return text if text.isascii() and text.isprintable() else "".join(split_cells(text))


def clip(text: str, width: int) -> str:
    """Truncate `text` to `width` cells, ending in `…` if anything was cut."""
    text = str(text)
    return text if text_width(text) <= width else first_cells(text, width - 1) + "…"[: max(0, width)]


def clip_middle(text: str, width: int, end: int = 3) -> str:
    """Truncate `text` but keep its last `end` cells, which is where the names in a cluster differ."""
    if text_width(text) <= width:
        return text
    kept = last_cells(text, min(end, max(0, width - 1)))
    return clip(text, width - text_width(kept)) + kept


def first_cells(text: str, width: int) -> str:
    """Return the longest prefix of `text` that fits in `width` cells."""
    if text.isascii():
        return text[: max(0, width)]
    cells = split_cells(text)
    end = max(0, width)
    return "".join(cells[: end - 1 if end < len(cells) and not cells[end] else end])


def last_cells(text: str, width: int) -> str:
    """Return the longest suffix of `text` that fits in `width` cells."""
    cells = split_cells(text)
    begin = max(0, len(cells) - max(0, width))
    return "".join(cells[begin:])  # a wide character cut here leaves only its empty second cell


def pad(text: str, width: int, justify: Callable[[str, int], str] = str.ljust) -> str:
    """Pad `text` with spaces to `width` cells. `justify` is `str.ljust`, `str.rjust` or `str.center`."""
    text = str(text)
    return justify(text, width + len(text) - text_width(text))


def wrap(text: str, width: int, max_lines: int = 99) -> list[str]:
    """Wrap `text` to `width` cells, collapsing whitespace. If it exceeds `max_lines`, the last line ends in `…`."""
    if max_lines <= 0:
        return []
    lines = wrap_document(" ".join(str(text).split()), width)
    if len(lines) > max_lines:
        lines = lines[:max_lines]
        lines[-1] = _append_ellipsis(lines[-1])
    return [clip(line, width) for line in lines]


def wrap_whole_sentences(text: str, width: int, max_lines: int, *, clauses: bool = False) -> list[str]:
    """Wrap as many whole sentences as fit in `max_lines`. Return [] if not even the first one does.

    This is for text that appears in full on another page. With `clauses`, the first sentence may also be cut at a
    colon, a semicolon or a bracket.
    """
    text = " ".join(str(text).split())
    while not _fits(text, width, max_lines):
        shorter = _without_last_sentence(text)
        if shorter == text and not (clauses and (shorter := _LAST_CLAUSE.sub(r"\1", text)) != text):
            return []
        text = shorter
    return wrap(text, width)


def _fits(text: str, width: int, max_lines: int) -> bool:
    lines = wrap_document(text, width, break_words=False)
    return len(lines) <= max_lines and all(text_width(line) <= width for line in lines)


def first_sentences(text: str, width: int = 0) -> str:
    """Return as many whole sentences as fit in `width` cells, and always at least the first."""
    while text_width(text) > width and (shorter := _without_last_sentence(text)) != text:
        text = shorter
    return text


def _without_last_sentence(text: str) -> str:
    """Drop the last sentence, unless it is the only one.

    Sentences are found by their full stops, because a level's story has no other structure.
    """
    ends = [match.end() for match in _FULL_STOP.finditer(text)]
    return text[: ends[-1]] if ends else text


def first_that_fits(width: int, *candidates: str) -> str:
    """Return the first candidate that fits in `width` cells, or "" if none does."""
    return next((str(candidate) for candidate in candidates if text_width(candidate) <= width), "")


def wrap_document(text: str, width: int, max_lines: int | None = None, *, break_words: bool = True) -> list[str]:
    """Wrap `text` for plain-text output, preserving the spaces inside each line.

    A word longer than a line continues on the next one, or overflows if `break_words` is false. If the text exceeds
    `max_lines`, the last line ends in a whole word and ` …`.
    """
    lines = list(break_lines(to_printable(text), width, break_words=break_words))
    if max_lines is None or len(lines) <= max_lines:
        return lines
    last = lines[max_lines - 1]
    ellipsis_width = len(_append_ellipsis(last)) - len(last)
    kept, *_ = break_lines(last, width - ellipsis_width, break_words=False) or [""]
    return [*lines[: max_lines - 1], clip(_append_ellipsis(kept), width)]


def hanging_indent(
    head: str, text: str, width: int, max_lines: int | None = None, *, break_words: bool = True
) -> list[str]:
    """Wrap `text` beside `head`, indenting the later lines to match. `width` includes the head."""
    indent = text_width(head)
    first, *rest = wrap_document(text, width - indent, max_lines, break_words=break_words) or [""]
    return [(head + first).rstrip(), *(" " * indent + line for line in rest)]


def unwrap(lines: Iterable[str]) -> str:
    """Join wrapped lines, with a space except between characters of scripts that use none."""
    text = ""
    for line in lines:
        text += " " * bool(text and not (_is_unspaced_script(text[-1]) and _is_unspaced_script(line[:1]))) + line
    return text


def _append_ellipsis(line: str) -> str:
    return line + ("…" if _is_unspaced_script(line[-1:]) else " …")


@lru_cache(2048)
def break_lines(
    text: str, width: int, *, break_words: bool = True, indent: str = "", keep_whole: tuple[re.Pattern[str], ...] = ()
) -> Sequence[str]:
    """Break printable text into lines of `width` cells. Only the white space at their ends is removed.

    `indent` starts each line after the first. No line breaks inside a match of a pattern in `keep_whole`.
    """
    text = text.strip(" ")
    if text_width(text) <= width:
        return (text,) if text else ()
    import wcwidth  # slow to import, and many commands wrap nothing

    text = _insert_word_joiners(text, keep_whole)
    wrapped = wcwidth.wrap(
        text, max(1, width), break_long_words=break_words, break_on_hyphens=False, subsequent_indent=indent
    )
    lines = [line.replace(_WORD_JOINER, "") for line in wrapped]
    if break_words:
        # Textual draws some Indic conjuncts wider than wcwidth measures them, and would cut off the line's end.
        return tuple(part for line in lines for part in hard_wrap(line, width))
    return tuple(lines)


def _insert_word_joiners(text: str, keep_whole: Iterable[re.Pattern[str]]) -> str:
    positions = {match.start() for match in _NO_BREAK_POSITION.finditer(text)}
    for pattern in keep_whole:
        for match in pattern.finditer(text):
            positions.update(range(match.start() + 1, match.end()))
    bounds = [0, *sorted(positions), len(text)]
    return _WORD_JOINER.join(text[start:end] for start, end in pairwise(bounds))


def hard_wrap(text: str, width: int) -> list[str]:
    """Cut printable `text` into full lines of `width` cells, ignoring word boundaries and keeping every space."""
    lines = []
    while end := len(first_cells(text, width)):
        lines.append(text[:end])
        text = text[end:]
    return [*lines, text] if text else lines


def _is_unspaced_script(letter: str) -> bool:
    """Return whether the character belongs to a script that is written without spaces, such as Chinese."""
    return text_width(letter) > 1 and not _HANGUL.match(letter)
