"""Text in cells: how wide it is in a terminal, and how it is cut, padded and wrapped there. Nobody else measures text.

Rules:
1. A cell is one column. A wide letter (Chinese, Japanese, Korean, most emoji) fills two, an accent that combines none.
   Widths are rich's, because Textual places by them whatever is on the screen.
2. A letter is never cut in half; where half of one would be left, there is a blank.
3. Terminals disagree about the width of emoji that are joined, toned or marked as emoji. All agree about the first of
   them alone, so that one is drawn. A flag stays whole.
4. What a terminal would obey, and what nobody can draw, is a `?`.
5. Lines break at blanks, and also between letters of scripts that have none; but no line begins with a mark that closes
   something, or ends with one that opens it. Korean has blanks: its words break only where they are longer than a line.
6. A sentence for later (`words.later`) is said before it is measured: that is what `str(text)` is for.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import lru_cache

from capgame.errors import plain

MARKS_MOST = 4  # accents on one letter; more would climb into the lines above

_SYMBOLS = r"[\u2190-\u2bff\U0001f000-\U0001faff]"
_UNDRAWN = re.compile(  # joiners with what they join to an emoji; variants, tones, and the letters inside a flag
    rf"\u200d{_SYMBOLS}?|[\u200c\ufe00-\ufe0f\U0001f3fb-\U0001f3ff\U000e0020-\U000e007f\U000e0100-\U000e01ef]"
)
_HALF_FLAG = re.compile(r"[\U0001f1e6-\U0001f1ff]")
_HANGUL = re.compile(r"[\u1100-\u11ff\u3130-\u318f\uac00-\ud7ff]")
_OPENING = frozenset(("Ps", "Pi", "Sc"))
_CLOSING = frozenset(("Pe", "Pf", "Po", "Pd", "Lm"))  # also commas, dashes, and the signs that make a letter long
_FULL_MARK = r"[\u3001-\u3011\uff01-\uff0f\uff1a-\uff1f]"
_NO_BLANK = re.compile(f"(?<={_FULL_MARK}) | (?={_FULL_MARK})")  # YAML sets one where the author ended a line
_FULL_STOP = re.compile(r"\.(?= )|\u3002(?![\u201d\uff09]|$)")
_LAST_CLAUSE = re.compile(r"(.+)(?:[:;] |[\uff1a\uff1b\uff08]| \().*")
_WORD = re.compile(r"( *)((?:[^ ]|(?<=\d) (?=m?s(?![A-Za-z])))+)")  # a number keeps its unit


def width_of(text: str) -> int:
    """How many cells a text fills."""
    text = str(text)
    return len(text) if text.isascii() else len(cells(text))


@lru_cache(8192)
def cells(text: str) -> Sequence[str]:
    """What stands in each cell. A wide letter stands in the first of its two, and the second holds nothing."""
    found: list[str] = []
    marks = 0
    for character in plain(_UNDRAWN.sub("", text)).replace("\n", " "):
        drawn, width = _drawn(character)
        if width:
            marks = 0
            if _HALF_FLAG.match(drawn) and found and _HALF_FLAG.fullmatch(found[-1]):
                found[-1], drawn = found[-1] + drawn, ""
            found += (drawn, "")[:width]
        elif not found:
            found.append("?")
        elif marks < MARKS_MOST:
            marks += 1
            found[-1 if found[-1] else -2] += drawn
    return "".join(found) if all(len(cell) == 1 for cell in found) else tuple(found)


@lru_cache(4096)
def _drawn(character: str) -> tuple[str, int]:
    """A character as it is drawn, and how many cells that takes."""
    category = unicodedata.category(character)
    if category == "Cn":
        return "?", 1
    if category[0] != "M" and unicodedata.east_asian_width(character) in ("Na", "A"):
        return (
            character,
            1,
        )  # all agree: a page of text is written before rich were loaded
    from rich.cells import get_character_cell_size

    return character, get_character_cell_size(character)


def drawn(text: str) -> str:
    """The text as it is drawn, with nothing in it that a terminal would obey."""
    text = str(text)
    return text if text.isascii() and text.isprintable() else "".join(cells(text))


# ── cut and padded


def clip(text: str, width: int) -> str:
    """The text, cut to `width` cells."""
    text = str(text)
    return text if width_of(text) <= width else first_cells(text, width - 1) + "…"[: max(0, width)]


def clip_middle(text: str, width: int, end: int = 3) -> str:
    """The text, cut so that its last `end` cells stay: names of one cluster differ there."""
    if width_of(text) <= width:
        return text
    kept = last_cells(text, min(end, max(0, width - 1)))
    return clip(text, width - width_of(kept)) + kept


def first_cells(text: str, width: int) -> str:
    """What of a text fits into its first `width` cells."""
    if text.isascii():
        return text[: max(0, width)]
    shown, end = cells(text), max(0, width)
    return "".join(shown[: end - 1 if end < len(shown) and not shown[end] else end])


def last_cells(text: str, width: int) -> str:
    """What of a text fits into its last `width` cells."""
    shown = cells(text)
    begin = max(0, len(shown) - max(0, width))
    return "".join(shown[begin:])  # of a letter that is cut in half here there is only the cell that holds nothing


def pad(text: str, width: int, at: Callable[[str, int], str] = str.ljust) -> str:
    """The text with blanks around it, `width` cells in all: `str.rjust` and `str.center` put them elsewhere."""
    text = str(text)
    return at(text, width + len(text) - width_of(text))


# ── in lines


def wrap(text: str, width: int, most: int = 99) -> list[str]:
    """The text in lines of at most `width` cells; the last of `most` ends in `…` when there was more."""
    lines = [clip(line, width) for line in _folded(" ".join(str(text).split()), width, False)]
    if len(lines) > most:
        lines = [*lines[: most - 1], clip(_more(lines[most - 1]), width)] if most > 0 else []
    return lines


def excerpt(text: str, width: int, most: int, *, clauses: bool = False) -> list[str]:
    """The lines of as many whole sentences as `most` lines hold, for a text that stands whole on another page. With
    `clauses` even of the first one only what comes before a colon, a semicolon or a bracket."""
    text = " ".join(str(text).split())
    while len(lines := wrap(text, width)) > most or any(width_of(word) > width for _, word in _words(text)):
        shorter = _without_last_sentence(text)
        if shorter == text and not (clauses and (shorter := _LAST_CLAUSE.sub(r"\1", text)) != text):
            return []
        text = shorter
    return lines


def first_sentences(text: str, room: int = 0) -> str:
    """As many whole sentences as there is room for in one line, and the first in any case."""
    while width_of(text) > room and (shorter := _without_last_sentence(text)) != text:
        text = shorter
    return text


def _without_last_sentence(text: str) -> str:
    """A text may be cut at a full stop as a line is broken at a blank, whoever wrote it: of a level's story there is
    nothing but the text. The only sentence stays."""
    ends = [found.end() for found in _FULL_STOP.finditer(text)]
    return text[: ends[-1]] if ends else text


def fitting(room: int, *ways: str) -> str:
    """The first way to say something that has room; nothing, if none has."""
    return next((str(way) for way in ways if width_of(way) <= room), "")


def fold(text: str, width: int, most: int | None = None, *, chopped: bool = True) -> list[str]:
    """The same for a page, where no word is cut: its blanks stay, the last of `most` lines ends in a whole word and
    ` …`, and a word that is longer than a line goes on in the next; if not `chopped` it stands out."""
    lines = list(_folded(str(text), width, chopped))
    if most is None or len(lines) <= most:
        return lines
    words = [blank + word for blank, word in _words(lines[most - 1])]
    while len(words) > 1 and width_of(_more("".join(words))) > width:
        words.pop()
    return [*lines[: most - 1], clip(_more("".join(words)), width)]


def hang(head: str, text: str, width: int, most: int | None = None, *, chopped: bool = True) -> list[str]:
    """The lines of a text beside its head, `width` cells with it."""
    apart = width_of(head)
    begin, *rest = fold(text, width - apart, most, chopped=chopped) or [""]
    return [(head + begin).rstrip(), *(" " * apart + line for line in rest)]


def unwrap(lines: Iterable[str]) -> str:
    """Lines as one: between letters of scripts without blanks there was none."""
    text = ""
    for line in lines:
        text += " " * bool(text and not (_without_blanks(text[-1]) and _without_blanks(line[:1]))) + line
    return text


def _more(line: str) -> str:
    """The line, with a sign that the text goes on."""
    return line + ("…" if _without_blanks(line[-1:]) else " …")


@lru_cache(2048)
def _folded(text: str, width: int, chopped: bool) -> Sequence[str]:
    lines, used = [""], 0
    for blank, word in _words(drawn(text)):
        for gap, part in _parts(blank, word, width, width - used, chopped):
            size = width_of(part)
            if used and used + len(gap) + size > width:
                lines.append("")
                used = 0
            lines[-1] += gap + part if used else part
            used += size + len(gap) * bool(used)
    return tuple(lines) if used else ()


def _parts(blank: str, word: str, width: int, room: int, chopped: bool) -> Iterator[tuple[str, str]]:
    """The word; or, if no line can hold it, what fits behind the blank, and then lines of it."""
    if width_of(word) > width and (chopped or _has_uncased(word)):
        begin = first_cells(word, room - len(blank))
        parts = [begin, *chop(word[len(begin) :], width)]
        yield from ((blank if part is begin else "", part) for part in parts if part)
    else:
        yield blank, word


def chop(text: str, width: int) -> list[str]:
    """The text in lines that are full, wherever that cuts it."""
    lines, text = [], drawn(text)
    while line := first_cells(text, width):
        lines.append(line)
        text = text[len(line) :]
    return [*lines, text] if text else lines


def _words(text: str) -> Iterator[tuple[str, str]]:
    """What must stay on one line, each with the blanks before it."""
    for blank, word in _WORD.findall(_NO_BLANK.sub("", text)):
        if word.isascii():
            yield blank, word
            continue
        if blank and not _drawn(word[0])[1]:  # an accent that stands on the blank
            blank, word = blank[:-1], f" {word}"
        begin, letters = 0, [cell for cell in cells(word) if cell]
        for place in range(1, len(letters)):
            if _may_break(letters[place - 1], letters[place]):
                yield blank, "".join(letters[begin:place])
                begin, blank = place, ""
        yield blank, "".join(letters[begin:])


@lru_cache(4096)
def _may_break(before: str, after: str) -> bool:
    """Whether a line may end between two letters of a word."""
    begins, small = (
        unicodedata.category(after[0]),
        "LETTER SMALL" in unicodedata.name(after[0], ""),
    )  # as in kya and tta
    barred = begins in _CLOSING or small or unicodedata.category(before[0]) in _OPENING
    return not barred and (_without_blanks(before) or _without_blanks(after))


def _has_uncased(word: str) -> bool:
    """Whether it has letters that are neither small nor capital: Korean words are long, and Thai sets no blanks."""
    return not word.isascii() and any(unicodedata.category(character) == "Lo" for character in word)


def _without_blanks(letter: str) -> bool:
    """Whether it is of a script that sets no blanks between its words."""
    return width_of(letter) > 1 and not _HANGUL.match(letter)
