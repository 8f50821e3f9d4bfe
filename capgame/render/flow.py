"""Wraps styled text to a width, and remembers where in the text each piece came from, so that it can be selected.

1. A newline ends a paragraph. Paragraphs wrap by the rules of `text.py`.
2. A tab ends a label. Labels line up in columns, and what follows the last tab wraps beside them.
3. `SPACER` and `RULE` push the rest of their paragraph to the right edge, if all of it fits in one line.
4. A span with a background, such as a key cap, is never split.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby, zip_longest
from typing import NamedTuple, TypeAlias

from capgame.render.canvas import Span
from capgame.render.text import hard_wrap, text_width, to_printable, wrap_document

StyledText: TypeAlias = str | Span | Sequence["StyledText"]

SPACER, RULE = Span("\v"), Span("\f", "faint")
NO_BREAK_SPACE = "\u00a0"
COLUMN_GAP = 2  # after a label; one less after a single character, such as a bullet
_FILL_CHARACTERS = {SPACER: " ", RULE: "─"}
_SEPARATORS = re.compile(r"([\n\t])")
_TO_SPACES = str.maketrans(NO_BREAK_SPACE + "\t", "  ")


class Piece(NamedTuple):
    """A part of a line. `offset` is the index of its first character in the paragraph; None for padding."""

    span: Span
    offset: int | None = None


class Line(NamedTuple):
    paragraph: int
    pieces: list[Piece]


class _Paragraph:
    """`text` has a tab after each label, and `spans` has the span that each of its characters came from."""

    def __init__(self) -> None:
        self.text = ""
        self.spans: list[Span] = []
        self.fill_at: int | None = None  # where the two spaces are that stand for a `SPACER` or a `RULE`

    def append(self, text: str, span: Span) -> None:
        self.text += text
        self.spans += [span] * len(text)

    def pieces(self, offsets: Iterable[int]) -> Iterator[Piece]:
        """Yield the characters at `offsets`, joining neighbours that have the same style."""
        for (span, _), group in groupby(enumerate(offsets), lambda pair: (self.spans[pair[1]], pair[1] - pair[0])):
            run = [offset for _, offset in group]
            yield Piece(span._replace(text=self.text[run[0] : run[-1] + 1].translate(_TO_SPACES)), run[0])


class Flow:
    """Styled text that can be wrapped to any width."""

    def __init__(self, text: StyledText) -> None:
        self._paragraphs = _split_paragraphs(text)
        labels = ([*map(text_width, paragraph.text.split("\t")[:-1])] for paragraph in self._paragraphs)
        self._column_widths = [
            max(column) + min(max(column), COLUMN_GAP) for column in zip_longest(*labels, fillvalue=0)
        ]
        self._lines: dict[int, list[Line]] = {}

    @property
    def plain(self) -> str:
        """The text without styles, with a line for each paragraph."""
        return "\n".join(paragraph.text for paragraph in self._paragraphs).replace(NO_BREAK_SPACE, " ")

    @property
    def width(self) -> int:
        """The width at which nothing wraps."""
        rows = (paragraph.text.split("\t") for paragraph in self._paragraphs)
        return max((sum(self._column_widths[: len(row) - 1]) + text_width(row[-1]) for row in rows), default=0)

    def lines(self, width: int) -> list[Line]:
        if width not in self._lines:
            self._lines[width] = [
                Line(index, pieces)
                for index, paragraph in enumerate(self._paragraphs)
                for pieces in self._wrap_row(paragraph, max(2, width))
            ]
        return self._lines[width]

    def _wrap_row(self, paragraph: _Paragraph, width: int) -> Iterator[list[Piece]]:
        *labels, rest = paragraph.text.split("\t")
        indent = sum(self._column_widths[: len(labels)])
        if indent + min(text_width(rest), max(2, width // 3)) > width:  # the labels leave no room beside them
            yield from _wrap(paragraph, 0, width)
            return
        head: list[Piece] = []
        start = 0
        for label, column_width in zip(labels, self._column_widths, strict=False):
            head += paragraph.pieces(range(start, start + len(label)))
            head.append(Piece(Span(" " * (column_width - text_width(label)))))
            start += len(label) + 1
        for pieces in _wrap(paragraph, start, width - indent):
            yield head + pieces
            head = [Piece(Span(" " * indent))] if indent else []


class ShellFlow(Flow):
    """Fills each line and ends it in a backslash, so that a shell joins the lines again."""

    def _wrap_row(self, paragraph: _Paragraph, width: int) -> Iterator[list[Piece]]:
        start = 0
        for row in hard_wrap(paragraph.text.replace("\t", " "), width - 1) or [""]:
            end = start + len(row)
            yield [*paragraph.pieces(range(start, end)), Piece(Span("\\" * (end < len(paragraph.text))))]
            start = end


def join_styled(separator: StyledText, parts: Iterable[StyledText]) -> list[StyledText]:
    """Like `str.join`, leaving out empty parts."""
    return [item for part in parts if part for item in (separator, part)][1:]


def unbroken(text: StyledText) -> StyledText:
    """Return text that does not wrap at its spaces."""
    return [span._replace(text=span.text.replace(" ", NO_BREAK_SPACE)) for span in flatten(text)]


def flatten(text: StyledText) -> Iterator[Span]:
    if isinstance(text, Span):
        yield text if type(text.text) is str else text._replace(text=str(text.text))  # a lazy translation
    elif isinstance(text, list | tuple):
        for part in text:
            yield from flatten(part)
    else:
        yield Span(str(text))


def _split_paragraphs(text: StyledText) -> list[_Paragraph]:
    paragraphs = [_Paragraph()]
    for span in flatten(text):
        if span in _FILL_CHARACTERS:
            paragraphs[-1].fill_at = len(paragraphs[-1].text)
            paragraphs[-1].append(" " * COLUMN_GAP, span)
            continue
        for part in _SEPARATORS.split(span.text):
            if part == "\n":
                paragraphs.append(_Paragraph())
            elif part == "\t":
                paragraphs[-1].append(part, span)
            else:
                printable = to_printable(part)
                paragraphs[-1].append(printable.replace(" ", NO_BREAK_SPACE) if span.bg else printable, span)
    return paragraphs if paragraphs[0].text or paragraphs[1:] else []


def _wrap(paragraph: _Paragraph, start: int, width: int) -> Iterator[list[Piece]]:
    """Yield the lines of the paragraph from the character at `start` on."""
    text, end = paragraph.text[start:].replace("\t", " "), len(paragraph.text)
    spare = width - text_width(text)
    if spare < 0:
        position = 0
        for line in wrap_document(text, width):
            offsets = []
            for character in line:  # wrapping only removes spaces
                position = text.find(character, position) + 1
                offsets.append(start + position - 1)
            yield [*paragraph.pieces(offsets)]
    elif paragraph.fill_at is None or paragraph.fill_at < start:
        yield [*paragraph.pieces(range(start, end))]
    else:
        fill, after = paragraph.spans[paragraph.fill_at], paragraph.fill_at + COLUMN_GAP
        character = _FILL_CHARACTERS[fill]
        padding = Span(" " + character * spare + (" " if after < end else character), fill.fg)
        yield [*paragraph.pieces(range(start, paragraph.fill_at)), Piece(padding), *paragraph.pieces(range(after, end))]
