"""Wrap messages for the command line, without breaking anything that is there to be clicked or pasted.

Only white space changes. A path, a code, a command or a piece of YAML stays on one line, even if that overflows.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from capgame.render.text import can_break_between, text_width

PAGE_WIDTH = 80
CONTINUATION = "  "

_ADVICE_DASH = "—"
_FULL_WIDTH_STOPS = r"\u3001\u3002\uff08\uff09\uff0c\uff1a\uff1b\uff1f"
_LETTER = rf"[^\s{_FULL_WIDTH_STOPS}]"
_QUOTED = r"""(?:"[^"]*"|(?<!\w)'[^']*')"""
_PATH_MARK = r"(?:[/\\]|\.[a-z]{2})"
_NEVER_BROKEN = (
    re.compile(r"`[^`]*`"),
    # A position, in a file whose name may have spaces. Editors look for the start of the message on the same line.
    re.compile(r"^(?:[A-Z]:)?[^:,;\uff1a]+\.\w+:\d+(?::\d+)?: \S"),
    re.compile(rf"(?<!{_LETTER}){_LETTER}*{_PATH_MARK}{_LETTER}*"),
    re.compile(rf"(?<=[/\\])[\w-]+(?: [\w()-]+){{1,2}}{_PATH_MARK}"),  # a part of a path that has spaces
    # A command without backticks lasts to the end of its clause.
    re.compile(rf"(?<![`\w])(?:capgame|pipx?|uv) (?=[a-z-])(?:{_QUOTED}|(?![.,:;] | —)[^{_FULL_WIDTH_STOPS}])+"),
)
_VERBATIM_STARTS = ("    ", '  File "', "  capgame ")
_BROKEN_ONLY_IF_LONG = re.compile(rf"{_QUOTED}|\{{[^—]*\}}|\[[^\[\]]*\]|\d m?s\b")


def wrap_message(text: str, names: Iterable[str] = (), width: int = PAGE_WIDTH) -> list[str]:
    """Wrap each line of a message. `names` are files that it may mention, which stay whole despite their spaces.

    Indented commands, source code and the frames of a traceback stay as they are.
    """
    names = tuple(names)
    lines: list[str] = []
    for line in str(text).split("\n"):
        if line.startswith(_VERBATIM_STARTS) or text_width(line) <= width:
            lines.append(line)
        else:
            words = line.lstrip(" ")
            indent = line.removesuffix(words)
            room = width - len(indent)
            lines += [indent + part for part in _fill(_unbreakable_pieces(words, names, room), room)]
    return lines


def _fill(pieces: Iterator[str], width: int) -> list[str]:
    """Join the pieces into indented lines. Advice starts a line of its own."""
    lines = [next(pieces)]
    for piece in pieces:
        if piece.startswith(f"{_ADVICE_DASH} ") or text_width(lines[-1] + piece.rstrip()) > width:
            lines.append(CONTINUATION)
        lines[-1] += piece
    return [line.rstrip() for line in lines]


def _unbreakable_pieces(line: str, names: Iterable[str], width: int) -> Iterator[str]:
    """Split the line wherever it may break. Each piece has the spaces that follow it."""
    protected: set[int] = set()
    for match in _protected_matches(line, names, width):
        protected.update(range(match.start() + 1, match.end()))
    start = 0
    for index in range(1, len(line)):
        if index in protected or line[index] == " " or line.endswith(f"{_ADVICE_DASH} ", 0, index):
            continue
        if line[index - 1] == " " or can_break_between(line[index - 1], line[index]):
            yield line[start:index]
            start = index
    yield line[start:]


def _protected_matches(line: str, names: Iterable[str], width: int) -> Iterator[re.Match[str]]:
    """Yield the parts of a line that must not be broken, such as file names. Some count only if they fit `width`."""
    for pattern in _NEVER_BROKEN:
        yield from pattern.finditer(line)
    for name in names:
        if re.search(_PATH_MARK, name):
            yield from re.finditer(re.escape(name), line)
    for match in _BROKEN_ONLY_IF_LONG.finditer(line):
        if text_width(f"{CONTINUATION}{match[0]}, ") <= width:
            yield match
