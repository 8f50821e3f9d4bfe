"""Measure, clip, pad and wrap text in terminal cells. All text measurement in capgame goes through this module.

Rules:
1. A cell is one column. A wide character (Chinese, Japanese, Korean, most emoji) fills two, and a combining mark none.
   Widths come from Rich, because Textual positions text by them.
2. A wide character is never cut in half.
3. Terminals disagree on the width of joined, toned and variation-selected emoji, but agree on the first code point
   alone, so only that is drawn. Flags are kept whole.
4. Control characters and unassigned code points become `?`.
5. Lines break at spaces, and between the characters of scripts that use no spaces. A line never starts with closing
   punctuation or ends with opening punctuation. Korean uses spaces, so its words break only if they exceed a line.
6. Functions call `str(text)` to resolve lazy translations (`tr_lazy`) before measuring.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache

from capgame.errors import sanitize as replace_control_characters

MAX_COMBINING_MARKS = 4  # per character; more would spill into the lines above

_COMMAND_START = "`capgame"
_EMOJI_RANGES = r"[\u2190-\u2bff\U0001f000-\U0001faff]"
# Zero-width joiners with the emoji that they join, variation selectors, skin tones, and tag characters in flags.
_INVISIBLE_MODIFIERS = re.compile(
    rf"\u200d{_EMOJI_RANGES}?|[\u200c\ufe00-\ufe0f\U0001f3fb-\U0001f3ff\U000e0020-\U000e007f\U000e0100-\U000e01ef]"
)
_REGIONAL_INDICATOR = re.compile(r"[\U0001f1e6-\U0001f1ff]")
_HANGUL = re.compile(r"[\u1100-\u11ff\u3130-\u318f\uac00-\ud7ff]")
_OPENING_CATEGORIES = frozenset(("Ps", "Pi", "Sc"))
# Closing brackets and quotes, commas, dashes, and vowel-lengthening marks.
_CLOSING_CATEGORIES = frozenset(("Pe", "Pf", "Po", "Pd", "Lm"))
_FULL_WIDTH_PUNCTUATION = r"[\u3001-\u3011\uff01-\uff0f\uff1a-\uff1f]"
# YAML inserts such a space where the author ended a line.
_SPACE_NEXT_TO_FULL_WIDTH = re.compile(f"(?<={_FULL_WIDTH_PUNCTUATION}) | (?={_FULL_WIDTH_PUNCTUATION})")
_FULL_STOP = re.compile(r"\.(?= )|\u3002(?![\u201d\uff09]|$)")
_LAST_CLAUSE = re.compile(r"(.+)(?:[:;] |[\uff1a\uff1b\uff08]| \().*")
_WORD = re.compile(r"( *)((?:[^ ]|(?<=\d) (?=m?s(?![A-Za-z])))+)")  # keeps a number with its unit: "80 ms"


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
    lines = [clip(line, width) for line in _break_lines(" ".join(str(text).split()), width, False)]
    if len(lines) > max_lines:
        lines = [*lines[: max_lines - 1], clip(_append_ellipsis(lines[max_lines - 1]), width)] if max_lines > 0 else []
    return lines


def wrap_whole_sentences(text: str, width: int, max_lines: int, *, clauses: bool = False) -> list[str]:
    """Wrap as many whole sentences as fit in `max_lines`. Return [] if not even the first one does.

    This is for text that appears in full on another page. With `clauses`, the first sentence may also be cut at a
    colon, a semicolon or a bracket.
    """
    text = " ".join(str(text).split())
    while len(lines := wrap(text, width)) > max_lines or any(
        text_width(word) > width for _, word in _unbreakable_runs(text)
    ):
        shorter = _without_last_sentence(text)
        if shorter == text and not (clauses and (shorter := _LAST_CLAUSE.sub(r"\1", text)) != text):
            return []
        text = shorter
    return lines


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

    A word longer than a line continues on the next one, or overflows if `break_words` is false. A command in
    backticks then counts as one word. If the text exceeds `max_lines`, the last line ends in a whole word and ` …`.
    """
    lines = list(_break_lines(str(text), width, break_words, keeps_commands=not break_words))
    if max_lines is None or len(lines) <= max_lines:
        return lines
    words = [spaces + word for spaces, word in _unbreakable_runs(lines[max_lines - 1])]
    while len(words) > 1 and text_width(_append_ellipsis("".join(words))) > width:
        words.pop()
    return [*lines[: max_lines - 1], clip(_append_ellipsis("".join(words)), width)]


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
def _break_lines(text: str, width: int, break_words: bool, keeps_commands: bool = False) -> Sequence[str]:
    lines = [""]
    used = 0
    runs = _unbreakable_runs(to_printable(text))
    for spaces, word in _with_whole_commands(runs) if keeps_commands else runs:
        limit = text_width(word) if keeps_commands and _COMMAND_START in word else width
        for gap, part in _split_long_word(spaces, word, limit, width - used, break_words):
            size = text_width(part)
            if used and used + len(gap) + size > width:
                lines.append("")
                used = 0
            lines[-1] += gap + part if used else part
            used += size + len(gap) * bool(used)
    return tuple(lines) if used else ()


def _with_whole_commands(runs: Iterator[tuple[str, str]]) -> Iterator[tuple[str, str]]:
    """Join the runs of each command in backticks, so that it can be pasted."""
    for spaces, run in runs:
        while _COMMAND_START in run and run.count("`") % 2 and (following := next(runs, None)):
            run += "".join(following)
        yield spaces, run


def _split_long_word(
    spaces: str, word: str, width: int, remaining: int, break_words: bool
) -> Iterator[tuple[str, str]]:
    """Yield (leading spaces, part) pairs: the word itself, or its pieces if it is longer than a line."""
    if text_width(word) > width and (break_words or _has_uncased_letters(word)):
        first = first_cells(word, remaining - len(spaces))
        parts = [first, *hard_wrap(word[len(first) :], width)]
        yield from ((spaces if part is first else "", part) for part in parts if part)
    else:
        yield spaces, word


def hard_wrap(text: str, width: int) -> list[str]:
    """Split `text` into full lines of `width` cells, ignoring word boundaries."""
    lines = []
    text = to_printable(text)
    while line := first_cells(text, width):
        lines.append(line)
        text = text[len(line) :]
    return [*lines, text] if text else lines


def _unbreakable_runs(text: str) -> Iterator[tuple[str, str]]:
    """Yield (leading spaces, run) for each run of text that must stay on one line."""
    for spaces, word in _WORD.findall(_SPACE_NEXT_TO_FULL_WIDTH.sub("", text)):
        if word.isascii():
            yield spaces, word
            continue
        if spaces and not _measure_character(word[0])[1]:  # a combining mark on a space
            spaces = spaces[:-1]
            word = f" {word}"
        begin = 0
        letters = [cell for cell in split_cells(word) if cell]
        for index in range(1, len(letters)):
            if can_break_between(letters[index - 1], letters[index]):
                yield spaces, "".join(letters[begin:index])
                begin = index
                spaces = ""
        yield spaces, "".join(letters[begin:])


@lru_cache(4096)
def can_break_between(before: str, after: str) -> bool:
    """Return whether a line may break between two characters that have no space between them."""
    is_closing = unicodedata.category(after[0]) in _CLOSING_CATEGORIES
    is_small_kana = "LETTER SMALL" in unicodedata.name(after[0], "")  # as in kya and tta
    forbidden = is_closing or is_small_kana or unicodedata.category(before[0]) in _OPENING_CATEGORIES
    return not forbidden and (_is_unspaced_script(before) or _is_unspaced_script(after))


def _has_uncased_letters(word: str) -> bool:
    """Return whether `word` has caseless letters. Such words (Korean, Thai) may be split anywhere."""
    return not word.isascii() and any(unicodedata.category(character) == "Lo" for character in word)


def _is_unspaced_script(letter: str) -> bool:
    """Return whether the character belongs to a script that is written without spaces, such as Chinese."""
    return text_width(letter) > 1 and not _HANGUL.match(letter)
